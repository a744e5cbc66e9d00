//! Reads a cluster's add-ons, and whether the workload cluster has accepted them.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use futures_util::future::try_join_all;
use lifecycle_core::{Code, Millis};
use ring::digest;
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use super::context::Context;
use super::object::{CONFIG_MAP, Kind, Object, RESOURCE_SET, RESOURCE_SET_BINDING, SECRET};
use super::observe::{Snapshot, flatten_message};
use super::rollout_stages::StagedChanges;
use crate::problem::Problem;
use crate::status::ObservedCondition;

/// Cluster API retries a rejected add-on, which may only need a CRD or a webhook of another one.
const RECOVERY_MS: Millis = 5 * 60_000;

const ADDON_KINDS: [&Kind; 3] = [&RESOURCE_SET, &CONFIG_MAP, &SECRET];

/// Lists a cluster's objects of these kinds, and the objects of its add-ons.
pub(super) async fn list_with_addons(
    ctx: &Context,
    kinds: &[&Kind],
    cluster: &str,
) -> Result<Vec<Object>, Error> {
    let mut objects = ctx
        .list_by_kinds(&[kinds, &ADDON_KINDS].concat(), cluster)
        .await?;

    // Add-ons that `kubectl` has applied lack the cluster's label.
    if let Some(Addons { set, mut parts }) = Addons::read(ctx, cluster).await? {
        parts.push(set);
        parts.retain(|part| {
            objects
                .iter()
                .all(|object| object.kind_and_name() != part.kind_and_name())
        });
        objects.extend(parts);
    }
    Ok(objects)
}

/// Whether the management cluster lacks an edit of the add-ons, so that its result is about their earlier text.
pub(super) fn has_unsent_addons(staged: &StagedChanges) -> bool {
    staged.differing.iter().any(|(kind, _)| {
        ADDON_KINDS
            .iter()
            .any(|addon_kind| addon_kind.name() == kind)
    })
}

/// The ClusterResourceSet of a document, with its ConfigMaps and Secrets.
struct Addons {
    set: Object,
    parts: Vec<Object>,
}

impl Addons {
    async fn read(ctx: &Context, cluster: &str) -> Result<Option<Self>, Error> {
        let set = ctx
            .get_object(&RESOURCE_SET, &cluster_api::addon_set_name(cluster))
            .await?;
        let is_generated = |set: &Object| {
            set.0["spec"]["clusterSelector"]["matchLabels"][cluster_api::CLUSTER_LABEL] == cluster
        };
        let Some(set) = set.filter(is_generated) else {
            return Ok(None);
        };

        let parts = items(&set.0["spec"]["resources"]).iter().map(|reference| {
            let kind = if reference["kind"] == SECRET.name() {
                &SECRET
            } else {
                &CONFIG_MAP
            };
            ctx.get_object(kind, reference["name"].as_str().unwrap_or_default())
        });
        let parts = try_join_all(parts).await?.into_iter().flatten().collect();
        Ok(Some(Self { set, parts }))
    }

    /// An edit of a part does not change the set's generation, so only the binding's hashes show which text a result is about.
    fn result(&self, binding: &Object) -> AddonResult {
        let results = items(&binding.0["spec"]["bindings"])
            .iter()
            .filter(|entry| entry["clusterResourceSetName"] == self.set.name())
            .flat_map(|entry| items(&entry["resources"]));
        let is_applied = |part: &Object| {
            let result = results
                .clone()
                .find(|result| result["kind"] == part.kind() && result["name"] == part.name())?;
            // A part that cannot be parsed has no hash.
            let hash = result["hash"].as_str().unwrap_or_default();
            (hash.is_empty() || hash == content_hash(part)).then(|| result["applied"] == true)
        };

        let rejected: Vec<&Object> = self
            .parts
            .iter()
            .filter(|part| is_applied(part) == Some(false))
            .collect();
        if !rejected.is_empty() {
            AddonResult::Rejected(self.describe_rejection(&rejected))
        } else if self.parts.iter().all(|part| is_applied(part).is_some()) {
            AddonResult::Applied
        } else {
            AddonResult::Pending(
                "Cluster API has reported no result for their current text".to_owned(),
            )
        }
    }

    fn describe_rejection(&self, rejected: &[&Object]) -> String {
        let names = rejected
            .iter()
            .map(|part| format!("{} \"{}\"", part.kind(), part.name()));
        let names = names.collect::<Vec<_>>().join(", ");

        // Only the deprecated condition has the API server's response, which can quote a value.
        let response = self
            .set
            .str_at("/status/deprecated/v1beta1/conditions/0/message");
        if response.is_empty() || rejected.iter().any(|part| part.kind() == SECRET.name()) {
            return format!(
                "{names}: see the status of ClusterResourceSet \"{}\"",
                self.set.name()
            );
        }
        format!("{names}: {}", flatten_message(response))
    }
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Hashes a part as Cluster API does: its decoded values, in the order of their keys.
fn content_hash(part: &Object) -> String {
    let mut data: Vec<_> = part.0["data"].as_object().into_iter().flatten().collect();
    data.sort_by_key(|(key, _)| *key);

    let mut hash = digest::Context::new(&digest::SHA256);
    for text in data.into_iter().filter_map(|(_, value)| value.as_str()) {
        if part.kind() == SECRET.name() {
            hash.update(&STANDARD.decode(text).unwrap_or_default());
        } else {
            hash.update(text.as_bytes());
        }
    }

    let digits: Vec<String> = hash
        .finish()
        .as_ref()
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect();
    format!("sha256:{}", digits.concat())
}

/// What became of a cluster's add-ons. Each string is a cause.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum AddonResult {
    Applied,
    Rejected(String),
    /// A later read may have the result.
    Pending(String),
    Unreadable(String),
}

