//! The saved plan: the machines that an operation may allocate, release or redeploy, and the settings it may change.
//!
//! A preview produces it. An operation that runs under it affects nothing else, whatever has changed since.

use std::collections::BTreeMap;

use call_definitions::data;
use lifecycle_core::spec::fingerprint;
use lifecycle_core::{Millis, Plan, Verb};
use sdk_transport::Error;
use serde_json::json;

use super::digest::{DigestKey, KEYED_PREFIX};
use super::endpoints::Endpoints;
use super::settings::{PlannedSettings, repeated_replacement_path};
use super::{format_count, join_names_truncated};
use crate::ResourceKind;

/// The error code for an operation that would exceed its saved plan.
pub const PLAN_CHANGED: &str = "PLAN_CHANGED";

const VERSION: u32 = 1;
/// Separates the fingerprint of a pools document from that of its sizes.
const SIZES_SEPARATOR: char = '+';

/// The operation that a saved plan is for.
#[data(Copy, Eq)]
#[non_exhaustive]
pub enum Purpose {
    /// Applying a document.
    Apply,
    /// Deleting a cluster, a gateway or machine pools.
    Delete,
    /// Restarting or testing machines.
    Service,
}

/// A resource in use that an operation may release, redeploy or delete.
#[data(exhaustive, Eq, PartialOrd, Ord)]
pub struct AffectedResource {
    /// The kind of resource.
    pub kind: ResourceKind,
    /// The name of the resource.
    pub name: String,
    /// The MAAS system ID of a machine in a machine pool. Otherwise the UID in Palette or Kubernetes.
    pub uid: String,
    /// The pool of a machine.
    pub pool: Option<String>,
    /// When a machine in a machine pool was allocated, in milliseconds since the epoch. This tells allocations apart,
    /// because the system ID stays the same.
    pub taken_ms: Option<Millis>,
    /// The MAAS ID of the current installation on a machine in a machine pool.
    pub installation: Option<i64>,
}

impl AffectedResource {
    pub(crate) fn new(kind: ResourceKind, name: &str, uid: &str) -> Self {
        Self {
            kind,
            name: name.to_owned(),
            uid: uid.to_owned(),
            pool: None,
            taken_ms: None,
            installation: None,
        }
    }

    /// Returns whether `now` is still the same allocation and installation of this resource.
    pub(crate) fn is_same_resource(&self, now: &Self) -> bool {
        (self.kind, &self.uid, self.taken_ms) == (now.kind, &now.uid, now.taken_ms)
            && (self.installation.is_none() || self.installation == now.installation)
    }

    pub(crate) fn describe_removal(&self) -> String {
        match &self.pool {
            Some(pool) => format!("take {} out of pool \"{pool}\"", self.name),
            None => format!("remove {} \"{}\"", self.kind, self.name),
        }
    }
}

/// A saved plan: the machines that an operation may allocate, release or redeploy, and the settings that it may change.
/// A preview produces it, and `plan` restricts an operation to it.
#[data(exhaustive, Eq)]
pub struct SavedPlan {
    /// The format version, currently 1.
    pub version: u32,
    /// A checksum of the plan. Machines that are allocated under the plan are annotated with it.
    pub id: String,
    /// The operation that the plan is for.
    pub purpose: Purpose,
    /// The name of the cluster, gateway or machine pools.
    pub name: String,
    /// The endpoints that the plan is valid for.
    #[serde(
        flatten,
        serialize_with = "super::endpoints::serialize_with_settings",
        deserialize_with = "super::endpoints::deserialize_with_settings"
    )]
    #[cfg_attr(
        feature = "schema",
        schemars(with = "super::endpoints::PlaceAndSettings")
    )]
    pub place: Endpoints,
    /// A fingerprint of the document or options that the plan was made for.
    pub document: String,
    /// The UID of the cluster or gateway, if it exists.
    pub uid: Option<String>,
    /// Resources that may be released, redeployed or deleted. Includes machines that a rolling restart powers off
    /// temporarily.
    pub lost: Vec<AffectedResource>,
    /// Machines that were allocated earlier and are not in service yet. They may be deployed or released.
    pub unfinished: Vec<AffectedResource>,
    /// System IDs of the `unfinished` machines that the plan keeps. They may be released only if they have never been ready.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub staying: Vec<String>,
    /// The number of nodes that may be removed from each pool, where Palette or Cluster API chooses the nodes.
    pub chosen: BTreeMap<String, u32>,
    /// The number of machines that may be allocated for each pool.
    pub taken: BTreeMap<String, u32>,
}

