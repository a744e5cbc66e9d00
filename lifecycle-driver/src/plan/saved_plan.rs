//! The stored form of a plan, and its conversion to and from the [`OperationPlan`] with which the driver computes.
//!
//! The format encodes some facts in `document` and among the settings, and only this file knows how. The checksum
//! covers the whole JSON form.

use std::collections::BTreeMap;

use call_definitions::data;
use lifecycle_core::spec::fingerprint;

use super::digest::DocumentDigest;
use super::endpoints::Endpoints;
use super::operation_plan::{AffectedResource, Defect, OperationPlan, Purpose};
use super::settings::PlannedSettings;
use crate::Risk;

const VERSION: u32 = 1;
/// Precedes the digest of a document in a plan that has a key.
const KEYED_PREFIX: &str = "keyed:";
/// Separates the fingerprint of a pools document from that of its sizes.
const SIZES_SEPARATOR: char = '+';
/// Precedes the pool name in the path of its preferred machines, whose system IDs are separated by spaces.
const PREFERRED_MACHINES: &str = "preferred_machines/";
/// Surrounds the pool name in the path of the most nodes that may be replaced.
const MAX_REPLACED: (&str, &str) = ("pools/", "/max_replaced");
/// The path of the checks that hidden machines have prevented.
const UNCHECKED: &str = "unchecked";

/// A saved plan: the machines that an operation may allocate, release or redeploy, and the settings that it may change.
/// A preview produces it, and `plan` restricts an operation to it.
#[data(Eq)]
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
    pub place: Endpoints,
    /// The settings that may change, and the versions that names resolved to. A value that may be secret is `changed`.
    /// Absent in a plan that does not restrict settings.
    pub settings: Option<BTreeMap<String, String>>,
    /// The value that each setting had at planning, followed by those of intermediate steps. A value that may be secret is
    /// a digest. Absent in a plan that does not restrict the present values.
    pub earlier_values: Option<BTreeMap<String, Vec<String>>>,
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
    /// Whether the plan for the document of a Palette cluster or gateway removes the settings that no document has set.
    /// Such a plan without this field removes them too.
    pub prune: Option<bool>,
    /// The risks that were allowed at planning. An operation under the plan needs no new consent to them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub allow: Vec<Risk>,
}

impl SavedPlan {
    /// Returns the number of in-use machines that are released or redeployed. Restarted machines do not count.
    #[must_use]
    pub fn machines_lost(&self) -> u32 {
        self.decode().machines_lost()
    }

    fn checksum(&self) -> String {
        let without_id = Self {
            id: String::new(),
            ..self.clone()
        };
        fingerprint(&without_id)
    }

    /// Returns the working form. It records a wrong version or checksum, which only an operation rejects.
    pub(crate) fn decode(&self) -> OperationPlan {
        let defect = if self.version == VERSION {
            (self.id != self.checksum()).then_some(Defect::Modified)
        } else {
            Some(Defect::OtherVersion {
                found: self.version,
                supported: VERSION,
            })
        };
        let mut plan = OperationPlan {
            id: self.id.clone(),
            defect,
            document: decode_document(&self.document),
            uid: self.uid.clone(),
            lost: self.lost.clone(),
            unfinished: self.unfinished.clone(),
            staying: self.staying.clone(),
            chosen: self.chosen.clone(),
            taken: self.taken.clone(),
            prunes: self.prune,
            allowed: self.allow.clone(),
            binds_earlier_values: self.earlier_values.is_some(),
            ..OperationPlan::new(self.purpose, &self.name, self.place.clone(), String::new())
        };

        if let Some(entries) = &self.settings {
            let mut settings = PlannedSettings::default();
            settings.new.clone_from(entries);
            settings
                .new
                .retain(|path, value| !plan.decode_fact(path, value));
            settings.earlier = self.earlier_values.clone().unwrap_or_default();
            plan.settings = Some(settings);
        }
        plan
    }
}

impl OperationPlan {
    /// Returns the stored form, with its checksum.
    pub(crate) fn encode(self) -> SavedPlan {
        let mut entries = self.encode_facts();
        let has_entries = self.settings.is_some() || !entries.is_empty();
        let settings = self.settings.unwrap_or_default();
        entries.extend(settings.new);

        let mut saved = SavedPlan {
            version: VERSION,
            id: String::new(),
            purpose: self.purpose,
            name: self.name,
            place: self.place,
            settings: has_entries.then_some(entries),
            earlier_values: (has_entries && self.binds_earlier_values).then_some(settings.earlier),
            document: encode_document(&self.document),
            uid: self.uid,
            lost: self.lost,
            unfinished: self.unfinished,
            staying: self.staying,
            chosen: self.chosen,
            taken: self.taken,
            prune: self.prunes,
            allow: self.allowed,
        };
        saved.id = saved.checksum();
        saved
    }

