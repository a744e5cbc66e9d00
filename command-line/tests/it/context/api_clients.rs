//! Endpoint configuration: environment variables, wrong URLs and CA certificates.

use testbed::Testbed;

use crate::support::{cli, cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn empty_url_variable_does_not_fall_back_to_a_stored_profile() {
    let production = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let login = cli_for(&production, folder.path(), &["login"]);
    assert_eq!(run(login).await.0, 0);
    let whoami = ["maas", "whoami"];
    assert_eq!(run(cli(folder.path(), &whoami)).await.0, 0);

    let mut staging = cli(folder.path(), &whoami);
    staging.env("MAAS_URL", "").env("MAAS_API_KEY", "");
    let (code, out, err) = run(staging).await;
    assert_eq!((code, &*out), (1, ""), "{err}");
    assert!(err.contains("MAAS_URL is set but empty"), "{err}");
    // An empty variable does not fall back to its alias either.
    let mut staging = cli_for(&production, folder.path(), &whoami);
    staging
        .env("MAAS_API_URL", production.maas_url())
        .env("MAAS_URL", "");
    let (code, _, err) = run(staging).await;
    assert!(code == 1 && err.contains("MAAS_URL"), "{err}");
    for option in ["--profile", "--context"] {
        let (code, _, err) = run(cli(folder.path(), &["status", "lab", option, ""])).await;
        assert!(code == 1 && err.contains(option), "{err}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn ignore_not_found_flag_still_fails_for_a_wrong_api_url() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let delete = |url: String, name: &str| {
        let delete = ["maas", "machine", "delete", name, "--ignore-not-found"];
        let mut delete = cli_for(&testbed, folder.path(), &delete);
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
    let mut elsewhere = cli_for(&testbed, folder.path(), &cluster);
    elsewhere.env("PALETTE_URL", &wrong);
    let (code, _, err) = run(elsewhere).await;
    assert_eq!(code, 1, "{err}");
    assert_eq!(run(cli_for(&testbed, folder.path(), &cluster)).await.0, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn untrusted_certificate_error_suggests_ssl_cert_file() {
    let testbed = Testbed::builder().tls().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let whoami = |file: Option<&str>| {
        let mut whoami = cli_for(&testbed, folder.path(), &["maas", "whoami"]);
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
    let (code, _, err) = run(cli_for(&testbed, folder.path(), &["maas", "whoami"])).await;
    assert_eq!(code, 0, "{err}");
}
