//! The effect of a pack's `values`, `presets`, `patch` and `append`, in cluster and profile documents. Performs no I/O.

use std::collections::BTreeSet;

use lifecycle_core::Code;
use lifecycle_core::spec::Patch;
use pack_values::{
    DroppedEntries, Path, Preset, UnknownPath, Values, check_syntax, redact_key,
    referenced_variables,
};
use palette_client::{Pack, PackPreset};

use crate::Problem;
use crate::document::looks_like_path;
use crate::document::pack_files::is_values_path;
use crate::plan::pointer::escape_pointer;

const MAX_NAMED_ENTRIES: usize = 20;

/// What a document says about the values of one pack.
pub(crate) struct ValuesEntry<'a> {
    /// The JSON pointer of the entry.
    pub(crate) path: String,
    /// The pack with its presets, and with the values of the profile or, for a profile document, of the registry.
    pub(crate) pack: &'a Pack,
    /// The values that Palette holds now.
    pub(crate) stored: &'a str,
    pub(crate) values: Option<&'a str>,
    pub(crate) presets: &'a [String],
    pub(crate) patch: Option<&'a Patch>,
    pub(crate) append: Option<&'a Patch>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Edit {
    Patch,
    Append,
}

impl Edit {
    const fn field(self) -> &'static str {
        match self {
            Self::Patch => "patch",
            Self::Append => "append",
        }
    }
}

