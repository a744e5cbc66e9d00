//! Deleting a cluster in Palette, and making sure that nothing is left over.

use std::collections::BTreeSet;

use futures_util::future::BoxFuture;
use lifecycle_core::{Code, Request, Role, admit};
use sdk_transport::{Error, ErrorKind};

use super::cluster::{ClusterMatch, StoredCluster, find_cluster, is_palette_not_found};
use super::create::CREATED_FOR_LABEL;
use super::driver::Driver;
use super::inventory::list_cloud_accounts;
use super::watch::ClusterWatch;
use crate::deletion::{
    DeletionBackend, DeletionReconciler, ERASE_ON_RELEASE_SETTING, leftover_dns_names,
    leftover_machines,
};
use crate::inventory::vm_hosts::check_no_guests;
use crate::inventory::{is_being_released, is_free};
use crate::plan::limits::Permit;
use crate::problem::{if_found, refusal_to_error, tolerate};
use crate::reconcile::operation::{Operation, Reporter};
use crate::status::engine_input::EngineInput;
use crate::status::machines::AllocationTracker;
use crate::status::{Look, count};
use crate::{Created, DeletedCluster, DeletionPreview, Leftover, Problem, Resource, ResourceKind};

/// Which of the three ways.
#[derive(Clone, Debug)]
enum DeletionMode {
    Delete,
    Abort,
    Force { reason: String },
}

impl Driver {
    /// Deletes a cluster that is provisioned, waits until Palette calls it deleted and MAAS has every machine back, and removes the cloud
    /// account if the driver had created it and no other cluster uses it. Then it looks whether anything is left over. If the cluster is gone
    /// already and its account is not, the account is removed.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); [`Refused`](ErrorKind::Refused): `E_DELETE_NOT_PROVISIONED`; [`FailedState`](ErrorKind::FailedState) and
    /// [`Timeout`](ErrorKind::Timeout) of the watch; those of the two clients.
    pub fn delete(&self, name: &str) -> Operation<DeletedCluster> {
        self.remove(name, DeletionMode::Delete)
    }

    /// Stops a cluster that is still being provisioned and gives everything back. As [`Driver::delete`] otherwise.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused): `E_ABORT_ALREADY_PROVISIONED`; and as [`Driver::delete`].
    pub fn abort(&self, name: &str) -> Operation<DeletedCluster> {
        self.remove(name, DeletionMode::Abort)
    }

    /// Declares a cluster deleted that has been Deleting for at least 15 minutes. Machines stay behind and are named as left over. Only administrators of
    /// the tenant or of the project may: Palette is asked what the key is.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) before anything is sent: `E_FORBIDDEN_ROLE`, `E_FORCE_NOT_DELETING`, `E_FORCE_TOO_EARLY` with the
    /// remaining time, `E_DELETED`; and as [`Driver::delete`].
    pub fn force_delete(&self, name: &str, reason: &str) -> Operation<DeletedCluster> {
        let reason = reason.to_owned();
        self.remove(name, DeletionMode::Force { reason })
    }

    /// Reads back which of these things exist, and under which uid; with them the machines that an existing cluster holds.
    ///
    /// For after an operation that was stopped or failed.
    ///
    /// # Errors
    /// Those of the two clients.
    pub fn read_back<'a>(&'a self, created: &'a Created) -> BoxFuture<'a, Result<Created, Error>> {
        Box::pin(async move {
            let driver = match created.get(ResourceKind::Cluster) {
                Some(cluster) => self.located(&cluster.name).await?.0,
                None => self.for_new().await?,
            };
            let mut exists = Created::default();
            let mut back = BTreeSet::new();
            for resource in created.resources() {
                let Some(uid) = driver.find(resource).await? else {
                    continue;
                };
                let found = Resource {
                    uid: Some(uid.clone()),
                    ..resource.clone()
                };
                match resource.kind {
                    ResourceKind::Cluster => {
                        let (_, watch) = driver.before_removal(&resource.name, &uid).await?;
                        for machine in &watch.last.machines {
                            if machine.back {
                                back.insert(machine.system_id.clone());
                            } else {
                                exists.put(watch.machine_resource(machine));
                            }
                        }
                    }
                    ResourceKind::Machine
                        if back.contains(&uid) || driver.is_given_back(resource, &uid).await? =>
                    {
                        continue;
                    }
                    ResourceKind::CloudAccount
                    | ResourceKind::Gateway
                    | ResourceKind::DnsName
                    | ResourceKind::Object
                    | ResourceKind::Machine => {}
                }
                exists.put(found);
            }
            Ok(exists)
        })
    }

