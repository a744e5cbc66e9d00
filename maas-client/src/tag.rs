//! Tags for finding and allocating machines.

use std::collections::BTreeSet;

use sdk_transport::{
    Error, List, Patch,
    definition::{calls, model, options},
};
use serde_json::json;

use crate::{Controller, Device, Machine, missing_nodes::MissingNodes};

/// A MAAS tag. Use tags to filter and allocate machines.
#[model(key = "name")]
pub struct Tag {
    /// The unique name of the tag.
    pub name: String,
    /// An `XPath` expression over `lshw` output. MAAS applies the tag automatically to matching machines. Empty for a
    /// manually assigned tag.
    pub definition: String,
    /// A comment on the tag.
    pub comment: String,
    /// The kernel command-line options for machines with this tag.
    pub kernel_opts: String,
    /// The API path of the tag. It changes if the tag is renamed.
    pub resource_uri: String,
}

/// Optional settings for a new tag.
#[options]
pub struct CreateTag {
    /// An `XPath` expression over `lshw` output, such as `//node[@id="display"]`. MAAS applies the tag automatically to
    /// matching machines.
    pub definition: Option<String>,
    /// A comment on the tag.
    pub comment: Option<String>,
    /// The kernel command-line options for machines with this tag.
    pub kernel_opts: Option<String>,
}

/// The fields to update on a tag.
#[options]
pub struct UpdateTag {
    /// The new name of the tag. Renaming also changes its API path.
    pub name: Option<String>,
    /// An `XPath` expression over `lshw` output. MAAS applies the tag automatically to matching machines.
    pub definition: Patch<String>,
    /// A comment on the tag.
    pub comment: Patch<String>,
    /// The kernel command-line options for machines with this tag.
    pub kernel_opts: Patch<String>,
}

/// The nodes to add a tag to or remove it from.
#[options]
pub struct UpdateTagNodes {
    /// The system IDs of the nodes to add the tag to.
    #[of(Machine, Device, Controller)]
    pub add: Option<Vec<String>>,
    /// The system IDs of the nodes to remove the tag from.
    #[of(Machine, Device, Controller)]
    pub remove: Option<Vec<String>>,
    /// Applies the change only if the tag still has this definition.
    pub definition: Option<String>,
    /// The system ID of the rack controller that evaluated the tag's definition. MAAS 3.4 and older use it only to
    /// authorize that controller's own API key. It does not affect which nodes are tagged.
    #[of(Controller)]
    pub rack_controller: Option<String>,
}

/// The number of nodes that a tag update changed.
#[model]
pub struct TagUpdate {
    /// The number of nodes that the tag was added to.
    pub added: u64,
    /// The number of nodes that the tag was removed from.
    pub removed: u64,
}

/// Manages the tags that are used to filter and allocate machines.
#[calls(tags, noun = "tag")]
impl Tags {
    /// Lists all tags.
    #[get("tags/")]
    pub async fn list(&self) -> Result<List<Tag>, Error>;

