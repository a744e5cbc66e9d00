//! The text of plans and confirmation prompts.

use testbed::Testbed;

use crate::support::{cli_for, run};

const SIZE: usize = 12;

#[tokio::test(flavor = "multi_thread")]
async fn plan_for_many_machines_is_summarized() {
    let testbed = Testbed::builder().speed(3000.0).machines(100);
    let testbed = testbed.start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    assert_eq!(palette_maas(&["init", "pools", "lab"]).await.0, 0);
    let file = folder.path().join("pools.yaml");
    let text = std::fs::read_to_string(&file).unwrap();
    let text = text.replace("size: 1\n", &format!("size: {SIZE}\n"));
    std::fs::write(&file, &text).unwrap();
    let (code, _, err) = palette_maas(&["apply", "pools.yaml", "--yes"]).await;
    assert_eq!(code, 0, "{err}");

    let other_image = text.replace("image: ubuntu/noble", "image: ubuntu/jammy");
    std::fs::write(&file, other_image).unwrap();
    let (code, plan, err) = palette_maas(&["plan", "pools.yaml"]).await;
    assert_eq!(code, 0, "{err}");
    let lines: Vec<&str> = plan.lines().collect();
    assert!(lines.len() <= 8, "{plan}");
    assert_eq!(lines[0], format!("On MAAS {}:", testbed.maas_url()));
    let counts = "12 of 12 machines of lab will be replaced, 1 at a time; it takes about ";
    assert!(lines[1].starts_with(counts), "{plan}");
    for part in [
        " and 2 more\n",
        "`max_parallel`",
        " steps: `-o wide` shows them",
    ] {
        assert!(plan.contains(part), "{part}: {plan}");
    }
    let (_, json, _) = palette_maas(&["plan", "pools.yaml", "-o", "json"]).await;
    let planned: serde_json::Value = serde_json::from_str(&json).unwrap();
    let machines = planned["releases"].as_array().unwrap();
    assert_eq!((machines.len(), &planned["in_use"]), (SIZE, &SIZE.into()));
    let (_, whole, _) = palette_maas(&["plan", "pools.yaml", "-o", "wide"]).await;
    for machine in machines {
        let released = format!("release {}\n", machine.as_str().unwrap());
        assert!(whole.contains(&released), "{released}: {whole}");
    }
    // `apply` prints the same summary before its prompt.
    let (code, _, err) = palette_maas(&["apply", "pools.yaml"]).await;
    assert!(code == 1 && err.starts_with(lines[0]), "{err}");
    assert!(err.contains(counts) && err.lines().count() <= 9, "{err}");

    let smaller = text.replace(&format!("size: {SIZE}\n"), "size: 3\n");
    std::fs::write(&file, smaller).unwrap();
    let (_, plan, _) = palette_maas(&["plan", "pools.yaml"]).await;
    let counts = "9 of 12 machines of lab will be given back";
    assert!(plan.contains(counts), "{plan}");
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn confirmation_prompt_names_the_endpoints_and_project() {
    let testbed = Testbed::builder().speed(3000.0).healthy(true);
    let testbed = testbed.start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| cli_for(&testbed, folder.path(), arguments);
    let maas = format!("on MAAS {}", testbed.maas_url());
    let both = format!(
        "{maas} and Palette {} in the project Default",
        testbed.palette_url()
    );
    let asks = async |arguments: &[&str], question: String| {
        let no = vec![("[y/N]", "n".to_owned())];
        let (code, transcript) = crate::support::run_in_terminal(palette_maas(arguments), no).await;
        assert!(
            code == 1 && transcript.contains(&question),
            "{question}: {transcript}"
        );
        assert!(transcript.starts_with("On MAAS "), "{transcript}");
    };
    for (kind, file, place) in [
        ("cluster", "cluster.yaml", &both),
        ("pools", "pools.yaml", &maas),
    ] {
        run(palette_maas(&["init", kind])).await;
        asks(&["apply", file], format!("Do this {place}?")).await;
        let (code, _, err) = run(palette_maas(&["apply", file, "--yes"])).await;
        assert_eq!(code, 0, "{err}");
    }
    let question = format!("Delete it {both}, and give its machines back?");
    asks(&["delete", "cluster.yaml"], question).await;
    let question = format!("Give these machines back {maas}?");
    asks(&["delete", "pools.yaml"], question).await;
}
