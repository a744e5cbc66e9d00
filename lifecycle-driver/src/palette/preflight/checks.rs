//! What is checked in Palette.

use lifecycle_core::Code;
use lifecycle_core::spec::{BackupPolicy, ClusterDocument, ClusterProfile as ProfileDocument};
use palette_client::{ClusterProfile, Pack, PackLayer};

use crate::palette::facts::{BackupLocation, PaletteFacts, ProfileFound, accepted};
use crate::palette::part::pack::{of_layer, version};
use crate::preflight::{Check, CheckName};
use crate::problem::suggest_name;
use crate::{Driver, Problem};

impl Driver {
    pub(super) async fn palette_checks(
        &self,
        document: &ClusterDocument,
        facts: &PaletteFacts,
    ) -> Vec<Check> {
        let mut checks = vec![
            Check::passed(CheckName::PaletteKey, accepted(&facts.user)),
            match &facts.accounts {
                Ok(accounts) => {
                    let place = self.project.name().map(|name| match name {
                        "" => "outside all projects; ".to_owned(),
                        name => format!("{name}; "),
                    });
                    let place = place.unwrap_or_default();
                    let count = accounts.len();
                    let summary = format!("{place}MAAS cloud accounts that are visible: {count}");
                    Check::passed(CheckName::Project, summary)
                }
                Err(error) => Check::from_error(CheckName::Project, "cannot be worked in", error),
            },
            gateway(document, facts),
            self.account(document, facts).await,
            self.profile(document, facts).await,
            name(document, facts),
            backups(document, facts),
        ];
        if let Err(error) = &facts.accounts {
            // The same refusal again is no other finding.
            for check in &mut checks {
                let is_same = check.problems.iter().any(|it| it.code == error.code());
                if is_same && check.name != CheckName::Project {
                    *check = Check::skipped(check.name, "the project cannot be worked in");
                }
            }
        }
        checks
    }

    /// An account of the tenant's with this name, which the project does not see.
    async fn namesake(&self, name: &str) -> Option<Problem> {
        let accounts = self.palette.tenant().cloud_accounts();
        // Who may not look at the tenant's accounts is not told.
        accounts.find(name).await.ok()?;
        let message = format!(
            "the tenant has an account {name}, which it does not share with projects: another one is made"
        );
        Some(
            Problem::new(Code::NameTaken, "/cloud_account/name", message)
                .hint("share that one in Palette, or choose another name")
                .into_warning(),
        )
    }

    /// The profile, and what the document says of its variables.
    async fn profile(&self, document: &ClusterDocument, facts: &PaletteFacts) -> Check {
        let (Some(wanted), Ok(ProfileFound::Profile(found))) =
            (&document.cluster_profile, &facts.profile)
        else {
            return profile(document, facts, Vec::new());
        };
        let handle = self.palette.cluster_profile(&found.metadata.uid);
        let variables = match handle.variables().await {
            Ok(variables) => variables,
            Err(error) => {
                return Check::from_error(CheckName::ClusterProfile, "cannot be read", &error);
            }
        };
        let known = variables.iter().map(|variable| variable.name.as_str());
        let is_known = |name: &str| variables.iter().any(|variable| variable.name == name);
        let mut problems = Vec::new();
        for name in wanted.variables.keys().filter(|name| !is_known(name)) {
            let place = name.replace('~', "~0").replace('/', "~1");
            let message = format!("the profile has no variable named {name}");
            let place = format!("/cluster_profile/variables/{place}");
            let hint = suggest_name(name, known.clone());
            problems.push(Problem::new(Code::NotFound, place, message).hint(hint));
        }
        let unsaid = variables.iter().filter(|variable| {
            let name = &variable.name;
            variable.required
                && variable.default_value.is_empty()
                && !wanted.variables.contains_key(name)
        });
        for variable in unsaid {
            let message = format!(
                "the profile needs a value for its variable {}",
                variable.name
            );
            let place = "/cluster_profile/variables";
            let hint = format!("add `{}:` under `variables:`", variable.name);
            problems.push(Problem::new(Code::Required, place, message).hint(hint));
        }
        profile(document, facts, problems)
    }

