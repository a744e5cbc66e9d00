//! The clap definitions of the top-level command. Doc comments on clap types become `--help` text.

use std::path::PathBuf;

use clap::builder::NonEmptyStringValueParser;
use clap::{Args, Parser, Subcommand, ValueEnum};

use crate::commands::ansible_inventory::InventoryArguments;
use crate::commands::apply::ApplyArguments;
use crate::commands::completion::CompletionArguments;
use crate::commands::delete::DeleteArguments;
use crate::commands::plan::{CheckArguments, PlanArguments};
use crate::commands::region_snapshot::TwinCommand;
use crate::commands::repair::RepairArguments;
use crate::commands::scale::ScaleArguments;
use crate::commands::service_machines::ServiceArguments;
use crate::commands::simulate::SimulateArguments;
use crate::commands::status::StatusArguments;
use crate::context::driver_selection::BackendArgs;
use crate::output::format::OutputArgs;
use crate::output::progress::LogArgs;

/// Kubernetes on bare metal: clusters of Spectro Cloud Palette on machines of Canonical MAAS.
///
/// Servers are those of the variables MAAS_URL, MAAS_API_KEY, PALETTE_URL, PALETTE_API_KEY and PALETTE_PROJECT, or those that `login` has stored.
#[derive(Debug, Parser)]
#[command(
    name = "palette-maas",
    version,
    arg_required_else_help = true,
    after_help = "To try it on simulated servers:\n  \
                  eval \"$(palette-maas simulate --background --speed 1000)\"\n  \
                  palette-maas init cluster edge-lab\n  \
                  palette-maas apply cluster.yaml\n\n\
                  Exit codes: 0 done, 1 failed or wrong usage, 130 stopped by Ctrl-C."
)]
pub(crate) struct Arguments {
    #[command(flatten)]
    pub(crate) global_args: GlobalArgs,
    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct GlobalArgs {
    /// Servers that `login` has stored under this name
    #[arg(
        long,
        global = true,
        env = "PALETTE_MAAS_PROFILE",
        hide_env_values = true,
        value_name = "NAME",
        value_parser = NonEmptyStringValueParser::new()
    )]
    pub(crate) profile: Option<String>,
    #[command(flatten)]
    pub(crate) output_args: OutputArgs,
}

