//! The resources that an operation created, their owners, and how to remove them.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use call_definitions::data;
use sdk_transport::Suggestion::{self, Delete};
use sdk_transport::write_escaped;
use serde::Serialize;

/// The kind of a [`Resource`].
#[data(Copy, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum ResourceKind {
    /// A cluster in Palette.
    Cluster,
    /// A MAAS machine that is allocated to a cluster or a machine pool.
    Machine,
    /// A cloud account in Palette.
    CloudAccount,
    /// A private cloud gateway.
    Gateway,
    /// A name in MAAS DNS.
    DnsName,
    /// An object in a Cluster API management cluster, such as `maasmachinetemplate/edge-workers-0f3a9c21`.
    Object,
    /// One version of a cluster profile in Palette.
    ClusterProfile,
}

impl fmt::Display for ResourceKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(match self {
            Self::Cluster => "cluster",
            Self::Machine => "machine",
            Self::CloudAccount => "cloud account",
            Self::Gateway => "gateway",
            Self::DnsName => "DNS name",
            Self::Object => "object",
            Self::ClusterProfile => "cluster profile",
        })
    }
}

/// A resource in Palette, MAAS or a management cluster.
#[data(Eq)]
pub struct Resource {
    /// The kind of resource.
    pub kind: ResourceKind,
    /// The name of the resource.
    pub name: String,
    /// The ID on its server. Absent if the resource was requested and the outcome is unknown.
    pub uid: Option<String>,
    /// The owner of a machine, as far as MAAS reports it.
    pub holder: Option<Holder>,
    /// The namespace of a cluster or an object in a Cluster API management cluster.
    pub namespace: Option<String>,
}

impl Resource {
    fn new(kind: ResourceKind, name: impl Into<String>, uid: Option<String>) -> Self {
        Self {
            kind,
            name: name.into(),
            uid,
            holder: None,
            namespace: None,
        }
    }

    /// A cluster.
    #[must_use]
    pub fn cluster(name: impl Into<String>, uid: Option<String>) -> Self {
        Self::new(ResourceKind::Cluster, name, uid)
    }

    /// A cloud account.
    #[must_use]
    pub fn cloud_account(name: impl Into<String>, uid: Option<String>) -> Self {
        Self::new(ResourceKind::CloudAccount, name, uid)
    }

    /// A private cloud gateway.
    #[must_use]
    pub fn gateway(name: impl Into<String>, uid: Option<String>) -> Self {
        Self::new(ResourceKind::Gateway, name, uid)
    }

    /// A name in MAAS DNS, with its ID.
    #[must_use]
    pub fn dns_name(fqdn: impl Into<String>, id: i64) -> Self {
        Self::new(ResourceKind::DnsName, fqdn, Some(id.to_string()))
    }

    /// A machine, by hostname and system ID.
    #[must_use]
    pub fn machine(hostname: impl Into<String>, system_id: Option<String>) -> Self {
        Self::new(ResourceKind::Machine, hostname, system_id)
    }

    /// An object in a management cluster, by its kind and name.
    #[must_use]
    pub fn object(name: impl Into<String>, uid: &str) -> Self {
        Self::new(ResourceKind::Object, name, Some(uid.to_owned()))
    }

    /// Sets the namespace in the management cluster.
    #[must_use]
    pub fn in_namespace(mut self, name: &str) -> Self {
        self.namespace = Some(name.to_owned());
        self
    }

    pub(crate) fn with_owner(mut self, holder: Holder) -> Self {
        self.holder = Some(holder).filter(|holder| *holder != Holder::default());
        self
    }

