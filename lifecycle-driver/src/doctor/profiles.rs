//! Tests the assumptions about profiles and packs in `docs/simulation.md`.

use palette_client::{Client, ClusterProfileFilter, MASK, Pack};
use serde_json::Value;

use super::Calls;
use super::assumption::{Assumption, is_offered};
use super::sample::SampledCluster;

const SCOPES: Assumption = Assumption {
    name: "profile_scopes",
    statement: "a profile has the annotation `scope`",
    objects: "profiles",
    fallback: None,
};
const MASKED_VARIABLES: Assumption = Assumption {
    name: "masked_variables",
    statement: "a sensitive variable is returned as ********",
    objects: "sensitive variables",
    fallback: None,
};
const MASKED_PASSWORDS: Assumption = Assumption {
    name: "masked_passwords",
    statement: "a password in a pack's values is returned as ********",
    objects: "passwords in pack values",
    fallback: None,
};
const PACK_MANIFESTS: Assumption = Assumption {
    name: "pack_manifests",
    statement: "the manifests of a cluster's pack can be read",
    objects: "packs with manifests",
    fallback: None,
};
const PACK_STATUSES: Assumption = Assumption {
    name: "pack_statuses",
    statement: "a pack's status has a condition and a profile UID",
    objects: "pack statuses",
    fallback: None,
};

pub(super) async fn test_assumptions(
    palette: &Client,
    samples: &[SampledCluster],
    calls: &mut Calls,
) {
    let listed = palette
        .cluster_profiles()
        .list(&ClusterProfileFilter::default());
    let profiles = listed.collect_all().await.into_iter().flatten();
    calls.test(
        &SCOPES,
        profiles.map(|profile| profile.metadata.annotations.contains_key("scope")),
    );

    let mut variables = Vec::new();
    let mut manifests = Vec::new();
    for sample in samples {
        let handle = sample.palette.cluster(&sample.cluster.metadata.uid);
        let profiles = handle.variables().await.into_iter().flatten();
        variables.extend(profiles.flat_map(|profile| profile.variables));
        for pack in packs(sample).filter(|pack| !pack.manifests.is_empty()) {
            manifests.extend(is_offered(&handle.pack_manifests(pack).await));
        }
    }

    variables.retain(|variable| {
        let may_be_unset = !variable.required || !variable.default_value.is_empty();
        variable.is_sensitive && !(variable.value.is_empty() && may_be_unset)
    });
    calls.test(
        &MASKED_VARIABLES,
        variables.iter().map(|variable| variable.value == MASK),
    );

    let passwords = samples.iter().flat_map(packs).flat_map(passwords);
    calls.test(
        &MASKED_PASSWORDS,
        passwords.map(|password| password == MASK),
    );
    calls.test(&PACK_MANIFESTS, manifests);

    let statuses = samples.iter().flat_map(|sample| &sample.cluster.status);
    let statuses = statuses.flat_map(|status| &status.packs);
    calls.test(
        &PACK_STATUSES,
        statuses.map(|pack| pack.condition.is_some() && !pack.profile_uid.is_empty()),
    );
}

fn packs(sample: &SampledCluster) -> impl Iterator<Item = &Pack> {
    sample
        .cluster
        .spec
        .profiles
        .iter()
        .flat_map(|profile| &profile.packs)
}

/// Returns the values that the pack's schema calls passwords, except empty ones and templates.
fn passwords(pack: &Pack) -> Vec<String> {
    let values =
        crate::document::read_tree(&pack.values).map_or(Value::Null, |tree| tree.to_json());
    let fields = pack
        .schema
        .iter()
        .filter(|field| field.format.contains("password"));
    let passwords = fields.filter_map(|field| {
        field
            .name
            .split('.')
            .fold(&values, |parent, key| &parent[key])
            .as_str()
    });
    passwords
        .filter(|password| !password.is_empty() && !password.contains("{{"))
        .map(str::to_owned)
        .collect()
}