/// The nodes that leave and join a pool. Not every node that leaves is known by name.
#[derive(Default)]
pub(crate) struct PoolTurnover {
    pub(crate) names: Vec<String>,
    pub(crate) leaving: usize,
    pub(crate) joining: usize,
}

impl PoolTurnover {
    /// Counts the releases and deployments in each pool.
    pub(crate) fn of_plan(plan: &Plan) -> BTreeMap<String, Self> {
        let mut pools: BTreeMap<String, Self> = BTreeMap::new();
        for action in plan.steps.iter().flat_map(|step| &step.actions) {
            let pool = pools
                .entry(action.pool().unwrap_or_default().to_owned())
                .or_default();
            pool.leaving += usize::from(matches!(action.verb, Verb::Release { .. }));
            pool.joining += usize::from(matches!(action.verb, Verb::Deploy { .. }));
        }
        pools
    }
}

impl SavedPlan {
    /// Creates a plan that permits nothing.
    pub(crate) fn new(purpose: Purpose, name: &str, place: Endpoints, document: String) -> Self {
        Self {
            version: VERSION,
            id: String::new(),
            purpose,
            name: name.to_owned(),
            place,
            document,
            uid: None,
            lost: Vec::new(),
            unfinished: Vec::new(),
            staying: Vec::new(),
            chosen: BTreeMap::new(),
            taken: BTreeMap::new(),
        }
    }

    /// Creates a plan for deleting a cluster or gateway. The caller adds the machines.
    pub(crate) fn for_delete(kind: ResourceKind, name: &str, uid: &str, place: Endpoints) -> Self {
        Self {
            uid: Some(uid.to_owned()),
            lost: vec![AffectedResource::new(kind, name, uid)],
            ..Self::new(Purpose::Delete, name, place, String::new())
        }
    }

    /// A deletion identifies its target by name, so it has no document fingerprint.
    pub(crate) fn with_operation_kind(mut self, purpose: Purpose) -> Self {
        if purpose == Purpose::Delete {
            self.document.clear();
        }
        Self { purpose, ..self }
    }

    /// Returns the settings that may change, and the versions that names resolved to, by path. A value that may be
    /// secret is `changed`. Returns `None` for a plan that does not restrict settings, such as one of an earlier release.
    #[must_use]
    pub const fn settings(&self) -> Option<&BTreeMap<String, String>> {
        self.place.approved_settings.as_ref()
    }

    /// Returns the value that each setting had at planning, followed by those of intermediate steps. A value that may be
    /// secret is a digest. Returns `None` for a plan that does not restrict the present values.
    #[must_use]
    pub const fn earlier_values(&self) -> Option<&BTreeMap<String, Vec<String>>> {
        self.place.earlier_values.as_ref()
    }

    pub(crate) fn planned_settings(&self) -> Option<PlannedSettings> {
        let mut settings = PlannedSettings::default();
        settings.new.clone_from(self.settings()?);
        settings.earlier = self.earlier_values().cloned().unwrap_or_default();
        Some(settings)
    }

    /// Only the plan of an `apply` has settings even if it changes none.
    pub(crate) fn set_settings(&mut self, settings: PlannedSettings) {
        let has_settings = self.purpose == Purpose::Apply || !settings.new.is_empty();
        self.place.approved_settings = has_settings.then_some(settings.new);
        self.place.earlier_values = has_settings.then_some(settings.earlier);
    }

