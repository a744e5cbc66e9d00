//! The writes that add a whole record to a machine, or remove it.

use super::annotations::{
    ADDRESSES, DISOWNED, PAUSED, PREFIX, READMITTED, RESERVED_ADDRESSES, SIZES, WORKER,
};
use super::member::Member;

/// Returns the settings of the whole document, which every member has.
pub(crate) fn document_settings(members: &[&Member]) -> Vec<(&'static str, String)> {
    let find = |key| {
        members
            .iter()
            .find_map(|member| Some((key, member.workload_annotations.get(key)?.clone())))
    };
    [PAUSED, READMITTED, SIZES]
        .into_iter()
        .filter_map(find)
        .collect()
}

/// Returns the updates that store a planned member's record, and remove the marker of an earlier pool.
pub(crate) fn adoption_updates(member: &Member) -> Vec<(&str, String)> {
    let own = member
        .workload_annotations
        .iter()
        .filter(|(key, _)| key.starts_with(PREFIX));
    let updates = own.map(|(key, value)| match &**key {
        DISOWNED => (DISOWNED, String::new()),
        key => (key, value.clone()),
    });
    updates.collect()
}

/// Returns the updates that replace a member's record with the marker of a disowned machine.
pub(crate) fn disowning_updates<'a>(member: &'a Member, document: &str) -> Vec<(&'a str, String)> {
    let describes_system = |key: &str| [ADDRESSES, RESERVED_ADDRESSES, WORKER].contains(&key);
    let keys = member.workload_annotations.keys();
    let cleared = keys.filter(|key| key.starts_with(PREFIX) && !describes_system(key));

    let marker = member.node_path.as_deref().unwrap_or(document).to_owned();
    cleared
        .map(|key| (&**key, String::new()))
        .chain([(DISOWNED, marker)])
        .collect()
}
