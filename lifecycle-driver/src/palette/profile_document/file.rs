//! The arguments of the profile operations: a document, and the selector of an existing version.

use std::fmt;
use std::ops::{Deref, DerefMut};
use std::path::Path;

use lifecycle_core::spec;
use lifecycle_core::spec::ProfileScope;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::Error;

use crate::document::pack_files::{folder_of, inline_values, is_manifest_path};
use crate::document::{ReferencedFiles, read_checked_profile, read_file};

/// A cluster profile document with its source. Errors refer to the lines of the file, even after you edit the fields.
///
/// ```no_run
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
/// # async fn example(driver: lifecycle_driver::Driver) -> Result<(), sdk_transport::Error> {
/// use palette_maas::driver::ProfileDocument;
///
/// let profile = ProfileDocument::read("profile.yaml")?;
/// println!("{}", driver.preview_profile(&profile).await?);
/// println!("{}", driver.apply_profile(&profile).await?);
/// # Ok(()) }
/// ```
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct ProfileDocument {
    /// The content of the document.
    pub document: spec::ProfileDocument,
    pub(crate) positions: Positions,
    pub(crate) file: String,
}

impl ProfileDocument {
    /// Reads and validates a YAML or JSON file.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be read, or with every problem in
    /// the document and its line.
    pub fn read(path: impl AsRef<Path>) -> Result<Self, Error> {
        let (text, file) = read_file(path.as_ref())?;
        Self::parse(&text, &file)
    }

    /// Parses and validates YAML or JSON text. `file` names the source in errors, and file paths are relative to it.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) with every problem in the document and its line.
    pub fn parse(text: &str, file: &str) -> Result<Self, Error> {
        let (document, positions, _) =
            read_checked_profile(text).map_err(|error| error.in_file(file))?;
        Ok(Self {
            document,
            positions,
            file: file.to_owned(),
        })
    }

    /// Returns the document with the text of each values file and manifest in place of its path.
    pub(crate) fn with_inline_files(&self) -> Result<spec::ProfileDocument, Error> {
        let mut files = ReferencedFiles::relative_to(folder_of(&self.file));
        let mut document = self.document.clone();
        for pack in &mut document.packs {
            if let Some(values) = &mut pack.values {
                inline_values(&mut files, &pack.name, values)?;
            }
        }

        for manifest in document
            .packs
            .iter_mut()
            .flat_map(|pack| &mut pack.manifests)
        {
            if is_manifest_path(&manifest.content) {
                manifest.content = files.read(
                    &manifest.content,
                    &format!("manifest \"{}\"", manifest.name),
                )?;
            }
        }
        Ok(document)
    }
}

impl From<spec::ProfileDocument> for ProfileDocument {
    fn from(document: spec::ProfileDocument) -> Self {
        Self {
            document,
            positions: Positions::default(),
            file: String::new(),
        }
    }
}

impl Deref for ProfileDocument {
    type Target = spec::ProfileDocument;

    fn deref(&self) -> &spec::ProfileDocument {
        &self.document
    }
}

impl DerefMut for ProfileDocument {
    fn deref_mut(&mut self) -> &mut spec::ProfileDocument {
        &mut self.document
    }
}

/// Identifies a cluster profile. Convert it from a document, or from text such as `base@1.2.0` or `tenant/base`.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ProfileSelector {
    pub(super) scope: Option<ProfileScope>,
    pub(super) project: Option<String>,
    pub(super) name: String,
    pub(super) version: Option<String>,
}

impl ProfileSelector {
    /// Returns whether this selects the version that a deletion plan lists as `NAME VERSION`.
    pub(crate) fn selects_label(&self, label: &str) -> bool {
        label.rsplit_once(' ').is_some_and(|(name, version)| {
            name == self.name && self.version.as_ref().is_none_or(|own| own == version)
        })
    }
}

impl From<&str> for ProfileSelector {
    fn from(text: &str) -> Self {
        let mut scopes = [
            ProfileScope::Project,
            ProfileScope::Tenant,
            ProfileScope::System,
        ]
        .into_iter();
        let (scope, rest) = scopes
            .find_map(|scope| Some((scope, text.strip_prefix(&format!("{scope}/"))?)))
            .unzip();
        let rest = rest.unwrap_or(text);
        let (name, version) = rest.rsplit_once('@').unzip();
        Self {
            scope,
            project: None,
            name: name.unwrap_or(rest).to_owned(),
            version: version.map(str::to_owned),
        }
    }
}

impl From<&ProfileDocument> for ProfileSelector {
    fn from(file: &ProfileDocument) -> Self {
        Self {
            scope: file.scope.or(Some(ProfileScope::Project)),
            project: file.project.clone(),
            name: file.name.clone(),
            version: Some(file.version.clone()),
        }
    }
}

impl fmt::Display for ProfileSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.scope
            .iter()
            .try_for_each(|scope| write!(f, "{scope}/"))?;
        f.write_str(&self.name)?;
        self.version
            .iter()
            .try_for_each(|version| write!(f, "@{version}"))
    }
}
