//! DHCP snippets: custom fragments of `dhcpd.conf`.

use jiff::Timestamp;
use sdk_transport::{
    Error, List, Patch,
    definition::{Key, calls, model, options},
};

use crate::{Controller, Device, IpRange, Machine, Subnet};

/// A revision of a DHCP snippet's content.
#[model(key = "id")]
pub struct DhcpSnippetRevision {
    /// The ID of this revision of the DHCP snippet.
    pub id: i64,
    /// The snippet content in this revision.
    pub value: String,
    /// When this revision of the DHCP snippet was created.
    pub created: Option<Timestamp>,
}

/// A DHCP snippet: a custom fragment of the DHCP server's configuration.
#[model(key = "id")]
pub struct DhcpSnippet {
    /// The ID of the DHCP snippet.
    pub id: i64,
    /// The name of the DHCP snippet.
    pub name: String,
    /// A description of the DHCP snippet.
    pub description: String,
    /// The snippet content, in `dhcpd.conf` syntax.
    pub value: String,
    /// Whether the DHCP snippet is enabled.
    pub enabled: bool,
    /// Whether the snippet applies globally instead of to one subnet or node.
    pub global_snippet: bool,
    /// The subnet that the snippet applies to.
    pub subnet: Option<Subnet>,
    /// The machine that the snippet applies to.
    pub node: Option<Machine>,
    /// The IP range that the snippet applies to. MAAS 3.8 and older do not return it.
    pub iprange: Option<IpRange>,
    /// The revisions of the DHCP snippet, newest first.
    pub history: Vec<DhcpSnippetRevision>,
    /// The API path of the DHCP snippet.
    pub resource_uri: String,
}

/// Optional settings for a new DHCP snippet.
#[options]
pub struct CreateDhcpSnippet {
    /// A description of the DHCP snippet.
    pub description: Option<String>,
    /// Whether the DHCP snippet is enabled. Default: true.
    pub enabled: Option<bool>,
    /// The system ID of the machine that the snippet applies to.
    #[of(Machine, Device, Controller)]
    pub node: Option<String>,
    /// The subnet that the snippet applies to.
    #[of(Subnet)]
    pub subnet: Option<Key>,
    /// The ID of the IP range that the snippet applies to. Also set `subnet` to the range's subnet.
    #[of(IpRange)]
    #[since("3.0")]
    pub iprange: Option<i64>,
    /// Whether the snippet applies globally instead of to one subnet or node.
    pub global_snippet: Option<bool>,
}

/// The fields to update on a DHCP snippet.
#[options]
pub struct UpdateDhcpSnippet {
    /// The new name of the DHCP snippet.
    pub name: Option<String>,
    /// The new content. The previous content stays in the revision history.
    pub value: Option<String>,
    /// A description of the DHCP snippet.
    pub description: Patch<String>,
    /// Whether the DHCP snippet is enabled.
    pub enabled: Option<bool>,
    /// The system ID of the machine that the snippet applies to.
    #[of(Machine, Device, Controller)]
    pub node: Patch<String>,
    /// The subnet that the snippet applies to.
    #[of(Subnet)]
    pub subnet: Patch<Key>,
    /// Whether the snippet applies globally instead of to one subnet or node.
    pub global_snippet: Option<bool>,
}

fn is_cleared<T>(patch: &Patch<T>, text: impl Fn(&T) -> &str) -> bool {
    match patch {
        Patch::Keep => false,
        Patch::Set(value) => text(value).is_empty(),
        Patch::Clear => true,
    }
}

/// Manages DHCP snippets, which are custom fragments of `dhcpd.conf`.
#[calls(dhcp_snippets, noun = "dhcp_snippet")]
impl DhcpSnippets {
    /// Lists all DHCP snippets.
    #[get("dhcp-snippets/", until = "3.8")]
    pub async fn list(&self) -> Result<List<DhcpSnippet>, Error>;

    /// Gets a DHCP snippet.
    #[get("dhcp-snippets/{dhcp_snippet}/", until = "3.8")]
    pub async fn get(&self, #[of(DhcpSnippet)] dhcp_snippet: i64) -> Result<DhcpSnippet, Error>;

    /// Creates a DHCP snippet. `value` uses `dhcpd.conf` syntax.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the DHCP server rejects the snippet.
    #[post("dhcp-snippets/", administrator, until = "3.8")]
    pub async fn create(
        &self,
        name: &str,
        value: &str,
        options: &CreateDhcpSnippet,
    ) -> Result<DhcpSnippet, Error>;

    /// Updates a DHCP snippet. Requires admin permissions. The snippet applies to the node or subnet that was set most
    /// recently, or globally if it has neither.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the snippet does not exist.
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the DHCP server rejects it.
    pub async fn update(
        &self,
        #[of(DhcpSnippet)] dhcp_snippet: i64,
        options: &UpdateDhcpSnippet,
    ) -> Result<DhcpSnippet, Error> {
        let mut options = options.clone();
        let present = self.get(dhcp_snippet).await?;
        // If `value` is omitted, MAAS's `DHCPSnippetForm` stores the ID of the current text as the new text. It also
        // cannot clear the node or subnet.
        options.value.get_or_insert(present.value);
        let leaves_node = is_cleared(&options.node, String::as_str);
        let leaves_subnet = is_cleared(&options.subnet, Key::as_str);
        if leaves_node {
            options.node = Patch::Keep;
        }
        if leaves_subnet {
            options.subnet = Patch::Keep;
        }
        let is_free =
            leaves_node && present.node.is_some() || leaves_subnet && present.subnet.is_some();
        if is_free && options.node.is_keep() && options.subnet.is_keep() {
            options.global_snippet = Some(true);
        }
        self.change(dhcp_snippet, &options).await
    }

    #[put(
        "dhcp-snippets/{dhcp_snippet}/",
        administrator,
        called = "update",
        until = "3.8"
    )]
    async fn change(
        &self,
        dhcp_snippet: i64,
        options: &UpdateDhcpSnippet,
    ) -> Result<DhcpSnippet, Error>;

    /// Reverts a DHCP snippet to an earlier revision. `to` is a revision ID, or a negative number of steps such as
    /// `-1`.
    #[post(
        "dhcp-snippets/{dhcp_snippet}/",
        op = "revert",
        administrator,
        until = "3.8"
    )]
    pub async fn revert(
        &self,
        #[of(DhcpSnippet)] dhcp_snippet: i64,
        #[of(DhcpSnippetRevision)] to: i64,
    ) -> Result<DhcpSnippet, Error>;

    /// Deletes a DHCP snippet. Returns whether it existed.
    #[delete("dhcp-snippets/{dhcp_snippet}/", administrator, until = "3.8")]
    pub async fn delete(&self, #[of(DhcpSnippet)] dhcp_snippet: i64) -> Result<bool, Error>;
}
