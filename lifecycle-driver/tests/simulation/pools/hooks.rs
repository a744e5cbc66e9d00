//! The users' hooks, which add machines to a load balancer and remove them from it.

use std::sync::Arc;

use lifecycle_driver::ObservedNode;
use lifecycle_driver::pools::PoolDriver;
use sdk_transport::{Error, ErrorKind};

use super::lab::Lab;
use super::steps::{Hook, HookFault};

pub(super) fn with_hooks(driver: PoolDriver, lab: &Arc<Lab>, process: usize) -> PoolDriver {
    if lab.hook_time.is_none() {
        return driver;
    }

    let hook = |hook: Hook| {
        let lab = lab.clone();
        move |node: ObservedNode| call(lab.clone(), process, hook, node.uid)
    };
    let (checked, stopped) = (lab.clone(), lab.clone());
    driver
        .before_release(hook(Hook::BeforeRelease))
        .after_deploy(hook(Hook::AfterDeploy))
        .before_service(hook(Hook::BeforeService))
        .after_service(hook(Hook::AfterService))
        .is_ready(move |node| {
            std::future::ready(Ok(checked.checker().hosts.get(&node.uid).is_serving()))
        })
        .shut_down(move |node| {
            stopped.shut_down(process, &node.uid);
            std::future::ready(Ok(()))
        })
}

/// A machine leaves the load balancer when its hook starts, and returns when its hook ends. That is the longest absence.
fn call(
    lab: Arc<Lab>,
    process: usize,
    hook: Hook,
    system_id: String,
) -> impl Future<Output = Result<(), Error>> {
    let fault = take_fault(&lab, hook, &system_id);
    let has_effect = fault.is_none_or(|it| it.after_effect);
    let removes = matches!(hook, Hook::BeforeRelease | Hook::BeforeService);
    if has_effect && removes {
        lab.checker()
            .remove_from_balancer(process, hook, &system_id);
    }

    let duration = tokio::time::sleep(lab.hook_time.unwrap());
    async move {
        duration.await;
        if has_effect && !removes {
            lab.checker().add_to_balancer(process, hook, &system_id);
        }
        fault.map_or(Ok(()), |_| {
            Err(Error::new(ErrorKind::Internal, "the hook failed"))
        })
    }
}

fn take_fault(lab: &Lab, hook: Hook, system_id: &str) -> Option<HookFault> {
    let mut faults = lab.faults.lock().unwrap();
    let (fault, victim) = faults.hook.as_mut()?;
    let fault = *fault;
    if fault.hook.is_some_and(|it| it != hook) {
        return None;
    }
    if fault.one_machine && victim.get_or_insert_with(|| system_id.to_owned()) != system_id {
        return None;
    }

    if !fault.always {
        faults.hook = None;
    }
    Some(fault)
}