impl GlobalArgs {
    /// Applies the global options that were given after an API command. They take precedence.
    pub(crate) fn override_with_subcommand_args(&mut self, call: &Self) {
        let (output_args, overrides) = (&mut self.output_args, call.output_args.clone());
        output_args.output = overrides.output.or(output_args.output.take());
        output_args.sort_by = overrides.sort_by.or(output_args.sort_by.take());
        output_args.no_headers |= overrides.no_headers;
        output_args.show_secrets |= overrides.show_secrets;
        self.profile = call.profile.clone().or(self.profile.take());
    }
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Write a commented document to begin with
    #[command(after_help = "Example: palette-maas init cluster edge-lab")]
    Init(InitArguments),
    /// Check all that a document needs, and change nothing
    #[command(
        alias = "validate",
        after_help = "Example: palette-maas check cluster.yaml"
    )]
    Check(CheckArguments),
    /// Show what `apply` would do, node by node
    #[command(aliases = ["diff", "preview"], after_help = "Example: palette-maas plan cluster.yaml -o html > plan.html\n\nExit codes: 0 possible, 1 not possible; with --detailed-exitcode 0 nothing to do, 2 something to do."
    )]
    Plan(PlanArguments),
    /// Create what a document describes, make it as described, or go on after an interruption
    #[command(after_help = "Example: palette-maas apply cluster.yaml --yes")]
    Apply(ApplyArguments),
    /// Show all clusters, or the nodes of one, or the machines of pools
    #[command(after_help = "Example: palette-maas status edge-lab")]
    Status(StatusArguments),
    /// Write the document of a running cluster, or of machine pools
    #[command(after_help = "Example: palette-maas describe edge-lab > cluster.yaml")]
    Describe {
        /// The cluster or the machine pools, also by a document of them
        #[arg(value_parser = NonEmptyStringValueParser::new())]
        name: String,
        #[command(flatten)]
        backend: BackendArgs,
    },
    /// Write a cluster as manifests for Cluster API, which needs no Palette
    #[command(
        after_help = "Example: palette-maas manifests cluster.yaml | kubectl apply -f -\n\n\
                      Asks no server, except with --check. Warnings go to standard error."
    )]
    Manifests(ManifestsArguments),
    /// Write the kubeconfig of an administrator
    #[command(
        after_help = "Example: palette-maas kubeconfig edge-lab > edge-lab.kubeconfig\n\nWhoever has it is the cluster's administrator."
    )]
    Kubeconfig {
        /// The cluster, or its document
        #[arg(value_parser = NonEmptyStringValueParser::new())]
        name: String,
        /// Write it into this file, which only you can read
        #[arg(long, alias = "file", value_name = "FILE")]
        write: Option<PathBuf>,
        #[command(flatten)]
        backend: BackendArgs,
    },
    /// Give a worker pool of a cluster another size
    #[command(after_help = "Example: palette-maas scale edge-lab workers 5")]
    Scale(ScaleArguments),
    /// Delete clusters, gateways or pools, and give their machines back
    #[command(
        alias = "destroy",
        after_help = "Example: palette-maas delete edge-lab"
    )]
    Delete(DeleteArguments),
    /// Private cloud gateways, through which Palette reaches MAAS
    #[command(
        subcommand,
        after_help = "Example: palette-maas gateway init && palette-maas apply gateway.yaml"
    )]
    Gateway(GatewayCommand),
    /// Pools of machines: list them, let a machine leave, have some left alone, pause
    #[command(
        subcommand,
        alias = "pool",
        after_help = "Example: palette-maas pools remove lab node09 && palette-maas apply pools.yaml"
    )]
    Pools(PoolsCommand),
    /// Restart or test the servers of machine pools in turns, while the others carry on
    #[command(
        after_help = "Example: palette-maas service pools.yaml --test smartctl-validate --between 10m"
    )]
    Service(ServiceArguments),
    /// Bring servers back that do not answer: restart them, cut their power, test them, or replace them, as their document allows it
    #[command(after_help = "Example: palette-maas repair pools.yaml --watch")]
    Repair(RepairArguments),
    /// Any call of MAAS
    #[command(
        disable_help_flag = true,
        after_help = "Example: palette-maas maas machines list --status Ready"
    )]
    Maas {
        #[arg(
            trailing_var_arg = true,
            allow_hyphen_values = true,
            value_name = "RESOURCE CALL"
        )]
        words: Vec<std::ffi::OsString>,
    },
    /// Any call of Palette
    #[command(
        disable_help_flag = true,
        after_help = "Example: palette-maas palette clusters list"
    )]
    Palette {
        #[arg(
            trailing_var_arg = true,
            allow_hyphen_values = true,
            value_name = "RESOURCE CALL"
        )]
        words: Vec<std::ffi::OsString>,
    },
    /// Deployed machines as an inventory for Ansible
    #[command(
        after_help = "Example: printf '#!/bin/sh\\nexec palette-maas inventory \"$@\"\\n' > machines.sh; chmod +x machines.sh\n         \
                      ansible -i machines.sh zone_default -m ping"
    )]
    Inventory(InventoryArguments),
    /// Start simulated servers, to try everything without a data centre
    #[command(after_help = "Example: eval \"$(palette-maas simulate --background --speed 1000)\"")]
    Simulate(SimulateArguments),
    /// Save your MAAS region without secrets, to try changes on a simulated one like it
    #[command(
        subcommand,
        after_help = "Example: palette-maas twin save region.json && eval \"$(palette-maas simulate --background --like region.json)\""
    )]
    Twin(TwinCommand),
    /// Ask your servers whether they answer as this program expects, and change nothing
    #[command(
        after_help = "Example: palette-maas doctor\n\nAsks MAAS, Palette or both, whatever is named. Exit codes: 0 all is as expected, 1 it is not."
    )]
    Doctor,
    /// Store addresses and keys of servers, after a look whether they work
    #[command(
        after_help = "Example: palette-maas login --profile lab\n\nWhat the variables MAAS_URL, MAAS_API_KEY, PALETTE_URL, PALETTE_API_KEY and PALETTE_PROJECT say is not asked for."
    )]
    Login,
    /// List the servers that `login` has stored
    #[command(
        visible_alias = "profile",
        alias = "contexts",
        after_help = "Example: palette-maas profiles"
    )]
    Profiles {
        /// The only thing that there is to do with them here
        #[arg(hide = true, value_parser = ["list", "ls"])]
        list: Option<String>,
    },
    /// Forget stored servers
    #[command(after_help = "Example: palette-maas logout --profile lab")]
    Logout,
    /// Write what a shell needs to complete commands, options and names
    #[command(
        after_help = "Examples: eval \"$(palette-maas completion bash)\"\n          eval \"$(palette-maas completion zsh)\"\n          palette-maas completion fish | source"
    )]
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
            _ => LogArgs::default(),
        }
    }
}

