//! The installation of a gateway through Palette's API. Every step looks first, so that one that was broken off goes on where it stood.

use std::fmt;
use std::path::{Path, PathBuf};

use call_definitions::plain;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{GatewayDocument, fingerprint};
use lifecycle_core::{Code, duration_text};
use palette_client::{
    Gateway, GatewayAccountOptions, GatewayConfigOptions, PackOptions, ProfileOptions,
};
use sdk_transport::text::OneLine;
use sdk_transport::{Error, ErrorKind, Secret, write_escaped};

use super::preview::as_installed;
use super::{LEAST_DISK_GIB, as_cluster};
use crate::palette::clusters::if_any;
use crate::palette::pack_values;
use crate::palette::part::features;
use crate::palette::part::pools::gib_of_gb;
use crate::palette::preflight::packs;
use crate::palette::watch::Watch;
use crate::reconcile::operation::{Operation, Reporter};
use crate::stored_file::Readers;
use crate::{ApplyOptions, Change, Created, Driver, Problem, Resource, UpdateOptions, stored_file};

/// A gateway that was installed.
#[plain(Eq)]
pub struct InstalledGateway {
    /// Its name.
    pub name: String,
    /// Its uid in Palette.
    pub uid: String,
    /// The cluster that it runs on.
    pub cluster_uid: String,
    /// The cloud account that came with it.
    pub account_uid: String,
    /// How long it took, seconds on the driver's clock.
    pub duration_s: u32,
    /// What exists now because of this.
    pub created: Created,
    /// What was changed of a gateway that had been installed before.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub changes: Vec<Change>,
}

impl fmt::Display for InstalledGateway {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = duration_text(self.duration_s);
        write_escaped!(f, "the gateway {} runs after {time}", self.name)?;
        self.changes
            .iter()
            .try_for_each(|change| write!(f, "\n  {}", OneLine(change)))
    }
}

impl Driver {
    /// Installs a gateway as its document describes it, and waits until it can take on work: about forty minutes.
    ///
    /// Palette begins on a small cluster that the caller brings (`kind create cluster` will do, on a machine that reaches both Palette and MAAS)
    /// and moves to machines of MAAS from there. What has to be applied to it is written to the file `manifest`, which only its owner can read; the event
    /// [`ApplyManifest`](crate::EventKind::ApplyManifest) says when. Whoever listens applies it, or a person does.
    ///
    /// The same call goes on with an installation that was broken off, and answers at once for a gateway that runs as described. One that does not is made so,
    /// as [`Driver::update`] does it with clusters: it grows from one node to three once there are machines and addresses for them, and gets other machines,
    /// SSH keys, NTP servers and patching.
    ///
    /// # Errors
    /// Everything that [`Driver::preflight_gateway`] finds, before anything is done; `E_PCG_SHRINK` for a smaller gateway; `E_UNSUPPORTED` for what Palette
    /// cannot change of one that runs, such as its domain; the clients' errors;
    /// [`Timeout`](sdk_transport::ErrorKind::Timeout) with the state in which the gateway was seen last.
    pub fn install_gateway(
        &self,
        gateway: &GatewayDocument,
        positions: &Positions,
        manifest: impl Into<PathBuf>,
    ) -> Operation<InstalledGateway> {
        let options = UpdateOptions::default();
        self.begin_install(gateway, positions, manifest.into(), options)
    }

    /// The same, but nodes of a gateway that runs are not replaced unless the options allow it, as [`Driver::apply`] does it with clusters.
    ///
    /// # Errors
    /// As [`Driver::install_gateway`]; [`Refused`](sdk_transport::ErrorKind::Refused) with the code `APPROVAL_NEEDED` and the nodes that would be replaced, before anything is
    /// changed.
    pub fn apply_gateway(
        &self,
        gateway: &GatewayDocument,
        positions: &Positions,
        manifest: impl Into<PathBuf>,
        options: &ApplyOptions,
    ) -> Operation<InstalledGateway> {
        self.begin_install(gateway, positions, manifest.into(), options.into())
    }

