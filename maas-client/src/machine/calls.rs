//! Machine operations.

use std::collections::BTreeMap;

use bytes::Bytes;
use futures_util::future::try_join_all;
use http::Method;
use sdk_transport::{
    Error, ErrorKind, List, Patch, Secret, WaitOptions,
    definition::{Api, IntoMany, ResolvedId, ToArg, calls},
};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::held::HeldMachines;
use super::{
    AddChassisOptions, AllocateOptions, CloneOptions, CommissionOptions, CreateMachine,
    DeployOptions, Machine, MachineFilter, MachineUpdate, NodeStatus, PowerOffOptions,
    PowerOnOptions, PowerParameters, PowerState, ReleaseOptions, StorageLayout,
    StorageLayoutOptions, TestOptions, release_singly,
};
use crate::{
    Body, Client, Fields, Zone,
    api_key::format_api_key,
    ignored_options::{by_lookup, by_state, ignored_option_error},
    interface::mac_address,
};

/// Lists, allocates, enlists and deploys machines.
///
/// These calls select machines or act on several at once. To act on one known machine, use [`MachineHandle`].
///
/// ```no_run
/// # mod palette_maas { pub use maas_client as maas; }
/// # async fn example(maas: maas_client::Client) -> Result<(), maas_client::Error> {
/// use palette_maas::maas::AllocateOptions;
///
/// let constraints = AllocateOptions::new().min_cpu(8).zone("az1");
/// let machine = maas.machines().allocate(&constraints).await?;
/// println!("allocated {}", machine.hostname);
/// # Ok(())
/// # }
/// ```
#[calls(machines, noun = "machine")]
impl Machines {
    /// Lists the machines that match the filter. The response is parsed as it streams in.
    ///
    /// MAAS does not paginate this list, and each machine adds about 25 ms and 30 kB. Use the filter instead of
    /// filtering the result.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if a zone, resource pool or tag does not exist. A machine that cannot be
    /// parsed is reported in [`List::unreadable`].
    #[get("machines/")]
    pub async fn list(&self, filter: &MachineFilter) -> Result<List<Machine>, Error>;

    /// Lists machines as [`Machines::list`] does, but deserializes each machine into your own type. Reading only the
    /// fields you need is faster and uses less memory.
    ///
    /// ```no_run
    /// # async fn example(maas: maas_client::Client) -> Result<(), maas_client::Error> {
    /// #[derive(serde::Deserialize)]
    /// struct Name {
    ///     system_id: String,
    ///     hostname: String,
    /// }
    /// let names = maas.machines().list_as::<Name>(&Default::default()).await?;
    /// # Ok(())
    /// # }
    /// ```
    ///
    /// # Errors
    /// The same errors as [`Machines::list`].
    #[rust_only]
    #[get("machines/", called = "list")]
    pub async fn list_as<T: DeserializeOwned + Send>(
        &self,
        filter: &MachineFilter,
    ) -> Result<List<T>, Error>;

