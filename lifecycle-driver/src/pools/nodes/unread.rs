//! What a user may not read although servers are drained by it: they are drained without it, and the preview says so.

use futures_util::future::try_join_all;
use sdk_transport::{Error, ErrorKind};

use super::GRANT;
use crate::Problem;
use crate::pools::snapshot::Seen;

/// By which it is known that a volume is still attached, and that a budget lets no pod go.
const ALWAYS: [&str; 3] = [
    "volumeattachments.storage.k8s.io",
    "persistentvolumes",
    "poddisruptionbudgets.policy",
];
/// By whose labels rules choose pods.
const NAMESPACES: &str = "namespaces";

impl Seen {
    /// Warns before the machines with these host names are drained.
    pub(in crate::pools) async fn unread(
        &self,
        hostnames: &[String],
    ) -> Result<Vec<Problem>, Error> {
        let Some(workers) = self.workers.as_ref().filter(|_| !hostnames.is_empty()) else {
            return Ok(Vec::new());
        };
        let mut warnings = Vec::new();
        if let Some(why) = &self.cluster.drain_rules_error {
            let hint = "grant `list` on machinedrainrules in the group cluster.x-k8s.io to it";
            warnings.push(warning(why.clone(), hint));
        }
        let mut servers = self.cluster.workers.iter();
        let has_rules = servers.any(|it| !it.is_stranded && !it.drain_rules.is_empty());
        let namespaces = has_rules.then_some(NAMESPACES);
        let wanted: Vec<&str> = ALWAYS.into_iter().chain(namespaces).collect();
        let answers = wanted
            .iter()
            .map(|kind| workers.api.is_allowed("list", kind));
        let answers = try_join_all(answers).await?;
        let missing = wanted.into_iter().zip(answers).filter(|(_, can)| !can);
        let missing: Vec<&str> = missing.map(|(kind, _)| kind).collect();
        if !missing.is_empty() {
            let (file, missing) = (&workers.api.file, missing.join(", "));
            let message = format!(
                "the user of {file} may not list {missing}: servers are drained without them"
            );
            warnings.push(warning(message, GRANT));
        }
        Ok(warnings)
    }
}

fn warning(message: String, hint: &str) -> Problem {
    let error = Error::new(ErrorKind::Forbidden, message).with_hint(hint);
    Problem::from_error(&error).into_warning()
}