    /// Whether the machine is in MAAS's hands again, on its way there, or somebody else's by now.
    async fn is_given_back(&self, resource: &Resource, system_id: &str) -> Result<bool, Error> {
        // A virtual machine is deleted, not released.
        let Some(machine) = if_found(self.maas.machine(system_id).get().await)? else {
            return Ok(true);
        };
        let status = crate::inventory::to_engine_status(machine.status);
        let lost = resource.holder.as_ref().is_some_and(|holder| {
            holder.conflicts_with(machine.owner.as_deref(), &machine.workload_annotations)
        });
        Ok(lost || is_free(status) || is_being_released(status))
    }

    /// What [`Driver::delete`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); those of the two clients. What stands in the way is in [`DeletionPreview::blockers`].
    pub fn preview_delete<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(async move {
            let (driver, found) = match self.cluster_named(name).await {
                Err(error) if error.kind() == ErrorKind::NotFound => {
                    // An earlier deletion may have been left before its end.
                    let driver = self.for_check(name).await;
                    let account = driver.account_of(name, None).await?.ok_or(error)?;
                    let required = driver.needed_to_tidy(name, &account);
                    return Ok(DeletionPreview::new(required, Vec::new()));
                }
                found => found?,
            };
            let (stored, watch) = driver.before_removal(name, &found.uid).await?;
            let (stored, before) = (stored.as_ref(), watch.last);
            let account = stored.and_then(|stored| stored.account_uid.as_deref());
            let account = driver.account_of(name, account).await?;
            let admission =
                driver.may_remove(name, &DeletionMode::Delete, Role::Other, stored, &before);
            let consequence = format!("{name} is not deleted");
            let maintenance = driver.check_maintenance(&before, &consequence).await;
            let has_no_guests = driver.check_guests(&before, &consequence).await;
            let outcomes = [admission, maintenance, has_no_guests];
            let blockers = outcomes.into_iter().filter_map(Result::err);
            let blockers = blockers.map(|error| Problem::from_error(&error)).collect();
            let required = driver.needed_to_delete(name, &found.uid, &before, account.as_ref());
            Ok(DeletionPreview::new(required, blockers))
        })
    }

    /// What Palette has of a cluster, unless that is not known yet, or no longer; and a watch that has taken its first snapshot.
    async fn before_removal(
        &self,
        name: &str,
        uid: &str,
    ) -> Result<(Option<StoredCluster>, ClusterWatch<'_>), Error> {
        let stored = tolerate(&[ErrorKind::StateConflict], self.stored(uid).await)?;
        let pools = stored.as_ref().map(StoredCluster::pool_names);
        let mut watch = ClusterWatch::new(self, name, uid, pools.unwrap_or_default());
        watch.take_baseline().await?;
        Ok((stored, watch))
    }

    fn remove(&self, name: &str, mode: DeletionMode) -> Operation<DeletedCluster> {
        let (driver, name) = (self.clone(), name.to_owned());
        Operation::start(self.clock.clone(), |report| async move {
            driver.remove_reporting(&name, mode, &report).await
        })
    }

    async fn remove_reporting(
        &self,
        name: &str,
        mode: DeletionMode,
        report: &Reporter,
    ) -> Result<DeletedCluster, Error> {
        report.step(format!("looking at {name}"));
        let error = match self.cluster_named(name).await {
            Ok((driver, found)) => {
                let removing = driver.remove_found(name, found, mode, report);
                return Box::pin(removing).await;
            }
            Err(error) if error.kind() == ErrorKind::NotFound => error,
            Err(error) => return Err(error),
        };
        // An earlier deletion may have been left before its end.
        let driver = self.for_check(name).await;
        let account = driver.account_of(name, None).await?.ok_or(error)?;
        let permit = driver
            .limits
            .permit_leftovers(&driver.needed_to_tidy(name, &account))?;
        let leftovers = driver.remove_account(&account, permit, report).await?;
        Ok(DeletedCluster {
            name: name.to_owned(),
            uid: None,
            duration_s: report.duration_s(),
            machines: Vec::new(),
            leftovers: leftovers.into_iter().collect(),
            dns_names: leftover_dns_names(&self.maas, name, &[], report).await,
            objects: Vec::new(),
        })
    }

    /// The same for a cluster that is there, with a driver that works in its project.
    async fn remove_found(
        &self,
        name: &str,
        found: ClusterMatch,
        mode: DeletionMode,
        report: &Reporter,
    ) -> Result<DeletedCluster, Error> {
        let (stored, mut watch) = self.before_removal(name, &found.uid).await?;
        let before = watch.last.clone();
        let role = match mode {
            DeletionMode::Force { .. } => self.role().await?,
            DeletionMode::Delete | DeletionMode::Abort => Role::Other,
        };
        self.may_remove(name, &mode, role, stored.as_ref(), &before)?;
        // A forced deletion gives nothing back.
        if !matches!(mode, DeletionMode::Force { .. }) {
            let consequence = format!("{name} is not deleted");
            self.check_maintenance(&before, &consequence).await?;
            self.check_guests(&before, &consequence).await?;
        }
        // Whatever becomes of the call, these are what it is about.
        report.update_created(|created| {
            created.put(Resource::cluster(name, Some(found.uid.clone())))
        });
        AllocationTracker::default().record(
            &before,
            |machine| watch.machine_resource(machine),
            report,
        );
        let account_uid = stored
            .as_ref()
            .and_then(|stored| stored.account_uid.as_deref());
        let account = self.account_of(name, account_uid).await?;
        if let Some(account) = &account {
            report.update_created(|created| created.put(account.clone()));
        }
        let required = self.needed_to_delete(name, &found.uid, &before, account.as_ref());
        self.limits
            .check(&required, required.machines_lost(), None)?;
        let permit = self.limits.permit(&required, None)?;
        let message = match &mode {
            DeletionMode::Delete => format!("deleting {name}"),
            DeletionMode::Abort => format!("aborting {name}"),
            DeletionMode::Force { reason } => format!("force-deleting {name}: {reason}"),
        };
        report.announce(message).await;
        report.set_resume_hint(format!(
            "Palette goes on deleting {name}: `delete` again waits for it and removes what is left"
        ));
        let is_forced = matches!(mode, DeletionMode::Force { .. });
        // A forced one ends as soon as Palette has forgotten the cluster.
        if !is_forced && let Some(seconds) = self.removal_takes(&before).await {
            report.set_eta(seconds);
        }
        let mut cluster = ClusterDeletion {
            watch: &mut watch,
            is_forced,
            permit: Some(permit),
        };
        let deletion = DeletionReconciler::new(&mut cluster, is_forced);
        let look = deletion.run(&self.clock, &self.watch, report).await?;
        report.record_removed(&Resource::cluster(name, Some(found.uid.clone())));
        let mut leftovers = Vec::new();
        if let Some(account) = &account {
            leftovers.extend(self.remove_account(account, permit, report).await?);
        }
        report.step("looking for anything that is left over");
        leftovers.extend(self.cluster_left(name).await?);
        leftovers.extend(leftover_machines(&look, |machine| {
            watch.machine_resource(machine)
        }));
        let hosts = stored.map(|stored| stored.api_hosts).unwrap_or_default();
        Ok(DeletedCluster {
            name: name.to_owned(),
            uid: Some(found.uid),
            duration_s: report.duration_s(),
            machines: look.machines,
            leftovers,
            dns_names: leftover_dns_names(&self.maas, name, &hosts, report).await,
            objects: Vec::new(),
        })
    }

    /// Whether virtual machines of others run on the cluster's servers, unless Palette deletes it already.
    async fn check_guests(&self, look: &Look, consequence: &str) -> Result<(), Error> {
        if look.deletion_started_ms.is_some() || look.abort_started_ms.is_some() {
            return Ok(());
        }
        let hosts = look
            .unreleased_machines()
            .map(|machine| &*machine.system_id)
            .collect();
        check_no_guests(&self.maas, &hosts, consequence).await
    }

    /// What the key is in Palette, as far as the rules ask.
    async fn role(&self) -> Result<Role, Error> {
        match self.palette.my_roles().await {
            Ok(roles) => {
                let has = |name| roles.iter().any(|role| role.name == name);
                Ok(match (has("Tenant Admin"), has("Project Admin")) {
                    (true, _) => Role::TenantAdmin,
                    (_, true) => Role::ProjectAdmin,
                    _ => Role::Other,
                })
            }
            // An administrator of a project may not read users: then Palette's own refusal decides.
            Err(error) if error.kind() == ErrorKind::Forbidden => Ok(Role::ProjectAdmin),
            Err(error) => Err(error),
        }
    }

    /// The rules, judged here: a refused request is never sent.
    fn may_remove(
        &self,
        name: &str,
        mode: &DeletionMode,
        role: Role,
        stored: Option<&StoredCluster>,
        look: &Look,
    ) -> Result<(), Error> {
        let spec = match stored {
            Some(stored) => stored.to_cluster_spec(),
            None => lifecycle_core::ClusterSpec::new(name).managed_by_palette(),
        };
        let world = self.world(EngineInput {
            spec: Some(&spec),
            look: Some(look),
            ..EngineInput::default()
        });
        let id = name.to_owned();
        let request = match mode {
            DeletionMode::Delete => Request::delete(id, role),
            DeletionMode::Abort => Request::abort(id, role),
            DeletionMode::Force { reason } => Request::force_delete(id, role, reason),
        };
        if matches!(mode, DeletionMode::Force { .. }) && look.is("Deleted") {
            let message = format!("{name} is deleted: there is nothing to force");
            return Err(Error::refused(Code::Deleted.as_str(), message));
        }
        admit(&request, &world).map_err(refusal_to_error).map(drop)
    }

    /// Waits for a cluster that Palette deletes, until MAAS has the machines back.
    pub(crate) async fn watch_removal(
        &self,
        watch: &mut ClusterWatch<'_>,
        report: &Reporter,
    ) -> Result<Look, Error> {
        if let Some(seconds) = self.removal_takes(&watch.last).await {
            report.set_eta(seconds);
        }
        let mut cluster = ClusterDeletion {
            watch,
            is_forced: false,
            permit: None,
        };
        let deletion = DeletionReconciler::new(&mut cluster, false).already_requested();
        deletion.run(&self.clock, &self.watch, report).await
    }

    /// About how long it takes until MAAS has the machines back. Nobody knows that where disks are erased, or may be.
    async fn removal_takes(&self, look: &Look) -> Option<u32> {
        let erases = self
            .maas
            .configuration()
            .get(ERASE_ON_RELEASE_SETTING)
            .await;
        if !erases.is_ok_and(|erases| erases != true) {
            return None;
        }
        let release = &self.policy.timings.release;
        let machines = count(look.unreleased_machines());
        // Palette releases the workers together, then the control plane. Of several machines the slowest counts.
        Some(match machines {
            0..=2 => machines * release.p50_s,
            _ => 2 * release.p90_s,
        })
    }

    /// The account that the driver made and this cluster uses; of one that is gone, the account that was made for it.
    async fn account_of(
        &self,
        cluster: &str,
        uid: Option<&str>,
    ) -> Result<Option<Resource>, Error> {
        let ours = list_cloud_accounts(&self.palette)
            .await?
            .into_iter()
            .find(|account| {
                let made_for = account.metadata.labels.get(CREATED_FOR_LABEL);
                match uid {
                    Some(uid) => made_for.is_some() && account.metadata.uid == uid,
                    None => made_for.is_some_and(|name| name == cluster),
                }
            });
        Ok(ours.map(|account| {
            Resource::cloud_account(&account.metadata.name, Some(account.metadata.uid))
        }))
    }

    /// Removes an account unless another cluster uses it; what is left over if that fails.
    async fn remove_account(
        &self,
        account: &Resource,
        permit: Permit,
        report: &Reporter,
    ) -> Result<Option<Leftover>, Error> {
        report.update_created(|created| created.put(account.clone()));
        report
            .announce(format!("deleting the cloud account {}", account.name))
            .await;
        let uid = account.uid.as_deref().unwrap_or_default();
        let handle = self.palette.cloud_account(uid);
        match permit.delete_account(&handle).await {
            Ok(()) => report.record_removed(account),
            // Somebody else deletes the same cluster.
            Err(error) if is_palette_not_found(&error) => report.discard_pending(account),
            Err(error) if error.server_code() == Some("DeletionResourceInUseError") => {
                report.discard_pending(account);
                report.step(format!(
                    "{account} stays: another cluster uses it, and takes it along when it is deleted"
                ));
            }
            Err(error) => {
                report.poll_failed(&error);
                return Ok(Some(Leftover {
                    resource: account.clone(),
                    detail: error.message().to_owned(),
                }));
            }
        }
        Ok(None)
    }

    /// The cluster of this name as left over, if Palette still has one.
    async fn cluster_left(&self, name: &str) -> Result<Option<Leftover>, Error> {
        let found = find_cluster(&self.palette, name).await?;
        let leftover = found.filter(|found| found.state != "Deleted");
        Ok(leftover.map(|found| Leftover {
            resource: Resource::cluster(name, Some(found.uid)),
            detail: format!("it is still there, in state {}", found.state),
        }))
    }
}

/// A cluster in Palette that goes.
struct ClusterDeletion<'w, 'a> {
    watch: &'w mut ClusterWatch<'a>,
    is_forced: bool,
    /// Whoever only waits has none.
    permit: Option<Permit>,
}

impl DeletionBackend for ClusterDeletion<'_, '_> {
    async fn observe(&mut self, report: &Reporter) -> Result<Look, Error> {
        self.watch.poll(Some(report)).await
    }

    async fn delete(&mut self) -> Result<(), Error> {
        let Some(permit) = self.permit else {
            return Ok(());
        };
        let cluster = self.watch.cluster();
        let sent = match self.is_forced {
            true => permit.force_delete_cluster(&cluster).await,
            false => permit.delete_cluster(&cluster).await,
        };
        match sent {
            Err(error) if is_palette_not_found(&error) => Ok(()),
            sent => sent,
        }
    }

    fn timeout_error(&self) -> Error {
        self.watch.timeout_error()
    }
}
