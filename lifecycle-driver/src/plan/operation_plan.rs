//! The machines that an operation may allocate, release or redeploy, and the settings that it may change.
//!
//! A preview produces the plan. An operation that runs under it affects nothing else, whatever has changed since.

use std::collections::BTreeMap;

use call_definitions::data;
use lifecycle_core::{Millis, Plan, Verb};
use sdk_transport::Error;
use serde_json::json;

use super::digest::DocumentDigest;
use super::endpoints::Endpoints;
use super::settings::{PlannedSettings, repeated_replacement_path};
use super::{format_count, join_names_truncated};
use crate::{ResourceKind, Risk};

/// The error code for an operation that would exceed its saved plan.
pub const PLAN_CHANGED: &str = "PLAN_CHANGED";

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
#[data(Eq, PartialOrd, Ord)]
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

/// The working form of a [`SavedPlan`](crate::SavedPlan), which documents the fields that both have.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OperationPlan {
    /// Empty unless the plan was decoded.
    pub(crate) id: String,
    pub(crate) defect: Option<Defect>,
    pub(crate) purpose: Purpose,
    pub(crate) name: String,
    pub(crate) place: Endpoints,
    pub(crate) document: DocumentDigest,
    pub(crate) uid: Option<String>,
    pub(crate) lost: Vec<AffectedResource>,
    pub(crate) unfinished: Vec<AffectedResource>,
    pub(crate) staying: Vec<String>,
    pub(crate) chosen: BTreeMap<String, u32>,
    pub(crate) taken: BTreeMap<String, u32>,
    /// Absent if the plan does not restrict settings.
    pub(crate) settings: Option<PlannedSettings>,
    /// False for a plan of a release that recorded only the new values.
    pub(crate) binds_earlier_values: bool,
    /// The system IDs that each pool allocates, in order. A run takes another machine if one is no longer free.
    pub(crate) preferred_machines: BTreeMap<String, Vec<String>>,
    /// The most nodes that may be replaced in each autoscaled pool that is replaced as a whole.
    pub(crate) max_replaced: BTreeMap<String, u32>,
    /// The checks of a deletion that hidden machines have prevented.
    pub(crate) unchecked: Option<String>,
    pub(crate) prunes: Option<bool>,
    pub(crate) allowed: Vec<Risk>,
}

/// Why no operation may run under a stored plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Defect {
    OtherVersion {
        found: u32,
        supported: u32,
    },
    /// The checksum does not match.
    Modified,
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

impl OperationPlan {
    /// Creates a plan that permits nothing. `document` is the fingerprint of the document or the request.
    pub(crate) fn new(purpose: Purpose, name: &str, place: Endpoints, document: String) -> Self {
        Self {
            id: String::new(),
            defect: None,
            purpose,
            name: name.to_owned(),
            place,
            document: document.into(),
            uid: None,
            lost: Vec::new(),
            unfinished: Vec::new(),
            staying: Vec::new(),
            chosen: BTreeMap::new(),
            taken: BTreeMap::new(),
            settings: None,
            binds_earlier_values: true,
            preferred_machines: BTreeMap::new(),
            max_replaced: BTreeMap::new(),
            unchecked: None,
            prunes: None,
            allowed: Vec::new(),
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
            self.document = DocumentDigest::default();
        }
        Self { purpose, ..self }
    }

    /// Only the plan of an `apply` has settings even if it changes none.
    pub(crate) fn set_settings(&mut self, settings: PlannedSettings) {
        let has_settings = self.purpose == Purpose::Apply || !settings.new.is_empty();
        self.settings = has_settings.then(|| settings.into_stored());
    }

    pub(crate) fn sort(&mut self) {
        self.lost.sort();
        self.unfinished.sort();
        self.staying.sort();
    }

    /// Returns the number of in-use machines that are released or redeployed. Restarted machines do not count.
    pub(crate) fn machines_lost(&self) -> u32 {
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

        match self.defect {
            Some(Defect::OtherVersion { found, supported }) => {
                let versions = format!(
                    "has format version {found}, but this release reads version {supported}"
                );
                return Err(
                    reject(&versions).with_hint("apply it with the release that created it")
                );
            }
            Some(Defect::Modified) => return Err(reject("was modified or is incomplete")),
            None => {}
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

        if self.document.is_keyed && !wanted.document.is_keyed {
            let error = reject("cannot be verified, because the key of its digests is unreadable");
            return Err(error.with_hint("apply the plan with the permissions that created it"));
        }

        let input = match self.purpose {
            _ if self.document.accepts(&wanted.document) => return Ok(()),
            Purpose::Service => "different options",
            _ => "a different version of the document, or for another request",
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
        let mut settings = self.settings.iter();
        settings.any(|settings| settings.new.contains_key(&path))
    }

    /// Removes the repeated replacements that a Cluster API plan without `max_replaced` allows.
    pub(super) fn without_uncounted_repeats(&self, needed: &Self) -> Self {
        let mut counted = needed.clone();
        for (pool, repeats) in &needed.chosen {
            let is_marked = self.replaces_repeatedly(pool) || self.settings.is_none();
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
        if let Some(settings) = needed.settings.clone() {
            excess.extend(self.describe_unplanned_settings(settings));
        }
        excess
    }

    pub(crate) fn describe_unplanned_settings(&self, mut needed: PlannedSettings) -> Vec<String> {
        if !self.binds_earlier_values {
            needed = needed.without_newer_entries();
        }
        let approved = self.settings.as_ref();
        approved.map_or_else(Vec::new, |approved| needed.describe_excess(approved))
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
            let place = Endpoints::default();
            let mut plan = OperationPlan::new(Purpose::Apply, "lab", place, document.to_owned());
            let sizes = BTreeMap::from_iter(size.map(|it| ("web".to_owned(), it)));
            plan.document.bind_sizes(&sizes);
            plan.encode().decode()
        };
        let accepts =
            |saved: OperationPlan, wanted| saved.check_made_for_operation(&wanted).is_ok();

        assert!(accepts(plan("a", None), plan("a", Some(2))));
        assert!(accepts(plan("a", Some(2)), plan("a", Some(2))));
        assert!(!accepts(plan("a", None), plan("b", Some(2))));
        assert!(!accepts(plan("a", Some(3)), plan("a", Some(2))));
    }
}
