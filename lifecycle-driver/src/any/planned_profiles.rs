//! Lets a cluster be planned against a profile version that the same command publishes first.

use lifecycle_core::spec::ProfileScope;
use palette_client::ClusterProfile;

use super::{AnyDocument, AnyDriver};
use crate::palette::{Driver, PlannedProfile, plan_profile};

/// The profile versions that some documents will publish.
#[derive(Debug, Default)]
pub struct PlannedProfiles {
    unpublished: Vec<Scoped<PlannedProfile>>,
    /// Every version as its document defines it, including those that are up to date.
    written: Vec<Scoped<ClusterProfile>>,
}

/// A profile, and the only project that can use it.
type Scoped<T> = (Option<String>, T);

/// A client that has selected no project may find its cluster in any.
fn usable_in<T: Clone>(profiles: &[Scoped<T>], driver: &Driver) -> Vec<T> {
    let selected = driver.context.palette.project_name_or_uid();
    let usable = profiles.iter().filter(|(project, _)| {
        project
            .as_deref()
            .zip(selected)
            .is_none_or(|(own, selected)| own == selected)
    });
    usable.map(|(_, profile)| profile.clone()).collect()
}

impl PlannedProfiles {
    /// Adds a profile document. It is skipped if it cannot be applied, which its own plan reports.
    ///
    /// Returns whether the document publishes a version.
    pub async fn add(&mut self, driver: &AnyDriver, document: &AnyDocument) -> bool {
        let known = self.unpublished.len();
        if let (AnyDriver::Clusters(driver), Ok(file)) = (driver, document.profile())
            && let Ok(plan) = Box::pin(plan_profile(&driver.context, &file)).await
        {
            let has_work = plan.preview.has_work();
            let planned = plan.into_planned_profile();
            let is_shared = file
                .scope
                .is_some_and(|scope| scope != ProfileScope::Project);
            let project = driver.context.palette.project_name_or_uid();
            let project = project.filter(|_| !is_shared).map(str::to_owned);
            if let Some(planned) = planned {
                self.written
                    .push((project.clone(), planned.profile.clone()));
                self.unpublished
                    .extend(has_work.then_some((project, planned)));
            }
        }
        self.unpublished.len() > known
    }

    /// Returns a driver whose checks and previews treat these versions as published. Its operations do not.
    #[must_use]
    pub fn assume(&self, driver: &AnyDriver) -> AnyDriver {
        let mut driver = driver.clone();
        if let AnyDriver::Clusters(driver) = &mut driver {
            driver.context.planned_profiles = usable_in(&self.unpublished, driver);
        }
        self.reveal_values(&mut driver);
        driver
    }

    /// Lets the driver's plans and operations edit the pack values whose passwords Palette masks.
    pub(crate) fn reveal_values(&self, driver: &mut AnyDriver) {
        if let AnyDriver::Clusters(driver) = driver {
            driver.context.written_profiles = usable_in(&self.written, driver);
        }
    }
}
