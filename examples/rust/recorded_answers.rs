//! Tests MAAS client code without a server or socket, using responses registered by method and path. Copy this file
//! into your crate's tests. To run it here: `cargo test -p examples --test it recorded_answers`.

use palette_maas::maas::{Client, Error, MachineFilter, NodeStatus, RecordedTransport};

/// The code under test. Replace it with your own.
async fn free_cores(maas: &Client) -> Result<u32, Error> {
    let ready = MachineFilter::new().status(NodeStatus::Ready);
    let machines = maas.machines().list(&ready).await?;
    Ok(machines.iter().map(|machine| machine.cpu_count).sum())
}

fn client_with_responses(responses: RecordedTransport) -> Result<Client, Error> {
    let client = Client::builder("http://maas.example:5240/MAAS");
    let key = "consumer:token:secret".parse()?;
    client.api_key(key).transport(responses).build()
}

#[tokio::test]
async fn free_cores_sums_the_cpus_of_ready_machines() -> Result<(), Error> {
    let machines =
        r#"[{"system_id": "abcdef", "cpu_count": 8}, {"system_id": "ghijkl", "cpu_count": 16}]"#;
    let path = "/MAAS/api/2.0/machines/?status=ready";
    let maas = client_with_responses(RecordedTransport::new().on("GET", path, 200, machines))?;
    assert_eq!(free_cores(&maas).await?, 24);
    Ok(())
}

#[tokio::test]
async fn unauthorized_error_is_returned_to_the_caller() -> Result<(), Error> {
    let path = "/MAAS/api/2.0/machines/?status=ready";
    let maas =
        client_with_responses(RecordedTransport::new().on("GET", path, 401, "\"no such key\""))?;
    let error = free_cores(&maas).await.err();
    assert_eq!(
        error.map(|error| error.code().to_owned()),
        Some("UNAUTHORIZED".to_owned())
    );
    Ok(())
}