    /// Gets a machine by system ID.
    ///
    /// # Errors
    /// The same errors as [`MachineHandle::get`].
    #[get("machines/{system_id}/")]
    pub async fn get(&self, #[of(Machine)] system_id: &str) -> Result<Machine, Error>;

    /// Finds a machine by hostname, FQDN or system ID. The match is case-sensitive. A hostname takes one request, unless
    /// it looks like a system ID.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if you cannot see a machine with this name.
    pub async fn find(&self, hostname: &str) -> Result<Machine, Error> {
        let found = crate::node_names::find_machines(&self.client, &[hostname.to_owned()]).await?;
        let found = found.into_iter().flatten().next();
        found.ok_or_else(|| {
            Error::new(ErrorKind::NotFound, format!("machine {hostname} not found"))
                .with_operation("machine.find")
                .with_hint("check the spelling; hostnames are case-sensitive")
        })
    }

    /// Allocates a Ready machine that satisfies the constraints. MAAS picks the lowest-cost match, and you become its
    /// owner.
    ///
    /// Machines that are in maintenance mode (the tag `maintenance`) or reserved for a machine pool (a tag that starts
    /// with `palette-maas_`) are skipped, unless you select them with `system_id`, `hostname` or `tags`. A VM that MAAS
    /// composes for the request is deleted again if it misses a constraint, and a dry run composes none.
    ///
    /// The request is not retried if the response is lost. Set `agent_name` so that you can find the machine in that
    /// case.
    ///
    /// # Errors
    /// [`NoMatchingMachine`](ErrorKind::NoMatchingMachine) if no machine matches. [`BadRequest`](ErrorKind::BadRequest)
    /// if a constraint refers to something that does not exist. [`OutcomeUnknown`](ErrorKind::OutcomeUnknown) if the
    /// response was lost.
    pub async fn allocate(&self, options: &AllocateOptions) -> Result<Machine, Error> {
        let error = match Box::pin(self.allocate_unreserved(options)).await {
            Ok(machine) => return Ok(machine),
            Err(error) => error,
        };
        Err(match (error.kind(), &options.agent_name) {
            (ErrorKind::NoMatchingMachine, _) => match self.explain_no_match(options.give()).await {
                Some(reason) => error.with_evidence("reason", reason),
                None => error,
            },
            (ErrorKind::OutcomeUnknown, Some(name)) => error.with_hint(format!(
                "before you retry, list the machines with agent name \"{name}\" to see whether one was allocated"
            )),
            (ErrorKind::OutcomeUnknown, None) => error.with_hint(
                "before you retry, check whether a new machine is Allocated to you",
            ),
            _ => error,
        })
    }

    #[post("machines/", op = "allocate", called = "allocate")]
    async fn post_allocate(&self, options: &AllocateOptions) -> Result<Machine, Error>;

    /// Releases several machines together. Returns the system IDs of the released machines. With `wait`, returns
    /// after the release has finished.
    ///
    /// The bulk release of MAAS cannot erase disks, run scripts or force a release. With those options, the client
    /// checks all machines and then releases them one at a time. If a release fails, the error names the machines
    /// already released.
    ///
    /// Be careful when you select machines by `owner`. Cluster nodes belong to the user whose API key the cluster uses,
    /// and releasing them destroys the cluster. Select by the `agent_name` that you set at allocation or deployment, or
    /// release only machines that your code allocated.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if a machine is unknown, or [`StateConflict`](ErrorKind::StateConflict) if
    /// a machine's status does not allow a release. In both cases, no machine is released. With `wait`, also the errors
    /// of [`MachineHandle::wait_released`].
    pub async fn release_many(
        &self,
        #[wire("machines")]
        #[of(Machine)]
        system_ids: impl IntoMany<String>,
        options: &ReleaseOptions,
    ) -> Result<Vec<String>, Error> {
        let system_ids: Vec<String> = system_ids.into_many();
        let released = if release_singly::is_required(options) {
            let released = release_singly::release(self, &system_ids, options).await;
            released.map_err(|error| error.with_operation("machine.release_many"))?
        } else {
            self.begin_releases(system_ids, options.comment.as_deref())
                .await?
        };

        if options.wait == Some(true) {
            let waits = released.iter().map(|system_id| {
                let machine = self.client.machine(system_id);
                async move { machine.wait_released(&WaitOptions::new()).await }
            });
            try_join_all(waits).await?;
        }
        Ok(released)
    }

    #[post("machines/", op = "release", called = "release_many")]
    async fn begin_releases(
        &self,
        #[wire("machines")]
        #[of(Machine)]
        system_ids: impl IntoMany<String>,
        comment: Option<&str>,
    ) -> Result<Vec<String>, Error>;

    /// Adds a machine to MAAS. If you are an admin, MAAS commissions it immediately unless `commission` is false. With
    /// the `ipmi` power type, MAC addresses are optional because commissioning discovers them.
    ///
    /// # Errors
    /// [`AlreadyExists`](ErrorKind::AlreadyExists) if another node has the hostname or one of the MAC addresses.
    /// [`BadRequest`](ErrorKind::BadRequest) if there is no image for the architecture or the power parameters are
    /// invalid. [`InvalidInput`](ErrorKind::InvalidInput) if an option requires an admin and you are not one.
    pub async fn create(
        &self,
        architecture: &str,
        mac_addresses: impl IntoMany<String>,
        options: &CreateMachine,
    ) -> Result<Machine, Error> {
        if let Some(option) = options.first_admin_option() {
            by_lookup::require_admin(&self.client, option)
                .await
                .map_err(|error| error.with_operation("machine.create"))?;
        }

        let mac_addresses = Some(mac_addresses.into_many()).filter(|macs| !macs.is_empty());
        let machine = self.add(architecture, mac_addresses, options).await?;

        // MAAS skips commissioning if a script is unknown. Only a separate request reports the reason.
        let was_skipped = machine.status == NodeStatus::New && options.commission != Some(false);
        if !was_skipped || !options.selects_scripts() {
            return Ok(machine);
        }
        let handle = self.client.machine(&machine.system_id);
        let commissioned = handle.commission(&options.commissioning()).await;
        let note = format!("{} was added, but not commissioned", machine.hostname);
        commissioned.map_err(|error| error.with_evidence("note", note))
    }

    #[post("machines/", called = "create")]
    async fn add(
        &self,
        architecture: &str,
        #[spelt(mac_address)] mac_addresses: Option<Vec<String>>,
        options: &CreateMachine,
    ) -> Result<Machine, Error>;

    /// Enlists all machines in a chassis or hypervisor. The machines appear in MAAS after the call returns.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if the chassis type is unknown; the error lists the valid types.
    /// [`Unavailable`](ErrorKind::Unavailable) if no rack controller is connected.
    #[post("machines/", op = "add_chassis", administrator)]
    pub async fn add_chassis(
        &self,
        chassis_type: &str,
        hostname: &str,
        options: &AddChassisOptions,
    ) -> Result<(), Error>;

    /// Accepts enlisted machines in the New state, which starts commissioning.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if a machine is unknown.
    #[post("machines/", op = "accept", administrator)]
    pub async fn accept(
        &self,
        #[wire("machines")]
        #[of(Machine)]
        system_ids: impl IntoMany<String>,
    ) -> Result<List<Machine>, Error>;

    /// Accepts all machines in the New state, which starts commissioning.
    #[post("machines/", op = "accept_all", administrator)]
    pub async fn accept_all(&self) -> Result<List<Machine>, Error>;

    /// Copies the storage or network configuration of one machine to others. The destinations must be Ready or Failed
    /// testing.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if the configuration does not fit a destination. The error names each such
    /// machine.
    #[post("machines/", op = "clone", administrator)]
    pub async fn clone_to(
        &self,
        #[of(Machine)] source: &str,
        #[of(Machine)] destinations: impl IntoMany<String>,
        options: &CloneOptions,
    ) -> Result<(), Error>;

    /// Moves machines to an availability zone.
    #[post("machines/", op = "set_zone", administrator, idempotent)]
    pub async fn set_zone(
        &self,
        #[of(Zone)] zone: &str,
        #[wire("nodes")]
        #[of(Machine)]
        system_ids: impl IntoMany<String>,
    ) -> Result<(), Error>;

    /// Lists the machines that are in the Allocated state and owned by you.
    #[get("machines/", op = "list_allocated")]
    pub async fn list_allocated(&self) -> Result<List<Machine>, Error>;

    /// Gets the power parameters of several machines, including passwords. The result is keyed by system ID.
    ///
    /// `system_ids` limits the result to these nodes.
    #[get("machines/", op = "power_parameters", administrator)]
    pub async fn power_parameters(
        &self,
        #[wire("id")]
        #[of(Machine)]
        system_ids: Option<Vec<String>>,
    ) -> Result<PowerParameters, Error>;

    /// Checks whether a machine with this MAC address is registered. Accepts any common MAC address format.
    #[get("machines/", op = "is_registered", anonymous)]
    pub async fn is_registered(
        &self,
        #[spelt(mac_address)] mac_address: &str,
    ) -> Result<bool, Error>;

    /// Checks whether the machine with this MAC address is being commissioned or deployed.
    #[get("machines/", op = "is_action_in_progress", anonymous)]
    pub async fn is_action_in_progress(
        &self,
        #[spelt(mac_address)] mac_address: &str,
    ) -> Result<bool, Error>;
}

impl Machines {
    /// Like [`Machines::allocate`] for a machine that is already chosen. Ignores pool reservations, and does not
    /// explain why no machine matches.
    pub(super) async fn allocate_unchecked(
        &self,
        options: &AllocateOptions,
    ) -> Result<Machine, Error> {
        self.post_allocate(options).await
    }
}

/// Operates on one machine, identified by system ID or hostname.
///
/// Use the handle to commission, deploy, power and release the machine, and to wait for those operations to finish.
/// Creating the handle does not send a request.
///
/// ```no_run
/// # mod palette_maas { pub use maas_client as maas; }
/// # async fn example(maas: maas_client::Client) -> Result<(), maas_client::Error> {
/// use palette_maas::maas::{DeployOptions, WaitOptions};
///
/// let machine = maas.machine("node01");
/// machine.deploy(&DeployOptions::new().distro_series("jammy")).await?;
/// println!("{:?}", machine.wait_deployed(&WaitOptions::new()).await?.ip_addresses);
/// # Ok(())
/// # }
/// ```
#[calls(machine(#[of(Machine)] system_id), noun = "machine")]
impl MachineHandle {
    /// Gets the current state of the machine.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if the machine does not exist. [`Forbidden`](ErrorKind::Forbidden) if it
    /// belongs to another user.
    #[get("machines/{system_id}/")]
    pub async fn get(&self) -> Result<Machine, Error>;

