//! Preflight checks for creating a cluster through Palette.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::ignored_fields::ignored_cluster_values;
use lifecycle_core::{Code, ManagedBy};
use palette_client::{Pack, PackLayer};
use sdk_transport::{Error, Suggestion, message};

use crate::DocumentRef;
use crate::calendar::check_cluster;
use crate::inventory::MaasInventory;
use crate::inventory::reservations::check_protected_for_creation;
use crate::palette::context::Context;
use crate::palette::counted;
use crate::palette::observe::inventory::{
    PaletteInventory, fetch_maas_inventory, format_palette_user, unknown_backup_location,
};
use crate::palette::observe::settings::observe_profiles;
use crate::palette::optional_routes::not_reported;
use crate::palette::plan::cloud_account::check_cloud_account;
use crate::palette::plan::create_request::validate_new_cluster;
use crate::palette::plan::diff::ChangeSet;

use crate::palette::plan::placement::check_placements_of_new_cluster;
use crate::palette::plan::profiles::compare::ProfileComparison;
use crate::palette::plan::profiles::duplicates::check_duplicate_packs;
use crate::palette::plan::profiles::ranges::check_range_overlaps;
use crate::palette::plan::sections::cluster_settings::{check_managed_by_palette, check_tag_keys};
use crate::palette::plan::sections::node_pools::ignored_field_warnings;
use crate::palette::plan::sections::profile::validate_profile;
use crate::palette::plan::vendor_limits::{name_warning, setting_warnings};
use crate::palette::plan::zones::missing_zones_warnings;
use crate::palette::store::cluster::build_warning;
use crate::palette::store::packs::{
    describe_pack, find_pack_by_layer, pack_ubuntu_release, published_packs,
    ubuntu_release_of_image,
};
use crate::preflight::capacity::check_machines;
use crate::preflight::ignored_fields::{refuse_ignored_values, replace_warnings};
use crate::preflight::network::check_network;
use crate::preflight::{
    Check, CheckName, Preflight, failed_login_checks, is_ip_address_error_code, resources,
};
use crate::problem::{Problem, did_you_mean_hint};
use crate::warning_codes::NAME_IN_OTHER_PROJECT;

pub(crate) async fn fetch_maas_and_palette_inventories(
    context: &Context,
    document: &ClusterDocument,
) -> (
    Result<Option<MaasInventory>, Error>,
    Result<PaletteInventory, Error>,
) {
    let (maas, mut palette) = tokio::join!(
        fetch_maas_inventory(context, document),
        PaletteInventory::fetch(context, document),
    );

    if let (Ok(inventory), Some(refusal)) = (&mut palette, context.project.ambiguity_error()) {
        inventory.accounts = Err(refusal);
    }
    if let Ok(inventory) = &mut palette
        && let Ok(Some(existing)) = &inventory.cluster
        && let Ok((.., profiles)) =
            Box::pin(observe_profiles(context, document, &existing.uid)).await
    {
        // The selected profiles depend on those that are attached.
        inventory.profiles = Ok(profiles);
    }

    (maas, palette)
}