    /// Returns the facts that are stored among the settings, although they are none.
    fn encode_facts(&self) -> BTreeMap<String, String> {
        let (before, after) = MAX_REPLACED;
        let preferred = self.preferred_machines.iter();
        let preferred =
            preferred.map(|(pool, ids)| (format!("{PREFERRED_MACHINES}{pool}"), ids.join(" ")));
        let limits = self.max_replaced.iter();
        let limits =
            limits.map(|(pool, most)| (format!("{before}{pool}{after}"), most.to_string()));
        let unchecked = self.unchecked.clone();
        let unchecked = unchecked.map(|checks| (UNCHECKED.to_owned(), checks));
        preferred.chain(limits).chain(unchecked).collect()
    }

    /// Stores an entry of [`Self::encode_facts`] in its field. Returns `false` for a setting.
    fn decode_fact(&mut self, path: &str, value: &str) -> bool {
        let (before, after) = MAX_REPLACED;
        let limited_pool = path
            .strip_prefix(before)
            .and_then(|rest| rest.strip_suffix(after))
            .filter(|pool| !pool.contains('/'));

        if let Some(pool) = path.strip_prefix(PREFERRED_MACHINES) {
            let ids = value.split(' ').map(str::to_owned).collect();
            self.preferred_machines.insert(pool.to_owned(), ids);
        } else if let Some((pool, most)) = limited_pool.zip(value.parse().ok()) {
            self.max_replaced.insert(pool.to_owned(), most);
        } else if path == UNCHECKED {
            self.unchecked = Some(value.to_owned());
        } else {
            return false;
        }
        true
    }
}

fn encode_document(document: &DocumentDigest) -> String {
    let prefix = if document.is_keyed { KEYED_PREFIX } else { "" };
    match &document.sizes {
        Some(sizes) => format!("{prefix}{}{SIZES_SEPARATOR}{sizes}", document.content),
        None => format!("{prefix}{}", document.content),
    }
}

fn decode_document(text: &str) -> DocumentDigest {
    let keyed = text.strip_prefix(KEYED_PREFIX);
    let mut parts = keyed.unwrap_or(text).splitn(2, SIZES_SEPARATOR);
    DocumentDigest {
        content: parts.next().unwrap_or_default().to_owned(),
        sizes: parts.next().map(str::to_owned),
        is_keyed: keyed.is_some(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn plan_with_all_facts() -> OperationPlan {
        let mut settings = PlannedSettings::default();
        settings.change("pools/web/labels/max_replaced", "1", "2");
        let mut plan = OperationPlan::new(Purpose::Apply, "lab", Endpoints::default(), "a".into());
        plan.set_settings(settings);
        plan.document.sizes = Some("b".to_owned());
        plan.document.is_keyed = true;
        plan.preferred_machines = [("web".into(), vec!["m2".into(), "m1".into()])].into();
        plan.max_replaced = [("web".into(), 5)].into();
        plan.unchecked = Some("locks".to_owned());
        plan
    }

    #[test]
    fn facts_keep_their_stored_form() {
        let plan = plan_with_all_facts();
        let saved = plan.clone().encode();

        assert_eq!(saved.document, "keyed:a+b");
        assert_eq!(
            json!(saved.settings),
            json!({
                "pools/web/labels/max_replaced": "2",
                "pools/web/max_replaced": "5",
                "preferred_machines/web": "m2 m1",
                "unchecked": "locks",
            })
        );
        let id = saved.id.clone();
        assert_eq!(saved.decode(), OperationPlan { id, ..plan });
    }

    #[test]
    fn other_version_or_edit_is_recorded() {
        let mut saved = plan_with_all_facts().encode();
        saved.taken.insert("web".to_owned(), 9);
        assert_eq!(saved.decode().defect, Some(Defect::Modified));

        saved.version = 2;
        assert_eq!(
            saved.decode().defect,
            Some(Defect::OtherVersion {
                found: 2,
                supported: 1
            })
        );
    }
}
