//! Patches, compares and merges the YAML values of Palette packs. Performs no I/O.
//!
//! Each edit computes the new values as a tree, and then changes only the affected parts of the text. A second parser
//! reads the result, so an edit with any other effect is refused.

mod baseline;
mod change;
mod display;
mod macros;
mod parse;
mod patch;
mod rewrite;
mod value;

pub use baseline::{Baseline, Deviations};
pub use change::{Change, Path};
pub use display::display_patch_value;
pub use patch::{Patch, UnknownPath};

use value::Map;

/// The text that Palette returns in place of a password.
const MASK: &str = "********";

/// The reason why values cannot be read or edited. It never contains a value.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum Error {
    /// The text is not one YAML mapping.
    #[error("the values cannot be read at line {line}: {reason}")]
    Unreadable {
        /// The line number, starting at 1.
        line: usize,
        /// The reason why the line cannot be parsed.
        reason: String,
    },
    /// Editing the value at this path would also change other values.
    #[error(
        "`{0}` cannot be edited without changing other values, for example because of an anchor or a duplicate key"
    )]
    UnsafeEdit(Path),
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
    pub fn patched(&self, patch: &Patch) -> Result<String, Error> {
        let mut target = self.root.clone();
        patch::apply(&mut target, patch);
        rewrite::rewrite_to_match(self, &target)
    }

    /// Returns the paths of a patch that these values lack.
    #[must_use]
    pub fn unknown_paths(&self, patch: &Patch) -> Vec<UnknownPath> {
        patch::unknown_paths(&self.root, patch)
    }

    /// Returns the patch that turns these values into `target`, unless no patch can.
    #[must_use]
    pub fn patch_to(&self, target: &Values<'_>) -> Option<Patch> {
        let patch = patch::patch_between(&self.root, &target.root)?;
        (parse::parse(&self.patched(&patch).ok()?).ok()? == target.root).then_some(patch)
    }

    /// Returns each scalar and list that differs in `target`. A masked password equals any value.
    #[must_use]
    pub fn changes_to(&self, target: &Values<'_>) -> Vec<Change> {
        let mut changes = change::diff_leaves(&self.root, &target.root);
        changes.retain(|it| !it.differs_only_in_masks());
        changes
    }

    /// Returns the outermost keys that `target` lacks.
    #[must_use]
    pub fn keys_missing_from(&self, target: &Values<'_>) -> Vec<Path> {
        let changes = change::diff_subtrees(&self.root, &target.root).into_iter();
        changes
            .filter(|it| it.new.is_none())
            .map(|it| it.path)
            .collect()
    }

    /// Returns the paths that changed from `old` to `new`, and at which these values are still those of `old`.
    #[must_use]
    pub fn outdated_paths(&self, old: &Values<'_>, new: &Values<'_>) -> Vec<Path> {
        let changes = old.changes_to(new).into_iter();
        let outdated = changes
            .filter(|it| it.old.is_some() && it.path.find_value(&self.root) == it.old.as_ref());
        outdated.map(|it| it.path).collect()
    }
}