    /// Gets a tag by name.
    #[get("tags/{tag}/")]
    pub async fn get(&self, #[of(Tag)] tag: &str) -> Result<Tag, Error>;

    /// Creates a tag. The name can contain letters, digits, `_` and `-`.
    ///
    /// # Errors
    /// [`AlreadyExists`](crate::ErrorKind::AlreadyExists) if the name is in use.
    #[post("tags/", administrator)]
    pub async fn create(&self, name: &str, options: &CreateTag) -> Result<Tag, Error>;

    /// Updates a tag.
    #[put("tags/{tag}/", administrator)]
    pub async fn update(&self, #[of(Tag)] tag: &str, options: &UpdateTag) -> Result<Tag, Error>;

    /// Deletes a tag, which removes it from all nodes. Returns whether it existed.
    #[delete("tags/{tag}/", administrator)]
    pub async fn delete(&self, #[of(Tag)] tag: &str) -> Result<bool, Error>;

    /// Updates which nodes have a tag, for any number of nodes in one call. Removing the tag from a node that no longer
    /// exists is not an error.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the tag does not exist, or a node in `add` does not exist. In the
    /// second case, the error names the node, the other nodes are still tagged, and `details` contains the response as
    /// `answer`. [`BadRequest`](crate::ErrorKind::BadRequest) if the tag has a definition.
    pub async fn update_nodes(
        &self,
        #[of(Tag)] tag: &str,
        options: &UpdateTagNodes,
    ) -> Result<TagUpdate, Error> {
        let mut update = self.change_nodes(tag, options).await?;
        let add = unique_system_ids(&options.add);
        let remove = unique_system_ids(&options.remove);

        let mut missing = MissingNodes::default();
        // MAAS counts only existing nodes, so a lower count means that some may be missing.
        if update.added < add.len() as u64 {
            missing.extend(MissingNodes::find_among(&self.client, &add).await?);
        }
        if update.removed < remove.len() as u64 {
            let removed = MissingNodes::find_among(&self.client, &remove).await?;
            missing.extend(removed.without_possibly_deleted());
        }

        // A hostname such as `master` was sent as a system ID.
        let named = missing.take_hostnames();
        if !named.is_empty() {
            let ids_among = |names: &BTreeSet<&str>| {
                let ids: Vec<_> = names
                    .iter()
                    .filter_map(|name| named.get(*name).cloned())
                    .collect();
                (!ids.is_empty()).then_some(ids)
            };
            let rest = UpdateTagNodes {
                add: ids_among(&add),
                remove: ids_among(&remove),
                ..options.clone()
            };
            let more = self.change_nodes(tag, &rest).await?;
            update.added += more.added;
            update.removed += more.removed;
        }

        let Some(error) = missing.to_error() else {
            return Ok(update);
        };

        let error = match update.added {
            1.. => error.with_evidence("note", "the other nodes were tagged"),
            _ => error,
        };
        Err(error
            .with_operation("tag.update_nodes")
            .with_details(json!({ "answer": update, "missing": missing.names() })))
    }

    #[post(
        "tags/{tag}/",
        op = "update_nodes",
        called = "update_nodes",
        administrator,
        idempotent
    )]
    async fn change_nodes(
        &self,
        #[of(Tag)] tag: &str,
        options: &UpdateTagNodes,
    ) -> Result<TagUpdate, Error>;

    /// Re-evaluates a tag's definition against all machines.
    #[post("tags/{tag}/", op = "rebuild", administrator, idempotent)]
    pub async fn rebuild(&self, #[of(Tag)] tag: &str) -> Result<(), Error>;

    /// Lists the nodes of any type that have this tag.
    #[get("tags/{tag}/", op = "nodes")]
    pub async fn nodes(&self, #[of(Tag)] tag: &str) -> Result<List<Machine>, Error>;

    /// Lists the machines that have this tag.
    #[get("tags/{tag}/", op = "machines")]
    pub async fn machines(&self, #[of(Tag)] tag: &str) -> Result<List<Machine>, Error>;

    /// Lists the devices that have this tag.
    #[get("tags/{tag}/", op = "devices")]
    pub async fn devices(&self, #[of(Tag)] tag: &str) -> Result<List<Device>, Error>;

    /// Lists the rack controllers that have this tag.
    #[get("tags/{tag}/", op = "rack_controllers")]
    pub async fn rack_controllers(&self, #[of(Tag)] tag: &str) -> Result<List<Controller>, Error>;

    /// Lists the region controllers that have this tag.
    #[get("tags/{tag}/", op = "region_controllers")]
    pub async fn region_controllers(&self, #[of(Tag)] tag: &str)
    -> Result<List<Controller>, Error>;
}

fn unique_system_ids(system_ids: &Option<Vec<String>>) -> BTreeSet<&str> {
    let system_ids = system_ids.iter().flatten();
    system_ids.map(String::as_str).collect()
}
