//! What packs bring, and whose nodes a change of one replaces.

use lifecycle_core::Version;
use lifecycle_core::spec::{ClusterProfile as ProfileDocument, worker_pack_values};
use palette_client::{Pack, PackLayer};

use crate::palette::changes::Replaces;

/// Whose nodes another version of a pack replaces: they are made from the layers below the network.
pub(super) fn of_pack(pack: &Pack) -> Replaces {
    match pack.layer {
        Some(PackLayer::Kernel | PackLayer::Os | PackLayer::Kubernetes) => Replaces::Updated,
        _ => Replaces::Nothing,
    }
}

/// Whose nodes other values of a pack replace.
pub(super) fn of_values(pack: &Pack, before: &str, after: &str) -> Replaces {
    let is_kubernetes = pack.layer == Some(PackLayer::Kubernetes);
    if is_kubernetes && worker_pack_values(before) == worker_pack_values(after) {
        return Replaces::ControlPlane;
    }
    of_pack(pack)
}

pub(crate) fn version(pack: &Pack) -> &str {
    if pack.tag.is_empty() {
        &pack.version
    } else {
        &pack.tag
    }
}

/// The first of these packs that is of this layer.
pub(crate) fn of_layer<'p>(
    packs: impl IntoIterator<Item = &'p Pack>,
    layer: &PackLayer,
) -> Option<&'p Pack> {
    let mut packs = packs.into_iter();
    packs.find(|pack| pack.layer.as_ref() == Some(layer))
}

/// The version of Kubernetes that these packs bring.
pub(crate) fn kubernetes_version<'p>(packs: impl IntoIterator<Item = &'p Pack>) -> Option<Version> {
    let pack = of_layer(packs, &PackLayer::Kubernetes)?;
    pack.version.parse().ok().or_else(|| pack.tag.parse().ok())
}

/// The values that a document gives a pack, or else those that it has in its profile.
pub(super) fn wanted_values<'a>(pack: &'a Pack, wanted: Option<&'a ProfileDocument>) -> &'a str {
    let mut overrides = wanted.into_iter().flat_map(|wanted| &wanted.packs);
    let own = overrides.find(|own| own.name == pack.name);
    own.map_or(&pack.values, |own| &own.values)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_of_the_api_server_are_the_control_planes() {
        let pack = |layer| {
            let mut pack = Pack::default();
            pack.layer = Some(layer);
            pack
        };
        let before = "pack:\n  podCIDR: 10.1.0.0/16\nkubeadmconfig:\n  apiServer:\n    extraArgs:\n      profiling: \"false\"\n";
        let audited = before.replace("profiling: \"false\"", "profiling: \"true\"");
        let kubelet = format!("{before}  kubeletExtraArgs:\n    read-only-port: \"0\"\n");
        for (layer, after, replaces) in [
            (PackLayer::Kubernetes, &audited, Replaces::ControlPlane),
            (PackLayer::Kubernetes, &kubelet, Replaces::Updated),
            (PackLayer::Os, &audited, Replaces::Updated),
            (PackLayer::Network, &audited, Replaces::Nothing),
        ] {
            assert_eq!(of_values(&pack(layer), before, after), replaces, "{after}");
        }
    }
}
