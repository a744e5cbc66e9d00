//! Checks that read the user or the target, and only if an option requires it.

use sdk_transport::{Error, ErrorKind, Suggestion, definition::CallArgs, message};
use serde_json::Value;

use super::{by_state, ignored_option_error};
use crate::rights::{Right, Rights};
use crate::{
    Client, DeployOptions, MachineHandle, UsedAddressOptions, compatibility::Feature, is_gone,
};

/// Reads the target of a call, if its options need that, and rejects an option that MAAS would ignore.
pub(crate) async fn check_call(client: &Client, call: &str, given: &CallArgs) -> Result<(), Error> {
    let is = |name: &str, value: Value| given.values().get(name) == Some(&value);
    let target = given.text("system_id").unwrap_or_default();
    let is_soft = is("stop_mode", "soft".into());
    let erases = ["erase", "quick_erase", "secure_erase"]
        .iter()
        .any(|name| is(name, true.into()));

    match call {
        "subnet.delete" => Box::pin(check_subnet_deletion(client, given)).await,
        _ if client.trusts_state => Ok(()),
        "machine.release" if erases => {
            by_state::check_erasure(&client.machine(target).get().await?)
        }
        "machine.power_off" if is_soft => {
            let node = client.machine(target).get().await?;
            by_state::check_soft_stop(&node.hostname, &node.power_type, &node.power_state)
        }
        "rack_controller.power_off" if is_soft => {
            let node = client.rack_controllers().get(target).await?;
            by_state::check_soft_stop(&node.hostname, &node.power_type, &node.power_state)
        }
        _ => Ok(()),
    }
}

/// Rejects an option that MAAS reads only for admins, if the user is known not to be one.
pub(crate) async fn require_admin(client: &Client, option: &str) -> Result<(), Error> {
    let lacks_right = async {
        Rights::read(client)
            .await?
            .lacks(Right::EditMachines, None)
            .await
    };
    // If the rights cannot be read, MAAS decides.
    if lacks_right.await.unwrap_or(false) {
        return Err(ignored_option_error(option, "unless you are an admin"));
    }
    Ok(())
}

/// Rejects the options that MAAS would ignore for this machine or user.
pub(crate) async fn check_deploy_options(
    machine: &MachineHandle,
    options: &DeployOptions,
) -> Result<(), Error> {
    // MAAS creates the bridges of a VM host when the deployment starts.
    let is_vm_host = [options.install_kvm, options.register_vmhost].contains(&Some(true));
    if options.bridge_all == Some(true) && !is_vm_host {
        by_state::check_bridge_all(&machine.get().await?)?;
    }

    let is_esxi = options
        .distro_series
        .as_deref()
        .is_some_and(|series| series.starts_with("esxi"));
    if is_esxi && options.vcenter_registration == Some(true) {
        require_admin(&machine.client, "vcenter_registration").await?;
    }
    Ok(())
}

/// Refuses to delete a subnet whose addresses nodes use, if MAAS would do so without `force` (`models/subnet.py`).
async fn check_subnet_deletion(client: &Client, given: &CallArgs) -> Result<(), Error> {
    /// The allocation types of DHCP leases and of discovered addresses.
    const TEMPORARY: [i64; 2] = [5, 6];

    let is_forced = given.values().get("force") == Some(&Value::Bool(true));
    if is_forced || client.has_feature(Feature::SubnetInUseCheck).await? {
        return Ok(());
    }

    let subnet = match given.values().get("subnet") {
        Some(Value::String(text)) => text.clone(),
        Some(id) => id.to_string(),
        None => return Ok(()),
    };
    let mut used = match client
        .subnets()
        .ip_addresses(&*subnet, &UsedAddressOptions::new())
        .await
    {
        Err(error) if is_gone(&error) => return Ok(()),
        listed => listed?.complete()?,
    };
    used.retain(|address| {
        address.node_summary.is_some() && !TEMPORARY.contains(&address.alloc_type)
    });
    let Some(example) = used.first() else {
        return Ok(());
    };

    let message = format!(
        "cannot delete subnet {subnet}: nodes use its IP addresses, such as {}",
        example.ip
    );
    Err(Error::new(ErrorKind::BadRequest, message)
        .with_operation("subnet.delete")
        .with_hint(message![
            "unlink the nodes from the subnet, or set ",
            Suggestion::argument("force")
        ]))
}
