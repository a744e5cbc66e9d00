//! One simulated machine, with its operating system and what the checker remembers about it.

use std::collections::BTreeSet;

use testbed::maas::MachineSummary;

use super::document::{NAME, Revision};
use super::hosts::Hosts;
use crate::region_state::MAINTENANCE;
use crate::requests::{Kind, Write};

pub(super) const OUR_USER: &str = "admin";
pub(super) const MANUAL_MACHINE: &str = "node04";
const BOOT_MS: i64 = 45_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ailment {
    Hung,
    Corrupt,
    ApplicationStopped,
    /// No reboot starts it.
    ApplicationBroken,
    /// It is hung, and becomes `KubeletBroken` at its next boot.
    KubeletFailing,
    KubeletBroken,
}

/// Who has allocated a machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Holder {
    /// It is free, or was running before the first command.
    #[default]
    Nobody,
    Pools,
    /// A call of `borrow` in this process.
    Borrower(usize),
    Palette,
    OtherUser,
}

#[derive(Clone, Default)]
pub(super) struct Host {
    pub(super) machine: MachineSummary,
    /// The number of deployments that have started.
    pub(super) installation: u32,
    /// When the last deployment started.
    pub(super) installed_ms: i64,
    /// The number of times that the machine has become free.
    pub(super) tenure: u32,
    /// Whether it was running before the pools existed, and has not been released since.
    pub(super) is_preexisting: bool,
    pub(super) ailment: Option<Ailment>,
    /// Whether its Node can run no pod, although it is Ready.
    pub(super) lacks_network: bool,
    /// Whether its Node has started, and has a taint that repels pods.
    pub(super) is_tainted: bool,
    /// Whether only a hook can add it to the load balancer.
    pub(super) is_out_of_balancer: bool,
    /// Whether no hook has added this installation to the load balancer yet.
    pub(super) awaits_after_deploy: bool,
    /// Whether the operating system has booted and responds.
    pub(super) is_up: bool,
    /// When it last stopped serving.
    pub(super) down_since_ms: i64,
    /// When it last began to serve.
    pub(super) serving_since_ms: i64,
    pub(super) holder: Holder,
    /// Whether it has failed or was removed, after which the pools avoid it for some time.
    pub(super) may_be_excluded: bool,
    /// The settings of our last deployment, until it is free.
    pub(super) deployed_as: Option<Revision>,
    pub(super) is_cordoned_by_us: bool,
    /// When we claimed or cordoned it, whichever was first. The hooks of a drain start then.
    pub(super) drain_started_ms: Option<i64>,
    /// The boot in which its Node was last fenced.
    pub(super) fenced_boot: Option<u32>,
    pub(super) has_dead_bmc: bool,
    /// When it was last locked, or had a dead BMC.
    pub(super) unreachable_ms: Option<i64>,
    /// When it last had the status Failed testing.
    pub(super) failed_test_ms: Option<i64>,
    /// The addresses of its installed system, which MAAS may have released since.
    pub(super) addresses: Vec<String>,
    /// Every pool that it has belonged to.
    pub(super) pools: BTreeSet<String>,
    /// Whether palette-maas has had the chance to record that this installation is a Kubernetes worker.
    pub(super) is_known_worker: bool,
    /// The hostname at its deployment.
    pub(super) node_name: String,
    /// Every name that its Node has had.
    pub(super) node_names: BTreeSet<String>,
    /// The boot that ran hardware tests instead of the installed system.
    pub(super) test_boot: Option<u32>,
    /// The boot in which the kubelet has registered.
    pub(super) registered_boot: Option<u32>,
    pub(super) registered_ms: i64,
}

impl Host {
    pub(super) fn id(&self) -> &str {
        &self.machine.system_id
    }

    pub(super) fn name(&self) -> &str {
        &self.machine.hostname
    }

    pub(super) fn has_status(&self, statuses: &[&str]) -> bool {
        statuses.contains(&&*self.machine.status)
    }

    /// Whether MAAS cleared the owner when the machine was marked Broken, and it has been fixed since.
    pub(super) fn has_lost_owner(&self) -> bool {
        self.has_status(&["Deployed"]) && self.machine.owner.is_none()
    }

