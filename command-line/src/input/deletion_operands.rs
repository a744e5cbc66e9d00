//! The operands of `delete`: names and files, `KIND NAME...` and `KIND/NAME`, as in `kubectl delete`.

use std::path::{Path, PathBuf};

use lifecycle_driver::any::{self, AnyDocument};
use sdk_transport::{Error, Suggestion};

use crate::api::aliases::api_of_resource;
use crate::args::DocumentKind;
use crate::input::documents::{
    FilenameArgs, is_resource_name_not_file_path, read_documents_to_delete,
};

/// A resource that the command line asks to delete.
#[derive(Clone)]
pub(crate) struct RequestedDeletion {
    pub(crate) name: String,
    /// Absent for a plain name.
    pub(crate) kind: Option<DocumentKind>,
    pub(crate) document: Option<AnyDocument>,
}

impl From<any::DocumentKind> for DocumentKind {
    fn from(kind: any::DocumentKind) -> Self {
        match kind {
            any::DocumentKind::Gateway => Self::Gateway,
            any::DocumentKind::Pools => Self::Pools,
            any::DocumentKind::Profile => Self::Profile,
            _ => Self::Cluster,
        }
    }
}

impl DocumentKind {
    fn from_word(word: &str) -> Option<Self> {
        let word = word.to_ascii_lowercase().replace(['-', '_'], "");
        match word.strip_suffix('s').unwrap_or(&word) {
            "cluster" => Some(Self::Cluster),
            "gateway" | "pcg" => Some(Self::Gateway),
            "pool" | "machinepool" => Some(Self::Pools),
            "profile" | "clusterprofile" => Some(Self::Profile),
            _ => None,
        }
    }

    /// Returns the word for the kind in a command.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Gateway => "gateway",
            Self::Pools => "pools",
            Self::Profile => "profile",
        }
    }

    pub(crate) const fn noun_phrase(self) -> &'static str {
        match self {
            Self::Cluster => "a cluster",
            Self::Gateway => "a gateway",
            Self::Pools => "machine pools",
            Self::Profile => "a cluster profile",
        }
    }
}

/// Returns the first operand if it reads as a kind. An operand that stands alone is always a name.
pub(crate) fn leading_kind_word<'a>(
    operands: &'a [String],
    files: &FilenameArgs,
) -> Option<&'a str> {
    if operands.len() + files.filename.len() < 2 {
        return None;
    }

    let is_kind =
        |word: &str| DocumentKind::from_word(word).is_some() || api_of_resource(word).is_some();
    let first = operands.first()?;
    first.split(',').all(is_kind).then_some(first)
}

/// Decides whether the operands start with a kind. `is_name` says whether a resource is named like that `word`.
pub(crate) fn read_leading_kind(
    word: &str,
    is_name: bool,
    rest: &[String],
) -> Result<Option<DocumentKind>, Error> {
    let name = rest
        .first()
        .filter(|operand| is_resource_name_not_file_path(operand));
    let name = name.map_or("NAME", String::as_str);
    match (DocumentKind::from_word(word), is_name) {
        (Some(kind), false) => Ok(Some(kind)),
        (None, true) => Ok(None),
        (Some(kind), true) => {
            let message = format!(
                "\"{word}\" is ambiguous: it is a kind, and the name of a cluster or machine pools"
            );
            let example = command!("delete", format!("{}/{name}", kind.word()));
            Err(Error::invalid_input(message)
                .with_hint(format!("write each target as KIND/NAME, as in `{example}`")))
        }
        (None, false) => {
            let message = format!(
                "cannot delete the kind \"{word}\": `delete` takes one of `cluster`, `gateway`, `pools` and `profile`"
            );
            let hint = match api_of_resource(word) {
                Some(api) => {
                    let call = Suggestion::command([
                        api,
                        word,
                        "delete",
                        rest.first().map_or(name, String::as_str),
                    ]);
                    format!(
                        "use `{call}`; if \"{word}\" is the name of a cluster, write `cluster/{word}`"
                    )
                }
                None => "write each target as KIND/NAME".to_owned(),
            };
            Err(Error::invalid_input(message).with_hint(hint))
        }
    }
}

/// Splits `KIND/NAME`, unless it is the path of a file or directory.
pub(crate) fn split_kind_and_name(operand: &str) -> Option<(DocumentKind, &str)> {
    let (kind, name) = operand.split_once('/')?;
    let kind = DocumentKind::from_word(kind)?;
    (!name.is_empty() && is_name_of_kind(Some(kind), name) && !Path::new(operand).exists())
        .then_some((kind, name))
}

/// The name of a profile can have a scope and a version, as in `tenant/base@1.2.0`.
fn is_name_of_kind(kind: Option<DocumentKind>, operand: &str) -> bool {
    let has_version = operand.contains('@') && !Path::new(operand).exists();
    let unscoped = ["project/", "tenant/", "system/"]
        .iter()
        .find_map(|scope| operand.strip_prefix(scope));
    is_resource_name_not_file_path(operand)
        || kind == Some(DocumentKind::Profile)
            && (has_version || unscoped.is_some_and(is_resource_name_not_file_path))
}

/// Returns the resources in deletion order: clusters before their gateways and profiles. `operands` excludes the
/// leading `kind`, which all resources must have.
pub(crate) fn read_requested_deletions(
    kind: Option<DocumentKind>,
    operands: &[String],
    files: &FilenameArgs,
) -> Result<Vec<RequestedDeletion>, Error> {
    let mut requested = Vec::<RequestedDeletion>::new();
    let mut paths = Vec::new();
    for operand in operands {
        let (kind, name) = match split_kind_and_name(operand) {
            Some((kind, name)) => (Some(kind), name),
            None if is_name_of_kind(kind, operand) => (kind, operand.as_str()),
            None => {
                paths.push(PathBuf::from(operand));
                continue;
            }
        };
        if !requested
            .iter()
            .any(|earlier| earlier.kind == kind && earlier.name == name)
        {
            requested.push(RequestedDeletion {
                name: name.to_owned(),
                kind,
                document: None,
            });
        }
    }

    paths.extend(files.filename.iter().cloned());
    let documents = read_documents_to_delete(&paths, files.read_options())?
        .into_iter()
        .rev();
    requested.extend(documents.map(|document| RequestedDeletion {
        name: document.name().to_owned(),
        kind: Some(document.kind().into()),
        document: Some(document),
    }));

    for RequestedDeletion {
        name, kind: own, ..
    } in &requested
    {
        if let Some((kind, own)) = kind.zip(*own).filter(|(kind, own)| kind != own) {
            let message = format!(
                "\"{name}\" refers to {}, but the command deletes {}",
                own.noun_phrase(),
                kind.noun_phrase()
            );
            return Err(Error::invalid_input(message).with_hint(format!(
                "remove the kind `{}` to delete resources of any kind",
                kind.word()
            )));
        }
    }

    requested.sort_by_key(|operand| {
        matches!(
            operand.kind,
            Some(DocumentKind::Gateway | DocumentKind::Profile)
        )
    });
    Ok(requested)
}
