//! The effect of a pack's `values` and `patch`, for cluster documents and profile documents. Performs no I/O.

use lifecycle_core::spec::Patch;
use lifecycle_core::{Code, PackValueChange};
use pack_values::{Path, Values};

use crate::Problem;

/// What a document says about the values of one pack.
pub(crate) struct ValuesEntry<'a> {
    /// The JSON pointer of the entry.
    pub(crate) path: String,
    pub(crate) pack: &'a str,
    /// The values of the profile or, for a profile document, those in the registry.
    pub(crate) defaults: &'a str,
    pub(crate) values: Option<&'a str>,
    pub(crate) patch: Option<&'a Patch>,
}

impl ValuesEntry<'_> {
    /// Returns the pack's values, and adds the entry's problems. After an error, the values lack the patch.
    pub(crate) fn evaluate(&self, problems: &mut Vec<Problem>) -> String {
        let text = self.values.unwrap_or(self.defaults);
        problems.extend(self.dropped_keys_warning());
        let Some(patch) = self.patch else {
            return text.to_owned();
        };
        self.apply_patch(text, patch, problems)
            .unwrap_or_else(|reason| {
                problems.push(self.patch_error(&reason));
                text.to_owned()
            })
    }

    pub(crate) fn patch_error(&self, reason: &str) -> Problem {
        let message = format!("cannot patch pack \"{}\": {reason}", self.pack);
        Problem::new(Code::Invalid, format!("{}/patch", self.path), message)
            .hint("give the pack's whole text in `values` instead")
    }

    fn apply_patch(
        &self,
        text: &str,
        patch: &Patch,
        problems: &mut Vec<Problem>,
    ) -> Result<String, String> {
        let patch = patch.as_object().ok_or("the patch is not a mapping")?;
        let values = Values::parse(text).map_err(|error| {
            format!(
                "{error}, so {} cannot be set",
                Path::list(&Path::of_patch(patch))
            )
        })?;

        for unknown in values.unknown_paths(patch) {
            let keys = unknown
                .path
                .keys()
                .iter()
                .map(|key| format!("/{}", crate::plan::pointer::escape_pointer(key)));
            let path = format!("{}/patch{}", self.path, String::from_iter(keys));
            let hint = match unknown.nearest {
                Some(nearest) => format!("did you mean `{nearest}`?"),
                None => "no action is needed if the pack supports this key".to_owned(),
            };
            problems.push(
                Problem::new(
                    Code::PackValues,
                    path,
                    format!("pack \"{}\" has no value `{}`", self.pack, unknown.path),
                )
                .hint(hint),
            );
        }

        values.patched(patch).map_err(|error| error.to_string())
    }

    fn dropped_keys_warning(&self) -> Option<Problem> {
        let dropped = Values::parse(self.defaults)
            .ok()?
            .keys_missing_from(&Values::parse(self.values?).ok()?);
        self.values_warning(&dropped, "replaces the whole text, and so drops")
    }

    /// Warns if `values` undoes changes between the defaults of an older version and the current defaults.
    pub(crate) fn outdated_values_warning(
        &self,
        old_defaults: &str,
        old_version: &str,
    ) -> Option<Problem> {
        let [values, old, new] =
            [self.values?, old_defaults, self.defaults].map(|it| Values::parse(it).ok());
        self.values_warning(
            &values?.outdated_paths(&old?, &new?),
            &format!("keeps the old values of version {old_version} at"),
        )
    }

    fn values_warning(&self, paths: &[Path], effect: &str) -> Option<Problem> {
        let message = format!(
            "`values` of pack \"{}\" {effect} {}",
            self.pack,
            Path::list(paths)
        );
        let problem = Problem::new(Code::PackValues, format!("{}/values", self.path), message);
        (!paths.is_empty())
            .then(|| problem.hint("to change only some values, use `patch` instead of `values`"))
    }
}

/// Returns the patch that turns `defaults` into `values`, unless no patch can.
pub(crate) fn derive_patch(defaults: &str, values: &str) -> Option<Patch> {
    let defaults = Values::parse(defaults)
        .ok()
        .filter(|_| !defaults.is_empty())?;
    defaults
        .patch_to(&Values::parse(values).ok()?)
        .map(Patch::Object)
}

/// Returns the paths that differ, or `None` if either text cannot be read. A masked password equals any value.
pub(crate) fn changed_paths(old: &str, new: &str) -> Option<Vec<Path>> {
    if old == new {
        return Some(Vec::new());
    }
    let changes = Values::parse(old)
        .ok()?
        .changes_to(&Values::parse(new).ok()?);
    Some(changes.iter().map(|it| it.path().clone()).collect())
}

/// Lists the changes from `old` to `new`. Those that differ from `defaults` come first, because the user wrote them.
pub(crate) fn list_value_changes(
    profile: &str,
    pack: &str,
    [defaults, old, new]: [&str; 3],
) -> Vec<PackValueChange> {
    if old == new || old.is_empty() || new.is_empty() {
        return Vec::new();
    }
    let (Ok(before), Ok(after)) = (Values::parse(old), Values::parse(new)) else {
        return Vec::new();
    };

    let overridden = changed_paths(defaults, new).unwrap_or_default();
    let mut changes = before.changes_to(&after);
    changes.sort_by_cached_key(|it| !overridden.contains(it.path()));

    Vec::from_iter(changes.iter().map(|change| {
        let mut listed = PackValueChange::default();
        (listed.profile, listed.pack, listed.path) = (
            profile.to_owned(),
            pack.to_owned(),
            change.path().to_string(),
        );
        [listed.old, listed.new] = change.displayed_values();
        listed
    }))
}
