//! Comparison of one profile with its entry in the document. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::spec::{SecretVariable, pack_values};
use lifecycle_core::{Code, PackValueChange};
use palette_client::{MASK, Pack, PackOptions, has_masked_value};
use sdk_transport::{Message, Suggestion, message};

use super::omitted::{has_removed_password, named_settings, omitted_pack, resets_variable};
use crate::document::secrets::rate_unset_secret;
use crate::palette::plan::diff::{
    ReplacedNodes, nodes_replaced_by_pack_edit, nodes_replaced_by_pack_version, rejected_change,
};
use crate::palette::store::cluster::{Variable, build_warning};
use crate::palette::store::ownership::Omissions;
use crate::palette::store::packs::{
    describe_pack, desired_pack_values, pack_uses_variable, published_packs, same_pack_values,
};
use crate::palette::store::password_digest::password_key;
use crate::palette::store::profile_values::check_variable_references;
use crate::palette::store::profiles::{
    AttachedProfile, ObservedProfiles, ProfileUpdate, ResolvedProfile, pack_path, scope_of,
    variable_path,
};
use crate::palette::store::values_diff::ValuesDiff;
use crate::plan::settings::{NOT_SET, PlannedSettings, REMOVED};
use crate::problem::{Problem, did_you_mean_hint};
use crate::warning_codes::NOT_VERIFIED;

pub(crate) struct ProfileComparison<'a> {
    resolved: &'a ResolvedProfile,
    pub(crate) update: ProfileUpdate,
    /// The differences, for the plan. They never contain a value, which might be a secret.
    pub(crate) details: Vec<String>,
    pub(crate) value_changes: Vec<PackValueChange>,
    /// The changed packs and variables, for the saved plan.
    pub(crate) settings: PlannedSettings,
    pub(crate) replaced_by_packs: ReplacedNodes,
    pub(crate) problems: Vec<Problem>,
    pub(crate) omissions: Omissions,
    /// The problems that apply only if a profile request is needed.
    request_problems: Vec<Problem>,
    /// The packs that are sent only because no record shows which passwords the cluster has.
    unverified_packs: Vec<String>,
}

impl<'a> ProfileComparison<'a> {
    pub(crate) fn new(resolved: &'a ResolvedProfile) -> Self {
        let comparison = Self::compare(resolved, resolved.is_repave_required != Some(true));
        let can_send = comparison.can_build_profile_request()
            && !comparison.problems.iter().any(Problem::is_error);
        if comparison.unverified_packs.is_empty() || can_send {
            return comparison;
        }
        Self::compare(resolved, false)
    }

    fn compare(resolved: &'a ResolvedProfile, sends_unverified: bool) -> Self {
        let mut comparison = Self {
            omissions: named_settings(resolved),
            unverified_packs: Vec::new(),
            resolved,
            update: ProfileUpdate::default(),
            details: Vec::new(),
            value_changes: Vec::new(),
            settings: PlannedSettings::default(),
            replaced_by_packs: ReplacedNodes::Nothing,
            problems: resolved.value_problems.clone(),
            request_problems: Vec::new(),
        };
        comparison.check_overrides();
        comparison.compare_packs();
        comparison.compare_passwords(sends_unverified);
        comparison.update.needs_profile_request =
            !resolved.is_attached() || !comparison.details.is_empty();
        comparison.compare_variables();
        comparison.check_pending_update();
        if comparison.update.needs_profile_request {
            comparison.problems.append(&mut comparison.request_problems);
        }
        comparison
    }

    /// Returns the nodes that may be replaced because their packs use a changed variable.
    pub(crate) fn replaced_by_variables(&self) -> ReplacedNodes {
        let uses_changed_variable = |pack: &&Pack| {
            let values = desired_pack_values(pack, Some(&self.resolved.entry.desired));
            self.update
                .changed_variables
                .iter()
                .any(|name| pack_uses_variable(values, name))
        };
        let packs = published_packs(&self.resolved.profile)
            .iter()
            .filter(uses_changed_variable);
        packs
            .map(nodes_replaced_by_pack_version)
            .max()
            .unwrap_or_default()
    }