pub(crate) async fn run_preflight_checks(
    context: &Context,
    DocumentRef {
        document,
        positions,
    }: DocumentRef<'_>,
    maas: &Result<Option<MaasInventory>, Error>,
    palette: &Result<PaletteInventory, Error>,
) -> Preflight {
    let exists = palette
        .as_ref()
        .is_ok_and(|palette| matches!(palette.cluster, Ok(Some(_))));
    let mut own = check_cluster_document((document, positions).into());
    // The plan of an existing cluster warns only about the settings that change.
    if !exists {
        own.problems.extend(name_warning(document));
        own.problems.extend(setting_warnings(document, None));
        if !context.limits.follows_first_release() {
            let ignored = ignored_cluster_values(document, ManagedBy::Palette);
            replace_warnings(&mut own.problems, refuse_ignored_values(&ignored, None));
        }
        own = Check::new(own.name, own.summary, own.problems);
    }
    let mut checks = vec![own];
    match maas {
        Ok(None) => checks.push(Check::skipped(CheckName::MaasKey, resources::REQUIRES_MAAS)),
        Ok(Some(inventory)) => {
            checks.push(Check::passed(CheckName::MaasKey, inventory.describe_user()));
        }
        Err(error) => checks.extend(failed_maas_login_checks(error)),
    }

    let maas = maas.as_ref().ok().and_then(Option::as_ref);
    match palette {
        Ok(inventory) => {
            checks.extend(run_palette_checks(context, document, inventory, maas).await);
        }
        Err(error) => {
            checks.extend(failed_palette_login_checks(error));
            use CheckName::{Backups, CloudAccount, ClusterProfile, Gateway, Name, Project};
            let skipped = [
                Project,
                Gateway,
                CloudAccount,
                ClusterProfile,
                Name,
                Backups,
            ];
            checks.extend(skipped.map(|name| Check::skipped(name, "requires access to Palette")));
        }
    }

    if let Some(inventory) = maas {
        let known = inventory.machines.as_deref().unwrap_or_default();
        let [domain, image, mut placement] =
            resources::check_referenced_resources(document, inventory);
        // The plan of an existing cluster warns about its new pools.
        if palette
            .as_ref()
            .is_ok_and(|palette| matches!(palette.cluster, Ok(None)))
        {
            placement
                .problems
                .extend(missing_zones_warnings(context, document, known, |_| true));
            placement = Check::new(placement.name, placement.summary, placement.problems);
        }
        checks.extend([domain, image, placement]);

        let machines = check_machines(document, inventory, &context.policy, context.now_ms());

        let reserved = check_protected_for_creation(&document.plan(), inventory, &context.policy);
        let problems = [reserved, machines.problems].concat();
        checks.push(Check::new(machines.name, machines.summary, problems));
    } else {
        let [domain, image, skipped, machines] = resources::skipped_maas_checks();
        let placement = Box::pin(check_placement_without_maas(context, document, palette)).await;
        checks.extend([domain, image, placement.unwrap_or(skipped), machines]);
    }

    let (check, addresses) = check_network(document, maas, &context.policy);
    checks.push(check);

    // Palette would only repeat what another check has found.
    let has_passed = !checks
        .iter()
        .flat_map(|check| &check.problems)
        .any(Problem::is_error);
    if has_passed
        && let Ok(inventory) = palette
        && let Some(check) = checks
            .iter_mut()
            .find(|check| check.name == CheckName::ClusterProfile)
    {
        let account = document
            .cloud_account
            .as_ref()
            .and_then(|account| inventory.find_cloud_account(&account.name));
        let validation = validate_new_cluster(
            context,
            document,
            account.map(|account| &*account.metadata.uid),
            inventory,
        );
        let problems = [check.problems.clone(), Box::pin(validation).await].concat();
        *check = Check::new(check.name, check.summary.clone(), problems);
    }

    Preflight::from_checks(checks, addresses).with_line_numbers(positions)
}

/// Checks a new cluster through its cloud account, if that exists. The plan of an existing cluster checks what changes.
async fn check_placement_without_maas(
    context: &Context,
    document: &ClusterDocument,
    palette: &Result<PaletteInventory, Error>,
) -> Option<Check> {
    let palette = palette.as_ref().ok()?;
    let account = palette.find_cloud_account(&document.cloud_account.as_ref()?.name)?;
    if !context.maas.is_unknown() || !matches!(palette.cluster, Ok(None)) {
        return None;
    }

    let problems = check_placements_of_new_cluster(context, document, &account.metadata.uid).await;
    let summary = if problems.is_empty() {
        resources::ALL_PLACEMENTS_EXIST
    } else {
        "checked through the cloud account"
    };
    Some(Check::new(CheckName::Placement, summary, problems))
}

fn check_cluster_document(source: DocumentRef<'_>) -> Check {
    let document = source.document;
    let problems: Vec<Problem> = check_cluster(document)
        .into_iter()
        // `check_network` validates the addresses again, with the subnets from MAAS.
        .filter(|finding| !is_ip_address_error_code(finding.code))
        .map(Problem::from)
        .chain(source.empty_value_errors())
        .chain(check_tag_keys(document))
        .chain(ignored_field_warnings(document))
        .chain(check_managed_by_palette(document.managed_by))
        .collect();
    let nodes: u32 = document.plan().pools().map(|pool| pool.size).sum();
    let pools = 1 + document.workers.len();
    let nodes = counted(nodes as usize, "node");
    let pools = counted(pools, "pool");
    let summary = format!("{}: {nodes} in {pools}", document.name);
    Check::new(CheckName::Document, summary, problems)
}