    /// An account that exists must lead to the same MAAS through the same gateway; otherwise the gateway tries the credentials.
    async fn account(&self, document: &ClusterDocument, facts: &PaletteFacts) -> Check {
        const NAME: CheckName = CheckName::CloudAccount;
        let Some(wanted) = &document.cloud_account else {
            return Check::skipped(NAME, "the document names none");
        };
        if let Err(error) = &facts.accounts {
            return Check::from_error(NAME, "cannot be read", error);
        }
        let Some(gateway) = facts.gateway(&wanted.gateway) else {
            return Check::skipped(NAME, "its gateway is not there");
        };
        let name = &wanted.name;
        if let Some(account) = facts.account(name) {
            let Some((what, theirs)) = self.account_mismatch(account, &gateway.metadata.uid) else {
                return Check::passed(NAME, format!("{name} exists and is used"));
            };
            let message = format!("the account {name} exists and has another {what}: {theirs}");
            let problem = Problem::new(Code::NameTaken, "/cloud_account/name", message)
                .hint("choose another name for the account");
            return Check::failed(NAME, "is another one", problem);
        }
        if !gateway.is_running() {
            return Check::skipped(NAME, "its gateway does not run");
        }
        let credentials = match self.maas_credentials() {
            Ok(credentials) => credentials,
            Err(error) => return Check::from_error(NAME, "cannot be created", &error),
        };
        let gateway = self.palette.gateway(&gateway.metadata.uid);
        if let Err(error) = gateway.validate_account(&credentials).await {
            return Check::from_error(NAME, "the gateway does not reach MAAS", &error);
        }
        let summary = format!("{name} will be created; the gateway reaches MAAS");
        Check::new(NAME, summary, Vec::from_iter(self.namesake(name).await))
    }
}

fn name(document: &ClusterDocument, facts: &PaletteFacts) -> Check {
    const NAME: CheckName = CheckName::Name;
    let name = &document.name;
    let taken = |message: String| Problem::new(Code::NameTaken, "/name", message);
    let problem = match &facts.cluster {
        Ok(None) if facts.gateway(name).is_none() => {
            return Check::passed(NAME, format!("{name} is free"));
        }
        Ok(None) => taken(format!("there is a gateway named {name}"))
            .hint("choose another name: clusters and gateways share one set"),
        Ok(Some(cluster)) => {
            let message = format!("a cluster named {name} exists in state {}", cluster.state);
            let hint = "choose another name; `update` waits for the cluster that there is and makes it as described, `delete` removes it";
            taken(message).hint(hint).arg("uid", cluster.uid.clone())
        }
        Err(error) => {
            return Check::failed(
                NAME,
                "cannot be used",
                Problem::from_error(error).at("/name"),
            );
        }
    };
    Check::failed(NAME, "taken", problem)
}

fn gateway(document: &ClusterDocument, facts: &PaletteFacts) -> Check {
    const NAME: CheckName = CheckName::Gateway;
    let Some(account) = &document.cloud_account else {
        return Check::skipped(NAME, "the document names none");
    };
    let gateways = match &facts.gateways {
        Ok(gateways) => gateways,
        Err(error) => return Check::from_error(NAME, "cannot be read", error),
    };
    let (path, name) = ("/cloud_account/gateway", &account.gateway);
    let Some(gateway) = facts.gateway(name) else {
        let hint = suggest_name(name, gateways.iter().map(|it| it.metadata.name.as_str()));
        let message = format!("there is no gateway named {name}");
        let problem = Problem::new(Code::PcgMissing, path, message).hint(hint);
        return Check::failed(NAME, "not there", problem);
    };
    let (status, state) = (&gateway.status, &gateway.status.state);
    if gateway.is_running() {
        let summary = match status.health.as_ref().map_or("", |health| &health.state) {
            "" => format!("{name} is {state}"),
            health => format!("{name} is {state}, {health}"),
        };
        return Check::passed(NAME, summary);
    }
    let not = |is_so: bool| if is_so { "" } else { "not " };
    let (active, ready) = (not(status.is_active), not(status.is_ready));
    let message =
        format!("the gateway {name} does not run: state {state}, {active}active, {ready}ready");
    let hint = "clusters can be created and deleted only while the gateway runs; look at its events in Palette";
    let problem = Problem::new(Code::PcgUnhealthy, path, message).hint(hint);
    Check::failed(NAME, "does not run", problem)
}

