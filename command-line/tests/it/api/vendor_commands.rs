//! Commands in the forms that MAAS's manual and packer-maas teach.

use crate::support::Shell;

#[tokio::test(flavor = "multi_thread")]
async fn image_that_exceeds_one_request_is_uploaded_and_deployed() {
    let shell = Shell::start().await;
    shell.write("image.tgz", &"x".repeat(11 << 20));
    let create = "maas boot-resources create name=custom/built architecture=amd64/generic content@=image.tgz";

    assert!(
        shell
            .fail(&format!("{create} sha256=00"))
            .await
            .contains("checksum")
    );
    assert!(
        shell
            .fail(&format!("{create} size=1"))
            .await
            .contains("11534336 bytes")
    );
    assert!(
        shell
            .succeed(&format!("{create} -o json"))
            .await
            .contains("\"complete\": true")
    );

    let deployed = shell
        .succeed("maas machine deploy node02 osystem=custom distro_series=built -o json")
        .await;
    assert!(
        deployed.contains("\"distro_series\": \"built\""),
        "{deployed}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn dns_name_can_be_given_in_two_parts() {
    let shell = Shell::start().await;
    let created = shell
        .succeed("maas dnsresources create name=shop domain=lab.test ip_addresses=192.0.2.7")
        .await;
    assert!(created.contains("shop.lab.test"), "{created}");
}

#[tokio::test(flavor = "multi_thread")]
async fn script_parameter_is_sent_and_a_misspelled_argument_is_named() {
    let shell = Shell::start().await;
    let test = "maas machine test node01 testing_scripts=smartctl-validate";

    let error = shell.fail(&format!("{test} enable_shh=1")).await;
    assert!(error.contains("`enable_shh=***`"), "{error}");
    assert!(error.contains("--parameters"), "{error}");

    shell
        .succeed(&format!("{test} smartctl-validate_storage=sda"))
        .await;
    let requests = shell.testbed.history().requests();
    let mut bodies = requests.iter().map(|request| &request.body);
    assert!(bodies.any(|body| body.contains("smartctl-validate_storage")));
}
