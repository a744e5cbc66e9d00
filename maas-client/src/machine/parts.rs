//! Access to a machine's interfaces, storage, script results, events and tags through its handle.

use sdk_transport::{Error, List, definition::calls};

use super::MachineHandle;
use crate::{
    BlockDevice, Event, EventFilter, Interface, Raid, ScriptResultFilter, ScriptSet, Tag,
    UpdateTagNodes, VolumeGroup,
};

#[calls(noun = "machine", part = "parts")]
impl MachineHandle {
    /// Lists the machine's network interfaces. Use [`Interfaces`](crate::Interfaces) to change them.
    #[get("nodes/{system_id}/interfaces/", called = "interfaces")]
    #[parts(Interfaces, system_id)]
    pub async fn interfaces(&self) -> Result<List<Interface>, Error>;

    /// Lists the machine's block devices, including their partitions. Use [`BlockDevices`](crate::BlockDevices) to
    /// change them.
    #[get("nodes/{system_id}/blockdevices/", called = "block_devices")]
    #[parts(BlockDevices, system_id)]
    pub async fn block_devices(&self) -> Result<List<BlockDevice>, Error>;

    /// Lists the machine's RAIDs. Use [`Raids`](crate::Raids) to change them.
    #[get("nodes/{system_id}/raids/", called = "raids")]
    #[parts(Raids, system_id)]
    pub async fn raids(&self) -> Result<List<Raid>, Error>;

    /// Lists the machine's LVM volume groups. Use [`VolumeGroups`](crate::VolumeGroups) to change them.
    #[get("nodes/{system_id}/volume-groups/", called = "volume_groups")]
    #[parts(VolumeGroups, system_id)]
    pub async fn volume_groups(&self) -> Result<List<VolumeGroup>, Error>;

    /// Lists the machine's commissioning, testing and installation results, newest first.
    #[get("nodes/{system_id}/results/", called = "script_results")]
    pub async fn script_results(
        &self,
        filter: &ScriptResultFilter,
    ) -> Result<List<ScriptSet>, Error>;

    /// Lists the machine's events, newest first. `limit` defaults to 100 and can be at most 1000.
    ///
    /// # Errors
    /// The same errors as [`Events::query`](crate::Events::query). Use that call to get older events.
    pub async fn events(&self, limit: Option<u32>) -> Result<List<Event>, Error> {
        let list = |system_id: &str| {
            let filter = EventFilter {
                limit,
                ..EventFilter::new().system_id(system_id)
            };
            self.client.events().list(&filter)
        };

        let presumed = self.system_id.presume(&self.client).await?;
        let events = list(&presumed).await?;
        if !events.is_empty() {
            return Ok(events);
        }

        // MAAS lists no events for an unknown ID, which may be a hostname such as `master`.
        match self.system_id.resolve(&self.client).await? {
            resolved if resolved == presumed => Ok(events),
            resolved => list(&resolved).await,
        }
    }

    /// Adds an existing tag to the machine. Use [`Tags::create`](crate::Tags::create) to create the tag first.
    ///
    /// # Errors
    /// The same errors as [`Tags::update_nodes`](crate::Tags::update_nodes).
    pub async fn add_tag(&self, #[of(Tag)] tag: &str) -> Result<(), Error> {
        let system_id = self.system_id.resolve(&self.client).await?;
        let add = UpdateTagNodes::new().add(&*system_id);
        self.client.tags().update_nodes(tag, &add).await.map(drop)
    }

    /// Removes a tag from the machine. Has no effect if the machine does not have the tag.
    ///
    /// # Errors
    /// The same errors as [`Tags::update_nodes`](crate::Tags::update_nodes).
    pub async fn remove_tag(&self, #[of(Tag)] tag: &str) -> Result<(), Error> {
        let system_id = self.system_id.resolve(&self.client).await?;
        let remove = UpdateTagNodes::new().remove(&*system_id);
        self.client
            .tags()
            .update_nodes(tag, &remove)
            .await
            .map(drop)
    }
}