    pub(super) fn is_ours(&self) -> bool {
        self.machine.owner.as_deref() == Some(OUR_USER)
    }

    /// Whether the machine has the annotation `palette-maas.{key}`.
    pub(super) fn has_annotation(&self, key: &str) -> bool {
        self.machine
            .annotations
            .contains_key(&format!("palette-maas.{key}"))
    }

    /// Returns the pool that the machine's annotations name.
    pub(super) fn pool(&self) -> Option<&str> {
        let mut owner = self
            .machine
            .annotations
            .get("palette-maas.node")?
            .split('/');
        (self.is_ours() && owner.next() == Some(NAME))
            .then(|| owner.next())
            .flatten()
    }

    pub(super) fn is_member(&self) -> bool {
        let has_left = self.has_status(&["Broken", "Releasing", "Disk erasing"])
            || self.has_annotation("retiring");
        self.pool().is_some() && !has_left
    }

    /// Whether the machine is a member that has been ready.
    pub(super) fn is_in_use(&self) -> bool {
        self.is_member() && self.has_annotation("joined")
    }

    /// Whether it is in use and serves. After a failed release, the system may still run, but cannot return to its
    /// pool.
    pub(super) fn is_working(&self) -> bool {
        self.is_in_use()
            && self.is_serving()
            && self.has_status(&["Deployed"])
            && !self.machine.osystem.is_empty()
    }

    /// Whether it is off, or runs hardware tests, after which MAAS leaves it off.
    pub(super) fn is_being_stopped(&self) -> bool {
        self.has_status(&["Testing"]) || self.has_status(&["Deployed"]) && !self.is_powered()
    }

    /// Whether the tag of a `same_machine` pool reserves it.
    pub(super) fn is_reserved(&self) -> bool {
        self.machine
            .tags
            .iter()
            .any(|it| it.starts_with("palette-maas_"))
    }

    /// Whether MAAS would not release it to Ready: it was enlisted as deployed, or composed for an allocation.
    pub(super) fn is_uncommissioned(&self) -> bool {
        !self.name().starts_with("node")
    }

    /// MAAS has no timeout for this status, and stays in it if the BMC fails just after the erasure.
    pub(super) fn is_erasing_and_named_in(&self, text: &str) -> bool {
        self.has_status(&["Disk erasing"]) && text.contains(&format!("{} (", self.name()))
    }

    pub(super) fn is_under_repair(&self) -> bool {
        let repair = self.machine.annotations.get("palette-maas.repair");
        repair.is_some_and(|it| it.contains("\"attempt\"") || self.has_annotation("leaving"))
    }

    pub(super) fn is_in_maintenance(&self) -> bool {
        self.machine.tags.iter().any(|it| it == MAINTENANCE)
    }

    pub(super) fn is_powered(&self) -> bool {
        self.machine.power_state != "off"
    }

    pub(super) fn has_manual_power(&self) -> bool {
        self.name().starts_with(MANUAL_MACHINE)
    }

    pub(super) const fn repels_pods(&self) -> bool {
        self.lacks_network || self.is_tainted
    }

    /// Whether an update has deployed it, with other settings than the older machine.
    pub(super) fn succeeds(&self, old: &Self) -> bool {
        self.installed_ms > old.installed_ms
            && self.deployed_as.is_some()
            && old.deployed_as.is_some()
            && self.deployed_as != old.deployed_as
    }

    pub(super) fn is_serving(&self) -> bool {
        self.is_up && self.ailment.is_none()
    }

    /// Whether it is in use and fails a port check even while it serves, because MAAS shows no address for it.
    pub(super) fn lacks_address(&self) -> bool {
        self.is_in_use() && self.machine.ip_addresses.is_empty()
    }

    /// Whether MAAS has given one of its addresses to another machine.
    pub(super) fn has_lost_address(&self, hosts: &Hosts) -> bool {
        let mut others = hosts.all.iter().filter(|it| it.id() != self.id());
        others.any(|other| {
            other
                .machine
                .ip_addresses
                .iter()
                .any(|it| self.addresses.contains(it))
        })
    }

