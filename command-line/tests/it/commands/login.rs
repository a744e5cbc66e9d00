//! `palette-maas login`, `logout` and `profiles`.

use serde_json::{Value, json};
use testbed::Testbed;

use crate::support::{cli, cli_for, run};

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn login_prompts_again_only_for_the_invalid_value() {
    let testbed = Testbed::builder().start().await.unwrap();
    let servers = testbed.environment().unwrap();
    let servers: std::collections::BTreeMap<_, _> = servers.into_iter().collect();
    let folder = tempfile::tempdir().unwrap();
    let answers = [
        ("MAAS URL, such as", "maas.example"),
        ("MAAS URL, such as", &*format!("{}/", testbed.palette_url())),
        ("MAAS API key (from", "a:b:c"),
        ("MAAS API key (from", &servers["MAAS_API_KEY"]),
        ("Palette URL, such as", &testbed.palette_url()),
        ("Palette API key: ", "wrong"),
        ("Palette API key: ", &servers["PALETTE_API_KEY"]),
        ("Palette project (Enter", "Defautl"),
        ("Palette project (Enter", "Default"),
    ];
    let answers = answers.map(|(prompt, answer)| (prompt, answer.to_owned()));
    let login = cli(folder.path(), &["login", "--profile", "lab"]);
    let (code, transcript) = crate::support::run_in_terminal(login, answers.into()).await;
    assert!(
        code == 0 && transcript.contains("Saved profile \"lab\""),
        "{transcript}"
    );
    assert!(
        !transcript.contains(&servers["MAAS_API_KEY"]),
        "{transcript}"
    );
    assert!(
        transcript.contains("available projects: Default"),
        "{transcript}"
    );
    assert_eq!(
        transcript.matches("MAAS URL, such as").count(),
        2,
        "{transcript}"
    );
    for call in [["maas", "whoami"], ["palette", "whoami"]] {
        let call = [&["--profile", "lab"][..], &call].concat();
        let (code, _, err) = run(cli(folder.path(), &call)).await;
        assert_eq!(code, 0, "{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn login_preserves_profiles_written_by_other_cli_versions() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("palette-maas/profiles.json");
    let whoami = |profile| ["--profile", profile, "maas", "whoami"];
    let read = || -> Value { serde_json::from_slice(&std::fs::read(&file).unwrap()).unwrap() };
    let servers = testbed.environment().unwrap().into_iter();
    let servers: serde_json::Map<String, Value> = servers
        .filter(|(name, _)| name.starts_with("MAAS"))
        .map(|(name, value)| (name.to_string(), json!(value)))
        .collect();
    std::fs::create_dir(folder.path().join("palette-maas")).unwrap();

    // A stored profile can lack the version. One of a later version can have any structure.
    let newer = json!({"version": "2", "keys": ["a", "b"]});
    let profiles = json!({"old": servers, "version": servers, "newer": newer});
    std::fs::write(&file, profiles.to_string()).unwrap();
    for known in ["old", "version"] {
        let (code, _, err) = run(cli(folder.path(), &whoami(known))).await;
        assert_eq!(code, 0, "{known}: {err}");
    }
    let (code, _, err) = run(cli(folder.path(), &whoami("newer"))).await;
    assert!(
        code == 1 && err.contains("version 2") && err.contains("upgrade palette-maas"),
        "{err}"
    );
    let login = cli_for(&testbed, folder.path(), &["login", "--profile", "lab"]);
    assert_eq!(run(login).await.0, 0);
    assert_eq!(
        run(cli(folder.path(), &["logout", "--profile", "old"]))
            .await
            .0,
        0
    );
    assert_eq!(read()["newer"], newer);
    assert_eq!(read()["version"], json!(servers));
    assert_eq!(read()["old"], Value::Null);
    // The format has only string values.
    assert!(
        read()["lab"]
            .as_object()
            .unwrap()
            .values()
            .all(Value::is_string)
    );

    // A newer or corrupt file is not modified.
    for (text, expected) in [
        ("{\"version\": 7, \"profiles\": []}", "version 7"),
        ("{\"lab\": ", "cannot read login profiles"),
    ] {
        std::fs::write(&file, text).unwrap();
        for arguments in [&["login"][..], &["logout"], &whoami("old")] {
            let (code, _, err) = run(cli_for(&testbed, folder.path(), arguments)).await;
            assert!(code == 1 && err.contains(expected), "{arguments:?}: {err}");
            assert!(!err.contains("remove"), "{err}");
        }
        assert_eq!(std::fs::read_to_string(&file).unwrap(), text);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn login_profile_is_stored_in_a_private_file_until_logout() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let login = cli_for(&testbed, folder.path(), &["login", "--profile", "lab"]);
    let (code, _, err) = run(login).await;
    assert_eq!(code, 0, "{err}");
    let file = folder.path().join("palette-maas/profiles.json");
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt;
        let mode = std::fs::metadata(&file).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }
    let whoami = ["maas", "whoami", "-o", "json"];
    let with_profile = [&["--profile", "lab"][..], &whoami].concat();
    let (code, out, err) = run(cli(folder.path(), &with_profile)).await;
    assert!(code == 0 && out.contains("admin"), "{err}");
    // A mistyped name does not fall back to another profile.
    let (code, _, err) = run(cli(folder.path(), &["--profile", "lap", "status"])).await;
    assert!(code == 1 && err.contains("available: lab"), "{err}");

    // An invalid key is neither stored nor printed.
    let mut wrong = cli_for(&testbed, folder.path(), &["login", "--profile", "wrong"]);
    wrong.env("MAAS_API_KEY", "who:knows:secret-part");
    let (code, _, err) = run(wrong).await;
    assert!(code == 1 && err.contains("UNAUTHORIZED"), "{err}");
    assert!(!err.contains("secret-part"), "{err}");
    assert!(!std::fs::read_to_string(&file).unwrap().contains("wrong"));

    let logout = ["logout", "--profile", "lab"];
    assert_eq!(run(cli(folder.path(), &logout)).await.0, 0);
    assert_eq!(run(cli(folder.path(), &logout)).await.0, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_logins_are_all_stored() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let names: Vec<String> = (0..8).map(|number| format!("lab{number}")).collect();
    let logins = names.iter().map(|name| {
        let login = ["login", "--profile", name];
        tokio::spawn(run(cli_for(&testbed, folder.path(), &login)))
    });
    for login in logins.collect::<Vec<_>>() {
        let (code, _, err) = login.await.unwrap();
        assert_eq!(code, 0, "{err}");
    }
    let stored = std::fs::read(folder.path().join("palette-maas/profiles.json")).unwrap();
    let stored: serde_json::Value = serde_json::from_slice(&stored).unwrap();
    let stored: Vec<&String> = stored.as_object().unwrap().keys().collect();
    assert_eq!(stored, names.iter().collect::<Vec<_>>());
}

#[tokio::test(flavor = "multi_thread")]
async fn login_reports_which_stored_urls_came_from_the_environment() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let login = cli_for(&testbed, folder.path(), &["login", "--profile", "lab"]);
    let (code, _, err) = run(login).await;
    let stored = err.lines().last().unwrap();
    assert!(
        code == 0 && stored.starts_with("Saved profile \"lab\""),
        "{err}"
    );
    for (url, variable) in [
        (testbed.maas_url(), "MAAS_URL"),
        (testbed.palette_url(), "PALETTE_URL"),
    ] {
        let named = format!("at {url} (from {variable})");
        assert!(stored.contains(&named), "{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn profiles_are_listed_without_api_keys() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let (code, _, err) = run(cli(folder.path(), &["profiles"])).await;
    assert!(code == 0 && err.contains("palette-maas login"), "{err}");
    let login = cli_for(&testbed, folder.path(), &["login", "--profile", "lab"]);
    assert_eq!(run(login).await.0, 0);
    for list in [&["profiles"][..], &["profiles", "list"], &["profile", "ls"]] {
        let (code, out, err) = run(cli(folder.path(), list)).await;
        assert!(code == 0 && out.contains(&testbed.maas_url()), "{out}{err}");
        assert!(!out.contains(testbed.maas_api_key()), "{out}");
    }
}