async fn run_palette_checks(
    context: &Context,
    document: &ClusterDocument,
    inventory: &PaletteInventory,
    maas: Option<&MaasInventory>,
) -> Vec<Check> {
    let mut checks = vec![
        Check::passed(CheckName::PaletteKey, format_palette_user(&inventory.user)),
        match &inventory.accounts {
            Ok(accounts) => {
                let place = context.project.name().map(|name| match name {
                    "" => "tenant scope; ".to_owned(),
                    name => format!("{name}; "),
                });
                let place = place.unwrap_or_default();
                let summary = format!("{place}{}", counted(accounts.len(), "MAAS cloud account"));
                Check::passed(CheckName::Project, summary)
            }
            Err(error) => Check::from_error(CheckName::Project, "not accessible", error),
        },
        check_gateway_running(document, inventory),
        check_cloud_account(context, document, inventory).await,
        check_profiles(context, document, inventory, maas),
        check_cluster_name(context, document, inventory),
        check_backup_location(document, inventory),
    ];

    if let Err(error) = &inventory.accounts {
        // Report an error that affects the whole project only once.
        for check in &mut checks {
            let is_same = check
                .problems
                .iter()
                .any(|problem| problem.code == error.code());
            if is_same && check.name != CheckName::Project {
                *check = Check::skipped(check.name, "requires access to the project");
            }
        }
    }

    checks
}

fn check_profiles(
    context: &Context,
    document: &ClusterDocument,
    inventory: &PaletteInventory,
    maas: Option<&MaasInventory>,
) -> Check {
    const NAME: CheckName = CheckName::ClusterProfile;
    let profiles = match &inventory.profiles {
        Err(error) => return Check::from_error(NAME, "cannot be read", error),
        Ok(_) if document.cluster_profile.is_none() => {
            return Check::skipped(NAME, "not set in the document");
        }
        Ok(profiles) => profiles,
    };

    let mut problems = profiles.missing.clone();
    // The plan of an existing cluster knows which profiles are detached.
    if matches!(inventory.cluster, Ok(None)) {
        let duplicates = check_duplicate_packs(profiles, &ChangeSet::default()).into_iter();
        problems.extend(duplicates.map(|problem| context.overridable(problem)));
    }
    let mut summaries = Vec::new();
    for resolved in &profiles.resolved {
        let profile = &resolved.profile;
        let comparison = ProfileComparison::new(resolved);
        let packs = published_packs(profile);
        problems.extend(validate_profile(document, resolved, None));
        problems.extend(comparison.problems);
        if !resolved.entry.is_addon() {
            problems.extend(image_mismatch_warning(document, packs));
            let subnets = maas.and_then(|maas| maas.subnets.as_deref().ok());
            // The ranges of an existing cluster cannot change.
            let own = maas.filter(|_| matches!(inventory.cluster, Ok(None)));
            let own = own
                .map(|maas| maas.boot_subnets.clone())
                .unwrap_or_default();
            problems.extend(check_range_overlaps(
                document,
                resolved,
                &comparison.update,
                subnets.unwrap_or_default(),
                &own,
            ));
        }

        let layers: Vec<String> = packs.iter().map(describe_pack).collect();
        summaries.push(format!(
            "{} {}: {}",
            profile.metadata.name,
            profile.spec.version,
            layers.join(", ")
        ));
    }

    let summary = if summaries.is_empty() {
        "not found".to_owned()
    } else {
        summaries.join("; ")
    };
    Check::new(NAME, summary, problems)
}

fn namesake_warning(context: &Context, name: &str) -> Option<Problem> {
    if context.namesake_projects.is_empty() {
        return None;
    }
    let place = context.project.format_project_phrase()?;
    let message = format!(
        "another project has a cluster named \"{name}\", and this creates a second one {place}"
    );
    let warning = Problem::warning(NAME_IN_OTHER_PROJECT, message)
        .with_path("/name")
        .with_evidence(
            "projects with such a cluster",
            context.namesake_projects.join(", "),
        );
    Some(warning.hint("set `project` in the document to the project that you mean"))
}

fn check_cluster_name(
    context: &Context,
    document: &ClusterDocument,
    inventory: &PaletteInventory,
) -> Check {
    const NAME: CheckName = CheckName::Name;
    let name = &document.name;
    let name_in_use = |message: String| Problem::new(Code::NameTaken, "/name", message);

    let problem = match &inventory.cluster {
        Ok(None) if inventory.find_gateway(name).is_none() => {
            let warnings = Vec::from_iter(namesake_warning(context, name));
            return Check::new(NAME, format!("{name} is available"), warnings);
        }
        Ok(None) => name_in_use(format!("the name \"{name}\" is already used by a gateway"))
            .hint("choose another name for the cluster"),
        Ok(Some(cluster)) => {
            let hint = message![
                "choose another name, or use ",
                Suggestion::Apply,
                " to update the existing cluster"
            ];
            name_in_use(format!("cluster \"{name}\" already exists"))
                .with_evidence("state", &cluster.state)
                .hint(hint)
                .arg("uid", cluster.uid.clone())
        }
        Err(error) => {
            let problem = Problem::from_error(error).with_path("/name");
            return Check::failed(NAME, "cannot be used", problem);
        }
    };

    Check::failed(NAME, "already in use", problem)
}

