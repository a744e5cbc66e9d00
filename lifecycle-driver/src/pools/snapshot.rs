//! The workload annotations that a region snapshot may contain.

use std::collections::BTreeMap;

use super::{marks, repair, service};

/// The annotations that hold the state of machine pools. None of them holds a value from a parameter or from user data.
const ALLOWED: &[&str] = &[
    marks::ADDRESSES,
    marks::AGREED,
    marks::BY,
    marks::COMPLETE,
    marks::CREATED,
    marks::DOCUMENT,
    marks::ERASE,
    marks::JOINED,
    marks::LEAVING,
    marks::MEMORY,
    marks::NEW,
    marks::NODE_ANNOTATION,
    marks::NOTHING_KEPT,
    marks::PAUSED,
    marks::READMITTED,
    marks::REMOVED,
    marks::RENEWED,
    marks::RESERVED_ADDRESSES,
    marks::RESUMED,
    marks::REVISION,
    marks::SIZES,
    marks::STARTED,
    marks::TESTED,
    marks::WORKER,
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