    /// Returns whether the update adds, removes or upgrades a pack that is part of the node image.
    pub(crate) fn changes_node_pack_versions(&self) -> bool {
        let versions = |packs: &[Pack]| {
            packs
                .iter()
                .filter(|pack| nodes_replaced_by_pack_version(pack) != ReplacedNodes::Nothing)
                .map(describe_pack)
                .collect::<BTreeSet<_>>()
        };
        self.attached().is_none_or(|attached| {
            versions(&attached.copy.packs) != versions(published_packs(&self.resolved.profile))
        })
    }

    /// Returns whether everything that a profile request must repeat is known.
    pub(crate) fn can_build_profile_request(&self) -> bool {
        let resolved = self.resolved;
        !resolved.is_planned
            && !resolved.skips_pending_update
            && !resolved.lacks_secret()
            && !self.request_problems.iter().any(Problem::is_error)
    }

    fn attached(&self) -> Option<&'a AttachedProfile> {
        self.resolved.attached.as_ref()
    }

    fn warn(&mut self, path: &str, message: String, hint: impl Into<Message>) {
        self.problems
            .push(build_warning(Code::Unsupported, path, message, hint));
    }

    fn check_overrides(&mut self) {
        let resolved = self.resolved;
        let packs = published_packs(&resolved.profile);
        for (index, own) in resolved.entry.desired.packs.iter().enumerate() {
            let path = format!("{}/packs/{index}", resolved.entry.path);
            let name = &own.name;
            let Some(pack) = packs.iter().find(|pack| pack.name == *name) else {
                let hint = did_you_mean_hint(name, packs.iter().map(|pack| pack.name.as_str()));
                let message = format!("{} has no pack \"{name}\"", resolved.label());
                self.problems
                    .push(Problem::new(Code::NotFound, format!("{path}/name"), message).hint(hint));
                continue;
            };

            let values = own.values.as_ref().unwrap_or(&pack.values);
            self.check_variables_are_defined(&path, pack, values);

            let version = pack.resolved_version();
            if let Some(tag) = own
                .tag
                .as_ref()
                .filter(|tag| *tag != version && **tag != pack.tag)
            {
                let difference = format!(
                    "the document sets pack \"{name}\" to {tag}, but the profile has {version}"
                );
                let path = format!("{path}/tag");
                // Palette itself validates the tags in the cluster profile of a new cluster.
                if self.attached().is_none() && !resolved.entry.is_addon() {
                    let message = format!("Palette may reject the cluster: {difference}");
                    self.warn(
                        &path,
                        message,
                        "remove `tag`, or select a profile version that has this pack version",
                    );
                } else {
                    self.problems.push(rejected_change(&path, &difference));
                }
            }

            let current = self.attached().and_then(|attached| attached.pack(name));
            if resolved.is_attached() && current.is_some_and(|current| current.values.is_empty()) {
                let message = format!(
                    "Palette does not return the values of pack \"{name}\", so changes to them are not detected"
                );
                let hint = "change the values in the cluster's profile in the Palette UI";
                self.warn(&format!("{path}/values"), message, hint);
            }
        }
    }

    /// Checks the references that an override adds to a pack.
    fn check_variables_are_defined(&mut self, path: &str, pack: &Pack, values: &str) {
        let Some(definitions) = &self.resolved.definitions else {
            return;
        };

        let mut defined: BTreeSet<_> = definitions
            .iter()
            .map(|definition| &*definition.name)
            .collect();
        defined.extend(::pack_values::referenced_variables(&pack.values));
        self.request_problems.extend(check_variable_references(
            path, &pack.name, values, &defined,
        ));
    }

    fn compare_packs(&mut self) {
        let packs = published_packs(&self.resolved.profile);
        for pack in packs {
            self.compare_pack(pack);
        }

        let Some(attached) = self.attached() else {
            return;
        };
        let is_removed = |current: &&Pack| packs.iter().all(|pack| pack.name != current.name);
        for removed in attached.copy.packs.iter().filter(is_removed) {
            self.settings.set(pack_path(&removed.name), REMOVED);
            self.add_pack_change(
                format!("remove {}", removed.name),
                nodes_replaced_by_pack_version(removed),
            );
            self.details.extend(
                removed
                    .manifests
                    .iter()
                    .map(|manifest| format!("remove manifest {}", manifest.name)),
            );
        }

        let before = attached.scope();
        let after = scope_of(&self.resolved.profile.metadata);
        if before != after {
            self.details.push(format!("scope {before} → {after}"));
        }
    }

    fn add_pack_change(&mut self, detail: String, replaces: ReplacedNodes) {
        self.details.push(detail);
        self.replaced_by_packs = replaces.max(self.replaced_by_packs.clone());
    }

    fn compare_pack(&mut self, pack: &Pack) {
        let entry = &self.resolved.entry;
        let name = &pack.name;
        let own = entry.desired.packs.iter().find(|own| own.name == *name);
        let current = self.attached().and_then(|attached| attached.pack(name));
        let overridden = current.filter(|current| {
            self.attached()
                .is_some_and(|attached| attached.overrides(current))
        });
        let is_kept = self.resolved.kept_packs.contains(name);
        let resets_password = has_removed_password(self.resolved, name);
        // An override stays if it differs from the profile only in a password that no document has sent.
        let kept = overridden.filter(|current| {
            own.is_none()
                && !resets_password
                && has_masked_value(&current.values)
                && same_pack_values(&current.values, &pack.values)
        });
        let values = own
            .map(|own| own.values.as_ref().unwrap_or(&pack.values))
            .or(kept.map(|kept| &kept.values))
            .unwrap_or(&pack.values);

        let diff = ValuesDiff::new(name, &current.unwrap_or(pack).values, values);
        let profile = &self.resolved.profile.metadata.name;
        self.value_changes.extend(diff.list(profile, &pack.values));
        self.settings.extend(diff.to_settings());
        let is_changed = current.is_some_and(|current| !same_pack_values(&current.values, values));
        if is_changed {
            let path = format!("{}/values", pack_path(name));
            self.settings.change_secret(path, diff.opaque_values());
        }

        let differs = self.resolved.skips_pending_update || is_changed;
        let has_override = resets_password || (overridden.is_some() && differs);
        self.omissions
            .extend(omitted_pack(self.resolved, pack, values, has_override));

        let by_version = nodes_replaced_by_pack_version(pack);
        match current {
            None => self.add_pack_change(format!("add {}", describe_pack(pack)), by_version),
            Some(current) if !current.has_version_of(pack) => {
                self.add_pack_change(
                    format!("{} → {}", describe_pack(current), pack.resolved_version()),
                    by_version,
                );
                let drops_override = overridden.is_some() && own.is_none() && kept.is_none();
                if drops_override {
                    self.details.push(format!("reset {name} values"));
                }
            }
            // Some responses omit the values, which is not a difference.
            Some(current) if current.values.is_empty() || values.is_empty() => {}
            Some(current) if is_changed => {
                let verb = if overridden.is_some() && own.is_none() {
                    "reset "
                } else {
                    ""
                };
                self.add_pack_change(
                    format!("{verb}{name} values"),
                    nodes_replaced_by_pack_edit(pack, &current.values, values),
                );
            }
            Some(_) if resets_password => {
                self.settings
                    .change_secret(format!("{}/values", pack_path(name)), None::<&str>);
                self.add_pack_change(format!("reset {name} values"), by_version);
            }
            Some(_) => {}
        }

        if (is_kept || kept.is_some()) && !self.resolved.is_attached() {
            self.details
                .push(format!("keep the cluster's {name} values"));
        }

        // A removed override is reset explicitly, because omitting the pack could leave it unchanged.
        let is_reset = (overridden.is_some() || resets_password) && self.resolved.is_attached();
        // Palette counts a pack that a request omits as removed, and may take omitted values as empty.
        let mut options = pack_request(pack);
        let other_tag = own
            .and_then(|own| own.tag.clone())
            .filter(|tag| tag != pack.resolved_version());
        options.tag = other_tag.or(options.tag);
        options.values = self
            .sendable_values(pack, current.filter(|_| !is_changed), values)
            .filter(|values| !values.is_empty());
        self.update.packs.push(options);
        self.update.names_packs |= own.is_some() || kept.is_some() || is_reset;

        let is_masked = current.is_some_and(|current| has_masked_value(&current.values))
            && has_masked_value(values);
        if is_masked && pack_values(values) == pack_values(&pack.values) {
            let message = format!(
                "pack \"{name}\" will use the profile's passwords, because Palette masks the cluster's"
            );
            let hint = "if the cluster has its own passwords, set the pack's values in `packs`";
            self.request_problems.push(build_warning(
                Code::Unsupported,
                &entry.path,
                message,
                hint,
            ));
        }
    }

    /// Palette masks passwords, so only the digest of the values that were last sent shows a change.
    fn compare_passwords(&mut self, sends_unverified: bool) {
        let resolved = self.resolved;
        let Some(attached) = self.attached() else {
            return;
        };

        for (name, digest) in &resolved.password_digests {
            let path = format!("{}/values", pack_path(name));
            let sent = attached
                .applied
                .secrets
                .get(&password_key(name))
                .map(|secret| secret.version);
            if sent == Some(Some(*digest))
                || self.settings.changes().any(|(changed, _)| *changed == path)
            {
                continue;
            }
            let replaces = attached
                .pack(name)
                .map(nodes_replaced_by_pack_version)
                .unwrap_or_default();
            let is_harmless = sends_unverified && replaces == ReplacedNodes::Nothing;
            if resolved.ownership.follows_first_release || (sent.is_none() && !is_harmless) {
                self.problems
                    .push(unverified_password_warning(resolved, name));
                continue;
            }

            self.unverified_packs
                .extend(sent.is_none().then(|| name.clone()));
            let verb = if sent.is_none() { "resend " } else { "" };
            self.settings.change_secret(path, sent.flatten());
            self.add_pack_change(format!("{verb}{name} passwords"), replaces);
        }
    }

    /// Returns the text to send for a pack's values, or `None` to use the profile's. A mask is never sent.
    fn sendable_values(
        &mut self,
        pack: &Pack,
        equivalent: Option<&Pack>,
        values: &str,
    ) -> Option<String> {
        if !has_masked_value(values) {
            // Equivalent values keep the cluster's text, so that no nodes are replaced.
            let equivalent = equivalent.filter(|current| !has_masked_value(&current.values));
            return Some(equivalent.map_or(values, |pack| &pack.values).to_owned());
        }

        if pack_values(values) != pack_values(&pack.values) {
            let message = format!(
                "cannot send {}: a password in pack \"{}\" is masked",
                self.resolved.label(),
                pack.name
            );
            let hint = format!(
                "set the password or a variable in place of {MASK}, with the pack's `patch` or `values` in `packs`"
            );
            let path = format!("{}/packs", self.resolved.entry.path);
            self.request_problems
                .push(Problem::new(Code::Required, path, message).hint(hint));
        }

        None
    }

    fn compare_variables(&mut self) {
        let resolved = self.resolved;
        let entry = &self.resolved.entry;
        let desired = &entry.desired;
        let Some(definitions) = &resolved.definitions else {
            self.omissions
                .unread
                .push(format!("{}/variables/", resolved.managed_name()));
            self.update.variables.clone_from(&desired.variables);
            for (name, secret) in &desired.secret_variables {
                self.compare_secret(name, secret);
            }
            return;
        };

        let known = definitions
            .iter()
            .map(|definition| definition.name.as_str());
        for name in desired
            .variables
            .keys()
            .chain(desired.secret_variables.keys())
        {
            if known.clone().all(|known| known != name) {
                let message = format!("{} has no variable \"{name}\"", resolved.label());
                let problem = Problem::new(Code::NotFound, entry.variable_path(name), message);
                self.problems
                    .push(problem.hint(did_you_mean_hint(name, known.clone())));
            }
        }

        let values = self
            .attached()
            .and_then(|attached| attached.variables.as_deref())
            .unwrap_or_default();
        for definition in definitions {
            let name = &definition.name;
            let current = values.iter().find(|variable| variable.name == *name);
            match (
                desired.secret_variables.get(name),
                desired.variables.get(name),
            ) {
                (Some(secret), _) => self.compare_secret(name, secret),
                (None, Some(value)) if value != MASK => self.compare_value(name, value, current),
                _ => self.compare_omitted(
                    definition,
                    current.filter(|variable| variable.is_overridden()),
                ),
            }
            self.check_changed_variable(definition);
            self.check_secret_is_sensitive(definition);
        }

        let dropped = values.iter().filter(|variable| {
            variable.is_overridden() && known.clone().all(|name| name != variable.name)
        });
        for Variable { name, .. } in dropped {
            self.details.push(format!("remove variable {name}"));
            self.settings.set(variable_path(name), REMOVED);
        }
    }

    /// Returns what identifies the cluster's value of a variable, or `None` if that is unknown. For a secret, it is the
    /// version that was sent.
    fn present_value(&self, name: &str) -> Option<String> {
        let Some(attached) = self.attached() else {
            return Some(NOT_SET.to_owned());
        };
        if let Some(secret) = attached.applied.secrets.get(name) {
            return secret.version.map(|version| format!("version {version}"));
        }

        let mut variables = attached.variables.as_ref()?.iter();
        let Some(current) = variables.find(|variable| variable.name == name) else {
            return Some(NOT_SET.to_owned());
        };
        let is_secret = current.is_secret
            || self
                .resolved
                .entry
                .desired
                .secret_variables
                .contains_key(name);
        let value = current.effective_value();
        (!is_secret && value != MASK).then(|| value.to_owned())
    }

    fn add_variable_change(&mut self, name: &str, detail: String) {
        self.update.changed_variables.insert(name.to_owned());
        let present = self.present_value(name);
        let is_new = present.as_deref() == Some(NOT_SET);
        self.settings.change_secret(variable_path(name), present);

        // A new variable may have its default until it gets its value.
        let mut definitions = self.resolved.definitions.iter().flatten();
        if is_new && let Some(definition) = definitions.find(|definition| definition.name == name) {
            self.settings
                .change_secret(variable_path(name), Some(&definition.default));
        }
        self.details.push(detail);
    }

    fn compare_value(&mut self, name: &str, value: &str, current: Option<&Variable>) {
        self.update
            .variables
            .insert(name.to_owned(), value.to_owned());
        let entry = &self.resolved.entry;
        match current {
            Some(current) if current.is_secret => {
                let message = format!(
                    "profile variable \"{name}\" is sensitive, so changes to its value are not detected"
                );
                let hint = format!(
                    "replace it with `{name}: {{env: NAME}}` in `{}`",
                    entry.secrets_field()
                );
                self.warn(&entry.variable_path(name), message, hint);
            }
            Some(current) if current.value == value || current.effective_value() == value => {}
            _ => self.add_variable_change(name, format!("variable {name}")),
        }
    }

    fn compare_secret(&mut self, name: &str, secret: &SecretVariable) {
        let sent = self
            .attached()
            .and_then(|attached| attached.applied.secrets.get(name)?.version);
        if sent != Some(secret.version) {
            self.add_variable_change(
                name,
                format!("secret variable {name} version {}", secret.version),
            );
        } else if self.update.needs_profile_request {
            self.details.push(format!("resend secret variable {name}"));
        } else {
            return;
        }

        if !self.resolved.secrets.contains_key(name) {
            // A name with lowercase letters may be the secret itself, written there by mistake.
            let variable = if secret.env.contains(char::is_lowercase) {
                "the environment variable that `env` names"
            } else {
                &secret.env
            };
            let message =
                format!("secret variable \"{name}\" has no value: {variable} is unset or empty");
            let problem = Problem::new(
                Code::Required,
                self.resolved.entry.variable_path(name),
                message,
            );
            let problem = problem.hint(format!("export {variable}"));
            self.problems
                .push(rate_unset_secret(problem, self.resolved.assumes_secrets));
        }
    }

    /// Handles a variable that the document does not set. `current` is the cluster's own value, if it has one.
    fn compare_omitted(&mut self, definition: &Variable, current: Option<&Variable>) {
        let entry = &self.resolved.entry;
        let name = &definition.name;
        let needs_value = definition.is_required && definition.default.is_empty();
        let is_secret = self
            .attached()
            .is_some_and(|attached| attached.applied.secrets.contains_key(name));
        if let Some(current) = current.filter(|_| !entry.desired.variables.contains_key(name))
            && resets_variable(
                self.resolved,
                definition,
                current,
                &mut self.omissions,
                &mut self.problems,
            )
        {
            self.update
                .variables
                .insert(name.clone(), definition.default.clone());
            return self.add_variable_change(name, format!("reset variable {name}"));
        }

        let message = match current {
            // Palette stores a default as the cluster's value and masks both, so the user may be unable to supply it.
            Some(current)
                if !is_secret && current.default == MASK && !definition.default.is_empty() =>
            {
                let message =
                    format!("secret variable \"{name}\" will have the profile's default value");
                let hint = format!(
                    "if the cluster has its own value, add `{name}: {{env: NAME}}` to the profile's `{}`",
                    entry.secrets_field()
                );
                return self.request_problems.push(build_warning(
                    Code::Unsupported,
                    &entry.path,
                    message,
                    hint,
                ));
            }
            Some(current) if current.is_secret || is_secret => {
                format!(
                    "updating {} could erase its secret variable \"{name}\"",
                    self.resolved.label()
                )
            }

            Some(current) => {
                self.update
                    .variables
                    .insert(name.clone(), current.value.clone());
                return;
            }
            None if needs_value => format!("required profile variable \"{name}\" has no value"),
            None => return,
        };

        let hint = if current.is_some() || definition.is_secret {
            format!(
                "add `{name}: {{env: NAME}}` to the profile's `{}`",
                entry.secrets_field()
            )
        } else {
            format!("set `{name}` in the profile's `variables`")
        };
        let problem = Problem::new(Code::Required, format!("{}/variables", entry.path), message);
        self.request_problems.push(problem.hint(hint));
    }

    fn check_changed_variable(&mut self, definition: &Variable) {
        let entry = &self.resolved.entry;
        let name = &definition.name;
        if !self.update.changed_variables.contains(name) {
            return;
        }

        let is_secret = entry.desired.secret_variables.contains_key(name);
        // A profile request must repeat an immutable secret, and only Palette can tell whether that changes it.
        let is_repeated = is_secret && self.update.needs_profile_request;
        if definition.is_immutable && self.resolved.is_attached() && !is_repeated {
            let message = format!("profile variable \"{name}\" is immutable");
            let problem = Problem::new(Code::Unsupported, entry.variable_path(name), message);
            self.problems
                .push(problem.hint("revert the variable in the document"));
        }
    }

    /// Palette returns the value of such a variable to every viewer.
    fn check_secret_is_sensitive(&mut self, definition: &Variable) {
        let entry = &self.resolved.entry;
        let name = &definition.name;
        let is_sent =
            self.update.needs_profile_request || self.update.changed_variables.contains(name);
        if is_sent && !definition.is_secret && entry.desired.secret_variables.contains_key(name) {
            let message = format!(
                "cannot send a secret to variable \"{name}\": it is not sensitive, so Palette would show its value"
            );
            let problem = Problem::new(Code::Invalid, entry.variable_path(name), message);
            self.problems.push(
                problem.hint(
                    "mark the variable as `sensitive` in the profile, or write a plain value",
                ),
            );
        }
    }

    fn check_pending_update(&mut self) {
        if !self.resolved.skips_pending_update {
            return;
        }

        let label = self.resolved.label();
        let path = &self.resolved.entry.path;
        let cluster = self
            .attached()
            .map_or("", |attached| &attached.cluster_name);
        let hint = message![
            "review and accept the update in the Palette UI, or with ",
            Suggestion::ClusterCall("apply_profile_updates").for_object(cluster)
        ];

        if self.update.needs_profile_request {
            let message =
                format!("changing pack values would also install the pending update of {label}");
            self.problems
                .push(Problem::new(Code::Unsupported, path, message).hint(hint));
        } else if !self.resolved.removed_overrides.is_empty() {
            let message =
                format!("removing an override would also install the pending update of {label}");
            let problem = Problem::new(Code::Unsupported, path, message).with_evidence(
                "not in the document",
                self.resolved.removed_overrides.join("; "),
            );
            self.problems.push(problem.hint(hint));
        } else {
            self.warn(
                path,
                format!("{label} has a pending update, which is not installed; until it is, no pack override can be removed"),
                hint,
            );
        }
    }
}

fn unverified_password_warning(resolved: &ResolvedProfile, pack: &str) -> Problem {
    let message = format!(
        "the passwords of pack \"{pack}\" are not verified: Palette masks them, and no record shows what was sent"
    );
    let hint = "they are sent with the next change of the profile; to send one now, change it in the Palette UI";
    Problem::warning(NOT_VERIFIED, message)
        .with_path(format!("{}/packs", resolved.entry.path))
        .hint(hint)
}

/// Identifies a pack by name, tag and type, as Palette's own clients do.
pub(crate) fn pack_request(pack: &Pack) -> PackOptions {
    let mut options = PackOptions::default().name(&pack.name);
    options.tag = Some(pack.requested_tag().to_owned()).filter(|tag| !tag.is_empty());
    options.kind.clone_from(&pack.kind);
    options
}

pub(crate) fn all_value_changes(profiles: &ObservedProfiles) -> Vec<PackValueChange> {
    profiles
        .resolved
        .iter()
        .flat_map(|resolved| ProfileComparison::new(resolved).value_changes)
        .collect()
}
