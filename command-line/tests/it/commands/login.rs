//! What `login` asks and stores.

use serde_json::{Value, json};
use testbed::Testbed;

use crate::support::{at, command, run};

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn only_the_wrong_answer_is_asked_for_again() {
    let testbed = Testbed::builder().start().await.unwrap();
    let servers = testbed.environment().unwrap();
    let servers: std::collections::BTreeMap<_, _> = servers.into_iter().collect();
    let folder = tempfile::tempdir().unwrap();
    let answers = [
        ("Address of MAAS", "maas.example"),
        ("Address of MAAS", &*format!("{}/", testbed.palette_url())),
        ("API key of MAAS", "a:b:c"),
        ("API key of MAAS", &servers["MAAS_API_KEY"]),
        ("Address of Palette", &testbed.palette_url()),
        ("API key of Palette", "wrong"),
        ("API key of Palette", &servers["PALETTE_API_KEY"]),
        ("Project in Palette", "Defautl"),
        ("Project in Palette", "Default"),
    ];
    let answers = answers.map(|(question, answer)| (question, answer.to_owned()));
    let login = command(folder.path(), &["login", "--profile", "lab"]);
    let (code, seen) = crate::support::on_a_terminal(login, answers.into()).await;
    assert!(code == 0 && seen.contains("Stored as lab"), "{seen}");
    assert!(!seen.contains(&servers["MAAS_API_KEY"]), "{seen}");
    assert!(seen.contains("the key may see: Default"), "{seen}");
    assert_eq!(seen.matches("Address of MAAS").count(), 2, "{seen}");
    for call in [["maas", "whoami"], ["palette", "whoami"]] {
        let call = [&["--profile", "lab"][..], &call].concat();
        let (code, _, err) = run(command(folder.path(), &call)).await;
        assert_eq!(code, 0, "{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn what_other_versions_have_stored_is_kept() {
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

    // The first version wrote names with variables, and no version; a later one may write anything.
    let newer = json!({"version": "2", "keys": ["a", "b"]});
    let there = json!({"old": servers, "version": servers, "newer": newer});
    std::fs::write(&file, there.to_string()).unwrap();
    for known in ["old", "version"] {
        let (code, _, err) = run(command(folder.path(), &whoami(known))).await;
        assert_eq!(code, 0, "{known}: {err}");
    }
    let (code, _, err) = run(command(folder.path(), &whoami("newer"))).await;
    assert!(
        code == 1 && err.contains("version 2") && err.contains("update"),
        "{err}"
    );
    let login = at(&testbed, folder.path(), &["login", "--profile", "lab"]);
    assert_eq!(run(login).await.0, 0);
    assert_eq!(
        run(command(folder.path(), &["logout", "--profile", "old"]))
            .await
            .0,
        0
    );
    assert_eq!(read()["newer"], newer);
    assert_eq!(read()["version"], json!(servers));
    assert_eq!(read()["old"], Value::Null);
    // The first version reads texts by name, and nothing else.
    assert!(
        read()["lab"]
            .as_object()
            .unwrap()
            .values()
            .all(Value::is_string)
    );

    // A file that is newer as a whole is left alone, and so is one that is damaged.
    for (text, expected) in [
        ("{\"version\": 7, \"profiles\": []}", "version 7"),
        ("{\"lab\": ", "cannot be read"),
    ] {
        std::fs::write(&file, text).unwrap();
        for arguments in [&["login"][..], &["logout"], &whoami("old")] {
            let (code, _, err) = run(at(&testbed, folder.path(), arguments)).await;
            assert!(code == 1 && err.contains(expected), "{arguments:?}: {err}");
            assert!(!err.contains("remove"), "{err}");
        }
        assert_eq!(std::fs::read_to_string(&file).unwrap(), text);
    }
}
