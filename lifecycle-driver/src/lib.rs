//! Applies documents to MAAS and Palette: reads the current state, gets a plan from the engine, runs it and reports
//! progress.
//!
//! ```no_run
//! # mod palette_maas { pub(crate) use {lifecycle_driver as driver, maas_client as maas, palette_client as palette}; }
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! use palette_maas::driver::{ApplyOptions, ClusterFile, Driver};
//! use palette_maas::{maas, palette};
//!
//! let driver = Driver::new(maas::Client::from_env()?, palette::Client::from_env()?);
//! let cluster = ClusterFile::read("cluster.yaml")?;
//! println!("{}", driver.preview(&cluster).await?);
//! let mut operation = driver.apply(&cluster, &ApplyOptions::new());
//! while let Some(event) = operation.next().await {
//!     println!("{event}");
//! }
//! println!("{}", operation.await?);
//! # Ok(())
//! # }
//! ```
//!
//! Use [`pools::PoolDriver`] for machine pools without Palette, and [`ClusterApiDriver`] for clusters that Cluster API
//! manages.

mod agreement;
pub mod any;
mod apply;
mod approval;
mod backend;
mod changes;
mod cluster_api;
mod cluster_manager;
mod compare;
mod created;
mod delete;
mod difference;
mod differing;
#[doc(hidden)]
pub mod doctor;
pub mod document;
mod drain_rule;
mod edits;
mod event;
mod facts;
mod follow;
mod holder;
mod kubernetes;
mod late;
mod look;
mod loss_limit;
mod machine_failures;
mod maintenance;
pub mod manifests;
mod operation;
mod palette;
pub mod plain;
pub mod pools;
mod preflight;
mod preview;
mod preview_text;
mod problem;
mod progress;
mod steps;
pub mod stored_file;
mod taken_machines;
mod tolerated;
mod turnover;
mod until;
mod update_plan;
mod watch_options;
mod world;
mod written;

pub use self::cluster_api::{ClusterApiDriver, ManagementCluster};
pub use agreement::{Agreement, Lost, PLAN_CHANGED, Place, Purpose};
pub use apply::{APPROVAL_NEEDED, AppliedCluster, ApplyOptions};
pub use changes::Change;
pub use compare::{Comparison, Figures};
pub use created::{Created, Resource, ResourceKind};
pub use delete::{DeletedCluster, DeletionPreview, Leftover};
pub use difference::{Difference, Figure};
pub use document::ClusterFile;
pub use edits::{EDITS, Edit};
pub use event::{Event, EventKind};
pub use facts::guests::VM_HOST_IN_USE;
pub use holder::Holder;
pub use look::{ConditionSeen, Look, MachineSeen, NodeSeen};
pub use loss_limit::TOO_MANY_LOST;
pub use maintenance::IN_MAINTENANCE;
pub use operation::{Operation, Remainder};
pub use palette::gateway;
pub use palette::{CreatedCluster, Driver, UpdateOptions, UpdatePreview, UpdatedCluster};
pub use pools::{PoolDriver, PoolsFile};
pub use preflight::{Check, CheckName, CheckOutcome, Preflight};
pub use preview::{ClusterPreview, Unfinished};
pub use problem::Problem;
pub use watch_options::WatchOptions;
pub use written::DocumentRef;

// Former names, which existing code may still use.
#[doc(hidden)]
pub use {DocumentRef as Written, Remainder as Left};
