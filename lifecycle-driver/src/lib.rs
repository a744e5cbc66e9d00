//! Carries lifecycle plans out: observes through the MAAS and Palette clients, asks the engine, acts, watches, reports.
//!
//! ```no_run
//! # async fn example() -> Result<(), Box<dyn std::error::Error>> {
//! use lifecycle_driver::{ApplyOptions, ClusterFile, Driver};
//!
//! let driver = Driver::new(maas_client::Client::from_env()?, palette_client::Client::from_env()?);
//! let cluster = ClusterFile::read("cluster.yaml")?;
//! println!("{}", driver.preview(&cluster).await?);
//! let mut work = driver.apply(&cluster, &ApplyOptions::new());
//! while let Some(event) = work.next().await {
//!     println!("{event}");
//! }
//! println!("{}", work.await?);
//! # Ok(())
//! # }
//! ```
//!
//! [`pools::PoolDriver`] does the same for machines without Palette, [`ClusterApiDriver`] for clusters through Cluster API.

mod agreement;
#[cfg(feature = "cluster-api-and-pools")]
pub mod any;
mod apply;
mod approval;
mod backend;
mod changes;
#[cfg(feature = "cluster-api-and-pools")]
mod cluster_api;
#[cfg(feature = "cluster-api-and-pools")]
mod cluster_manager;
mod compare;
mod created;
mod delete;
mod difference;
mod differing;
#[doc(hidden)]
pub mod doctor;
pub mod document;
#[cfg(feature = "cluster-api-and-pools")]
mod drain_rule;
mod edits;
mod event;
mod facts;
mod follow;
mod holder;
#[cfg(feature = "cluster-api-and-pools")]
mod kubernetes;
mod late;
mod look;
mod loss_limit;
mod machine_failures;
mod maintenance;
#[cfg(feature = "cluster-api-and-pools")]
pub mod manifests;
mod operation;
mod palette;
#[cfg(feature = "cluster-api-and-pools")]
pub mod plain;
#[cfg(feature = "cluster-api-and-pools")]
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

#[cfg(feature = "cluster-api-and-pools")]
pub use self::cluster_api::{ClusterApiDriver, ManagementCluster};
pub use agreement::{Agreement, Lost, PLAN_CHANGED, Place, Purpose, TOO_MANY_LOST};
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
pub use maintenance::IN_MAINTENANCE;
pub use operation::{Left, Operation};
pub use palette::gateway;
pub use palette::{CreatedCluster, Driver, UpdateOptions, UpdatePreview, UpdatedCluster};
#[cfg(feature = "cluster-api-and-pools")]
pub use pools::{PoolDriver, PoolsFile};
pub use preflight::{Check, CheckName, CheckOutcome, Preflight};
pub use preview::{ClusterPreview, Unfinished};
pub use problem::Problem;
pub use watch_options::WatchOptions;
pub use written::Written;
