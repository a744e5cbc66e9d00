//! A cluster that replaces a server while it is out of service would do the same with the next one.

use sdk_transport::Error;

use super::job::Turn;
use crate::pools::codes::NOT_SERVICED;

impl Turn<'_> {
    /// Ends the call, with what the cluster allows.
    pub(super) async fn replaced(&self) -> Error {
        let (name, service) = (&self.hostname, self.service);
        service.note_out(name, false);
        let seen = service.driver.look_with_workers(service.goal).await;
        let limit = seen.ok().and_then(|seen| seen.cluster.remediation_warning);
        let limit = limit.map_or_else(String::new, |limit| format!(". {limit}"));
        let cluster = &service.goal.spec.id;
        let message = format!(
            "{cluster} has replaced {name} while it was out of service, and no further server leaves{limit}"
        );
        Error::refused(NOT_SERVICED, message).with_hint("the same call goes on with the others")
    }
}