    /// Updates the machine's settings.
    /// Requires an administrator.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if a field is invalid. The error names the field.
    /// [`InvalidInput`](ErrorKind::InvalidInput) if you clear a swap size, which MAAS cannot do.
    pub async fn update(&self, options: &MachineUpdate) -> Result<Machine, Error> {
        if matches!(options.swap_size, Patch::Clear) && self.get().await?.swap_size.is_some() {
            let error = ignored_option_error("swap_size", "if you clear it");
            return Err(error.with_operation("machine.update"));
        }
        self.put_settings(options).await
    }

    #[put("machines/{system_id}/", administrator, called = "update")]
    async fn put_settings(&self, options: &MachineUpdate) -> Result<Machine, Error>;

    /// Deletes the machine from MAAS. Returns whether it existed.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if the machine is locked.
    #[delete("machines/{system_id}/", administrator)]
    pub async fn delete(&self) -> Result<bool, Error>;

    /// Starts commissioning and hardware tests; use [`MachineHandle::wait_ready`] or `wait` to wait for the result.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if the machine's status does not allow commissioning or a script is
    /// unknown. [`Unavailable`](ErrorKind::Unavailable) if the BMC is unreachable. With `wait`, also the errors of
    /// [`MachineHandle::wait_tested`].
    pub async fn commission(&self, options: &CommissionOptions) -> Result<Machine, Error> {
        let begin = CommissionOptions {
            wait: None,
            ..options.clone()
        };
        let begun = self.begin_commissioning(&begin).await?;
        match options.wait {
            Some(true) => Box::pin(self.wait_tested(&WaitOptions::new())).await,
            _ => Ok(begun),
        }
    }