    fn begin_install(
        &self,
        gateway: &GatewayDocument,
        positions: &Positions,
        manifest: PathBuf,
        options: UpdateOptions,
    ) -> Operation<InstalledGateway> {
        let driver = self.clone();
        let (gateway, positions) = (gateway.clone(), positions.clone());
        Operation::start(self.clock.clone(), |report| async move {
            let driver = driver.for_gateway(&gateway)?.of_tenant();
            let written = (&gateway, &positions);
            let installing = driver.install(written, &manifest, &options, &report);
            let (installed, changes) = installing.await?;
            Ok(InstalledGateway {
                name: installed.metadata.name,
                uid: installed.metadata.uid,
                cluster_uid: installed.spec.spectro_cluster_uid,
                account_uid: installed.spec.cloud_account_uid,
                duration_s: report.duration_s(),
                created: report.created(),
                changes,
            })
        })
    }

    async fn install(
        &self,
        (document, positions): (&GatewayDocument, &Positions),
        manifest: &Path,
        options: &UpdateOptions,
        report: &Reporter,
    ) -> Result<(Gateway, Vec<Change>), Error> {
        report.step("looking at what MAAS and Palette hold");
        let found = if_any(self.palette.gateways().find(&document.name).await)?;
        let size = match &found {
            Some(found) => self.size_of(found).await?,
            None => 0,
        };
        if size != document.size {
            let preflight = self.preflight_gateway(document, positions).await;
            for problem in preflight.problems().filter(|problem| !problem.is_error()) {
                report.warn(problem.clone());
            }
            preflight.into_result()?;
        }
        let about = fingerprint(document);
        let needed = self
            .needed_for_new(&as_cluster(document))
            .with_document(about);
        self.limits.check(&needed, 0, None)?;
        let mut gateway = match found {
            Some(gateway) => {
                let uid = Some(gateway.metadata.uid.clone());
                report.report_reused(Resource::gateway(&document.name, uid));
                gateway
            }
            None => {
                let gateway = self.registered(document, manifest, report).await?;
                let uid = Some(gateway.metadata.uid.clone());
                report.record_created(Resource::gateway(&gateway.metadata.name, uid));
                gateway
            }
        };
        let mut handle = self.palette.gateway(&gateway.metadata.uid);
        if gateway.spec.cloud_account_uid.is_empty() {
            report
                .announce("creating the gateway's cloud account")
                .await;
            let maas = document.maas.as_ref();
            let options = GatewayAccountOptions::new()
                .credentials(self.gateway_credentials(document)?)
                .name(&document.name)
                .share_with_projects(maas.is_some_and(|maas| maas.share_with_projects));
            let (own, own_uid) = (gateway.metadata.name, gateway.metadata.uid);
            match handle.create_account(&options).await {
                Err(error) if error.kind() == ErrorKind::AlreadyExists => {
                    let other = if_any(self.palette.gateways().find(&document.name).await)?;
                    gateway = other.ok_or(error)?;
                    let permit = self.limits.permit(&needed, None)?;
                    // Somebody else installs it as well, and was faster: a second one would serve nobody.
                    permit.delete_gateway(&handle).await?;
                    report.record_removed(&Resource::gateway(&own, Some(own_uid)));
                    let uid = Some(gateway.metadata.uid.clone());
                    report.report_reused(Resource::gateway(&document.name, uid));
                    handle = self.palette.gateway(&gateway.metadata.uid);
                }
                created => {
                    let uid = Some(created?);
                    report.record_created(Resource::cloud_account(&document.name, uid));
                    gateway = handle.get().await?;
                }
            }
        }
        if gateway.spec.spectro_cluster_uid.is_empty() {
            let profile = handle.cluster_profile().await?;
            let (packs, unset) = with_network(document, packs(&profile));
            if let Some(problem) = unset {
                report.warn(problem);
            }
            // What it takes by itself for being registered is nothing.
            let permit = self.limits.permit(&needed, None)?;
            report.announce("creating the gateway's cluster").await;
            let profile = ProfileOptions::new(&profile.metadata.uid).packs(packs);
            let config = config(document, profile);
            let begun = permit.install_gateway(&handle, &config).await;
            report.set_resume_hint(format!(
                "Palette goes on installing {}: the same call waits for it",
                document.name
            ));
            gateway = handle.get().await?;
            // Who installs it as well may have begun a moment ago.
            if gateway.spec.spectro_cluster_uid.is_empty() {
                begun?;
            }
        }
        let cluster_uid = &gateway.spec.spectro_cluster_uid;
        let mut present = self.present(cluster_uid).await?;
        let mut cluster = as_installed(document, present.pools.pop());
        let now = cluster.control_plane.size;
        let pool = vec![cluster.control_plane.name.clone()];
        let mut watch = Watch::new(self, &document.name, cluster_uid, pool);
        let ready = watch.before().await?.nodes.into_iter();
        if !gateway.is_running() || ready.filter(|node| node.ready).count() < now as usize {
            self.watch_creation(&cluster, cluster_uid, report).await?;
        }
        cluster.control_plane.size = document.size;
        let driver = self.agreed_about(&cluster);
        let updated = driver.make_as((&cluster, positions).into(), cluster_uid, options, report);
        let changes = updated.await?.changes;
        Ok((self.running(&gateway.metadata.uid, report).await?, changes))
    }

