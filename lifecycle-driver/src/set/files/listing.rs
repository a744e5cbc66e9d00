//! Lists the files of a directory that may be documents.

use std::cell::Cell;
use std::path::{Path, PathBuf};

use glob::{MatchOptions, Pattern};
use sdk_transport::Error;

pub(super) const EXTENSIONS: [&str; 3] = ["yaml", "yml", "json"];

/// Options for [`DocumentSet::read_with`](crate::DocumentSet::read_with).
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReadOptions {
    /// Read subdirectories too. Links to directories are not followed.
    pub recursive: bool,
    /// Patterns of the files and directories to skip, such as `values*.yaml` or `charts/**`. A pattern without `/`
    /// matches a name at any depth. Any other is relative to the directory that is read, or to the current one.
    pub exclude: Vec<String>,
}

impl ReadOptions {
    /// Creates options that read one directory level, and exclude nothing.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets whether subdirectories are read too.
    #[must_use]
    pub const fn recursive(mut self, recursive: bool) -> Self {
        self.recursive = recursive;
        self
    }

    /// Sets the patterns of the files and directories to skip.
    #[must_use]
    pub fn exclude(mut self, patterns: impl IntoIterator<Item: Into<String>>) -> Self {
        self.exclude = patterns.into_iter().map(Into::into).collect();
        self
    }
}

/// The parsed patterns of [`ReadOptions::exclude`].
pub(super) struct Exclusions(Vec<Exclusion>);

struct Exclusion {
    text: String,
    pattern: Pattern,
    /// The same pattern for canonical paths, if it starts with a directory that exists.
    resolved: Option<Pattern>,
    has_matched: Cell<bool>,
}

impl Exclusion {
    fn parse(text: &str) -> Result<Self, Error> {
        let trimmed = text.trim_start_matches("./").trim_end_matches('/');
        let pattern = Pattern::new(trimmed).map_err(|error| {
            Error::invalid_input(format!(
                "invalid pattern to exclude \"{text}\": {}",
                error.msg
            ))
            .with_hint("use a pattern such as `values*.yaml` or `charts/**`")
        })?;
        Ok(Self {
            text: text.to_owned(),
            pattern,
            resolved: resolve_pattern(trimmed),
            has_matched: Cell::new(false),
        })
    }
}

/// Replaces the directories before the first wildcard with their canonical path.
fn resolve_pattern(pattern: &str) -> Option<Pattern> {
    let literal = pattern.split(['*', '?', '[']).next()?;
    let (directory, rest) = pattern.split_at(literal.rfind('/')? + 1);
    let directory = Path::new(directory).canonicalize().ok()?;
    let resolved = Path::new(&Pattern::escape(directory.to_str()?)).join(rest);
    Pattern::new(resolved.to_str()?).ok()
}

/// The entry itself may be a link, so only its directory is resolved.
fn resolve_path(path: &Path) -> Option<PathBuf> {
    let directory = Path::new(".").join(path.parent()?).canonicalize().ok()?;
    Some(directory.join(path.file_name()?))
}

impl Exclusions {
    pub(super) fn parse(patterns: &[String]) -> Result<Self, Error> {
        let parsed = patterns.iter().map(|text| Exclusion::parse(text));
        Ok(Self(parsed.collect::<Result<_, _>>()?))
    }

    /// A pattern can match the name, the path below `root`, or any spelling of the whole path.
    pub(super) fn matches(&self, root: &Path, path: &Path) -> bool {
        if self.0.is_empty() {
            return false;
        }
        let options = MatchOptions {
            require_literal_separator: true,
            ..MatchOptions::new()
        };
        let resolved = resolve_path(path);
        let forms = [
            path.file_name().map(Path::new),
            path.strip_prefix(root).ok(),
            path.strip_prefix(".").ok(),
            Some(path),
            resolved.as_deref(),
        ];

        let mut is_excluded = false;
        for exclusion in &self.0 {
            let mut patterns = [&exclusion.pattern].into_iter().chain(&exclusion.resolved);
            if patterns.any(|pattern| {
                forms
                    .iter()
                    .flatten()
                    .any(|form| pattern.matches_path_with(form, options))
            }) {
                exclusion.has_matched.set(true);
                is_excluded = true;
            }
        }
        is_excluded
    }

    /// Returns the patterns that no entry has matched so far.
    pub(super) fn unused(&self) -> impl Iterator<Item = String> {
        let unused = self
            .0
            .iter()
            .filter(|exclusion| !exclusion.has_matched.get());
        unused.map(|exclusion| exclusion.text.clone())
    }
}

/// The entries of a directory, without the hidden and the excluded ones. Each list is sorted.
#[derive(Default)]
pub(super) struct Listing {
    /// The YAML and JSON files, including links that are broken.
    pub(super) files: Vec<PathBuf>,
    /// The directories that were not entered.
    pub(super) subdirectories: Vec<PathBuf>,
    /// The broken links that may have led to a directory.
    pub(super) broken_links: Vec<PathBuf>,
}

impl Listing {
    /// Lists `directory`, which is `root` or lies below it.
    pub(super) fn read(
        root: &Path,
        directory: &Path,
        is_recursive: bool,
        exclusions: &Exclusions,
    ) -> Result<Self, Error> {
        let mut listing = Self::default();
        let mut unread = vec![directory.to_owned()];
        while let Some(directory) = unread.pop() {
            for path in visible_entries(&directory)? {
                let extension = path.extension().and_then(|extension| extension.to_str());
                let has_extension =
                    extension.is_some_and(|extension| EXTENSIONS.contains(&extension));
                let is_broken = path.is_symlink() && !path.exists();

                if exclusions.matches(root, &path) {
                    continue;
                } else if path.is_dir() && is_recursive && !path.is_symlink() {
                    unread.push(path);
                } else if path.is_dir() {
                    listing.subdirectories.push(path);
                } else if has_extension && (path.is_file() || is_broken) {
                    listing.files.push(path);
                } else if is_broken && extension.is_none() {
                    listing.broken_links.push(path);
                }
            }
        }

        listing.files.sort();
        listing.subdirectories.sort();
        listing.broken_links.sort();
        Ok(listing)
    }
}

fn visible_entries(directory: &Path) -> Result<Vec<PathBuf>, Error> {
    let failed = |error: std::io::Error| {
        Error::invalid_input(format!(
            "cannot read directory {}: {error}",
            directory.display()
        ))
    };

    let mut paths = Vec::new();
    for entry in std::fs::read_dir(directory).map_err(failed)? {
        let entry = entry.map_err(failed)?;
        if !entry.file_name().as_encoded_bytes().starts_with(b".") {
            paths.push(entry.path());
        }
    }
    Ok(paths)
}
