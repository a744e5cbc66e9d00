//! Patches, compares and merges the YAML values of Palette packs. Performs no I/O.
//!
//! Each edit computes the new values as a tree, and then changes only the affected parts of the text. The result is
//! parsed again, so an edit with any other effect is refused.

mod baseline;
mod change;
mod display;
mod emit;
mod layout;
mod macros;
mod number;
mod parse;
mod patch;
mod preset;
mod review;
mod rewrite;
mod secrets;
mod value;

pub use baseline::{Baseline, Deviations};
pub use change::{Change, Path};
pub use display::display_patch_value;
pub use macros::referenced_variables;
pub use number::{NUMBER_KEY, is_respelled_by_json};
pub use parse::check_syntax;
pub use patch::{HelmScope, Overrides, Patch};
pub use preset::Preset;
pub use review::{DroppedEntries, Review, UnknownPath};
pub use secrets::{has_secret_argument, redact_key, split_credentials};

use value::Map;

/// The text that Palette returns in place of a password.
const MASK: &str = "********";

/// The reason why values cannot be read or edited. It never contains a value.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The text is not one YAML mapping.
    #[error("the text cannot be read at line {line}: {reason}")]
    Unreadable {
        /// The line number, starting at 1.
        line: usize,
        /// The reason why the line cannot be parsed.
        reason: String,
    },
    /// Editing the value at this path would also change other values.
    #[error(
        "`{0}` cannot be edited without changing other values, for example because of an anchor or a merge key"
    )]
    UnsafeEdit(Path),
    /// Entries cannot be appended at this path.
    #[error("`{0}` is not a list in both the pack and `append`")]
    NotAList(Path),
    /// An override and an update have different values at these paths.
    #[error("an override and the update both change {}", Path::list(.0))]
    Conflict(Vec<Path>),
}

/// The values of a pack, with their text.
#[derive(Clone, Debug, Default)]
pub struct Values<'a> {
    text: &'a str,
    root: Map,
}

impl<'a> Values<'a> {
    /// Parses YAML that may contain Palette's macros and masks.
    ///
    /// # Errors
    /// [`Error::Unreadable`].
    pub fn parse(text: &'a str) -> Result<Self, Error> {
        Ok(Self {
            text,
            root: parse::parse(text)?,
        })
    }

    /// Returns the text after a patch. As in Helm, maps merge, lists replace, and null removes a key.
    ///
    /// # Errors
    /// [`Error::UnsafeEdit`].
    pub fn patched(&self, patch: &Patch, helm: HelmScope) -> Result<String, Error> {
        let mut target = self.root.clone();
        patch::apply(&Path::default(), &mut target, patch::to_tree(patch), helm);
        rewrite::rewrite_to_match(self, &target)
    }

    /// Returns the text with the list entries of `additions` that it lacks.
    ///
    /// # Errors
    /// [`Error::NotAList`] and [`Error::UnsafeEdit`].
    pub fn appended(&self, additions: &Patch) -> Result<String, Error> {
        let mut target = self.root.clone();
        patch::append(&Path::default(), &mut target, patch::to_tree(additions))?;
        rewrite::rewrite_to_match(self, &target)
    }

    /// Returns the possible mistakes of a patch of these values.
    #[must_use]
    pub fn review(&self, patch: &Patch) -> Review {
        Review::new(&self.root, &patch::to_tree(patch))
    }

    /// Returns whether the values have this top-level key.
    #[must_use]
    pub fn has_key(&self, key: &str) -> bool {
        self.root.contains_key(key)
    }

    /// Returns the overrides that turn these values into exactly those of `target`, unless none can.
    #[must_use]
    pub fn overrides_to(&self, target: &Values<'_>, helm: HelmScope) -> Option<Overrides> {
        let overrides = patch::overrides_between(&self.root, &target.root)?;
        let patched = self.patched(&overrides.patch, helm).ok()?;
        let appended = Values::parse(&patched)
            .ok()?
            .appended(&overrides.append)
            .ok()?;
        (parse::parse(&appended).ok()? == target.root).then_some(overrides)
    }

    /// Returns each scalar and list that differs in `target`. A masked password equals any value.
    #[must_use]
    pub fn changes_to(&self, target: &Values<'_>) -> Vec<Change> {
        let mut changes = change::diff_leaves(&self.root, &target.root);
        changes.retain(|change| !change.differs_only_in_masks());
        change::mask_password_fragments(&mut changes);
        changes
    }

    /// Returns the outermost keys that `target` lacks.
    #[must_use]
    pub fn keys_missing_from(&self, target: &Values<'_>) -> Vec<Path> {
        let changes = change::diff_subtrees(&self.root, &target.root).into_iter();
        changes
            .filter(|change| change.new.is_none())
            .map(|change| change.path)
            .collect()
    }

    /// Returns whether `target` lacks more than half of the scalars and lists.
    #[must_use]
    pub fn is_mostly_missing_from(&self, target: &Values<'_>) -> bool {
        let leaves = change::diff_leaves(&Map::new(), &self.root);
        let is_missing = |leaf: &&Change| leaf.path.find_value(&target.root).is_none();
        leaves.iter().filter(is_missing).count() * 2 > leaves.len()
    }

    /// Returns the paths that changed from `old` to `new`, and at which these values are still those of `old`.
    #[must_use]
    pub fn outdated_paths(&self, old: &Values<'_>, new: &Values<'_>) -> Vec<Path> {
        let changes = old.changes_to(new).into_iter();
        let outdated = changes.filter(|change| {
            change.old.is_some() && change.path.find_value(&self.root) == change.old.as_ref()
        });
        outdated.map(|change| change.path).collect()
    }
}

/// Returns the credentials in `new` that replace other ones in `old`. A masked password equals any value.
#[must_use]
pub fn changed_credentials(old: &str, new: &str) -> Vec<String> {
    let (Ok(old), Ok(new)) = (Values::parse(old), Values::parse(new)) else {
        return differing_credentials([old, new].map(|text| split_credentials(text).1));
    };

    let changed = old.changes_to(&new).into_iter().flat_map(|change| {
        let key = change.path.0.last();
        differing_credentials([change.old, change.new].map(|value| {
            let mut taken = Vec::new();
            secrets::take_credentials(
                &mut key.cloned().zip(value).into_iter().collect::<Map>(),
                &mut taken,
            );
            taken
        }))
    });
    changed.collect()
}

fn differing_credentials([old, new]: [Vec<String>; 2]) -> Vec<String> {
    let pairs = old.into_iter().zip(new);
    pairs
        .filter(|(old, new)| old != new && old != MASK)
        .map(|(_, new)| new)
        .collect()
}