    /// Waits until the gateway itself, not only its cluster, says that it works.
    async fn running(&self, uid: &str, report: &Reporter) -> Result<Gateway, Error> {
        let wait = sdk_transport::WaitOptions::new()
            .timeout(report.time_left(&self.watch))
            .delays(self.watch.poll_interval(), self.watch.poll_interval());
        self.palette.gateway(uid).wait_running(&wait).await
    }
}

/// Writes a file that only its owner can read, whatever was there before.
pub(super) fn write_secret(path: &Path, text: &Secret) -> Result<(), Error> {
    let written = stored_file::replace(path, text.expose().as_bytes(), Readers::Owner);
    written.map_err(|error| {
        Error::invalid_input(format!(
            "the manifest cannot be written to {}: {error}",
            path.display()
        ))
    })
}

fn config(document: &GatewayDocument, profile: ProfileOptions) -> GatewayConfigOptions {
    let machines = &document.machines;
    let mut options = GatewayConfigOptions::new()
        .domain(&document.domain)
        .size(document.size)
        .ntp_servers(&document.ntp_servers)
        .ssh_keys(&document.ssh_keys)
        .profiles([profile])
        .zones(&machines.availability_zones)
        .min_cpu(machines.min_cpu)
        .min_memory_mib(machines.min_memory_mib)
        .min_disk_gib(gib_of_gb(machines.min_disk_gb).max(LEAST_DISK_GIB))
        .resource_pool(&machines.resource_pool);
    if let Some(patching) = &document.machine_management {
        let patching = features::patches(patching);
        options.settings =
            Some(palette_client::ClusterSettings::default().os_patch_policy(patching));
    }
    options
}

/// Packs whose values say other ranges or proxies than the document, with those of the document; and what no pack has a place for.
fn with_network(
    document: &GatewayDocument,
    packs: &[palette_client::Pack],
) -> (Vec<PackOptions>, Option<Problem>) {
    let mut wanted = pack_values::ranges(&document.network);
    if let Some(proxy) = &document.proxy {
        wanted.extend([
            ("httpProxy", proxy.http_proxy.clone()),
            ("httpsProxy", proxy.https_proxy.clone()),
            ("noProxy", proxy.no_proxy.join(",")),
        ]);
    }
    let has_place = |name: &str| packs.iter().any(|it| pack_values::has(&it.values, name));
    let names = wanted.iter().map(|(name, _)| *name);
    let unset: Vec<&str> = names.filter(|name| !has_place(name)).collect();
    let changed = packs.iter().filter_map(|pack| {
        let values = pack_values::with_values(&pack.values, &wanted);
        (values != pack.values).then(|| PackOptions::new(&pack.name, values))
    });
    let changed = changed.collect();
    let problem = (!unset.is_empty()).then(|| {
        let message = format!(
            "the gateway's profile has no place for {}",
            unset.join(", ")
        );
        Problem::new(Code::Unsupported, "/proxy", message)
            .hint("the vendor's own installer sets it: see `vendor_installers()`")
            .into_warning()
    });
    (changed, problem)
}