fn profile(document: &ClusterDocument, facts: &PaletteFacts, variables: Vec<Problem>) -> Check {
    const NAME: CheckName = CheckName::ClusterProfile;
    let wanted = document.cluster_profile.clone().unwrap_or_default();
    let profile = match &facts.profile {
        Err(error) => return Check::from_error(NAME, "cannot be read", error),
        Ok(ProfileFound::NotNamed) => return Check::skipped(NAME, "the document names none"),
        Ok(ProfileFound::Profile(profile)) => profile,
        Ok(missing) => {
            let problem = missing_profile(&wanted, missing);
            return Check::failed(NAME, "not there", problem);
        }
    };
    let packs = packs(profile);
    let mut problems = profile_misfits(document, profile);
    problems.extend(variables);
    let os = of_layer(packs, &PackLayer::Os);
    if let (Some(image), Some(pack)) = (&document.image, os)
        && let (Some(wanted), Some(theirs)) = (ubuntu_release(image), pack_release(pack))
        && wanted != theirs
    {
        let message = format!(
            "the profile's OS pack {} is Ubuntu {theirs}, and the document's image {image} is Ubuntu {wanted}: the profile decides",
            pack.name
        );
        problems.push(
            Problem::new(Code::Invalid, "/image", message)
                .hint("leave the image out, or name the one of the profile")
                .into_warning(),
        );
    }
    let layer = |pack: &Pack| format!("{} {}", pack.name, version(pack));
    let layers: Vec<String> = packs.iter().map(layer).collect();
    let (name, layers) = (&profile.metadata.name, layers.join(", "));
    let summary = format!("{name} {}: {layers}", profile.spec.version);
    Check::new(NAME, summary, problems)
}

/// The packs that clusters get from a profile.
pub(crate) fn packs(profile: &ClusterProfile) -> &[Pack] {
    let published = profile.spec.published.as_ref();
    published.map_or(&[], |published| &published.packs)
}

/// What a document says of a profile's packs and the profile does not hold.
pub(crate) fn profile_misfits(
    document: &ClusterDocument,
    profile: &ClusterProfile,
) -> Vec<Problem> {
    let packs = packs(profile);
    let overrides = document.cluster_profile.iter().flat_map(|p| &p.packs);
    let mut problems = Vec::new();
    for (index, over) in overrides.enumerate() {
        if !packs.iter().any(|pack| pack.name == over.name) {
            let hint = suggest_name(&over.name, packs.iter().map(|pack| pack.name.as_str()));
            let message = format!("the profile has no pack named {}", over.name);
            let place = format!("/cluster_profile/packs/{index}/name");
            problems.push(Problem::new(Code::NotFound, place, message).hint(hint));
        }
    }
    let kubernetes = of_layer(packs, &PackLayer::Kubernetes);
    let unfit = |message: &str, hint: &str| {
        Problem::new(Code::Invalid, "/cluster_profile", message).hint(hint)
    };
    let published = profile.spec.published.as_ref();
    match published.map_or("", |published| published.cloud_type.as_str()) {
        _ if packs.is_empty() => problems.push(unfit(
            "the profile has no published packs",
            "publish it in Palette, or with `publish()`",
        )),
        "" | "all" | "maas" if kubernetes.is_some() => {}
        "" | "all" | "maas" => problems.push(unfit(
            "the profile brings no Kubernetes: it only adds to others",
            "name one of the type cluster or infra",
        )),
        cloud => problems.push(unfit(
            &format!("the profile is for the cloud {cloud}, not for MAAS"),
            "name one for maas",
        )),
    }
    if let (Some(wanted), Some(pack)) = (document.kubernetes_version, kubernetes)
        && let Ok(theirs) = pack.version.parse::<lifecycle_core::Version>()
        && theirs != wanted
    {
        let message = format!("the profile holds Kubernetes {theirs}, the document says {wanted}");
        problems.push(
            Problem::new(Code::Invalid, "/kubernetes_version", message).hint(format!(
                "write \"{theirs}\", or choose another version of the profile"
            )),
        );
    }
    problems
}