    /// Describes in one sentence how to remove the resource.
    ///
    /// For a machine, it never suggests a release command, because the machine's cluster may still be running.
    #[must_use]
    pub fn how_to_remove(&self) -> String {
        let holder = self.holder.as_ref();
        let annotation = holder.and_then(|holder| holder.annotations.get(NODE_ANNOTATION));
        if let Some(name) = annotation.and_then(|annotation| annotation.split('/').next()) {
            return format!(
                "in use by machine pools \"{name}\"; deleting them releases the machine"
            );
        }

        let name = &self.name;
        if let Some(namespace) = &self.namespace {
            let delete = ["--namespace", namespace, "delete"].into_iter();
            return match self.kind {
                ResourceKind::Cluster => format!(
                    "to delete it and release its machines, use {} or `{}`",
                    Delete.for_object(name),
                    Suggestion::kubectl(delete.chain(["cluster", name]))
                ),
                // The name of an object starts with its kind.
                _ => format!(
                    "to delete it, run `{}`",
                    Suggestion::kubectl(delete.chain(name.split(' ')))
                ),
            };
        }

        let check_list =
            |list: &str| format!("check Palette's {list} for {name:?}, and delete it if it exists");
        match (self.kind, &self.uid) {
            (ResourceKind::Cluster, Some(uid)) => format!(
                "to delete it and release its machines, use {}, or `abort` during provisioning (in Palette: {})",
                Delete.for_object(name),
                Suggestion::delete_request("/v1/spectroclusters", uid)
            ),
            (ResourceKind::CloudAccount, Some(uid)) => account_removal_hint(&delete_account(uid)),
            (ResourceKind::Gateway, Some(_)) => format!(
                "delete it with {} once no cluster uses it",
                Suggestion::Method("delete_gateway").for_object(name)
            ),
            (ResourceKind::DnsName, Some(id)) => format!(
                "if it is unused, delete it with `{}`",
                Suggestion::maas("dnsresource", format!("delete {id}"))
            ),
            (ResourceKind::Cluster, None) => check_list("clusters"),
            (ResourceKind::CloudAccount, None) => check_list("MAAS cloud accounts"),
            (ResourceKind::Gateway, None) => check_list("gateways"),
            (ResourceKind::DnsName, None) => "if it is unused, delete it in MAAS".to_owned(),
            (ResourceKind::ClusterProfile, _) => check_list("cluster profiles"),
            (ResourceKind::Object, _) => "delete it with kubectl".to_owned(),
            (ResourceKind::Machine, _) => {
                "in use by its cluster; deleting the cluster releases the machine".to_owned()
            }
        }
    }

    /// Returns the command that removes the resource after its cluster was deleted.
    pub(crate) fn cleanup_command(&self) -> Option<Suggestion> {
        if let Some(namespace) = &self.namespace {
            // The name of any other object starts with its kind.
            let kind = (self.kind == ResourceKind::Cluster).then_some("cluster");
            let delete = ["--namespace", namespace, "delete"].into_iter();
            return Some(Suggestion::kubectl(
                delete.chain(kind).chain(self.name.split(' ')),
            ));
        }

        let id = self.uid.as_deref()?;
        let palette_delete = |resource| Suggestion::command(["palette", resource, "delete", id]);
        Some(match self.kind {
            ResourceKind::Machine => Suggestion::command(["maas", "machine", "release", id]),
            ResourceKind::DnsName => Suggestion::command(["maas", "dns-resources", "delete", id]),
            ResourceKind::Cluster => palette_delete("cluster"),
            ResourceKind::CloudAccount => palette_delete("cloud-account"),
            ResourceKind::ClusterProfile => palette_delete("cluster-profile"),
            ResourceKind::Gateway => Suggestion::command(["gateway", "delete", id]),
            ResourceKind::Object => return None,
        })
    }

    pub(crate) fn leftover_removal_hint(&self) -> String {
        if self.kind == ResourceKind::Machine && self.uid.is_none() {
            return "if it is unused, release it in MAAS".to_owned();
        }
        let (ResourceKind::Machine, Some(id)) = (self.kind, &self.uid) else {
            return self.how_to_remove();
        };
        let release = Suggestion::maas("machine", format!("release {id}"));
        format!("if it is unused, release it with `{release}`")
    }

    fn is_same_resource(&self, other: &Self) -> bool {
        self.kind == other.kind && self.name == other.name
    }
}

fn delete_account(uid: &str) -> Suggestion {
    Suggestion::delete_request("/v1/cloudaccounts/maas", uid)
}

fn account_removal_hint(request: &Suggestion) -> String {
    format!("delete it in Palette once no cluster uses it ({request})")
}

impl fmt::Display for Resource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{} {}", self.kind, self.name)?;
        match &self.uid {
            Some(uid) => write_escaped!(f, " (ID {uid})"),
            None => f.write_str(" (requested, but not confirmed)"),
        }
    }
}

/// The resources that an operation created or may have created, in the order in which to remove them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, serde::Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Created(Vec<Resource>);

impl Created {
    /// Returns whether the resources belong to the tenant, as a gateway and its cloud account do.
    #[doc(hidden)]
    #[must_use]
    pub fn is_in_tenant(&self) -> bool {
        self.get(ResourceKind::Gateway).is_some()
    }

    fn how_to_remove(&self, resource: &Resource) -> String {
        match (resource.kind, &resource.uid) {
            (ResourceKind::CloudAccount, Some(uid)) if self.is_in_tenant() => {
                account_removal_hint(&delete_account(uid).in_tenant())
            }
            _ => resource.how_to_remove(),
        }
    }

