//! Checks that read the user or the machine, and only if an option requires it.

use sdk_transport::Error;

use super::{by_state, ignored_option_error};
use crate::{Client, DeployOptions, MachineHandle};

/// Rejects an option that MAAS reads only for admins, if the user is known not to be one.
pub(crate) async fn require_admin(client: &Client, option: &str) -> Result<(), Error> {
    match client.whoami().await {
        Ok(user) if client.refuses_admin_actions(&user).await => {
            Err(ignored_option_error(option, "unless you are an admin"))
        }
        Ok(user) if user.is_no_administrator() => {
            sdk_transport::warning::warn(&format!(
                "MAAS ignores `{option}` unless one of your groups has the entitlement `can_edit_machines`"
            ));
            Ok(())
        }
        _ => Ok(()),
    }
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