impl AddonResult {
    /// Returns `None` for a cluster without add-ons, or without an API server to apply them to.
    pub(super) async fn read(ctx: &Context, observed: &Snapshot) -> Option<Self> {
        let cluster = observed
            .cluster
            .as_ref()
            .filter(|cluster| observed.is_initialized() && !cluster.is_deleting())?;
        let read = async {
            let Some(addons) = Addons::read(ctx, cluster.name()).await? else {
                return Ok::<_, Error>(None);
            };
            let binding = ctx
                .get_object(&RESOURCE_SET_BINDING, cluster.name())
                .await?;
            Ok(Some(addons.result(&binding.unwrap_or_default())))
        };

        match Box::pin(read).await {
            Ok(result) => result,
            Err(error) if error.is_retryable() => Some(Self::Pending(error.message().to_owned())),
            Err(error) => Some(Self::Unreadable(error.message().to_owned())),
        }
    }

    pub(super) fn to_warning(&self, cluster: &str) -> Option<Problem> {
        match self {
            Self::Applied => None,
            Self::Rejected(cause) => {
                Some(Problem::from_error(&rejection_error(cluster, cause)).into_warning())
            }
            Self::Pending(cause) | Self::Unreadable(cause) => {
                let message = format!("cannot confirm that cluster \"{cluster}\" has its add-ons");
                let hint = format!(
                    "check ClusterResourceSetBinding \"{cluster}\", and your permission to get it"
                );
                Some(
                    Problem::new(Code::NoProgress, "/addons", message)
                        .with_evidence("cause", cause)
                        .hint(hint)
                        .into_warning(),
                )
            }
        }
    }

    pub(super) fn to_condition(&self) -> ObservedCondition {
        let (status, reason, message) = match self {
            Self::Applied => ("True", "Applied", "Applied"),
            Self::Rejected(cause) => ("False", "Rejected", cause.as_str()),
            Self::Pending(cause) | Self::Unreadable(cause) => {
                ("Unknown", "NoResult", cause.as_str())
            }
        };
        ObservedCondition {
            name: "AddonsApplied".to_owned(),
            status: status.to_owned(),
            reason: reason.to_owned(),
            message: message.to_owned(),
        }
    }
}

fn rejection_error(cluster: &str, cause: &str) -> Error {
    Error::new(
        ErrorKind::FailedState,
        format!("cluster \"{cluster}\" has rejected an add-on"),
    )
    .with_evidence("cause", cause)
    .with_evidence(
        "result",
        "Cluster API keeps trying, and other objects of the add-on may be installed",
    )
    .with_hint("correct the manifest in `addons`, and apply again")
}

/// Waits for the result of the add-ons during an apply.
#[derive(Default)]
pub(super) struct AddonWatch {
    waiting_since_ms: Option<Millis>,
    /// The result with which the wait has ended.
    outcome: Option<AddonResult>,
}

impl AddonWatch {
    pub(super) const fn outcome(&self) -> Option<&AddonResult> {
        self.outcome.as_ref()
    }

    /// Fails if an add-on is still rejected at the end of its time to recover.
    pub(super) async fn poll(
        &mut self,
        ctx: &Context,
        cluster: &str,
        observed: &Snapshot,
    ) -> Result<(), Error> {
        // An add-on may need a node that is still being deployed. Nodes need not be ready: that takes the network plugin.
        let has_joined = |machine: &Object| !machine.str_at("/status/nodeRef/name").is_empty();
        if self.outcome.is_some()
            || !observed.is_initialized()
            || !observed.machines.iter().all(has_joined)
        {
            self.waiting_since_ms = None;
            return Ok(());
        }

        let now_ms = ctx.now_ms();
        let has_time = now_ms - *self.waiting_since_ms.get_or_insert(now_ms) < RECOVERY_MS;
        let missing = || AddonResult::Pending("their ClusterResourceSet does not exist".to_owned());
        match AddonResult::read(ctx, observed)
            .await
            .unwrap_or_else(missing)
        {
            AddonResult::Rejected(_) | AddonResult::Pending(_) if has_time => {}
            AddonResult::Rejected(cause) => return Err(rejection_error(cluster, &cause)),
            result => self.outcome = Some(result),
        }
        Ok(())
    }
}
