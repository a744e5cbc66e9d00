//! The intent to mark a replaced machine Broken, in the comments of requests. A release removes its annotations.

use maas_client::Event;

use super::annotations::{BROKEN, RETIRING, parse_event_comment};
use super::member::Member;

/// The intent to mark a machine Broken.
#[derive(Clone, Debug)]
pub(crate) struct Intent {
    pub(crate) document: String,
    pub(crate) pool: String,
    pub(crate) reason: String,
}

impl Intent {
    /// Returns the annotations to encode in the comment of a request.
    pub(crate) fn to_annotations(&self) -> [(&'static str, String); 2] {
        [
            (RETIRING, format!("{}/{}", self.document, self.pool)),
            (BROKEN, self.reason.clone()),
        ]
    }

    pub(crate) fn from_annotations(machine: &Member, document: &str) -> Self {
        Self {
            document: document.to_owned(),
            pool: machine
                .retiring_from
                .clone()
                .unwrap_or_else(|| machine.pool_name().to_owned()),
            reason: machine
                .broken_reason
                .clone()
                .unwrap_or_else(|| "replaced by a repair".to_owned()),
        }
    }

    pub(crate) fn from_event(event: &Event) -> Option<Self> {
        let owner = parse_event_comment(&event.description, RETIRING)?;
        let (document, pool) = owner.split_once('/')?;
        let reason = parse_event_comment(&event.description, BROKEN)?;
        Some(Self {
            document: document.to_owned(),
            pool: pool.to_owned(),
            reason,
        })
    }
}
