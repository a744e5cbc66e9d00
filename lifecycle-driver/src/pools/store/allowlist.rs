//! The workload annotations that a region snapshot may contain.

use std::collections::BTreeMap;

use super::annotations;
use crate::pools::{repair, service};

/// The annotations that hold the state of machine pools. None of them holds a value from a parameter or from user data.
const ALLOWED: &[&str] = &[
    annotations::ADDRESSES,
    annotations::AGREED,
    annotations::BY,
    annotations::COMPLETE,
    annotations::CREATED,
    annotations::DOCUMENT,
    annotations::ERASE,
    annotations::JOINED,
    annotations::LEAVING,
    annotations::MEMORY,
    annotations::NEW,
    annotations::NODE_ANNOTATION,
    annotations::NOTHING_KEPT,
    annotations::PAUSED,
    annotations::READMITTED,
    annotations::REMOVED,
    annotations::RENEWED,
    annotations::RESERVED_ADDRESSES,
    annotations::RESUMED,
    annotations::REVISION,
    annotations::SIZES,
    annotations::STARTED,
    annotations::TESTED,
    annotations::WORKER,
    repair::BROKEN,
    repair::REPAIR,
];

/// Returns the annotations that a simulated region needs to show the same machine pools.
///
/// Any other annotation may hold a secret and is dropped. The parameters of a `service` call are masked.
#[must_use]
pub fn snapshot_annotations(annotations: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let mut kept = annotations.clone();
    kept.retain(|key, _| ALLOWED.contains(&&**key));
    let service = service::masked_annotation(annotations);
    kept.extend(service.map(|(key, value)| (key.to_owned(), value)));
    kept
}
