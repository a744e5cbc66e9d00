//! Faults of hardware, operating systems, hooks and Kubernetes, and their repair.

use super::checker::run::Disturbance;
use super::host::{Ailment, Host};
use super::hosts::Hosts;
use super::lab::{Lab, StandingFaults};
use super::steps::{Fault, HookFault};
use crate::history::name_of;

pub(super) const TEST_SCRIPT: &str = "memtester";

pub(super) fn inject(lab: &Lab, fault: Fault) {
    lab.trace.came_up(&name_of(&fault));
    if try_inject(lab, fault).is_some() {
        lab.trace.took_effect(&name_of(&fault));
        match fault {
            // An outage disturbs only the runs that meet it.
            Fault::KubernetesOutage(_) => {}
            Fault::FailNextHook | Fault::FailHook(_) => lab.checker().disturb(Disturbance::Hook),
            _ => lab.checker().disturb(Disturbance::Health),
        }
    }
}

fn try_inject(lab: &Lab, fault: Fault) -> Option<()> {
    let hosts = &mut lab.checker().hosts;
    let mut faults = lab.faults.lock().unwrap();
    match fault {
        Fault::LoseBmc(index) | Fault::FailBmc(index) => {
            let is_lost = matches!(fault, Fault::LoseBmc(_));
            let host = hosts.pick(index, |it| it.is_member() || !is_lost)?;
            if is_lost {
                lab.region.lose_power_controller(host.name(), true);
            } else {
                lab.region.fail_power_actions(host.name(), true);
            }
            hosts.get_mut(host.id()).has_dead_bmc = true;
            faults.has_dead_bmc = true;
        }
        Fault::RestoreBmcs => {
            std::mem::take(&mut faults.has_dead_bmc).then_some(())?;
            restore_bmcs(lab, hosts);
        }
        Fault::KubernetesOutage(seconds) => {
            hosts.has_kubernetes().then_some(())?;
            faults.kubernetes_returns_ms = lab.trace.now_ms() + seconds * 1000;
        }
        Fault::FailDeployments(gap) => {
            let failing = hosts.all.iter().step_by(gap + 1);
            faults
                .deployments
                .extend(failing.map(|it| it.id().to_owned()));
        }
        Fault::FailTests(gap) => {
            for host in hosts.all.iter().step_by(gap + 1) {
                lab.region
                    .fail_test(host.name(), TEST_SCRIPT, "bit 3 is stuck", Some(1));
            }
            faults.has_failing_tests = true;
        }
        Fault::BreakKubelet(index)
        | Fault::Hang(index)
        | Fault::Corrupt(index)
        | Fault::StopApplication(index) => {
            let host = hosts.pick(index, |it| it.is_member() && it.is_serving())?;
            lab.trace.log(format_args!("on {}", host.name()));
            hosts.get_mut(host.id()).ailment = Some(match fault {
                Fault::Hang(_) => Ailment::Hung,
                Fault::BreakKubelet(_) => Ailment::KubeletFailing,
                Fault::Corrupt(_) => Ailment::Corrupt,
                _ => Ailment::ApplicationStopped,
            });
        }
        Fault::BreakApplication(more) => hosts.broken_applications = more + 1,
        Fault::FailNextHook => {
            lab.hook_time?;
            faults.hook = Some((HookFault::default(), None));
        }
        Fault::FailHook(fault) => {
            lab.hook_time?;
            faults.hook = Some((fault, None));
        }
        Fault::BreakNetwork(more) => {
            hosts.has_kubernetes().then_some(())?;
            hosts.broken_networks = more + 1;
        }
        Fault::TaintNewNodes(more) => {
            hosts.has_kubernetes().then_some(())?;
            hosts.tainted_nodes = more + 1;
        }
        Fault::StaleNode(index) => {
            let host = hosts.pick(index, |it| it.has_status(&["Ready"]))?;
            hosts
                .add_stale_node(host.name(), &["10.10.0.99".to_owned()])
                .then_some(())?;
        }
        Fault::ReuseAddress(index) => {
            let host = hosts.pick(index, Host::is_member)?;
            hosts
                .add_stale_node(&format!("retired-{index}"), &host.machine.ip_addresses)
                .then_some(())?;
        }
    }
    Some(())
}

fn restore_bmcs(lab: &Lab, hosts: &mut Hosts) {
    for host in &mut hosts.all {
        lab.region.lose_power_controller(host.name(), false);
        host.has_dead_bmc = false;
    }
}

/// Ends every fault. Stale Nodes stay, because only a person would delete them.
pub(super) fn heal(lab: &Lab) {
    lab.network.heal();
    *lab.faults.lock().unwrap() = StandingFaults::default();
    let hosts = &mut lab.checker().hosts;
    restore_bmcs(lab, hosts);
    hosts.broken_applications = 0;
    hosts.repair_nodes();
    for host in hosts.all.clone() {
        lab.region.pass_tests(host.name());
        hosts.cure(host.id());
    }
}
