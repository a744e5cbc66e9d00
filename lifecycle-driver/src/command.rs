//! The commands that a driver runs, and the terms in which their options are declared.

use sdk_transport::{Error, Suggestion, message};

macro_rules! commands {
    ($($command:ident: $action:literal, $description:literal;)*) => {
        /// An operation that changes something, for one kind of target.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Command {
            $(#[doc = $description] $command,)*
        }

        impl Command {
            /// Every command.
            pub const ALL: [Self; [$($action),*].len()] = [$(Self::$command),*];

            /// Returns its name in logs.
            pub(crate) const fn action(self) -> &'static str {
                match self {
                    $(Self::$command => $action,)*
                }
            }

            const fn describe(self) -> &'static str {
                match self {
                    $(Self::$command => $description,)*
                }
            }
        }
    };
}

commands! {
    ApplyCluster: "apply", "applying a cluster document";
    ApplyGateway: "apply", "applying a gateway document";
    ApplyProfile: "apply_profile", "applying a profile document";
    ApplyPools: "apply", "applying machine pools";
    ApplySet: "apply_set", "applying a set of documents";
    DeleteCluster: "delete", "deleting a cluster";
    DeleteGateway: "delete_gateway", "deleting a gateway";
    DeleteProfile: "delete_profile", "deleting a cluster profile";
    DeletePools: "delete", "deleting machine pools";
    DeleteSet: "delete_set", "deleting a set of documents";
    Abort: "delete", "aborting a cluster";
    ForceDelete: "delete", "force-deleting a cluster";
    Scale: "scale", "scaling a worker pool";
    Replace: "replace", "replacing nodes";
    ResizeGateway: "resize_gateway", "resizing a gateway";
    UpgradeGateway: "upgrade_gateway", "upgrading a gateway";
    ServiceCluster: "service", "servicing the workers of a cluster";
    ServicePools: "service", "servicing machine pools";
    RepairCluster: "repair", "repairing the workers of a cluster";
    RepairPools: "repair", "repairing machine pools";
    Reconcile: "reconcile", "reconciling machine pools";
}

impl Command {
    /// An option that is ignored could be a limit on which the caller relies.
    pub(crate) fn reject(self, option: &'static str) -> Error {
        let (option, command) = (Suggestion::Option(option), self.describe());
        Error::invalid_input(message![option, " has no effect on ", command]).with_hint("omit it")
    }
}

/// What the value of a parameter is. Each language derives its type and its default from that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// Default: false.
    Flag,
    /// A whole number. Default: 1.
    Count,
    /// Any text.
    Text,
    /// Text whose absence has consequences, so that JavaScript's `undefined` is rejected.
    Decision,
    /// The path of a file.
    Path,
    /// A list of names. Default: empty.
    Names,
    /// A list of names, where an empty one selects nothing. Default: no restriction.
    Selection,
    /// Like [`Self::Names`], or a single name.
    NameOrNames,
    /// Like [`Self::Selection`], or a single name.
    NameOrSelection,
    /// A list of [`Risk`](crate::Risk).
    Risks,
    /// A number or a percentage. A missing value is rejected, so that an unset variable cannot lift the limit.
    Limit,
    /// A saved plan, a preview, or the path of either. A missing value is rejected.
    Plan,
    /// A duration in whole seconds. Default: 0.
    Delay,
    /// An optional duration in whole seconds.
    Age,
    /// An optional duration.
    Timeout,
    /// The parameters of each testing script.
    ScriptParameters,
    /// Values by name.
    Mapping,
    /// A repair policy.
    RepairPolicy,
    /// A list of [`Resource`](crate::Resource).
    Resources,
    /// A function that receives a machine.
    Hook,
}

/// How a parameter is passed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// By position, and always.
    Positional,
    /// By position or by name, if at all.
    Optional,
    /// By name, and always.
    Required,
    /// By name, if at all.
    Named,
}

/// A parameter of a driver method.
#[derive(Debug)]
pub struct Parameter {
    /// The name in Rust and Python.
    pub name: &'static str,
    /// The documentation, in Markdown.
    pub doc: &'static str,
    /// The kind of value.
    pub form: Form,
    /// How it is passed.
    pub place: Place,
}

/// A field of [`RunOptions`](crate::RunOptions), and the calls on which it has an effect.
#[derive(Debug)]
pub struct RunOption {
    /// Its name, documentation and form.
    pub parameter: Parameter,
    /// The commands that take it.
    pub runs: &'static [Command],
    /// The commands whose preview takes it.
    pub previews: &'static [Command],
    /// The commands whose check takes it.
    pub checks: &'static [Command],
}