#[derive(Args, Debug)]
pub(crate) struct InitArguments {
    /// What the document describes
    pub(crate) kind: DocumentKind,
    /// Its name [default: edge-lab, maas-gateway or lab]
    pub(crate) name: Option<String>,
    /// Where it is written; `-` for standard output [default: cluster.yaml, gateway.yaml or pools.yaml]
    #[arg(long, value_name = "FILE")]
    pub(crate) write: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum DocumentKind {
    Cluster,
    Gateway,
    #[value(alias = "pool")]
    Pools,
}

#[derive(Args, Debug)]
pub(crate) struct ManifestsArguments {
    /// The document of a cluster, or the name of one in Palette; `-` reads standard input
    pub(crate) file: PathBuf,
    /// The namespace of all objects, which has to exist
    #[arg(long, value_name = "NAME", value_parser = NonEmptyStringValueParser::new())]
    pub(crate) namespace: Option<String>,
    /// The manifests that are in use: what means the same stays as it is there, and no machine is replaced for another spelling
    #[arg(long, value_name = "MANIFESTS")]
    pub(crate) earlier: Option<PathBuf>,
    /// Ask MAAS first whether it has what they need; write nothing if it has not
    #[arg(long)]
    pub(crate) check: bool,
    /// The other way round: FILE has manifests, and the document of their cluster is written
    #[arg(long, conflicts_with_all = ["namespace", "earlier", "check"])]
    pub(crate) read: bool,
}

#[derive(Debug, Subcommand)]
pub(crate) enum GatewayCommand {
    /// Ask what Palette's installer asks, with what MAAS has to offer, and write the document
    #[command(after_help = "Example: palette-maas gateway init --write gateway.yaml")]
    Init {
        /// Where the document is written
        #[arg(long, value_name = "FILE", default_value = "gateway.yaml")]
        write: PathBuf,
    },
    /// Show all gateways
    #[command(aliases = ["list", "ls"], after_help = "Example: palette-maas gateway status")]
    Status {
        /// Write a line for each change as it happens, until Ctrl-C
        #[arg(short, long)]
        watch: bool,
    },
    /// Install the updates that Palette has for a gateway
    #[command(after_help = "Example: palette-maas gateway upgrade maas-gateway")]
    Upgrade {
        /// The gateway
        name: String,
        /// Do not ask first
        #[arg(short, long)]
        yes: bool,
    },
    /// Delete a gateway and give its machines back
    #[command(after_help = "Example: palette-maas gateway delete maas-gateway")]
    Delete {
        /// The gateway
        name: String,
        /// Do not ask first
        #[arg(short, long)]
        yes: bool,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum PoolsCommand {
    /// Show all pools that machines of MAAS belong to
    #[command(aliases = ["ls", "status"], after_help = "Example: palette-maas pools list")]
    List {
        /// Write a line for each change as it happens, until Ctrl-C
        #[arg(short, long)]
        watch: bool,
    },
    /// Have a machine leave: the next `apply` gets another one in its place
    #[command(after_help = "Example: palette-maas pools remove lab node09")]
    Remove {
        /// The name of the pools, or their document
        name: String,
        /// The machine, by its host name or system id
        machine: String,
    },
    /// Let pools take a machine again that was removed, or that they avoid because it has failed
    #[command(after_help = "Example: palette-maas pools readmit lab node09")]
    Readmit {
        /// The name of the pools, or their document
        name: String,
        /// The machine, by its host name or system id
        machine: String,
    },
    /// Give a pool another size without its document, within `min_size` and `max_size` that this sets
    #[command(
        after_help = "Example: palette-maas pools scale lab 5\n         palette-maas pools scale lab workers 5"
    )]
    Scale {
        /// The name of the pools, or their document
        name: String,
        /// The pool, which can be left out where only one can be scaled, and the number of its machines
        #[arg(value_name = "POOL SIZE", num_args = 1..=2, required = true)]
        wanted: Vec<String>,
        /// Nothing is asked here; `scale` of a cluster takes it
        #[arg(short, long, hide = true)]
        yes: bool,
    },
    /// Have machines left alone: neither replaced nor given back nor taken
    #[command(
        after_help = "Example: palette-maas pools maintenance --zone zone-a\n         palette-maas pools maintenance --zone zone-a --end"
    )]
    Maintenance(MaintenanceArguments),
    /// Have nobody change anything of these pools until they are resumed
    #[command(after_help = "Example: palette-maas pools pause lab")]
    Pause {
        /// The name of the pools, or their document
        name: String,
    },
    /// End a pause, or try a rollout again that was suspended because its machines failed
    #[command(after_help = "Example: palette-maas pools resume lab")]
    Resume {
        /// The name of the pools, or their document
        name: String,
    },
}

#[derive(Args, Debug)]
pub(crate) struct MaintenanceArguments {
    #[command(flatten)]
    pub(crate) machines: MachineSelector,
    /// End their maintenance
    #[arg(long)]
    pub(crate) end: bool,
}

#[derive(Args, Debug)]
#[group(required = true, multiple = false)]
pub(crate) struct MachineSelector {
    /// One machine, by its host name or system id
    pub(crate) machine: Option<String>,
    /// All machines of a zone
    #[arg(long, value_name = "NAME")]
    pub(crate) zone: Option<String>,
    /// All machines with a tag
    #[arg(long, value_name = "NAME")]
    pub(crate) tag: Option<String>,
}
