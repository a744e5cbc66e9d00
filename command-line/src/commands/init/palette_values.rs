//! The values from Palette for the placeholders of the starter documents.

use std::cmp::Reverse;

use palette_client::{
    Client, CloudAccount, CloudAccountFilter, ClusterProfileFilter, Gateway, PackSearch,
    PackVersionFilter, ProfileType,
};
use sdk_transport::Error;

use super::TemplateValues;

/// The placeholder for the version of each pack in `profile.yaml`.
const PACKS: [(&str, &str); 4] = [
    ("os_version", "ubuntu-maas"),
    ("kubernetes_version", "kubernetes"),
    ("network_version", "cni-calico"),
    ("storage_version", "csi-rook-ceph-helm"),
];
const MAX_LISTED_VERSIONS: usize = 8;

pub(super) async fn fetch_cluster_values(
    palette: &Client,
    maas_url: Option<&str>,
) -> Result<TemplateValues, Error> {
    let filter = ClusterProfileFilter::new()
        .clouds(["maas".to_owned()])
        .kinds([ProfileType::Cluster, ProfileType::Infra]);
    let (profiles, accounts, mut gateways) = tokio::try_join!(
        async {
            palette
                .cluster_profiles()
                .list(&filter)
                .collect_all()
                .await?
                .complete()
        },
        async {
            palette
                .cloud_accounts()
                .list(&CloudAccountFilter::default())
                .collect_all()
                .await?
                .complete()
        },
        async { palette.tenant().gateways().list().await?.complete() },
    )?;

    let mut profiles: Vec<_> = profiles
        .into_iter()
        .map(|profile| profile.metadata.name)
        .collect();
    profiles.dedup();

    // An account belongs to one gateway and one MAAS region.
    let is_for_region = |account: &&CloudAccount| {
        let prefix = format!("{}/", account.spec.api_endpoint.trim_end_matches('/'));
        maas_url.is_none_or(|url| url.starts_with(&prefix))
    };
    let account_of = |gateway: &Gateway| {
        accounts
            .iter()
            .filter(is_for_region)
            .find(|account| account.gateway_uid() == Some(&gateway.metadata.uid))
    };
    // A gateway may reach this region by another URL. `check` verifies that.
    let own_account_of = |gateway: &Gateway| {
        let mut accounts = accounts.iter();
        accounts.find(|account| account.metadata.uid == gateway.spec.cloud_account_uid)
    };
    gateways.sort_by_key(|gateway| {
        (
            !gateway.is_running() && !gateway.is_upgrading(),
            account_of(gateway).is_none(),
            own_account_of(gateway).is_none(),
        )
    });

    let existing = gateways
        .first()
        .and_then(|gateway| account_of(gateway).or_else(|| own_account_of(gateway)))
        .map(|account| account.metadata.name.clone());
    let mut new_names =
        std::iter::once("maas".to_owned()).chain((2..).map(|number| format!("maas-{number}")));
    let account = existing.or_else(|| {
        new_names.find(|name| {
            accounts
                .iter()
                .all(|account| account.metadata.name != *name)
        })
    });

    Ok(TemplateValues::from([
        ("profile", profiles),
        ("account", account.into_iter().collect::<Vec<_>>()),
        (
            "gateway",
            gateways
                .into_iter()
                .map(|gateway| gateway.metadata.name)
                .collect(),
        ),
    ]))
}

/// Lists the newest versions of each pack.
pub(super) async fn fetch_pack_versions(palette: &Client) -> Result<TemplateValues, Error> {
    let packs = palette.packs();
    let mut values = TemplateValues::new();
    for (placeholder, name) in PACKS {
        let families = packs
            .search(&PackSearch::new().name(name).clouds(["maas".to_owned()]))
            .collect_all()
            .await?
            .complete()?;
        let Some(registry) = families
            .iter()
            .flat_map(|family| &family.spec.registries)
            .next()
        else {
            continue;
        };
        let tags = packs
            .versions(name, &registry.uid, &PackVersionFilter::new().cloud("maas"))
            .await?
            .tags;
        let mut versions: Vec<_> = tags.into_iter().map(|tag| tag.version).collect();
        versions.sort_by_cached_key(|version| {
            Reverse(
                version
                    .split('.')
                    .map(|number| number.parse::<u32>().ok())
                    .collect::<Vec<_>>(),
            )
        });
        versions.dedup();
        versions.truncate(MAX_LISTED_VERSIONS);
        values.insert(placeholder, versions);
    }
    Ok(values)
}
