//! Lets a cluster be planned against a profile version that the same command publishes first.

use palette_client::ClusterProfile;

use super::{AnyDocument, AnyDriver};
use crate::palette::{PlannedProfile, plan_profile};

/// The profile versions that some documents will publish.
#[derive(Debug, Default)]
pub struct PlannedProfiles {
    unpublished: Vec<PlannedProfile>,
    /// Every version as its document defines it, including those that are up to date.
    written: Vec<ClusterProfile>,
}

impl PlannedProfiles {
    /// Adds a profile document. It is skipped if it cannot be applied, which its own plan reports.
    pub async fn add(&mut self, driver: &AnyDriver, document: &AnyDocument) {
        if let (AnyDriver::Clusters(driver), Ok(file)) = (driver, document.profile())
            && let Ok(plan) = Box::pin(plan_profile(&driver.context, &file)).await
        {
            let has_work = plan.preview.has_work();
            let planned = plan.into_planned_profile();
            self.written
                .extend(planned.as_ref().map(|planned| planned.profile.clone()));
            self.unpublished.extend(planned.filter(|_| has_work));
        }
    }

    /// Returns a driver whose checks and previews treat these versions as published. Its operations do not.
    #[must_use]
    pub fn assume(&self, driver: &AnyDriver) -> AnyDriver {
        let mut driver = driver.clone();
        if let AnyDriver::Clusters(driver) = &mut driver {
            driver
                .context
                .planned_profiles
                .clone_from(&self.unpublished);
        }
        self.reveal_values(&mut driver);
        driver
    }

    /// Lets the driver's plans and operations edit the pack values whose passwords Palette masks.
    pub(crate) fn reveal_values(&self, driver: &mut AnyDriver) {
        if let AnyDriver::Clusters(driver) = driver {
            driver.context.written_profiles.clone_from(&self.written);
        }
    }
}
