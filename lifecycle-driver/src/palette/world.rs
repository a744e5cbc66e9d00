//! From what Palette and MAAS say to the world that the engine judges.

use lifecycle_core::World;
use lifecycle_core::spec::ClusterDocument;
use sdk_transport::Error;

use super::Driver;
use super::facts::PaletteFacts;
use crate::inventory::MaasInventory;
use crate::status::engine_input::EngineInput;

impl Driver {
    /// What MAAS and Palette show of the things that a document names, as the world that the engine judges: the machines of its resource
    /// pools, its subnet, its gateway and, if it exists, the cluster.
    ///
    /// # Errors
    /// Those of the two clients.
    pub async fn observe(&self, document: &ClusterDocument) -> Result<World, Error> {
        let (driver, found) = self.located(&document.name).await?;
        if let Some(found) = found {
            let found = driver.found(document, &found.uid).await?;
            return Ok(driver.beside(found, document).world);
        }
        let (maas, palette) = tokio::try_join!(
            MaasInventory::fetch(&driver.maas, document),
            PaletteFacts::gather(&driver.palette, document),
        )?;
        driver.world_before(maas, &palette)
    }

    /// The world in which a cluster is to be created.
    pub(crate) fn world_before(
        &self,
        maas: MaasInventory,
        palette: &PaletteFacts,
    ) -> Result<World, Error> {
        Ok(self.world(EngineInput {
            machines: Some(maas.machines?),
            subnets: maas.subnets?,
            gateways: palette.gateways.as_deref().unwrap_or_default(),
            ..EngineInput::default()
        }))
    }

    pub(crate) fn world(&self, parts: EngineInput<'_>) -> World {
        parts.into_world(self.now_ms(), &self.policy)
    }
}
