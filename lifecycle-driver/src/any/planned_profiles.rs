//! Lets a cluster be planned against a profile version that the same command publishes first.

use super::{AnyDocument, AnyDriver};
use crate::palette::{PlannedProfile, plan_profile};

/// The profile versions that some documents will publish.
#[derive(Debug, Default)]
pub struct PlannedProfiles(Vec<PlannedProfile>);

impl PlannedProfiles {
    /// Adds a profile document. It is skipped if it cannot be applied, which its own plan reports.
    pub async fn add(&mut self, driver: &AnyDriver, document: &AnyDocument) {
        if let (AnyDriver::Clusters(driver), Ok(file)) = (driver, document.profile())
            && let Ok(plan) = Box::pin(plan_profile(&driver.context, &file)).await
        {
            self.0.extend(plan.into_planned_profile());
        }
    }

    /// Returns a driver whose checks and previews treat these versions as published. Its operations do not.
    #[must_use]
    pub fn assume(&self, driver: &AnyDriver) -> AnyDriver {
        let mut driver = driver.clone();
        if let AnyDriver::Clusters(driver) = &mut driver {
            driver.context.planned_profiles.clone_from(&self.0);
        }
        driver
    }
}
