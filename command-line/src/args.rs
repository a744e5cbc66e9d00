//! The clap definitions of the top-level command. Doc comments on clap types become `--help` text,
//! which [`crate::help`] lays out.

use std::path::PathBuf;

use clap::builder::NonEmptyStringValueParser;
use clap::{Args, Parser, Subcommand, ValueEnum};

use crate::commands::abort::AbortArguments;
use crate::commands::adoption::{AdoptArguments, DeployedMachineArgs, DisownArguments};
use crate::commands::ansible_inventory::InventoryArguments;
use crate::commands::apply::ApplyArguments;
use crate::commands::completion::CompletionArguments;
use crate::commands::delete::DeleteArguments;
use crate::commands::doctor::DoctorArguments;
use crate::commands::gateway::resize::ResizeArguments;
use crate::commands::gateway::upgrade::UpgradeArguments;
use crate::commands::plan::{CheckArguments, PlanArguments};
use crate::commands::region_snapshot::TwinCommand;
use crate::commands::repair::RepairArguments;
use crate::commands::replace::ReplaceArguments;
use crate::commands::scale::{PoolSizeArgs, ScaleArguments};
use crate::commands::service_machines::ServiceArguments;
use crate::commands::simulate::SimulateArguments;
use crate::commands::status::StatusArguments;
use crate::context::driver_selection::BackendArgs;
use crate::input::timeout::TimeoutArgs;
use crate::output::format::OutputArgs;
use crate::output::progress::LogArgs;

/// Manage Kubernetes clusters and machine pools on MAAS
#[derive(Debug, Parser)]
#[command(name = "palette-maas", version, arg_required_else_help = true)]
#[command(after_help = "\
    A document is a YAML file that describes a cluster, a cluster profile, a gateway or machine pools. Add --help to a \
    command to list its options.\n\n\
    To connect, run `palette-maas login`, or set MAAS_URL and MAAS_API_KEY. For Palette, also set PALETTE_URL, \
    PALETTE_API_KEY and optionally PALETTE_PROJECT.\n\n\
    Exit codes: 0 success, 1 failure or invalid usage, 130 interrupted.\n\n\
    Examples:\n  \
    eval \"$(palette-maas simulate --background --speed 1000)\"  # try it locally\n  \
    palette-maas init cluster edge-lab\n  \
    palette-maas plan cluster.yaml\n  \
    palette-maas apply cluster.yaml")]
pub(crate) struct Arguments {
    #[command(flatten)]
    pub(crate) global_args: GlobalArgs,
    #[command(subcommand)]
    pub(crate) command: Command,
}

/// Returns the variable of `--profile`, unless a simulator has emptied it. Any other empty value is a mistake.
fn profile_variable() -> Option<&'static str> {
    const NAME: &str = "PALETTE_MAAS_PROFILE";
    let is_simulated = std::env::var_os(sdk_transport::SIMULATED_CLOCK).is_some();
    let is_empty = std::env::var_os(NAME).is_some_and(|value| value.is_empty());
    (!is_simulated || !is_empty).then_some(NAME)
}

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct GlobalArgs {
    /// Login profile: use the URLs and API keys that `login` saved as NAME
    #[arg(
        long,
        global = true,
        env = profile_variable(),
        hide_env_values = true,
        value_name = "NAME",
        value_parser = NonEmptyStringValueParser::new()
    )]
    pub(crate) profile: Option<String>,
    /// Palette project, by name or UID [default: the login profile's project, or $PALETTE_PROJECT]
    #[arg(long, global = true, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    pub(crate) project: Option<String>,
    /// Use only Palette, and add or remove nodes without the checks that need MAAS
    #[arg(long, global = true)]
    pub(crate) without_maas: bool,
    /// Whether `--tenant` was given, which only the `palette` commands have.
    #[arg(skip)]
    pub(crate) in_tenant: bool,
    /// Maximum wait for one API response, such as 10m [default: 2m; 5m for a MAAS list; 30s for Kubernetes]
    #[arg(long, global = true, env = "PALETTE_MAAS_REQUEST_TIMEOUT", hide_env_values = true, value_name = "TIME", value_parser = parse_request_timeout)]
    pub(crate) request_timeout: Option<std::time::Duration>,
    #[command(flatten)]
    pub(crate) output_args: OutputArgs,
}

