//! Machines that are locked in MAAS. They accept no annotations, so they cannot be paused, replaced or released.

use maas_client::Machine;
use sdk_transport::{Error, ErrorKind};

/// Checks that none of these machines is locked.
///
/// # Errors
/// [`Forbidden`](ErrorKind::Forbidden) names the locked machines. `consequence` says what is not done.
pub(super) fn check_unlocked<'a>(
    machines: impl IntoIterator<Item = &'a Machine>,
    consequence: &str,
) -> Result<(), Error> {
    let locked: Vec<&Machine> = machines.into_iter().filter(|it| it.locked).collect();
    let are = match locked.len() {
        0 => return Ok(()),
        1 => "is",
        _ => "are",
    };
    let names: Vec<&str> = locked.iter().map(|machine| &*machine.hostname).collect();
    let message = format!("{} {are} locked in MAAS: {consequence}", names.join(", "));
    let command = |it: &&Machine| format!("`maas <profile> machine unlock {}`", it.system_id);
    let commands: Vec<String> = locked.iter().map(command).collect();
    let hint = format!("unlock with {}", commands.join(", "));
    Err(Error::new(ErrorKind::Forbidden, message).with_hint(hint))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn error_names_only_the_locked_machines() {
        let machines = [("node01", false), ("node02", true)].map(|(hostname, locked)| {
            let id = format!("id-of-{hostname}");
            let fields = json!({"system_id": id, "hostname": hostname, "locked": locked});
            serde_json::from_value::<Machine>(fields).unwrap()
        });
        let error = check_unlocked(&machines, "nothing is paused").unwrap_err();
        assert_eq!(
            error.message(),
            "node02 is locked in MAAS: nothing is paused"
        );
        assert_eq!(
            error.hint().unwrap(),
            "unlock with `maas <profile> machine unlock id-of-node02`"
        );
        assert!(check_unlocked(&machines[..1], "").is_ok());
    }
}
