//! Removes the records of replacements that the cluster has finished by itself.

use sdk_transport::{Error, deadline};

use crate::Status;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::store::replacement_record::{read_records, store_record};
use crate::plan::approval::approval_not_saved_warning;
use crate::reconcile::Reporter;
use crate::replacement::progress::{FINISHED_RECORD_GOES, FINISHED_RECORD_STAYS};

pub(crate) async fn remove_finished_records(
    watch: &ClusterWatch<'_>,
    status: &Status,
    report: &Reporter,
) {
    let (replacements, cluster) = (watch.rollout.replacements(), watch.cluster_handle());
    for key in replacements.list_finished(status) {
        let removed = async {
            // The same request may have begun again since the last poll.
            let current = read_records(&cluster.get().await?.metadata);
            if current.get(key) == replacements.records.get(key) {
                store_record(&cluster, key, None).await?;
                report.report_step(FINISHED_RECORD_GOES);
            }
            Ok::<(), Error>(())
        };
        if let Err(error) = deadline::clean_up(Box::pin(removed)).await {
            report.warn(approval_not_saved_warning(FINISHED_RECORD_STAYS, &error));
        }
    }
}