    /// Returns the resources in the order in which to remove them.
    #[must_use]
    pub fn resources(&self) -> &[Resource] {
        &self.0
    }

    /// Returns whether there are no resources.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the first resource of a kind. Use it for kinds of which an operation creates at most one.
    #[must_use]
    pub fn get(&self, kind: ResourceKind) -> Option<&Resource> {
        self.0.iter().find(|r| r.kind == kind)
    }

    pub(crate) fn contains(&self, resource: &Resource) -> bool {
        self.0.iter().any(|r| r.is_same_resource(resource))
    }

    /// Adds a resource, or replaces the entry with the same kind and name.
    pub fn put(&mut self, resource: Resource) {
        self.0.retain(|r| !r.is_same_resource(&resource));
        self.0.push(resource);
        self.0.sort_by_key(|r| r.kind);
    }

    /// Calls [`put`](Self::put) for many distinct resources, in one pass.
    pub(crate) fn put_all(&mut self, resources: Vec<Resource>) {
        let keys: BTreeSet<_> = resources
            .iter()
            .map(|resource| (resource.kind, &*resource.name))
            .collect();
        self.0
            .retain(|resource| !keys.contains(&(resource.kind, &*resource.name)));
        self.0.extend(resources);
        self.0.sort_by_key(|resource| resource.kind);
    }

    /// Removes the entry with the same kind and name.
    pub fn remove(&mut self, resource: &Resource) {
        self.0.retain(|r| !r.is_same_resource(resource));
    }
}

/// One line per resource with how to remove it.
impl fmt::Display for Created {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, resource) in self.0.iter().enumerate() {
            if i > 0 {
                f.write_str("\n")?;
            }
            write_escaped!(f, "{resource}: {}", self.how_to_remove(resource))?;
        }
        Ok(())
    }
}

/// The annotation that identifies a machine in a machine pool: `document/pool/node`.
pub(crate) const NODE_ANNOTATION: &str = "palette-maas.node";

/// The owner of a machine according to MAAS.
///
/// Each part can be missing, because clusters can share a MAAS user and not every client writes annotations. Only
/// contradicting values show that a machine has a new owner.
#[data(Default, Eq)]
#[serde(default)]
pub struct Holder {
    /// The MAAS user.
    pub owner: Option<String>,
    /// The workload annotations that identify the cluster.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub annotations: BTreeMap<String, String>,
}

impl Holder {
    /// Keeps only the annotations whose value is one of the cluster's `ids`.
    pub(crate) fn from_machine(
        owner: Option<&str>,
        annotations: &BTreeMap<String, String>,
        ids: &[&str],
    ) -> Self {
        let owner = owner.filter(|owner| !owner.is_empty()).map(str::to_owned);
        let mut annotations = annotations.clone();
        annotations.retain(|_, value| ids.contains(&value.as_str()));
        Self { owner, annotations }
    }

    pub(crate) fn has_owner_changed(
        &self,
        owner: Option<&str>,
        annotations: &BTreeMap<String, String>,
    ) -> bool {
        let owners = self.owner.as_deref().zip(owner);
        let mut known = self.annotations.iter();
        owners.is_some_and(|(before, now)| !now.is_empty() && before != now)
            || known.any(|(name, value)| annotations.get(name).is_some_and(|now| now != value))
    }

    pub(crate) fn merge(&mut self, newer: Self) {
        self.owner = self.owner.take().or(newer.owner);
        self.annotations.extend(newer.annotations);
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    /// A user who stops an upgrade sees this text for nodes that are in service.
    #[test]
    fn hint_suggests_releasing_a_machine_only_after_its_cluster_is_deleted() {
        let machine = || Resource::machine("node01", Some("p77gwg".to_owned()));
        let annotations =
            BTreeMap::from([(NODE_ANNOTATION.to_owned(), "lab/storage/1".to_owned())]);
        let pool_machine = machine().with_owner(Holder {
            owner: None,
            annotations,
        });
        for machine in [machine(), pool_machine, Resource::machine("node01", None)] {
            let text = Created(vec![machine]).to_string();
            assert!(text.contains("in use by"), "{text}");
            assert!(
                !text.contains('`') && !text.contains("release it"),
                "{text}"
            );
        }
        // The cluster of a leftover is deleted, so releasing the machine is safe.
        let leftover = machine().leftover_removal_hint();
        assert!(leftover.ends_with("machine release p77gwg`"), "{leftover}");
    }
}