    /// Returns whether the digests of this plan have a key.
    pub(crate) fn is_keyed(&self) -> bool {
        self.document.starts_with(KEYED_PREFIX)
    }

    pub(crate) fn add_key_to_document(&mut self, key: &DigestKey) {
        self.document = format!("{KEYED_PREFIX}{}", key.digest(&self.document));
    }

    /// Replaces the document fingerprint and seals the plan, for a document that was derived from another.
    pub(crate) fn with_document_hash(self, document: String) -> Self {
        Self { document, ..self }.sort_and_compute_id()
    }

    /// Binds the plan to the `size` of each pool, which the document's fingerprint omits for a pool that can be scaled.
    /// `sizes` is empty if the document has no such pool.
    pub(crate) fn with_document_sizes(mut self, sizes: &BTreeMap<String, u32>) -> Self {
        if !sizes.is_empty() {
            self.document = format!("{}{SIZES_SEPARATOR}{}", self.document, fingerprint(sizes));
        }
        self
    }

    /// Whether `wanted` has the document of this plan. A plan from an earlier release does not bind the sizes.
    fn has_document_of(&self, wanted: &Self) -> bool {
        let without_sizes = wanted.document.split(SIZES_SEPARATOR).next();
        self.document == wanted.document || Some(&*self.document) == without_sizes
    }

    pub(crate) fn sort_and_compute_id(mut self) -> Self {
        self.lost.sort();
        self.unfinished.sort();
        self.staying.sort();
        self.id = self.checksum();
        self
    }

    fn checksum(&self) -> String {
        let without_id = Self {
            id: String::new(),
            ..self.clone()
        };
        fingerprint(&without_id)
    }

    /// Returns the number of in-use machines that are released or redeployed. Restarted machines do not count.
    #[must_use]
    pub fn machines_lost(&self) -> u32 {
        if self.purpose == Purpose::Service {
            return 0;
        }
        let named = self.lost.iter();
        let named = named
            .filter(|resource| resource.kind == ResourceKind::Machine)
            .count();
        let chosen: u32 = self.chosen.values().sum();
        u32::try_from(named).map_or(u32::MAX, |named| named.saturating_add(chosen))
    }

    /// Returns the machines that may leave and join each pool.
    pub(crate) fn turnover(&self) -> BTreeMap<String, PoolTurnover> {
        let mut pools: BTreeMap<String, PoolTurnover> = BTreeMap::new();
        let unfinished = self
            .unfinished
            .iter()
            .filter(|resource| !self.staying.contains(&resource.uid));
        let leaving = self.lost.iter().chain(unfinished);
        for machine in leaving.filter(|resource| resource.kind == ResourceKind::Machine) {
            let pool = pools
                .entry(machine.pool.clone().unwrap_or_default())
                .or_default();
            pool.names.push(machine.name.clone());
            pool.leaving += 1;
        }
        for (pool, count) in &self.chosen {
            pools.entry(pool.clone()).or_default().leaving += *count as usize;
        }
        for (pool, count) in &self.taken {
            pools.entry(pool.clone()).or_default().joining += *count as usize;
        }
        pools
    }

    pub(crate) fn lists_affected_resource(&self, now: &AffectedResource) -> bool {
        let mut named = self.lost.iter().chain(&self.unfinished);
        named.any(|then| then.is_same_resource(now))
    }

    /// Describes the members that a deletion would release before they are in service, and that this plan does not list.
    pub(crate) fn describe_unlisted_unfinished_machines(&self, needed: &Self) -> Vec<String> {
        if needed.purpose != Purpose::Delete {
            return Vec::new();
        }

        // A machine that is being released no longer shows its installation.
        let is_listed = |now: &AffectedResource| {
            let mut named = self.lost.iter().chain(&self.unfinished);
            named.any(|then| then.uid == now.uid && then.taken_ms == now.taken_ms)
        };
        let members = needed.unfinished.iter();
        let unlisted = members.filter(|machine| machine.pool.is_some() && !is_listed(machine));
        unlisted.map(AffectedResource::describe_removal).collect()
    }

