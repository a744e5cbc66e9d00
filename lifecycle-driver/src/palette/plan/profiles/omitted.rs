//! The rule for omitted settings, as it applies to the packs and variables of a profile. Performs no I/O.

use lifecycle_core::Code;
use lifecycle_core::spec::pack_values;
use palette_client::{MASK, Pack};

use crate::Problem;
use crate::palette::plan::diff::{ReplacedNodes, nodes_replaced_by_pack_version};
use crate::palette::store::cluster::Variable;
use crate::palette::store::ownership::Omissions;
use crate::palette::store::password_digest::password_key;
use crate::palette::store::profiles::{ResolvedProfile, pack_path, variable_path};

/// Returns the names of the profile, and of the packs and variables that its entry sets.
pub(crate) fn named_settings(resolved: &ResolvedProfile) -> Omissions {
    let desired = &resolved.entry.desired;
    let profile = resolved.managed_name();
    let packs = resolved.named_packs.iter().map(|name| pack_path(name));
    let variables = desired
        .variables
        .keys()
        .chain(desired.secret_variables.keys());
    let paths = packs.chain(variables.map(|name| variable_path(name)));

    let mut omissions = Omissions::default();
    omissions
        .named
        .extend(paths.map(|path| format!("{profile}/{path}")));
    omissions
        .named
        .extend(resolved.entry.is_addon().then_some(profile));
    omissions
}

/// Returns whether an earlier document has sent passwords for a pack that this one omits. No response shows them.
pub(super) fn has_removed_password(resolved: &ResolvedProfile, pack: &str) -> bool {
    let was_sent = resolved.attached.iter().any(|attached| {
        attached.applied.secrets.contains_key(&password_key(pack))
            && resolved.ownership.was_set(&attached.omitted_pack(pack))
    });
    was_sent && !resolved.named_packs.contains(pack) && !resolved.skips_pending_update
}

/// Classifies a pack that the entry may omit. `values` are its desired values, which `has_override` says the cluster lacks.
pub(super) fn omitted_pack(
    resolved: &ResolvedProfile,
    pack: &Pack,
    values: &str,
    has_override: bool,
) -> Omissions {
    let mut omissions = Omissions::default();
    let attached = resolved.attached.as_ref();
    let Some(attached) = attached.filter(|_| !resolved.named_packs.contains(&pack.name)) else {
        return omissions;
    };

    let setting = attached.omitted_pack(&pack.name);
    if resolved.kept_packs.contains(&pack.name) {
        resolved.ownership.keep(setting, &mut omissions);
        if nodes_replaced_by_pack_version(pack) != ReplacedNodes::Nothing {
            let name = format!("{}/{}", resolved.managed_name(), pack_path(&pack.name));
            omissions.add_node_setting(name, &pack_values(values));
        }
    } else if has_override && resolved.ownership.removes(&setting) {
        resolved.ownership.decide(setting, &mut omissions);
    }
    omissions
}

/// Returns whether to reset a variable that the entry omits, and of which the cluster has its own value.
pub(super) fn resets_variable(
    resolved: &ResolvedProfile,
    definition: &Variable,
    current: &Variable,
    omissions: &mut Omissions,
    problems: &mut Vec<Problem>,
) -> bool {
    let Some(attached) = &resolved.attached else {
        return false;
    };
    let (name, ownership) = (&definition.name, &resolved.ownership);
    let full_name = format!("{}/{}", resolved.managed_name(), variable_path(name));
    let is_secret = current.is_secret || attached.applied.secrets.contains_key(name);
    let obstacle = match &*definition.default {
        _ if definition.is_immutable => Some("it is immutable"),
        "" if definition.is_required => Some("it is required, and has no default"),
        MASK => Some("Palette masks its default"),
        _ => None,
    };
    // Nobody could send a pruned secret again.
    let mut setting = attached.omitted_variable(name);
    if is_secret || obstacle.is_some() {
        setting = setting.prunable_if(false);
    }

    match obstacle {
        _ if !ownership.removes(&setting) => {
            // Palette stores a secret default as the cluster's value, and masks both.
            if current.default != MASK {
                ownership.keep(setting, omissions);
            }
            if !resolved.entry.is_addon() {
                omissions.add_node_setting(full_name, &current.value);
            }
        }
        _ if is_secret && ownership.follows_first_release => {
            omissions.unremoved.insert(full_name);
        }
        None => return ownership.decide(setting, omissions),
        Some(reason) => {
            let message = format!(
                "cannot reset variable \"{name}\", so the cluster keeps its value: {reason}"
            );
            let problem = Problem::new(
                Code::LeftOut,
                format!("{}/variables", resolved.entry.path),
                message,
            );
            problems.push(problem.hint("list the variable again, with the value that you want"));
        }
    }
    false
}