    /// Records a write that the server has accepted. `holder` stands for its command.
    pub(super) fn record_write(&mut self, write: &Write, holder: Holder) {
        match write.kind {
            Kind::Allocate => self.holder = holder,
            Kind::Deploy => {
                self.deployed_as = Some(Revision::of(write));
                // MAAS allocates a Ready machine for its deployment.
                if self.has_status(&["Ready"]) {
                    self.holder = holder;
                }
            }
            Kind::Release => self.may_be_excluded |= self.is_member() && !self.is_working(),
            Kind::Cordon => self.is_cordoned_by_us = true,
            Kind::Uncordon | Kind::DeleteNode => self.is_cordoned_by_us = false,
            Kind::Fence => self.fenced_boot = self.registered_boot,
            _ => {}
        }
    }

    /// Follows a change of the owner. Returns whether someone has allocated the machine without a request of ours.
    pub(super) fn update_holder(&mut self, before: &MachineSummary) -> bool {
        let was_leaving = ["Releasing", "Disk erasing"].contains(&&*before.status);
        let is_free = self.has_status(&["Ready", "New"]) && before.status != self.machine.status;
        // Palette can allocate a machine before we have seen it free.
        let was_free = was_leaving && self.has_status(&["Allocated", "Deploying"]);
        if is_free || was_free {
            self.tenure += 1;
            (self.is_preexisting, self.holder, self.deployed_as) = (false, Holder::Nobody, None);
            self.is_cordoned_by_us = false;
        }

        let is_taken =
            self.holder == Holder::Nobody && self.machine.owner.is_some() && !self.is_preexisting;
        if is_taken {
            self.holder = if self.is_ours() {
                Holder::Palette
            } else {
                Holder::OtherUser
            };
        }
        is_taken
    }

    /// Remembers the states that have consequences after they end.
    pub(super) fn update_past(&mut self, now_ms: i64) {
        if self.has_dead_bmc || self.machine.locked {
            self.unreachable_ms = Some(now_ms);
        }
        if self.has_status(&["Failed testing"]) {
            self.failed_test_ms = Some(now_ms);
        }
        self.may_be_excluded |= self.machine.status.contains("ailed")
            || self.has_annotation("removed")
            || self.has_dead_bmc;

        let is_draining = self.is_cordoned_by_us
            || self.has_annotation("leaving")
            || self.has_annotation("service")
            || self.is_under_repair();
        self.drain_started_ms = self
            .drain_started_ms
            .or(Some(now_ms))
            .filter(|_| is_draining);
    }

    pub(super) fn update_system(&mut self, before: &MachineSummary, epoch_ms: i64) {
        let became = |status: &str| self.machine.status == status && before.status != status;
        if became("Deploying") {
            self.installation += 1;
            self.installed_ms = epoch_ms;
            self.is_known_worker = false;
            self.ailment = None;
            self.addresses.clear();
        }
        if self.addresses.is_empty() {
            self.addresses.clone_from(&self.machine.ip_addresses);
        }
        if became("Deploying") || self.node_name.is_empty() {
            self.node_name.clone_from(&self.machine.hostname);
            self.node_names.insert(self.node_name.clone());
        }
        self.pools.extend(self.pool().map(str::to_owned));
        if before.status == "Testing" {
            self.test_boot = Some(self.machine.starts);
        }
        if self.machine.starts != before.starts {
            self.ailment = match self.ailment {
                Some(Ailment::Hung | Ailment::ApplicationStopped) => None,
                Some(Ailment::KubeletFailing) => Some(Ailment::KubeletBroken),
                lasting => lasting,
            };
        }
        let has_booted = self.test_boot != Some(self.machine.starts)
            && epoch_ms >= self.machine.started_ms + BOOT_MS;
        let responds = !matches!(
            self.ailment,
            Some(Ailment::Hung | Ailment::Corrupt | Ailment::KubeletFailing)
        );
        // A failed release leaves the system running.
        let is_installed =
            self.has_status(&["Deployed", "Releasing failed", "Failed disk erasing"]);
        self.is_up = is_installed && self.is_powered() && has_booted && responds;
    }
}
