//! Machines.

mod batch;
mod borrow;
mod calls;
mod composed;
mod deploy;
mod deployable;
mod diagnosis;
mod disk_layout;
mod ensure;
mod held;
pub(crate) mod hidden_disks;
mod keep_disks;
mod loan;
mod many;
mod model;
mod no_match;
mod options;
mod owner_mark;
mod parts;
mod power_address;
mod power_cycle;
mod power_references;
mod release_singly;
mod reserved;
mod status;
mod tracker;
mod user_data;
mod user_data_problems;
mod wait;
mod watch;

pub use calls::{MachineHandle, Machines};
pub use deploy::{AfterFailure, DeployAny, Deployment, Deployments};
pub use deployable::{DeployCheck, DeployFacts, DeployProblem};
pub use diagnosis::{Diagnosis, FailedScript};
pub use ensure::EnsureMachine;
pub use many::Outcome;
pub use model::{
    ConstraintMatches, DefaultGateways, Gateway, HardwareInfo, HugePages, Machine, NumaNode,
    PowerParameters,
};
pub(crate) use no_match::NoMatchCache;
pub use options::{
    AddChassisOptions, AllocateOptions, CloneOptions, CommissionOptions, CreateMachine,
    DeployOptions, MachineFilter, MachineUpdate, PowerOffOptions, PowerOnOptions, ReleaseOptions,
    StorageLayout, StorageLayoutOptions, TestOptions,
};
pub use power_address::matches_bmc_address;
pub(crate) use reserved::ReservedTagCache;
pub use reserved::{RESERVING_TAG, reserved_by};
pub use status::{NodeStatus, PowerState, ScriptStatus};
pub use user_data::UserData;
pub use user_data_problems::{user_data_error, user_data_problems, user_data_size_error};
pub(crate) use wait::SLOW_OPERATION_TIMEOUT;
pub(crate) use watch::WatchState;
pub use watch::{ChangeKind, MachineChange};
