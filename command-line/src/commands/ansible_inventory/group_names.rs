//! Names for Ansible groups. They are unique and contain only letters, digits and underscores.

use std::collections::{BTreeMap, BTreeSet};

const MACHINE_POOLS_PREFIX: &str = "pools";

/// A group of machines, such as a zone, a tag or a node pool.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct AnsibleGroup {
    kind: &'static str,
    /// The original name, or `parent/child` for a pool.
    path: String,
}

impl AnsibleGroup {
    pub(super) fn for_zone(name: &str) -> Self {
        Self::new("zone", name)
    }

    pub(super) fn for_resource_pool(name: &str) -> Self {
        Self::new("pool", name)
    }

    pub(super) fn for_tag(name: &str) -> Self {
        Self::new("tag", name)
    }

    pub(super) fn for_domain(name: &str) -> Self {
        Self::new("domain", name)
    }

    pub(super) fn for_cluster(name: &str) -> Self {
        Self::new("cluster", name)
    }

    pub(super) fn for_node_pool(cluster: &str, pool: &str) -> Self {
        Self::new("cluster", &format!("{cluster}/{pool}"))
    }

    /// The group of all machines of one machine pool document.
    pub(super) fn for_pools_document(document: &str) -> Self {
        Self::new(MACHINE_POOLS_PREFIX, document)
    }

    pub(super) fn for_machine_pool(document: &str, pool: &str) -> Self {
        Self::new(MACHINE_POOLS_PREFIX, &format!("{document}/{pool}"))
    }

    fn new(kind: &'static str, path: &str) -> Self {
        let path = path.to_owned();
        Self { kind, path }
    }

    /// Returns the preferred name, which can collide with that of another group.
    fn preferred_name(&self) -> String {
        let mut name = format!("{}_", self.kind);
        for character in self.path.chars() {
            match character {
                '/' if self.kind == MACHINE_POOLS_PREFIX => name.push_str("__"),
                character if character.is_ascii_alphanumeric() => name.push(character),
                _ => name.push('_'),
            }
        }
        name
    }

    /// Returns the short name followed by the codes of the characters that it replaces.
    fn collision_free_name(&self) -> String {
        let replaced = self
            .path
            .chars()
            .filter(|character| !character.is_ascii_alphanumeric());
        let codes: Vec<String> = replaced
            .map(|character| format!("{:x}", u32::from(character)))
            .collect();
        format!("{}___{}", self.preferred_name(), codes.join("_"))
    }

    /// Whether the short name could collide with a group that is not known here. Machine pool documents cannot be
    /// listed in advance.
    fn name_may_collide_with_unknown_group(&self) -> bool {
        let looks_exact = self.preferred_name().contains("___");
        let mut words = self.path.split(['/', '-']);
        let is_word = |word: &str| {
            !word.is_empty()
                && word
                    .chars()
                    .all(|character| character.is_ascii_alphanumeric())
        };
        looks_exact || (self.kind == MACHINE_POOLS_PREFIX && !words.all(is_word))
    }
}

/// Assigns group names. Holds the short names that more than one group would get.
pub(super) struct GroupNamer(BTreeSet<String>);

impl GroupNamer {
    /// Pass all possible groups, including empty ones, so that names do not change when a machine joins a group.
    pub(super) fn new(groups: impl IntoIterator<Item = AnsibleGroup>) -> Self {
        let mut owners: BTreeMap<String, BTreeSet<AnsibleGroup>> = BTreeMap::new();
        // Ambiguous groups never use their short name.
        for group in groups
            .into_iter()
            .filter(|group| !group.name_may_collide_with_unknown_group())
        {
            owners
                .entry(group.preferred_name())
                .or_default()
                .insert(group);
        }
        let shared = owners.into_iter().filter(|(_, groups)| groups.len() > 1);
        Self(shared.map(|(name, _)| name).collect())
    }

    pub(super) fn group_name(&self, group: &AnsibleGroup) -> String {
        let short = group.preferred_name();
        if group.name_may_collide_with_unknown_group() || self.0.contains(&short) {
            group.collision_free_name()
        } else {
            short
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assign_group_names(groups: &[AnsibleGroup]) -> Vec<String> {
        let shared = GroupNamer::new(groups.iter().cloned());
        groups
            .iter()
            .map(|group| shared.group_name(group))
            .collect()
    }

    #[test]
    fn only_colliding_group_names_get_a_suffix() {
        let short = [
            AnsibleGroup::for_tag("a.b"),
            AnsibleGroup::for_cluster("edge-lab"),
            AnsibleGroup::for_node_pool("edge-lab", "workers"),
            AnsibleGroup::for_pools_document("web-lab"),
            AnsibleGroup::for_machine_pool("web-lab", "front-end"),
        ];
        let expected = [
            "tag_a_b",
            "cluster_edge_lab",
            "cluster_edge_lab_workers",
            "pools_web_lab",
            "pools_web_lab__front_end",
        ];
        assert_eq!(assign_group_names(&short), expected);
        let same = [
            AnsibleGroup::for_node_pool("a", "b-c"),
            AnsibleGroup::for_node_pool("a-b", "c"),
            AnsibleGroup::for_zone("b"),
        ];
        let expected = ["cluster_a_b_c___2f_2d", "cluster_a_b_c___2d_2f", "zone_b"];
        assert_eq!(assign_group_names(&same), expected);
    }

    #[test]
    fn no_two_groups_share_a_name() {
        let words = [
            "a", "b", "a-b", "a_b", "a.b", "a--b", "a---2d", "a___2d", "all",
        ];
        let mut groups = Vec::new();
        for outer in words {
            groups.extend([
                AnsibleGroup::for_zone(outer),
                AnsibleGroup::for_tag(outer),
                AnsibleGroup::for_cluster(outer),
                AnsibleGroup::for_pools_document(outer),
            ]);
            for inner in words {
                groups.extend([
                    AnsibleGroup::for_node_pool(outer, inner),
                    AnsibleGroup::for_machine_pool(outer, inner),
                ]);
            }
        }

        let all = assign_group_names(&groups);
        assert_eq!(all.iter().collect::<BTreeSet<_>>().len(), groups.len());
        for (group, name) in groups.iter().zip(&all) {
            let letters = |character: char| character.is_ascii_alphanumeric() || character == '_';
            assert!(name.chars().all(letters) && name.starts_with(group.kind));
            if group.kind == MACHINE_POOLS_PREFIX {
                // Other documents are not known, so the name must not depend on them.
                let alone = assign_group_names(std::slice::from_ref(group));
                assert_eq!(alone.first(), Some(name));
            }
        }
    }
}