impl ValuesEntry<'_> {
    /// Returns the first field that edits the values instead of replacing them.
    pub(crate) fn first_edit(&self) -> Option<&'static str> {
        let presets = (!self.presets.is_empty()).then_some("presets");
        presets
            .or(self.patch.and(Some("patch")))
            .or(self.append.and(Some("append")))
    }

    /// Returns the pack's values, and adds the entry's problems. After an error, the values lack the edits.
    pub(crate) fn evaluate(&self, problems: &mut Vec<Problem>) -> String {
        let text = self.values.unwrap_or(&self.pack.values);
        problems.extend(self.dropped_keys_warning());
        self.apply_edits(text, problems).unwrap_or_else(|problem| {
            problems.push(*problem);
            text.to_owned()
        })
    }

    fn apply_edits(&self, text: &str, warnings: &mut Vec<Problem>) -> Result<String, Box<Problem>> {
        self.check_text(text)?;

        let mut text = text.to_owned();
        for preset in self.find_presets()? {
            let failure =
                |error| self.edit_error("presets", &format!("preset \"{}\": {error}", preset.name));
            text = to_preset(preset).apply_to(&text).map_err(failure)?;
        }

        for (edit, tree) in [(Edit::Patch, self.patch), (Edit::Append, self.append)] {
            if let Some(tree) = tree {
                text = self
                    .apply_edit(&text, edit, tree, warnings)
                    .map_err(|reason| self.edit_error(edit.field(), &reason))?;
            }
        }
        Ok(text)
    }

    /// Rejects text that is not pack values. Text that Palette already holds does no new harm.
    fn check_text(&self, text: &str) -> Result<(), Box<Problem>> {
        if [self.stored, &self.pack.values]
            .iter()
            .any(|values| values.trim_end() == text.trim_end())
        {
            return Ok(());
        }
        let Err(error) = check_syntax(text) else {
            return Ok(());
        };

        let reason = if !is_values_path(text) {
            error.to_string()
        } else if looks_like_path(text) {
            format!("file {text} not found")
        } else {
            "file not found (a single line without a colon is treated as a file path)".to_owned()
        };
        let message = format!("`values` of pack \"{}\": {reason}", self.pack.name);
        let hint = "write a YAML mapping below `values: |`, or give the path of a YAML file relative to the document's file";
        Err(self
            .problem(Code::Invalid, "values", message)
            .hint(hint)
            .into())
    }

    fn find_presets(&self) -> Result<Vec<&PackPreset>, Box<Problem>> {
        let pack = &self.pack.name;
        let offered = &self.pack.presets;
        let mut selected = Vec::<&PackPreset>::new();
        for (index, name) in self.presets.iter().enumerate() {
            let field = format!("presets/{index}");
            let Some(preset) = offered.iter().find(|preset| preset.name == *name) else {
                let message = format!("pack \"{pack}\" has no preset \"{}\"", redact_key(name));
                let hint = if offered.is_empty() {
                    "remove `presets`: Palette lists none for this version of the pack".to_owned()
                } else {
                    format!(
                        "use one of: {}",
                        offered
                            .iter()
                            .map(|preset| &*preset.name)
                            .collect::<Vec<_>>()
                            .join(", ")
                    )
                };
                return Err(self
                    .problem(Code::NotFound, &field, message)
                    .hint(hint)
                    .into());
            };

            let excludes = |other: &&&PackPreset| {
                other.name != *name && other.group == preset.group && !other.group.is_empty()
            };
            if let Some(other) = selected.iter().find(excludes) {
                let message = format!(
                    "presets \"{}\" and \"{name}\" of pack \"{pack}\" exclude each other",
                    other.name
                );
                let hint = format!("select only one preset of the group \"{}\"", preset.group);
                return Err(self
                    .problem(Code::Invalid, &field, message)
                    .hint(hint)
                    .into());
            }
            selected.push(preset);
        }
        Ok(selected)
    }

    fn apply_edit(
        &self,
        text: &str,
        edit: Edit,
        tree: &Patch,
        warnings: &mut Vec<Problem>,
    ) -> Result<String, String> {
        let tree = tree
            .as_object()
            .ok_or_else(|| format!("`{}` is not a mapping", edit.field()))?;
        let values = Values::parse(text).map_err(|error| {
            format!(
                "{error}, so {} cannot be set",
                Path::list(&Path::of_patch(tree))
            )
        })?;

        let review = values.review(tree);
        warnings.extend(
            review
                .unknown_paths
                .iter()
                .map(|unknown| self.unknown_path_warning(edit, unknown)),
        );

        let edited = match edit {
            Edit::Patch => {
                warnings.extend(
                    review
                        .dropped_entries
                        .iter()
                        .map(|dropped| self.dropped_entries_warning(dropped)),
                );
                values.patched(tree, self.pack.helm_scope(&values))
            }
            Edit::Append => values.appended(tree),
        };
        edited.map_err(|error| error.to_string())
    }

    fn problem(&self, code: Code, field: &str, message: String) -> Problem {
        Problem::new(code, format!("{}/{field}", self.path), message)
    }

    pub(crate) fn edit_error(&self, field: &str, reason: &str) -> Problem {
        let message = format!("cannot patch pack \"{}\": {reason}", self.pack.name);
        self.problem(Code::Invalid, field, message).hint(format!(
            "correct `{field}`, or give the pack's whole text in `values` instead"
        ))
    }

    fn edit_warning(&self, edit: Edit, path: &Path, message: String) -> Problem {
        let keys = path
            .keys()
            .iter()
            .map(|key| format!("/{}", escape_pointer(&redact_key(key))));
        self.problem(
            Code::PackValues,
            &format!("{}{}", edit.field(), keys.collect::<String>()),
            message,
        )
    }

    fn unknown_path_warning(&self, edit: Edit, unknown: &UnknownPath) -> Problem {
        let hint = match &unknown.nearest {
            Some(nearest) => format!("did you mean `{nearest}`?"),
            None => "no action is needed if the pack supports this key".to_owned(),
        };
        let message = format!(
            "pack \"{}\" has no value `{}`",
            self.pack.name, unknown.path
        );
        self.edit_warning(edit, &unknown.path, message).hint(hint)
    }

    fn dropped_entries_warning(
        &self,
        DroppedEntries { path, names, .. }: &DroppedEntries,
    ) -> Problem {
        let dropped = match names.split_at_checked(MAX_NAMED_ENTRIES) {
            Some((named, others @ [_, ..])) => {
                format!("{} and {} more", named.join(", "), others.len())
            }
            _ => names.join(", "),
        };
        let message = format!(
            "`patch` replaces the list `{path}` of pack \"{}\", and so drops {dropped}",
            self.pack.name
        );
        self.edit_warning(Edit::Patch, path, message)
            .hint("to keep these entries, move the list from `patch` to `append`")
    }

    fn dropped_keys_warning(&self) -> Option<Problem> {
        let dropped = Values::parse(&self.pack.values)
            .ok()?
            .keys_missing_from(&Values::parse(self.values?).ok()?);
        self.values_warning(&dropped, "replaces the whole text, and so drops")
    }

    /// Refuses `values` that were written as for Helm, which would merge them. What the cluster lacks already is no loss.
    pub(crate) fn mostly_dropped_keys_error(&self) -> Option<Problem> {
        let values = Values::parse(self.values?).ok()?;
        let drops_most =
            |text: &str| Values::parse(text).is_ok_and(|old| old.is_mostly_missing_from(&values));
        let is_refused =
            drops_most(&self.pack.values) && (self.stored.is_empty() || drops_most(self.stored));
        let dropped = Values::parse(&self.pack.values)
            .ok()?
            .keys_missing_from(&values);

        let message = format!(
            "`values` replaces the whole text of pack \"{}\", and would drop most of its keys",
            self.pack.name
        );
        is_refused.then(|| {
            self.problem(Code::Invalid, "values", message)
                .with_evidence("dropped", Path::list(&dropped))
                .hint("to change only some values, use `patch` instead of `values`")
        })
    }

    /// Warns if `values` undoes changes between the defaults of an older version and the current defaults.
    pub(crate) fn outdated_values_warning(
        &self,
        old_defaults: &str,
        old_version: &str,
    ) -> Option<Problem> {
        let [values, old, new] =
            [self.values?, old_defaults, &self.pack.values].map(|text| Values::parse(text).ok());
        self.values_warning(
            &values?.outdated_paths(&old?, &new?),
            &format!("keeps the old values of version {old_version} at"),
        )
    }

    fn values_warning(&self, paths: &[Path], effect: &str) -> Option<Problem> {
        let message = format!(
            "`values` of pack \"{}\" {effect} {}",
            self.pack.name,
            Path::list(paths)
        );
        let problem = Problem::new(Code::PackValues, format!("{}/values", self.path), message);
        (!paths.is_empty())
            .then(|| problem.hint("to change only some values, use `patch` instead of `values`"))
    }
}

