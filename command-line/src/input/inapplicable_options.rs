//! Rejects options that apply to none of the given documents.

use lifecycle_driver::any::AnyDocument;
use sdk_transport::Error;

use crate::args::DocumentKind;

/// The kinds of document that an option applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OptionScope {
    Clusters,
    Gateways,
    AllButPools,
    Pools,
}

impl OptionScope {
    fn applies_to(self, kind: DocumentKind) -> bool {
        match kind {
            DocumentKind::Cluster => matches!(self, Self::Clusters | Self::AllButPools),
            DocumentKind::Gateway => matches!(self, Self::Gateways | Self::AllButPools),
            DocumentKind::Pools => self == Self::Pools,
            DocumentKind::Profile => self == Self::AllButPools,
        }
    }

    const fn description(self) -> &'static str {
        match self {
            Self::Clusters => "clusters",
            Self::Gateways => "gateways",
            Self::AllButPools => "clusters, gateways and profiles",
            Self::Pools => "machine pools",
        }
    }
}

/// Fails if an option was given but applies to none of `documents`. Each tuple is `(flag, is_given, scope)`.
pub(crate) fn reject_inapplicable_options<'a>(
    options: &[(&str, bool, OptionScope)],
    documents: impl IntoIterator<Item = Option<&'a AnyDocument>>,
) -> Result<(), Error> {
    // A name without a document refers to a cluster.
    let kinds = documents
        .into_iter()
        .map(|document| document.map_or(DocumentKind::Cluster, |read| read.kind().into()));
    reject_options_of_other_kinds(options, &kinds.collect::<Vec<_>>())
}

/// Fails if an option was given but applies to none of `kinds`.
pub(crate) fn reject_options_of_other_kinds(
    options: &[(&str, bool, OptionScope)],
    kinds: &[DocumentKind],
) -> Result<(), Error> {
    let is_inapplicable = |(_, is_given, scope): &&(&str, bool, OptionScope)| {
        *is_given && !kinds.iter().any(|kind| scope.applies_to(*kind))
    };
    let Some((option, _, scope)) = options.iter().find(is_inapplicable) else {
        return Ok(());
    };
    let message = format!("`{option}` applies only to {}", scope.description());
    Err(Error::invalid_input(message).with_hint(format!("remove `{option}`")))
}
