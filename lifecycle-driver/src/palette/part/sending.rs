//! What a change is sent with.

use lifecycle_core::spec::ClusterDocument;
use palette_client::ClusterHandle;

use crate::palette::planned_update::PlannedUpdate;
use crate::plan::limits::Permit;
use crate::reconcile::operation::Reporter;
use crate::{Driver, gateway};

/// What a change is sent with.
pub(crate) struct Sending<'a> {
    pub(crate) driver: &'a Driver,
    pub(crate) document: &'a ClusterDocument,
    pub(crate) planned_update: &'a PlannedUpdate,
    pub(crate) report: &'a Reporter,
    pub(crate) permit: Permit,
}

impl Sending<'_> {
    pub(super) fn cluster(&self) -> ClusterHandle {
        self.driver.palette.cluster(self.planned_update.uid())
    }

    /// Tells what is sent next, and that Palette goes on with it by itself.
    pub(super) async fn begin(&self, what: String) {
        self.report.announce(what).await;
        let (name, call) = match gateway::is_gateway(self.document) {
            true => (&self.document.name, "`install_gateway`"),
            false => (&self.document.name, "`update`"),
        };
        self.report.set_resume_hint(format!(
            "Palette goes on changing {name}: {call} with the same document waits for it"
        ));
    }
}
