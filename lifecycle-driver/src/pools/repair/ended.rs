//! Steps that are over: what has become of their servers.

use sdk_transport::Error;

use crate::Problem;
use crate::pools::poll::Poll;
use crate::pools::service::Repaired;

impl Poll<'_> {
    /// Tells what has become of steps that are over.
    pub(super) async fn end_repairs(&mut self) -> Result<(), Error> {
        self.kept.repairs.next_ms = None;
        self.kept.repairs.just_ended.clear();
        for ended in std::mem::take(&mut self.kept.repairs.ended) {
            let (system_id, hostname) = (ended.system_id, ended.hostname);
            self.kept.repairs.at.remove(&system_id);
            self.kept.repairs.just_ended.insert(system_id.clone());
            let failure = match ended.outcome {
                Repaired::IsBack => {
                    self.kept.repairs.named.remove(&hostname);
                    self.kept.repairs.back.insert(hostname.clone());
                    None
                }
                Repaired::ByOther => {
                    self.report
                        .step(format!("another program looks after {hostname}"));
                    continue;
                }
                Repaired::Not(error) => Some(error),
            };
            if let Some(label) = ended.label {
                self.answer(&label, &system_id, failure.as_ref()).await?;
            }
            if let Some(error) = failure {
                // What it advises is for those who service a server themselves.
                self.report
                    .warn(Problem::from_error(&error).into_warning().hint(""));
            }
        }
        self.driver.mark_free(self.kept).await
    }
}