    #[post(
        "machines/{system_id}/",
        op = "commission",
        called = "commission",
        administrator
    )]
    async fn begin_commissioning(&self, options: &CommissionOptions) -> Result<Machine, Error>;

    /// Starts hardware tests on the machine. To wait for the result, set `wait` or call [`MachineHandle::wait_tested`].
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if the machine's status does not allow testing, or a test is unknown or
    /// does not apply. With `wait`, also the errors of [`MachineHandle::wait_tested`].
    pub async fn test(&self, options: &TestOptions) -> Result<Machine, Error> {
        let begin = TestOptions {
            wait: None,
            ..options.clone()
        };
        let begun = self.begin_tests(&begin).await?;
        match options.wait {
            Some(true) => Box::pin(self.wait_tested(&WaitOptions::new())).await,
            _ => Ok(begun),
        }
    }

    #[post("machines/{system_id}/", op = "test", called = "test", administrator)]
    async fn begin_tests(&self, options: &TestOptions) -> Result<Machine, Error>;

    /// Overrides failed hardware tests so that the machine can be used.
    ///
    /// `comment` is added to the event log.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if no test has failed.
    #[post(
        "machines/{system_id}/",
        op = "override_failed_testing",
        administrator,
        already = "status_name=Ready"
    )]
    pub async fn override_failed_testing(&self, comment: Option<&str>) -> Result<Machine, Error>;

    /// Boots the machine into rescue mode, an ephemeral environment that you can reach over SSH.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the machine's status does not allow rescue mode.
    #[post(
        "machines/{system_id}/",
        op = "rescue_mode",
        administrator,
        already = "status_name=Rescue mode|Entering rescue mode"
    )]
    pub async fn rescue_mode(&self) -> Result<Machine, Error>;

    /// Exits rescue mode and returns the machine to its previous status.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if another operation is in progress.
    #[post(
        "machines/{system_id}/",
        op = "exit_rescue_mode",
        administrator,
        already = "status_name=New|Ready|Broken|Deployed|Allocated|Exiting rescue mode"
    )]
    pub async fn exit_rescue_mode(&self) -> Result<Machine, Error>;

    /// Applies a storage layout, replacing the machine's existing storage configuration.
    /// Requires an administrator.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the machine is neither Ready nor Allocated.
    /// [`BadRequest`](ErrorKind::BadRequest) if the layout does not fit its disks.
    /// [`InvalidInput`](ErrorKind::InvalidInput) if MAAS would not use `cache_device`.
    pub async fn set_storage_layout(
        &self,
        storage_layout: StorageLayout,
        options: &StorageLayoutOptions,
    ) -> Result<Machine, Error> {
        if storage_layout == StorageLayout::Bcache
            && let Some(cache_device) = options.cache_device
        {
            by_state::check_cache_device(&self.get().await?, cache_device)
                .map_err(|error| error.with_operation("machine.set_storage_layout"))?;
        }
        self.post_storage_layout(storage_layout, options).await
    }

    #[post(
        "machines/{system_id}/",
        op = "set_storage_layout",
        administrator,
        idempotent,
        called = "set_storage_layout"
    )]
    async fn post_storage_layout(
        &self,
        storage_layout: StorageLayout,
        options: &StorageLayoutOptions,
    ) -> Result<Machine, Error>;

    /// Mounts a special filesystem that has no backing device, such as `tmpfs`.
    ///
    /// `mount_options` are options for `mount`, such as `noatime`.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if the mount point is already in use.
    #[post("machines/{system_id}/", op = "mount_special", owner)]
    pub async fn mount_special(
        &self,
        fstype: &str,
        mount_point: &str,
        mount_options: Option<&str>,
    ) -> Result<Machine, Error>;

    /// Unmounts a special filesystem, such as `tmpfs`.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if no special filesystem is mounted at this path.
    #[post("machines/{system_id}/", op = "unmount_special", owner)]
    pub async fn unmount_special(&self, mount_point: &str) -> Result<Machine, Error>;

    /// Clears the machine's default gateways so that MAAS chooses them automatically.
    #[post(
        "machines/{system_id}/",
        op = "clear_default_gateways",
        administrator,
        idempotent
    )]
    pub async fn clear_default_gateways(&self) -> Result<Machine, Error>;

    /// Resets the machine's network and storage configuration to the commissioning defaults.
    #[post(
        "machines/{system_id}/",
        op = "restore_default_configuration",
        administrator,
        idempotent
    )]
    pub async fn restore_default_configuration(&self) -> Result<Machine, Error>;

    /// Resets the machine's network configuration to the commissioning defaults.
    #[post(
        "machines/{system_id}/",
        op = "restore_networking_configuration",
        administrator,
        idempotent
    )]
    pub async fn restore_networking_configuration(&self) -> Result<Machine, Error>;

    /// Resets the machine's storage configuration to the commissioning defaults.
    #[post(
        "machines/{system_id}/",
        op = "restore_storage_configuration",
        administrator,
        idempotent
    )]
    pub async fn restore_storage_configuration(&self) -> Result<Machine, Error>;

    /// Gets the `lshw` and LLDP output for the machine. The result is a BSON document with the fields `lshw` and
    /// `lldp`.
    #[get("machines/{system_id}/", op = "details")]
    pub async fn details(&self) -> Result<Bytes, Error>;

    /// Gets the curtin installer configuration, as YAML. The result contains credentials.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if the machine is not being deployed.
    pub async fn curtin_config(&self) -> Result<Secret, Error> {
        let config = self.read_curtin_config().await?;
        Ok(Secret::new(String::from_utf8_lossy(&config)))
    }

    #[get(
        "machines/{system_id}/",
        op = "get_curtin_config",
        called = "curtin_config"
    )]
    async fn read_curtin_config(&self) -> Result<Bytes, Error>;

    /// Gets the token that the machine uses to authenticate to MAAS. Returns `None` before deployment.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if the machine belongs to another user.
    pub async fn token(&self) -> Result<Option<Secret>, Error> {
        let token = self.read_token().await?.unwrap_or_default();
        Ok(format_api_key(&token))
    }

    #[get(
        "machines/{system_id}/",
        op = "get_token",
        administrator,
        called = "token",
        since = "3.1"
    )]
    async fn read_token(&self) -> Result<Option<BTreeMap<String, String>>, Error>;

    /// Starts deploying an operating system on the machine. A Ready machine is allocated to you first.
    ///
    /// Returns while the machine is still Deploying. To wait for the result, set `wait` or call
    /// [`MachineHandle::wait_deployed`].
    ///
    /// Unless the deployment is ephemeral, it wipes the start of every disk that MAAS knows, including unpartitioned
    /// disks. [`Machines::check_deployment`] lists those disks, and `keep_disks` preserves the ones you name.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the machine is neither Ready nor Allocated.
    /// [`BadRequest`](ErrorKind::BadRequest) if the OS release is unknown. [`Unavailable`](ErrorKind::Unavailable) if
    /// the BMC is unreachable or no IP addresses are free; the machine keeps its status or becomes Allocated. With
    /// `keep_disks`, [`InvalidInput`](ErrorKind::InvalidInput) if a disk cannot be kept and
    /// [`Forbidden`](ErrorKind::Forbidden) if you are not an admin, both before anything changes. With `wait`, also the
    /// errors of [`MachineHandle::wait_deployed`].
    pub async fn deploy(&self, options: &DeployOptions) -> Result<Machine, Error> {
        if options.wait.is_some() {
            let begin = DeployOptions {
                wait: None,
                ..options.clone()
            };
            let begun = Box::pin(self.deploy(&begin)).await?;
            return match options.wait {
                Some(true) => {
                    let held = HeldMachines::new(&self.client);
                    held.add(&begun);
                    held.finish(
                        Box::pin(self.wait_for_deployment(Some(&begun), &WaitOptions::new())).await,
                    )
                }
                _ => Ok(begun),
            };
        }

        let checked = Box::pin(by_lookup::check_deploy_options(self, options)).await;
        checked.map_err(|error| error.with_operation("machine.deploy"))?;

        let begun = match options.keep_disks.as_deref() {
            None | Some([]) => self.begin_deployment(options).await,
            // Box this large, rarely used future so that it does not enlarge every deployment's future.
            Some(disks) => Box::pin(self.deploy_keeping_disks(disks, options)).await,
        };
        begun.map_err(|error| error.with_operation("machine.deploy"))
    }

    #[post("machines/{system_id}/", op = "deploy", called = "deploy")]
    pub(super) async fn begin_deployment(&self, options: &DeployOptions) -> Result<Machine, Error>;

    /// Releases the machine, which returns it to the Ready state. Has no effect on a Ready or Releasing machine. You
    /// must be the owner or an admin.
    ///
    /// Returns while the machine is still Releasing. To wait for the result, set `wait` or call
    /// [`MachineHandle::wait_released`].
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if the machine is locked or belongs to another user.
    /// [`StateConflict`](ErrorKind::StateConflict) if its status does not allow a release.
    /// [`InvalidInput`](ErrorKind::InvalidInput) for an erasure of a Ready or Releasing machine, which MAAS would skip.
    /// With `wait`, also the errors of [`MachineHandle::wait_released`].
    pub async fn release(&self, options: &ReleaseOptions) -> Result<Machine, Error> {
        let begin = ReleaseOptions {
            wait: None,
            ..options.clone()
        };
        let begun = self.begin_release(&begin).await?;
        if options.wait != Some(true) {
            return Ok(begun);
        }
        let released = Box::pin(self.wait_for_release(Some(&begun), &WaitOptions::new())).await?;
        // MAAS deletes a virtual machine that it composed on demand, and hides a machine that another user has allocated.
        Ok(released.unwrap_or(begun))
    }

    // Repeating a release is harmless for a free machine, but another user may have allocated it by then.
    #[post("machines/{system_id}/", op = "release", called = "release", owner)]
    async fn begin_release(&self, options: &ReleaseOptions) -> Result<Machine, Error>;

    /// Aborts the current commissioning, deployment, testing or disk erasure. The returned machine still shows the old
    /// status. An aborted deployment leaves the machine Allocated.
    ///
    /// `comment` is added to the event log.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if no operation is in progress.
    #[post("machines/{system_id}/", op = "abort", owner)]
    pub async fn abort(&self, comment: Option<&str>) -> Result<Machine, Error>;

    /// Powers on the machine. Powering on an Allocated machine deploys it.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the machine is not allocated.
    #[post("machines/{system_id}/", op = "power_on", owner)]
    pub async fn power_on(&self, options: &PowerOnOptions) -> Result<Machine, Error>;

    /// Powers off the machine. Returns `None` if MAAS cannot control its power because the power type is `manual`.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if the machine is locked. [`Unavailable`](ErrorKind::Unavailable) if the BMC
    /// is unreachable. [`InvalidInput`](ErrorKind::InvalidInput) for a soft stop of a running machine without IPMI, whose
    /// power MAAS would cut.
    #[post("machines/{system_id}/", op = "power_off", owner)]
    pub async fn power_off(&self, options: &PowerOffOptions) -> Result<Option<Machine>, Error>;

    /// Queries the BMC for the machine's power state.
    ///
    /// # Errors
    /// [`Unavailable`](ErrorKind::Unavailable) if the BMC is unreachable.
    #[get("machines/{system_id}/", op = "query_power_state", answer = "state")]
    pub async fn query_power_state(&self) -> Result<PowerState, Error>;

    /// Gets the machine's power parameters, including passwords.
    #[get("machines/{system_id}/", op = "power_parameters", administrator)]
    pub async fn power_parameters(&self) -> Result<PowerParameters, Error>;

    /// Locks a Deployed or Deploying machine to prevent release, deletion and power changes.
    ///
    /// `comment` is added to the event log.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the machine has any other status.
    #[post("machines/{system_id}/", op = "lock", owner, already = "locked=true")]
    pub async fn lock(&self, comment: Option<&str>) -> Result<Machine, Error>;

    /// Unlocks the machine to allow release, deletion and power changes again.
    ///
    /// `comment` is added to the event log.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if the machine belongs to another user.
    #[post(
        "machines/{system_id}/",
        op = "unlock",
        owner,
        already = "locked=false"
    )]
    pub async fn unlock(&self, comment: Option<&str>) -> Result<Machine, Error>;

    /// Marks the machine as Broken and releases it. Only the machine's owner can do this.
    ///
    /// `comment` is added to the event log.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if you are not the owner, even if you are an admin.
    #[post(
        "machines/{system_id}/",
        op = "mark_broken",
        already = "status_name=Broken"
    )]
    pub async fn mark_broken(&self, comment: Option<&str>) -> Result<Machine, Error>;

    /// Marks a Broken machine as fixed, which makes it Ready.
    ///
    /// `comment` is added to the event log.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the machine is neither Broken nor Ready.
    #[post(
        "machines/{system_id}/",
        op = "mark_fixed",
        administrator,
        already = "status_name=Ready"
    )]
    pub async fn mark_fixed(&self, comment: Option<&str>) -> Result<Machine, Error>;

    /// Sets workload annotations through the older API name. See [`MachineHandle::set_workload_annotations`].
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the machine has no owner.
    // Idempotent, because a retry sets the same keys to the same values.
    #[post("machines/{system_id}/", op = "set_owner_data", owner, idempotent)]
    pub async fn set_owner_data(&self, data: &BTreeMap<String, String>) -> Result<Machine, Error>;

    /// Sets workload annotations on a machine that has an owner. Other annotations are kept, and an empty value removes
    /// a key. MAAS clears all annotations when the machine returns to Ready.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the machine has no owner. [`ServerError`](ErrorKind::ServerError)
    /// if a key contains characters other than letters, digits, `.`, `-` and `_`.
    // Idempotent, because a retry sets the same keys to the same values.
    #[post(
        "machines/{system_id}/",
        op = "set_workload_annotations",
        owner,
        idempotent,
        since = "3.0"
    )]
    pub async fn set_workload_annotations(
        &self,
        annotations: &BTreeMap<String, String>,
    ) -> Result<Machine, Error>;

    /// Calls any MAAS operation on the machine by name. Use it for operations that have no dedicated method.
    ///
    /// For example, pass the operation `set_storage_layout` with the field `storage_layout` set to `lvm`. Returns the
    /// response as JSON or text.
    ///
    /// # Errors
    /// [`BadRequest`](ErrorKind::BadRequest) if MAAS does not have this operation.
    pub async fn call(&self, operation: &str, fields: &Map<String, Value>) -> Result<Value, Error> {
        let presumed = self.system_id.presume(&self.client).await?;
        let response = self.call_by_id(&presumed, operation, fields).await;
        if !response.as_ref().is_err_and(Client::is_about_key) {
            return response;
        }

        // No machine has this ID, which may be a hostname such as `master`.
        match self.system_id.resolve(&self.client).await? {
            resolved if resolved == presumed => response,
            resolved => self.call_by_id(&resolved, operation, fields).await,
        }
    }
}

impl MachineHandle {
    async fn call_by_id(
        &self,
        system_id: &ResolvedId,
        operation: &str,
        fields: &Map<String, Value>,
    ) -> Result<Value, Error> {
        let path = format!("machines/{system_id}/");
        let op = Fields::new().with("op", operation);
        let fields = Fields::from_values(fields);

        let written = self
            .client
            .call(Method::POST, &path, &op, Some(Body::Form(fields.clone())))
            .await;
        let answer = match written {
            // The POST had no effect. Retry with GET, which read-only operations require.
            Err(error) if error.message().starts_with("Unrecognised signature") => {
                let query = op.concat(fields);
                self.client.call(Method::GET, &path, &query, None).await?
            }
            other => other?,
        };

        let text = String::from_utf8_lossy(answer.body());
        Ok(serde_json::from_str(&text).unwrap_or_else(|_| text.into_owned().into()))
    }
}
