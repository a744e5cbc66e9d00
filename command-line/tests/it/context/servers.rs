//! Stored servers, and simulated ones in the background.

use testbed::Testbed;

use crate::support::{at, command, run, said};

#[tokio::test(flavor = "multi_thread")]
async fn stored_servers_are_their_owners_alone_and_can_be_forgotten() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let login = at(&testbed, folder.path(), &["login", "--profile", "lab"]);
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
    let (code, out, err) = run(command(folder.path(), &with_profile)).await;
    assert!(code == 0 && out.contains("admin"), "{err}");
    // Another profile is not taken for it.
    let (code, _, err) = run(command(folder.path(), &["--profile", "lap", "status"])).await;
    assert!(code == 1 && err.contains("there are: lab"), "{err}");

    // A key that does not work is not stored, nor printed.
    let mut wrong = at(&testbed, folder.path(), &["login", "--profile", "wrong"]);
    wrong.env("MAAS_API_KEY", "who:knows:secret-part");
    let (code, _, err) = run(wrong).await;
    assert!(code == 1 && err.contains("UNAUTHORIZED"), "{err}");
    assert!(!err.contains("secret-part"), "{err}");
    assert!(!std::fs::read_to_string(&file).unwrap().contains("wrong"));

    let logout = ["logout", "--profile", "lab"];
    assert_eq!(run(command(folder.path(), &logout)).await.0, 0);
    assert_eq!(run(command(folder.path(), &logout)).await.0, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn logins_at_the_same_time_are_all_stored() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let names: Vec<String> = (0..8).map(|number| format!("lab{number}")).collect();
    let logins = names.iter().map(|name| {
        let login = ["login", "--profile", name];
        tokio::spawn(run(at(&testbed, folder.path(), &login)))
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
async fn a_variable_that_is_set_and_empty_names_no_other_server() {
    let production = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let login = at(&production, folder.path(), &["login"]);
    assert_eq!(run(login).await.0, 0);
    let whoami = ["maas", "whoami"];
    assert_eq!(run(command(folder.path(), &whoami)).await.0, 0);

    let mut staging = command(folder.path(), &whoami);
    staging.env("MAAS_URL", "").env("MAAS_API_KEY", "");
    let (code, out, err) = run(staging).await;
    assert_eq!((code, &*out), (1, ""), "{err}");
    assert!(err.contains("MAAS_URL is set and empty"), "{err}");
    // Nor does the second name of the same variable count then.
    let mut staging = at(&production, folder.path(), &whoami);
    staging
        .env("MAAS_API_URL", production.maas_url())
        .env("MAAS_URL", "");
    let (code, _, err) = run(staging).await;
    assert!(code == 1 && err.contains("MAAS_URL"), "{err}");
    for option in ["--profile", "--context"] {
        let (code, _, err) = run(command(folder.path(), &["status", "lab", option, ""])).await;
        assert!(code == 1 && err.contains(option), "{err}");
    }
}

/// What a shell knows after `eval "$(palette-maas …)"`: the variables, whether a profile is exported, and what the next command says.
#[cfg(unix)]
async fn after_eval(start: std::process::Command, then: &str) -> (i32, String, String) {
    let words = start.get_args().map(|word| word.to_str().unwrap());
    let script = format!(
        "eval \"$(\"$0\" {})\"\necho \"<${{MAAS_URL-unset}}> <${{PALETTE_URL-unset}}> <${{PALETTE_MAAS_PROFILE-unset}}>\"\n{then}",
        words.collect::<Vec<_>>().join(" ")
    );
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", &script, env!("CARGO_BIN_EXE_palette-maas")]);
    shell.current_dir(start.get_current_dir().unwrap());
    for (name, value) in start.get_envs() {
        match value {
            Some(value) => shell.env(name, value),
            None => shell.env_remove(name),
        };
    }
    let pipe = std::process::Stdio::piped;
    run({
        shell
            .stdin(std::process::Stdio::null())
            .stdout(pipe())
            .stderr(pipe());
        shell
    })
    .await
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn a_shell_never_goes_on_with_the_servers_that_it_had() {
    let production = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for login in [&["login"][..], &["login", "--profile", "lab"]] {
        assert_eq!(run(at(&production, folder.path(), login)).await.0, 0);
    }
    let port = url::Url::parse(&production.maas_url()).unwrap().port();
    let port = port.unwrap().to_string();
    let with_profile = |arguments: &[&str]| {
        let mut start = at(&production, folder.path(), arguments);
        start.env("PALETTE_MAAS_PROFILE", "lab");
        start
    };
    let next = "\"$0\" maas whoami; exit $?";
    for arguments in [
        &["simulate", "--background", "--like", "regoin.json"][..],
        &["simulate", "--like", "regoin.json"],
        &["simulate", "--background", "--port", &port],
        &["simulate", "--background", "--speeed", "1000"],
        &["simulate", "--background", "--speed", "fast"],
        &["simulate", "--background", "-o", "html"],
        &["simualte", "--background"],
    ] {
        let (code, out, err) = after_eval(with_profile(arguments), next).await;
        assert_eq!(
            (code, &*out),
            (1, "<> <> <unset>\n"),
            "{arguments:?}: {err}"
        );
        assert!(err.contains("no server is named"), "{arguments:?}: {err}");
    }
    // Those that start are the ones that count.
    let start = with_profile(&["simulate", "--background", "--speed", "1000"]);
    let next = "\"$0\" maas whoami >/dev/null && \"$0\" simulate --stop";
    let (code, out, err) = after_eval(start, next).await;
    assert!(
        code == 0 && out.contains("<http://127.0.0.1:"),
        "{out}{err}"
    );
    assert!(
        !out.contains(&port) && out.contains("<unset>"),
        "{out}{err}"
    );
}

/// Whatever ends the start: the first line is there before it begins.
#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn a_start_that_is_killed_names_no_server() {
    use std::io::{BufRead, BufReader};
    let folder = tempfile::tempdir().unwrap();
    let start = ["simulate", "--background", "--machines", "20000"];
    let mut child = command(folder.path(), &start).spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
    let first = lines.next().unwrap().unwrap();
    rustix::process::kill_process(
        rustix::process::Pid::from_child(&child),
        rustix::process::Signal::TERM,
    )
    .unwrap();
    assert_eq!(child.wait().unwrap().code(), Some(130));
    assert_eq!(lines.count(), 0);
    let read = format!("MAAS_URL=production; {first}; echo \"<$MAAS_URL>\"");
    let said = std::process::Command::new("sh")
        .args(["-c", &read])
        .output();
    assert_eq!(said.unwrap().stdout, b"<>\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn login_says_which_servers_it_stores_and_who_named_them() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let login = at(&testbed, folder.path(), &["login", "--profile", "lab"]);
    let (code, _, err) = run(login).await;
    let stored = err.lines().last().unwrap();
    assert!(code == 0 && stored.starts_with("Stored as lab"), "{err}");
    for (url, variable) in [
        (testbed.maas_url(), "MAAS_URL"),
        (testbed.palette_url(), "PALETTE_URL"),
    ] {
        let named = format!("at {url}, which the variable {variable} names");
        assert!(stored.contains(&named), "{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn the_address_of_either_server_is_enough_to_stop_both() {
    for is_maas in [true, false] {
        let testbed = Testbed::builder().start().await.unwrap();
        let folder = tempfile::tempdir().unwrap();
        let mut stop = command(folder.path(), &["simulate", "--stop"]);
        match is_maas {
            true => stop.env("MAAS_URL", testbed.maas_url()),
            false => stop.env("PALETTE_URL", testbed.palette_url()),
        };
        let (code, _, err) = run(stop).await;
        assert_eq!(code, 0, "{err}");
        testbed.asked_to_stop().await;
    }
}

#[test]
fn help_can_be_read_in_part() {
    let folder = tempfile::tempdir().unwrap();
    let mut help = command(folder.path(), &["palette", "cluster"]);
    let mut child = help.spawn().unwrap();
    drop((child.stdout.take(), child.stderr.take()));
    assert!(
        child.wait().unwrap().code().is_some(),
        "no signal, no panic"
    );
    let (code, out, _) = said(
        &command(folder.path(), &["completion", "elvish"])
            .output()
            .unwrap(),
    );
    assert!(code == 0 && out.contains("power-parameters"));
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_is_missing_because_a_url_is_wrong() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let delete = |url: String, name: &str| {
        let delete = ["maas", "machine", "delete", name, "--ignore-not-found"];
        let mut delete = at(&testbed, folder.path(), &delete);
        delete.env("MAAS_URL", url);
        run(delete)
    };
    let wrong = format!("{}/wrong", testbed.palette_url());
    for name in ["node01", "p77gwg"] {
        let (code, _, err) = delete(wrong.clone(), name).await;
        assert!(code == 1 && err.contains(&wrong), "{err}");
    }
    assert_eq!(delete(testbed.maas_url(), "node99").await.0, 0);
    let cluster = ["delete", "lab", "--yes", "--ignore-not-found"];
    let mut elsewhere = at(&testbed, folder.path(), &cluster);
    elsewhere.env("PALETTE_URL", &wrong);
    let (code, _, err) = run(elsewhere).await;
    assert_eq!(code, 1, "{err}");
    assert_eq!(run(at(&testbed, folder.path(), &cluster)).await.0, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_certificate_that_is_not_trusted_names_the_variable_for_it() {
    let testbed = Testbed::builder().tls().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let whoami = |file: Option<&str>| {
        let mut whoami = at(&testbed, folder.path(), &["maas", "whoami"]);
        match file {
            Some(file) => whoami.env("SSL_CERT_FILE", file),
            None => whoami.env_remove("SSL_CERT_FILE"),
        };
        run(whoami)
    };
    let (code, _, err) = whoami(None).await;
    assert!(code == 1 && err.contains("SSL_CERT_FILE"), "{err}");
    let missing = folder.path().join("gone.pem");
    let (code, _, err) = whoami(missing.to_str()).await;
    assert!(code == 1 && err.contains("gone.pem"), "{err}");
    let (code, _, err) = run(at(&testbed, folder.path(), &["maas", "whoami"])).await;
    assert_eq!(code, 0, "{err}");
}

#[tokio::test(flavor = "multi_thread")]
async fn stored_servers_are_listed_without_their_keys() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let (code, _, err) = run(command(folder.path(), &["profiles"])).await;
    assert!(code == 0 && err.contains("palette-maas login"), "{err}");
    let login = at(&testbed, folder.path(), &["login", "--profile", "lab"]);
    assert_eq!(run(login).await.0, 0);
    for list in [&["profiles"][..], &["profiles", "list"], &["profile", "ls"]] {
        let (code, out, err) = run(command(folder.path(), list)).await;
        assert!(code == 0 && out.contains(&testbed.maas_url()), "{out}{err}");
        assert!(!out.contains(testbed.maas_api_key()), "{out}");
    }
}