    pub(crate) fn allows_releasing(&self, now: &AffectedResource) -> bool {
        self.lists_affected_resource(now) && !self.staying.contains(&now.uid)
    }

    /// Fails unless the plan is intact and was made for the same operation, endpoints and document as `wanted`.
    pub(crate) fn check_made_for_operation(&self, wanted: &Self) -> Result<(), Error> {
        let reject = |what: &str| {
            Error::invalid_input(format!("the saved plan {what}")).with_hint("create a new plan")
        };

        if self.version != VERSION {
            let versions = format!(
                "has format version {}, but this release reads version {VERSION}",
                self.version
            );
            return Err(reject(&versions).with_hint("apply it with the release that created it"));
        }
        if self.id != self.checksum() {
            return Err(reject("was modified or is incomplete"));
        }

        // Palette identifies a cluster by itself, so its plan holds with and without MAAS.
        let compares_maas = !self.place.lacks_maas() && !wanted.place.lacks_maas();
        let [own, wanted_fields] =
            [self, wanted].map(|plan| plan.fields_that_must_match(compares_maas));
        let mut fields = own.into_iter().zip(wanted_fields);
        if let Some(((what, then), (_, now))) = fields.find(|(then, now)| then != now) {
            let error = reject(&format!("is for a different {what}"));
            return Err(error
                .with_evidence("planned", then)
                .with_evidence("requested", now));
        }

        if self.is_keyed() && !wanted.is_keyed() {
            let error = reject("cannot be verified, because the key of its digests is unreadable");
            return Err(error.with_hint("apply the plan with the permissions that created it"));
        }

        let input = match self.purpose {
            _ if self.has_document_of(wanted) => return Ok(()),
            Purpose::Service => "different options",
            _ => "a different version of the document",
        };
        Err(reject(&format!(
            "for \"{}\" was created with {input}",
            self.name
        )))
    }