/// Whether this OS pack is known to bring this image.
pub(crate) fn runs_image(pack: &Pack, image: &str) -> bool {
    let release = ubuntu_release(image);
    release.is_some() && release == pack_release(pack)
}

/// The release of an image by MAAS's name for it: `ubuntu/jammy` is 22.04.
fn ubuntu_release(image: &str) -> Option<&'static str> {
    match image {
        "ubuntu/focal" => Some("20.04"),
        "ubuntu/jammy" => Some("22.04"),
        "ubuntu/noble" => Some("24.04"),
        _ => None,
    }
}

/// The release in the version of an Ubuntu pack: `22.04`, `22.04.4`.
fn pack_release(pack: &Pack) -> Option<&str> {
    if !pack.name.contains("ubuntu") {
        return None;
    }
    let version = if pack.version.is_empty() {
        &pack.tag
    } else {
        &pack.version
    };
    version
        .get(..5)
        .filter(|release| release.as_bytes().get(2) == Some(&b'.'))
}

fn backups(document: &ClusterDocument, facts: &PaletteFacts) -> Check {
    const NAME: CheckName = CheckName::Backups;
    let Some(policy) = &document.features.backup_policy else {
        return Check::skipped(NAME, "the document wants none");
    };
    match &facts.locations {
        Err(error) => Check::from_error(NAME, "cannot be read", error),
        Ok(_) if facts.location(&policy.location).is_some() => {
            Check::passed(NAME, format!("to {}", policy.location))
        }
        Ok(locations) => {
            let problem = missing_location(policy, locations);
            Check::failed(NAME, "not there", problem)
        }
    }
}

/// What to say of a profile that is not there.
pub(crate) fn missing_profile(wanted: &ProfileDocument, found: &ProfileFound) -> Problem {
    let called = wanted.name.as_ref().or(wanted.uid.as_ref());
    let called = called.cloned().unwrap_or_default();
    let (path, message, wrong, known) = match found {
        ProfileFound::NoVersion(known) => {
            let version = wanted.version.clone().unwrap_or_default();
            let message = format!("the cluster profile {called} has no version {version}");
            ("/cluster_profile/version", message, version, &**known)
        }
        found => {
            let path = match wanted.uid {
                Some(_) => "/cluster_profile/uid",
                None => "/cluster_profile/name",
            };
            let known = match found {
                ProfileFound::NoName(known) => &**known,
                _ => &[],
            };
            let message = format!("there is no cluster profile {called}");
            (path, message, called, known)
        }
    };
    let known = known.iter().map(String::as_str);
    Problem::new(Code::NotFound, path, message).hint(suggest_name(&wrong, known))
}

/// The document's backups have nowhere to go.
pub(crate) fn missing_location(policy: &BackupPolicy, known: &[BackupLocation]) -> Problem {
    let message = format!("there is no backup location named {}", policy.location);
    let known = known.iter().map(|location| location.name.as_str());
    Problem::new(Code::NotFound, "/features/backup_policy/location", message)
        .hint(suggest_name(&policy.location, known))
}
