//! Fields whose value Palette keeps if a document omits them, so that reverting a commit does not undo them.

use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;

use super::overrides::{HEALTH_CHECK_OVERRIDE, KUBEADM_OVERRIDE};
use crate::Problem;

/// A field that a document omits.
pub(crate) struct KeptField<'a> {
    pub(crate) key: &'static str,
    pub(crate) pool: Option<&'a str>,
    pub(crate) pointer: String,
    hint: &'static str,
}

impl<'a> KeptField<'a> {
    pub(crate) fn omitted_by(document: &'a ClusterDocument) -> Vec<Self> {
        let mut fields = Vec::new();
        let mut add = |is_omitted: bool, parent: &str, pool, key, hint| {
            let pointer = format!("{parent}/{key}");
            fields.extend(is_omitted.then_some(Self {
                key,
                pool,
                pointer,
                hint,
            }));
        };
        add(
            document.time_zone.is_none(),
            "",
            None,
            "time_zone",
            "set `time_zone` to the zone that you want",
        );
        add(
            document.namespaces.is_none(),
            "",
            None,
            "namespaces",
            "list them in `namespaces`, or delete them in Palette",
        );
        add(
            document.role_bindings.is_none(),
            "",
            None,
            "role_bindings",
            "to revoke the roles, set `role_bindings: []`",
        );

        add(
            document.pause_agent_upgrades.is_none(),
            "",
            None,
            "pause_agent_upgrades",
            "to resume the upgrades, set `pause_agent_upgrades: false`",
        );

        let annotations_hint = "list them in `annotations`, or remove them with `annotations: {}`";
        let bounds_hint =
            "to turn autoscaling off, set `min_size` and `max_size` to the pool's `size`";
        let override_hint =
            "copy the field from `describe`, or set it to \"\" to remove the override";
        let pool = &document.control_plane;
        for (is_omitted, key, hint) in [
            (pool.annotations.is_none(), "annotations", annotations_hint),
            (
                pool.health_check_override.is_none(),
                HEALTH_CHECK_OVERRIDE,
                override_hint,
            ),
        ] {
            add(is_omitted, "/control_plane", Some(&*pool.name), key, hint);
        }
        for (index, pool) in document.workers.iter().enumerate() {
            let parent = format!("/workers/{index}");
            for (is_omitted, key, hint) in [
                (pool.annotations.is_none(), "annotations", annotations_hint),
                (pool.max_size.is_none(), "max_size", bounds_hint),
                (
                    pool.health_check_override.is_none(),
                    HEALTH_CHECK_OVERRIDE,
                    override_hint,
                ),
                (
                    pool.kubeadm_override.is_none(),
                    KUBEADM_OVERRIDE,
                    override_hint,
                ),
            ] {
                add(is_omitted, &parent, Some(&*pool.name), key, hint);
            }
        }
        fields
    }

    pub(crate) fn to_warning(&self) -> Problem {
        let owner = self.pool.map_or_else(
            || "the cluster".to_owned(),
            |pool| format!("pool \"{pool}\""),
        );
        let message = format!(
            "the document omits `{}`, so {owner} keeps its current value",
            self.key
        );
        Problem::new(Code::LeftOut, &self.pointer, message)
            .hint(self.hint)
            .into_warning()
    }
}

pub(crate) fn kept_secret_warning(field: &str, name: &str) -> Problem {
    let message =
        format!("the document omits secret variable \"{name}\", so the cluster keeps its value");
    let hint = "list the variable again, with a higher `version` if you want to replace its value";
    Problem::new(Code::LeftOut, field, message)
        .hint(hint)
        .into_warning()
}
