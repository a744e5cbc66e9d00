//! Rejects options that apply to none of the given documents.

use lifecycle_driver::any::{AnyDocument, Described};
use sdk_transport::Error;

/// The kinds of document that an option applies to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OptionScope {
    Clusters,
    Gateways,
    ClustersAndGateways,
    Pools,
}

impl OptionScope {
    fn applies_to(self, document: Option<&AnyDocument>) -> bool {
        match document.map(|document| &document.described) {
            // A name without a document refers to a cluster.
            None | Some(Described::Cluster(_)) => {
                matches!(self, Self::Clusters | Self::ClustersAndGateways)
            }
            Some(Described::Gateway(_)) => {
                matches!(self, Self::Gateways | Self::ClustersAndGateways)
            }
            Some(Described::Pools(_)) => self == Self::Pools,
            Some(_) => true,
        }
    }

    const fn description(self) -> &'static str {
        match self {
            Self::Clusters => "clusters",
            Self::Gateways => "gateways",
            Self::ClustersAndGateways => "clusters and gateways",
            Self::Pools => "machine pools",
        }
    }
}

/// Fails if an option was given but applies to none of `documents`. Each tuple is `(flag, is_given, scope)`.
pub(crate) fn reject_inapplicable_options<'a>(
    options: &[(&str, bool, OptionScope)],
    documents: impl IntoIterator<Item = Option<&'a AnyDocument>>,
) -> Result<(), Error> {
    let documents: Vec<_> = documents.into_iter().collect();
    let is_inapplicable = |(_, is_given, scope): &&(&str, bool, OptionScope)| {
        *is_given && !documents.iter().any(|document| scope.applies_to(*document))
    };
    let Some((option, _, scope)) = options.iter().find(is_inapplicable) else {
        return Ok(());
    };
    let message = format!("`{option}` applies only to {}", scope.description());
    Err(Error::invalid_input(message).with_hint(format!("remove `{option}`")))
}
