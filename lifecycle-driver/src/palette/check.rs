//! Whether a document could be carried out, whether its cluster exists or not.

use futures_util::future::BoxFuture;

use super::Driver;
use crate::{DocumentRef, Preflight};

impl Driver {
    /// Checks every prerequisite of [`Driver::apply`] and reports all findings together. Changes nothing.
    ///
    /// For a new cluster, it checks what the creation needs. For an existing cluster, it checks whether the update is
    /// possible.
    ///
    /// ```no_run
    /// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
    /// # async fn example(driver: lifecycle_driver::Driver) -> Result<(), sdk_transport::Error> {
    /// use palette_maas::driver::ClusterFile;
    ///
    /// let cluster = ClusterFile::read("cluster.yaml")?;
    /// let report = driver.check(&cluster).await;
    /// println!("{report}");
    /// report.into_result()?;
    /// # Ok(()) }
    /// ```
    ///
    /// This method never fails: a read error is reported as a finding. Use [`Driver::preflight`] if the cluster must
    /// not exist yet.
    pub async fn check<'a>(&self, document: impl Into<DocumentRef<'a>>) -> Preflight {
        self.check_of(document.into()).await
    }

    fn check_of<'a>(&'a self, written: DocumentRef<'a>) -> BoxFuture<'a, Preflight> {
        Box::pin(async move {
            let (document, positions) = written.into_owned();
            let driver = self.for_check(&document.name).await;
            let creation = driver.creation(&document, &positions).await;
            let preflight = creation.preflight.clone();
            let preview = match &creation.planned {
                Ok((.., palette)) if matches!(palette.cluster, Ok(Some(_))) => {
                    self.preview(written).await
                }
                _ => creation.preview(&document.name),
            };
            preflight.with_plan(preview)
        })
    }
}
