//! The record of the writes that a command or an operation has sent. Only this record can tell that nothing was changed.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

tokio::task_local! {
    /// The records of the calls around the current one, and then its own.
    static RECORDS: Vec<SentWrites>;
}

/// The number of writes that have or may have taken effect, through any client. Clones share it.
#[derive(Clone, Debug, Default)]
pub struct SentWrites(Arc<AtomicU64>);

impl SentWrites {
    /// Runs `work`, and counts its writes.
    pub async fn scope<F: Future>(&self, work: F) -> F::Output {
        let mut records = RECORDS.try_with(Clone::clone).unwrap_or_default();
        records.push(self.clone());
        RECORDS.scope(records, work).await
    }

    /// Returns the number of writes so far.
    pub fn count(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }
}

/// Returns whether the current operation has sent a write.
pub fn has_written() -> bool {
    RECORDS.try_with(|records| records.last().is_some_and(|own| own.count() > 0)) == Ok(true)
}

/// Returns whether the current operation, or the run or command around it, has sent a write.
pub fn has_run_written() -> bool {
    RECORDS.try_with(|records| records.iter().any(|record| record.count() > 0)) == Ok(true)
}

pub(crate) fn record_write() {
    for_each_record(|count| count.fetch_add(1, Ordering::Relaxed));
}

/// Takes back a write that has had no effect.
pub(crate) fn record_refusal() {
    for_each_record(|count| count.fetch_sub(1, Ordering::Relaxed));
}

fn for_each_record(update: fn(&AtomicU64) -> u64) {
    for record in RECORDS.try_with(Clone::clone).unwrap_or_default() {
        update(&record.0);
    }
}