/// Also accepts a number of seconds, as `kubectl` does.
fn parse_request_timeout(text: &str) -> Result<std::time::Duration, String> {
    let unit = if text.parse::<u32>().is_ok() { "s" } else { "" };
    crate::commands::service_machines::parse_timeout(&format!("{text}{unit}"))
}

impl GlobalArgs {
    /// Applies the global options that were given after an API command. They take precedence.
    pub(crate) fn override_with_subcommand_args(&mut self, call: &Self) {
        let output_args = &mut self.output_args;
        let overrides = call.output_args.clone();
        output_args.output = overrides.output.or(output_args.output.take());
        output_args.sort_by = overrides.sort_by.or(output_args.sort_by.take());
        output_args.no_headers |= overrides.no_headers;
        output_args.show_secrets |= overrides.show_secrets;
        self.profile = call.profile.clone().or(self.profile.take());
        self.project = call.project.clone().or(self.project.take());
        self.without_maas |= call.without_maas;
        self.in_tenant |= call.in_tenant;
        self.request_timeout = call.request_timeout.or(self.request_timeout);
    }
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Write a starter cluster, profile, gateway or pools document
    ///
    /// If MAAS is configured, the document uses your zones, resource pools, images and subnets. An existing file is
    /// never overwritten.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas init cluster edge-lab\n  \
        palette-maas init pools lab --write lab.yaml\n  \
        palette-maas init pools lab --from-deployed --tag storage")]
    Init(InitArguments),
    /// Validate documents and check their prerequisites
    ///
    /// This command changes nothing.
    #[command(alias = "validate")]
    #[command(after_help = "\
        Exit codes: 0 all checks passed, 1 a check failed.\n\n\
        Examples:\n  \
        palette-maas check cluster.yaml\n  \
        palette-maas check gateway.yaml cluster.yaml -o json")]
    Check(CheckArguments),
    /// Show the changes that `apply` would make
    #[command(aliases = ["diff", "preview"])]
    #[command(after_help = "\
        Exit codes: 0 the plan can be applied, 1 it cannot. With --detailed-exitcode: 0 no changes, 2 changes \
        are pending.\n\n\
        Examples:\n  \
        palette-maas plan cluster.yaml\n  \
        palette-maas plan cluster.yaml --out plan.json\n  \
        palette-maas plan --from old.yaml new.yaml --spare-machines 2\n  \
        palette-maas plan cluster.yaml -o html > plan.html")]
    Plan(PlanArguments),
    /// Create or update clusters, profiles, gateways and pools
    ///
    /// Shows the plan and prompts for confirmation. To resume an interrupted run, run the same command again.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas apply cluster.yaml\n  \
        palette-maas apply cluster.yaml --plan plan.json\n  \
        palette-maas apply pools.yaml --watch --yes")]
    Apply(ApplyArguments),
    /// Show the status of clusters, gateways or machine pools
    #[command(after_help = "\
        Examples:\n  \
        palette-maas status\n  \
        palette-maas status edge-lab --watch\n  \
        palette-maas status --machines\n  \
        palette-maas status pools.yaml -o wide")]
    Status(StatusArguments),
    /// Export a cluster, gateway or machine pools as a document
    #[command(after_help = "\
        To export the configuration of one MAAS machine, use `describe machine HOSTNAME`.\n\n\
        Examples:\n  \
        palette-maas describe edge-lab > edge-lab.yaml\n  \
        palette-maas describe gateway/maas-gateway\n  \
        palette-maas describe profile/base@1.0.0\n  \
        palette-maas describe lab -o json")]
    Describe {
        /// Name of the cluster or machine pools, `gateway/NAME`, `profile/NAME[@VERSION]`, or a document
        #[arg(value_name = "NAME|FILE", value_parser = NonEmptyStringValueParser::new())]
        name: String,
        /// Write the pack overrides of a Palette cluster as `patch` wherever that gives the same values
        #[arg(long)]
        patches: bool,
        /// Print credentials instead of masks; `apply` keeps the stored value for a mask
        #[arg(long)]
        show_secrets: bool,
        #[command(flatten)]
        backend: BackendArgs,
    },
    /// Convert a cluster document to Cluster API manifests
    ///
    /// Converting a file needs no connection to MAAS or Palette, unless you pass --check. Warnings go to standard
    /// error.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas manifests cluster.yaml > manifests.yaml\n  \
        palette-maas manifests cluster.yaml --earlier manifests.yaml > new.yaml\n  \
        palette-maas manifests --read manifests.yaml")]
    Manifests(ManifestsArguments),
    /// Print the admin kubeconfig of a cluster
    ///
    /// The kubeconfig grants full access to the cluster. Keep it secret.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas kubeconfig edge-lab --write edge-lab.kubeconfig")]
    Kubeconfig {
        /// Name of the cluster, or its document
        #[arg(value_name = "CLUSTER|FILE", value_parser = NonEmptyStringValueParser::new())]
        name: String,
        /// Save the kubeconfig to FILE, readable only by you
        #[arg(long, alias = "file", value_name = "FILE")]
        write: Option<PathBuf>,
        #[command(flatten)]
        backend: BackendArgs,
    },
    /// Change the number of nodes in a cluster's worker pool
    ///
    /// Update `size` in your cluster document too, or the next `apply` restores the old size. For machine pools, use
    /// `palette-maas pools scale`.
    #[command(override_usage = "palette-maas scale [OPTIONS] <CLUSTER> [POOL] <SIZE>")]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas scale edge-lab workers 3\n  \
        palette-maas scale edge-lab --pool workers --replicas 3")]
    Scale(ScaleArguments),
    /// Replace nodes of a cluster, one at a time
    ///
    /// Deletes each node, and waits until its successor is ready. The pool has one node fewer meanwhile. A control-plane
    /// node goes only if etcd keeps its quorum. Repeat the command to resume an interrupted run.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas replace edge-lab node03 --keep-out 'failed DIMM'\n  \
        palette-maas replace edge-lab --pool workers --dry-run\n  \
        palette-maas replace edge-lab --cancel")]
    Replace(ReplaceArguments),
    /// Stop provisioning a Palette cluster, and delete it
    ///
    /// Releases the machines that the cluster has so far. Unlike `delete`, it fails if provisioning has finished.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas abort edge-lab --dry-run\n  \
        palette-maas abort edge-lab")]
    Abort(AbortArguments),
    /// Delete clusters, profiles, gateways or machine pools
    ///
    /// Deleting also releases the machines in MAAS. KIND is `cluster`, `gateway`, `pools` or `profile`, which is a
    /// cluster profile and takes NAME@VERSION. Without KIND, NAME refers to
    /// a cluster or machine pools, and only to a cluster if Palette is configured and you pass --yes. If a target does
    /// not exist, nothing is deleted.
    #[command(override_usage = "palette-maas delete [OPTIONS] [KIND] <NAME|FILE>...")]
    #[command(alias = "destroy")]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas delete edge-lab --dry-run\n  \
        palette-maas delete edge-lab\n  \
        palette-maas delete pools lab\n  \
        palette-maas delete pools.yaml --yes")]
    Delete(DeleteArguments),
    /// Manage the gateways that connect Palette to MAAS
    ///
    /// To install a Private Cloud Gateway, run `palette-maas apply` on its document.
    #[command(subcommand)]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas gateway init\n  \
        palette-maas apply gateway.yaml\n  \
        palette-maas gateway status")]
    Gateway(GatewayCommand),
    /// List, scale, pause and maintain machine pools
    ///
    /// A machine pool is a group of MAAS machines that run the same image. To create machine pools, run `palette-maas
    /// init pools`, then `palette-maas apply`.
    #[command(subcommand, alias = "pool")]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools list\n  \
        palette-maas pools remove lab node09")]
    Pools(PoolsCommand),
    /// Run a rolling restart or hardware test of machines
    #[command(
        override_usage = "palette-maas service [OPTIONS] <--reboot|--test <SCRIPT>> <FILE|CLUSTER>"
    )]
    #[command(after_help = "\
        Hook commands run in a shell, with the environment variables MACHINE_NAME, MACHINE_ADDRESSES, \
        MACHINE_POOL and MACHINE_ID.\n\n\
        Examples:\n  \
        palette-maas service pools.yaml --reboot --allow-power-cut --dry-run\n  \
        palette-maas service pools.yaml --test smartctl-validate --between 10m")]
    Service(ServiceArguments),
    /// Restart, power-cycle or replace unhealthy machines
    ///
    /// The `repair` section of a machine pool sets which repairs are allowed. The policy options apply to pools without
    /// that section, such as cluster workers.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas repair pools.yaml --dry-run\n  \
        palette-maas repair pools.yaml --watch\n  \
        palette-maas repair edge-lab --restart-after 10m --watch")]
    Repair(RepairArguments),
    /// Call the MAAS API directly
    #[command(disable_help_flag = true)]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas maas machines list --status Ready")]
    Maas {
        #[arg(
            trailing_var_arg = true,
            allow_hyphen_values = true,
            value_name = "RESOURCE CALL"
        )]
        words: Vec<std::ffi::OsString>,
    },
    /// Call the Palette API directly
    #[command(disable_help_flag = true)]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas palette clusters list")]
    Palette {
        #[arg(
            trailing_var_arg = true,
            allow_hyphen_values = true,
            value_name = "RESOURCE CALL"
        )]
        words: Vec<std::ffi::OsString>,
    },
    /// Print deployed machines as an Ansible inventory
    #[command(after_help = "\
        To use it as a dynamic inventory, call it from an executable script, as in the last three lines below.\n\n\
        Examples:\n  \
        palette-maas inventory --zone zone-a -o table\n  \
        printf '#!/bin/sh\\nexec palette-maas inventory \"$@\"\\n' > machines.sh\n  \
        chmod +x machines.sh\n  \
        ansible -i machines.sh zone_default -m ping")]
    Inventory(InventoryArguments),
    /// Start a local simulator of MAAS and Palette
    ///
    /// Prints shell commands that set the environment variables for the simulator.
    #[command(after_help = "\
        Examples:\n  \
        eval \"$(palette-maas simulate --background --speed 1000)\"\n  \
        palette-maas simulate --stop")]
    Simulate(SimulateArguments),
    /// Save a snapshot of your MAAS region for the simulator
    #[command(subcommand)]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas twin save region.json\n  \
        eval \"$(palette-maas simulate --background --like region.json)\"")]
    Twin(TwinCommand),
    /// Test the connection to MAAS and Palette
    ///
    /// Sends read-only requests to each configured API, and reports failures and unexpected responses. Also tests the
    /// assumptions about Palette on up to five of your clusters and gateways.
    #[command(after_help = "\
        Exit codes: 0 all calls succeeded, 1 a call failed, or an assumption without a fallback fails.\n\n\
        Examples:\n  \
        palette-maas doctor\n  \
        palette-maas doctor --profile lab -o wide\n  \
        palette-maas doctor --report doctor.json")]
    Doctor(DoctorArguments),
    /// Verify and save API URLs and keys as a login profile
    ///
    /// Reads MAAS_URL, MAAS_API_KEY, PALETTE_URL, PALETTE_API_KEY and PALETTE_PROJECT from the environment, and prompts
    /// for the values that are not set.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas login\n  \
        palette-maas login --profile lab")]
    Login,
    /// List the login profiles that `login` has saved
    ///
    /// To list Palette's cluster profiles, run `palette-maas palette cluster-profiles list`.
    #[command(visible_alias = "profile", alias = "contexts")]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas profiles")]
    Profiles {
        /// Accepted so that `profiles list` works
        #[arg(hide = true, value_parser = ["list", "ls"])]
        list: Option<String>,
    },
    /// Delete a login profile
    ///
    /// The API keys stay valid in MAAS and Palette.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas logout --profile lab")]
    Logout,
    /// Print a shell completion script
    #[command(after_help = "\
        Examples:\n  \
        eval \"$(palette-maas completion bash)\"\n  \
        eval \"$(palette-maas completion zsh)\"\n  \
        palette-maas completion fish | source")]
    Completion(CompletionArguments),
}