pub(crate) fn to_preset(preset: &PackPreset) -> Preset<'_> {
    Preset {
        name: &preset.name,
        group: &preset.group,
        remove: &preset.remove,
        add: &preset.add,
    }
}

/// Returns the `patch` and the `append` that turn `defaults` into exactly the values of `pack`, unless none can.
pub(crate) fn derive_edits(defaults: &str, pack: &Pack) -> Option<[Option<Patch>; 2]> {
    if defaults.is_empty() {
        return None;
    }
    let defaults = Values::parse(defaults).ok()?;
    let edits = defaults.overrides_to(
        &Values::parse(&pack.values).ok()?,
        pack.helm_scope(&defaults),
    )?;
    Some([edits.patch, edits.append].map(|edit| (!edit.is_empty()).then_some(Patch::Object(edit))))
}

/// Returns an error for each variable that `text` refers to, and that is not among `defined`.
pub(crate) fn check_variable_references(
    path: &str,
    pack: &str,
    text: &str,
    defined: &BTreeSet<&str>,
) -> Vec<Problem> {
    let undefined = referenced_variables(text)
        .into_iter()
        .filter(|name| !defined.contains(name));
    let problems = undefined.map(|name| {
        let message =
            format!("pack \"{pack}\" uses variable \"{name}\", which the profile does not define");
        let hint = match crate::problem::most_similar_name(name, defined.iter().copied()) {
            Some(similar) => format!("did you mean \"{similar}\"?"),
            None => "add the variable to `variables` in the profile's document".to_owned(),
        };
        Problem::new(Code::NotFound, path, message).hint(hint)
    });
    problems.collect()
}