    fn fields_that_must_match(&self, compares_maas: bool) -> [(&'static str, &str); 6] {
        let purpose = match self.purpose {
            Purpose::Apply => "`apply`",
            Purpose::Delete => "`delete`",
            Purpose::Service => "`service`",
        };
        let place = &self.place;
        let known = [&place.palette, &place.project, &place.management_cluster];
        let [palette, project, management] = known.map(|name| name.as_deref().unwrap_or("none"));
        [
            ("operation", purpose),
            ("target", &self.name),
            ("MAAS server", if compares_maas { &place.maas } else { "" }),
            ("Palette server", palette),
            ("Palette project", project),
            ("management cluster", management),
        ]
    }

    /// Returns whether the plan deletes a cluster or a gateway.
    pub(crate) fn deletes_cluster(&self) -> bool {
        let mut kinds = self.lost.iter().map(|resource| resource.kind);
        kinds.any(|kind| matches!(kind, ResourceKind::Cluster | ResourceKind::Gateway))
    }

    /// Returns whether the plan replaces the nodes of a pool more than once.
    pub(crate) fn replaces_repeatedly(&self, pool: &str) -> bool {
        let path = repeated_replacement_path(pool);
        self.settings()
            .is_some_and(|settings| settings.contains_key(&path))
    }

    /// Removes the repeated replacements that this plan allows without a count, as earlier releases did for Cluster API.
    pub(super) fn without_uncounted_repeats(&self, needed: &Self) -> Self {
        let mut counted = needed.clone();
        for (pool, repeats) in &needed.chosen {
            let is_marked = self.replaces_repeatedly(pool) || self.settings().is_none();
            let is_counted =
                self.chosen.contains_key(pool) || self.place.management_cluster.is_none();
            if is_marked && needed.replaces_repeatedly(pool) && !is_counted {
                counted.chosen.remove(pool);
                let taken = counted.taken.entry(pool.clone()).or_default();
                *taken = taken.saturating_sub(*repeats);
            }
        }
        counted
    }

    pub(crate) fn describe_unplanned_changes(&self, needed: &Self) -> Vec<String> {
        let mut excess = self.describe_unplanned_resources(&self.without_uncounted_repeats(needed));
        if let Some(settings) = needed.planned_settings() {
            excess.extend(self.describe_unplanned_settings(settings));
        }
        excess
    }

    pub(crate) fn describe_unplanned_settings(&self, mut needed: PlannedSettings) -> Vec<String> {
        if self.earlier_values().is_none() {
            needed = needed.without_newer_entries();
        }
        let approved = self.planned_settings();
        approved.map_or_else(Vec::new, |approved| needed.describe_excess(&approved))
    }

    pub(crate) fn describe_unplanned_resources(&self, needed: &Self) -> Vec<String> {
        let mut excess = Vec::new();
        let name = &self.name;
        match (&self.uid, &needed.uid) {
            (Some(then), Some(now)) if then != now => {
                excess.push(format!(
                    "change \"{name}\", which was recreated after planning"
                ));
            }
            (None, Some(_)) => excess.push(format!(
                "change \"{name}\", which was created after planning"
            )),
            (Some(_), None) => excess.push(format!(
                "create \"{name}\", which was deleted after planning"
            )),
            _ => {}
        }

        let lost = needed
            .lost
            .iter()
            .filter(|resource| !self.allows_releasing(resource));
        excess.extend(lost.map(AffectedResource::describe_removal));
        for (pool, count) in &needed.chosen {
            let planned = self.chosen.get(pool).copied().unwrap_or(0);
            excess.extend(describe_excess_removals(pool, *count, planned));
        }

        for (pool, count) in &needed.taken {
            let planned = self.taken.get(pool).copied().unwrap_or(0);
            if *count > planned {
                let machines = format_count(*count as usize, "machine");
                excess.push(format!(
                    "allocate {machines} for pool \"{pool}\" instead of {planned}"
                ));
            }
        }

        excess
    }
}

pub(crate) fn describe_excess_removals(pool: &str, count: u32, planned: u32) -> Option<String> {
    let nodes = format_count(count as usize, "node");
    (count > planned).then(|| format!("remove {nodes} from pool \"{pool}\" instead of {planned}"))
}

/// Builds the [`PLAN_CHANGED`] error. `consequence` says what state the operation leaves.
pub(crate) fn plan_changed_error(name: &str, excess: &[String], consequence: &str) -> Error {
    const MAX_LISTED: usize = 5;
    let message = format!("\"{name}\" now needs changes that are not in the approved plan");
    Error::refused(PLAN_CHANGED, message)
        .with_evidence("not planned", join_names_truncated(excess, MAX_LISTED))
        .with_evidence("result", consequence)
        .with_hint("create a new plan, review it and apply it")
        .with_details(json!({ "more": excess }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plan_from_an_earlier_release_accepts_any_sizes() {
        let plan = |document: &str, size: Option<u32>| {
            let sizes = BTreeMap::from_iter(size.map(|it| ("web".to_owned(), it)));
            SavedPlan::new(
                Purpose::Apply,
                "lab",
                Endpoints::default(),
                document.to_owned(),
            )
            .with_document_sizes(&sizes)
            .sort_and_compute_id()
        };
        let accepts = |saved: SavedPlan, wanted| saved.check_made_for_operation(&wanted).is_ok();

        assert!(accepts(plan("a", None), plan("a", Some(2))));
        assert!(accepts(plan("a", Some(2)), plan("a", Some(2))));
        assert!(!accepts(plan("a", None), plan("b", Some(2))));
        assert!(!accepts(plan("a", Some(3)), plan("a", Some(2))));
    }
}
