//! The prompt of shortcuts such as `cluster delete NAME`, which look like `delete NAME` but are API commands.

use clap::{Arg, ArgAction, ArgMatches};

use super::ApiCommand;
use crate::context::target_endpoints::format_url_without_credentials;
use crate::invocation::{ExitReason, Invocation};
use crate::output::prompt_for_confirmation;

const YES: &str = "yes";

/// Returns the start of the prompt, if the call deletes a cluster, a gateway, a node pool or a namespace.
fn action_of(known: &ApiCommand) -> Option<&'static str> {
    match (known.class, known.call.function) {
        ("ClusterHandle", "delete") => Some("Delete cluster"),
        ("ClusterHandle", "force_delete") => Some("Force delete cluster"),
        ("GatewayHandle", "delete" | "delete_in_use") => Some("Delete gateway"),
        ("ClusterHandle", "delete_node_pool") => Some("Delete a node pool of cluster"),
        ("ClusterHandle", "delete_namespace") => {
            Some("Delete a namespace, with its contents, of cluster")
        }
        ("NodePoolHandle", "delete") => Some("Delete node pool"),
        _ => None,
    }
}

/// Returns `--yes` for a call that can prompt. The help hides it, because the full command never prompts.
pub(super) fn yes_option(known: &ApiCommand) -> Option<Arg> {
    let yes = Arg::new(YES).short('y').long(YES).alias("auto-approve");
    let yes = yes.help("Skip the confirmation prompt");
    action_of(known).map(|_| yes.action(ArgAction::SetTrue).hide(true))
}

/// A deletion that was not approved with `--yes`, such as `Delete cluster "edge-lab"`.
pub(crate) struct DeletionPrompt(String);

impl DeletionPrompt {
    pub(super) fn from_matches(known: &ApiCommand, matches: &ArgMatches) -> Option<Self> {
        let action = action_of(known)?;
        if matches.get_flag(YES) {
            return None;
        }

        let name = matches.get_one::<String>(known.keys.last()?.name)?;
        Some(Self(format!("{action} \"{name}\"")))
    }

    /// Fails without a terminal, as `delete` does.
    pub(super) async fn confirm(&self, invocation: &Invocation) -> Result<(), ExitReason> {
        let palette = invocation.resolve_api_config()?.palette_client()?;
        let url = format_url_without_credentials(palette.base_url());
        let project = palette
            .project_name_or_uid()
            .map(|name| format!(", project {name}"));
        let project = project.unwrap_or_default();
        prompt_for_confirmation(&format!("{} (Palette {url}{project})?", self.0)).await
    }
}