impl Command {
    /// Returns the logging options, or their defaults if the command has none.
    pub(crate) fn logging_options(&self) -> LogArgs {
        match self {
            Self::Apply(arguments) => arguments.log_args,
            Self::Delete(arguments) => arguments.log_args,
            Self::Service(arguments) => arguments.log_args,
            Self::Repair(arguments) => arguments.log_args,
            Self::Scale(arguments) => arguments.log_args,
            Self::Replace(arguments) => arguments.log_args,
            Self::Abort(arguments) => arguments.log_args,
            Self::Gateway(GatewayCommand::Resize(arguments)) => arguments.log_args,
            _ => LogArgs::default(),
        }
    }
}

#[derive(Args, Debug)]
#[command(mut_group("DeployedMachineArgs", |group| group.requires("from_deployed")))]
pub(crate) struct InitArguments {
    /// Kind of document. `profile` is a Palette cluster profile, not a login profile
    pub(crate) kind: DocumentKind,
    /// Name of the cluster, gateway, machine pools or profile [default: edge-lab, maas-gateway, lab or base]
    pub(crate) name: Option<String>,
    /// File to create, or `-` for standard output [default: KIND.yaml]
    #[arg(long, value_name = "FILE")]
    pub(crate) write: Option<PathBuf>,
    /// Machine pools: describe machines that are already deployed, so that you can adopt them
    #[arg(long)]
    pub(crate) from_deployed: bool,
    #[command(flatten)]
    pub(crate) filters: DeployedMachineArgs,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum DocumentKind {
    Cluster,
    Gateway,
    #[value(alias = "pool")]
    Pools,
    #[value(alias = "cluster-profile")]
    Profile,
}

#[derive(Args, Debug)]
pub(crate) struct ManifestsArguments {
    /// Cluster document (`-` for standard input), or the name of a Palette cluster
    #[arg(value_name = "FILE|CLUSTER")]
    pub(crate) file: PathBuf,
    /// Existing Kubernetes namespace to put the objects in
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    pub(crate) namespace: Option<String>,
    /// Copy unchanged values from the manifests that are in use, to avoid replacing machines unnecessarily
    #[arg(long, value_name = "FILE")]
    pub(crate) earlier: Option<PathBuf>,
    /// Check the cluster's prerequisites in MAAS first, and print no manifests if a check fails
    #[arg(long)]
    pub(crate) check: bool,
    /// Convert the manifests in FILE to a cluster document instead
    #[arg(long, conflicts_with_all = ["namespace", "earlier", "check"])]
    pub(crate) read: bool,
}

#[derive(Debug, Subcommand)]
pub(crate) enum GatewayCommand {
    /// Create a gateway document interactively
    ///
    /// Prompts for the same settings as Palette's installer, with choices from MAAS. To write a document without
    /// prompts, run `palette-maas init gateway`.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas gateway init --write gateway.yaml")]
    Init {
        /// File to create
        #[arg(long, value_name = "FILE", default_value = "gateway.yaml")]
        write: PathBuf,
    },
    /// List the gateways and their status
    #[command(aliases = ["list", "ls"])]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas gateway status\n  \
        palette-maas gateway status --watch")]
    Status {
        /// Print each change as it happens, until you press Ctrl-C
        #[arg(short, long)]
        watch: bool,
    },
    /// Grow a gateway from one node to three
    ///
    /// Changes only the size, and waits until the new nodes are ready. A gateway cannot shrink.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas gateway resize lab-gateway 3")]
    Resize(ResizeArguments),
    /// Install the available updates for a gateway
    ///
    /// Palette may replace the gateway's nodes during the upgrade. The gateway keeps its ranges and its proxy.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas gateway upgrade maas-gateway")]
    Upgrade(UpgradeArguments),
    /// Delete a gateway and release its machines
    ///
    /// If Palette has not begun to release the machines after 15 minutes, the command deletes the gateway, lists the
    /// machines as leftovers and exits with status 1.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas gateway delete maas-gateway")]
    Delete {
        /// Name or UID of the gateway
        name: String,
        /// Skip the confirmation prompt
        #[arg(short, long)]
        yes: bool,
        #[command(flatten)]
        wait: TimeoutArgs,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum PoolsCommand {
    /// List the machine pools and their status
    #[command(aliases = ["ls", "status"])]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools list\n  \
        palette-maas pools list --watch")]
    List {
        /// Print each change as it happens, until you press Ctrl-C
        #[arg(short, long)]
        watch: bool,
    },
    /// Add deployed machines to a pool without redeploying them
    ///
    /// Requires the API key of the machines' owner, who must be a MAAS administrator. To resume an interrupted run, run
    /// the same command again.
    #[command(alias = "import")]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools adopt pools.yaml --pool storage node01 node02 --dry-run\n  \
        palette-maas pools adopt pools.yaml --pool storage --tag storage")]
    Adopt(AdoptArguments),
    /// Stop managing machines, and leave them running
    ///
    /// The next `apply` allocates replacements, unless you lower the pool's `size`.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools disown lab node02")]
    Disown(DisownArguments),
    /// Mark a machine for replacement by the next `apply`
    ///
    /// The pools do not allocate the machine again for a week, unless you run `palette-maas pools readmit`.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools remove lab node09\n  \
        palette-maas apply pools.yaml")]
    Remove {
        /// Name of the machine pools, or their document
        #[arg(value_name = "NAME|FILE")]
        name: String,
        /// Hostname or system ID of the machine
        machine: String,
    },
    /// Allow a removed or failed machine to be used again
    ///
    /// Also cancels a removal that has not been applied yet.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools readmit lab node09")]
    Readmit {
        /// Name of the machine pools, or their document
        #[arg(value_name = "NAME|FILE")]
        name: String,
        /// Hostname or system ID of the machine
        machine: String,
    },
    /// Resize a machine pool without editing its document
    ///
    /// The size must be between the pool's `min_size` and `max_size`. It takes effect at the next `apply`, or within a
    /// minute if `apply --watch` is running.
    #[command(override_usage = "palette-maas pools scale [OPTIONS] <NAME|FILE> [POOL] <SIZE>")]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools scale lab 5\n  \
        palette-maas pools scale lab --pool workers --replicas 5")]
    Scale {
        /// Name of the machine pools, or their document
        #[arg(value_name = "NAME|FILE")]
        name: String,
        #[command(flatten)]
        size: PoolSizeArgs,
        /// Has no effect; accepted because `scale` has it
        #[arg(short, long, hide = true)]
        yes: bool,
    },
    /// Put machines into maintenance mode, or take them out
    ///
    /// palette-maas does not allocate, replace or release a machine in maintenance mode. Requires a MAAS admin API key.
    /// With access to the management cluster, Cluster API also stops powering the machine on and replacing it.
    #[command(
        override_usage = "palette-maas pools maintenance [OPTIONS] <MACHINE|--zone NAME|--tag NAME>"
    )]
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools maintenance node09\n  \
        palette-maas pools maintenance --zone zone-a\n  \
        palette-maas pools maintenance --zone zone-a --end")]
    Maintenance(MaintenanceArguments),
    /// Stop updates, restarts and repairs of machine pools
    ///
    /// A run in progress returns its machines to service, and then stops. `delete` still works.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools pause lab")]
    Pause {
        /// Name of the machine pools, or their document
        #[arg(value_name = "NAME|FILE")]
        name: String,
    },
    /// Resume paused pools or a suspended rolling update
    ///
    /// A rolling update is suspended when its new machines fail.
    #[command(after_help = "\
        Examples:\n  \
        palette-maas pools resume lab")]
    Resume {
        /// Name of the machine pools, or their document
        #[arg(value_name = "NAME|FILE")]
        name: String,
    },
}

#[derive(Args, Debug)]
pub(crate) struct MaintenanceArguments {
    #[command(flatten)]
    pub(crate) machines: MachineSelector,
    /// Take the machines out of maintenance mode
    #[arg(long)]
    pub(crate) end: bool,
    #[command(flatten)]
    pub(crate) backend: BackendArgs,
}

#[derive(Args, Debug)]
#[group(required = true, multiple = false)]
pub(crate) struct MachineSelector {
    /// Hostname or system ID of one machine
    pub(crate) machine: Option<String>,
    /// Select all machines in this availability zone
    #[arg(long, value_name = "NAME")]
    pub(crate) zone: Option<String>,
    /// Select all machines with this tag
    #[arg(long, value_name = "NAME")]
    pub(crate) tag: Option<String>,
}