fn check_gateway_running(document: &ClusterDocument, inventory: &PaletteInventory) -> Check {
    const NAME: CheckName = CheckName::Gateway;
    let Some(account) = &document.cloud_account else {
        return Check::skipped(NAME, "not set in the document");
    };
    let gateways = match &inventory.gateways {
        Ok(gateways) => gateways,
        Err(error) => return Check::from_error(NAME, "cannot be read", error),
    };
    let path = "/cloud_account/gateway";
    let name = &account.gateway;
    let Some(gateway) = inventory.find_gateway(name) else {
        let hint = did_you_mean_hint(
            name,
            gateways
                .iter()
                .map(|gateway| gateway.metadata.name.as_str()),
        );
        let message = format!("gateway \"{name}\" not found");
        let problem = Problem::new(Code::PcgMissing, path, message).hint(hint);
        return Check::failed(NAME, "not found", problem);
    };
    if inventory.is_gateway_planned {
        let (code, fault) = if gateway.metadata.uid.is_empty() {
            (Code::PcgMissing, "not found")
        } else {
            (Code::PcgUnhealthy, "is not running")
        };
        let hint = "no action is needed: this command applies the gateway's document first";
        let warning = build_warning(code, path, format!("gateway \"{name}\" {fault}"), hint);
        return Check::new(NAME, format!("{name} is applied first"), vec![warning]);
    }

    let status = &gateway.status;
    let state = &gateway.status.state;
    if gateway.is_running() {
        let summary = match status.health.as_ref().map_or("", |health| &health.state) {
            _ if gateway.spec.is_system => format!("{name} is built into Palette"),
            "" => format!("{name} is {state}"),
            health => format!("{name} is {state}, {health}"),
        };
        let is_disconnected = !status.is_active && !gateway.spec.is_system;
        let warning = is_disconnected.then(|| {
            let message = format!("gateway \"{name}\" is Running, but lacks `status.isActive`");
            not_reported(
                message,
                "check in the Palette UI that the gateway is connected",
            )
            .with_path(path)
        });
        return Check::new(NAME, summary, warning.into_iter().collect());
    }
    if gateway.is_upgrading() {
        let hint = "no action is needed: `apply` waits for the upgrade before it creates a cluster";
        let warning = build_warning(
            Code::PcgUnhealthy,
            path,
            format!("gateway \"{name}\" is being upgraded"),
            hint,
        );
        return Check::new(NAME, format!("{name} is {state}"), vec![warning]);
    }
    let not = |is_so: bool| if is_so { "" } else { "not " };
    let active = not(status.is_active);
    let ready = not(status.is_ready);
    let message = format!("gateway \"{name}\" is not running");
    let problem = Problem::new(Code::PcgUnhealthy, path, message)
        .with_evidence("state", format!("{state}, {active}active, {ready}ready"))
        .hint("check the gateway's events in the Palette UI");
    Check::failed(NAME, "not running", problem)
}

fn image_mismatch_warning(document: &ClusterDocument, packs: &[Pack]) -> Option<Problem> {
    let image = document.image.as_ref()?;
    let pack = find_pack_by_layer(packs, &PackLayer::Os)?;
    let desired = ubuntu_release_of_image(image)?;
    let provided = pack_ubuntu_release(pack)?;
    let message = format!(
        "`image: {image}` is ignored: the profile's OS pack \"{}\" deploys Ubuntu {provided}",
        pack.name
    );
    let hint = format!("remove `image`, or use a cluster profile with Ubuntu {desired}");
    (desired != provided).then(|| build_warning(Code::Invalid, "/image", message, hint))
}

fn check_backup_location(document: &ClusterDocument, inventory: &PaletteInventory) -> Check {
    const NAME: CheckName = CheckName::Backups;
    let Some(policy) = &document.features.backup_policy else {
        return Check::skipped(NAME, "not set in the document");
    };
    match &inventory.locations {
        Err(error) => Check::from_error(NAME, "cannot be read", error),
        Ok(_) if inventory.find_backup_location(&policy.location).is_some() => {
            Check::passed(NAME, format!("location {}", policy.location))
        }
        Ok(locations) => {
            let problem = unknown_backup_location(policy, locations);
            Check::failed(NAME, "not found", problem)
        }
    }
}

pub(crate) fn failed_maas_login_checks(error: &Error) -> impl IntoIterator<Item = Check> {
    failed_login_checks(CheckName::MaasServer, CheckName::MaasKey, error)
}

pub(crate) fn failed_palette_login_checks(error: &Error) -> impl IntoIterator<Item = Check> {
    failed_login_checks(CheckName::PaletteServer, CheckName::PaletteKey, error)
}
