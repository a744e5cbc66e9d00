//! The text of plans and confirmation prompts.

use crate::support::{Shell, cli_for, run, testbed_builder};

const SIZE: usize = 16;

#[tokio::test(flavor = "multi_thread")]
async fn plan_for_many_machines_is_summarized() {
    let testbed = testbed_builder().machines(150);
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
    assert!(lines.len() <= 9, "{plan}");
    assert_eq!(
        lines[0],
        format!("Machine pools lab (MAAS {})", testbed.maas_url())
    );
    let counts = "Plan: 0 machines to add, 16 to replace, 0 to remove. Estimated time: ";
    for part in [counts, " more", "one at a time", "`max_parallel`"] {
        assert!(plan.contains(part), "{part}: {plan}");
    }
    let (_, json, _) = palette_maas(&["plan", "pools.yaml", "-o", "json"]).await;
    let planned: serde_json::Value = serde_json::from_str(&json).unwrap();
    let machines = planned["releases"].as_array().unwrap();
    assert_eq!((machines.len(), &planned["in_use"]), (SIZE, &SIZE.into()));
    let (_, whole, _) = palette_maas(&["plan", "pools.yaml", "-o", "wide"]).await;
    for machine in machines {
        let released = format!("release {}", machine.as_str().unwrap());
        let mut steps = whole
            .lines()
            .map(|it| it.trim_end_matches(" to redeploy it"));
        assert!(
            steps.any(|it| it.ends_with(&released)),
            "{released}: {whole}"
        );
    }
    // `apply` prints the same summary before its prompt.
    let (code, _, err) = palette_maas(&["apply", "pools.yaml"]).await;
    assert!(code == 1 && err.starts_with(lines[0]), "{err}");
    assert!(
        err.contains(counts) && err.lines().count() <= lines.len() + 3,
        "{err}"
    );

    let smaller = text.replace(&format!("size: {SIZE}\n"), "size: 3\n");
    std::fs::write(&file, smaller).unwrap();
    let (_, plan, _) = palette_maas(&["plan", "pools.yaml"]).await;
    let counts = "0 machines to add, 0 to replace, 13 to remove";
    assert!(plan.contains(counts), "{plan}");
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn endpoints_and_project_are_shown_before_a_confirmation_prompt() {
    let testbed = testbed_builder().healthy(true);
    let testbed = testbed.start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| cli_for(&testbed, folder.path(), arguments);
    let maas = format!("on MAAS {}", testbed.maas_url());
    let both = format!(
        "{maas} and Palette {} in the project Default",
        testbed.palette_url()
    );
    let assert_prompts = async |arguments: &[&str], prompt: String| {
        let no = vec![("[y/N]", "n".to_owned())];
        let (code, transcript) = crate::support::run_in_terminal(palette_maas(arguments), no).await;
        assert!(
            code == 1 && transcript.contains(&prompt),
            "{prompt}: {transcript}"
        );
        let heading = console::strip_ansi_codes(transcript.lines().next().unwrap()).into_owned();
        assert!(heading.contains(&testbed.maas_url()), "{transcript}");
        assert_eq!(
            heading.contains("project Default"),
            arguments[1] == "cluster.yaml",
            "{transcript}"
        );
    };
    for (kind, file) in [("cluster", "cluster.yaml"), ("pools", "pools.yaml")] {
        run(palette_maas(&["init", kind])).await;
        assert_prompts(&["apply", file], "Apply these changes?".to_owned()).await;
        let (code, _, err) = run(palette_maas(&["apply", file, "--yes"])).await;
        assert_eq!(code, 0, "{err}");
    }
    let prompt = format!("Delete \"edge-lab\" {both}, and release its machines?");
    assert_prompts(&["delete", "cluster.yaml"], prompt).await;
    let prompt = format!("Release all machines of \"lab\" {maas}?");
    assert_prompts(&["delete", "pools.yaml"], prompt).await;
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn plan_is_coloured_only_in_a_terminal() {
    let shell = Shell::start().await;
    shell.write_pools(1, "jammy");
    let plan = || {
        let mut plan = shell.command("plan pools.yaml");
        for name in ["NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
            plan.env_remove(name);
        }
        plan.env("TERM", "xterm");
        plan
    };
    let (_, piped, _) = run(plan()).await;
    assert!(
        piped.contains("+ pool web") && !piped.contains('\u{1b}'),
        "{piped:?}"
    );
    let (_, coloured) = crate::support::run_in_terminal(plan(), Vec::new()).await;
    assert!(coloured.contains("\u{1b}[32m  +"), "{coloured:?}");
    let mut plain = plan();
    plain.env("NO_COLOR", "1");
    let (_, plain) = crate::support::run_in_terminal(plain, Vec::new()).await;
    assert!(
        plain.contains("+ pool web") && !plain.contains('\u{1b}'),
        "{plain:?}"
    );
}
