//! What [`AnyDriver`](super::AnyDriver) needs of a back end, and how each of the three provides it.

#![allow(private_interfaces, reason = "only this crate calls those methods")]

use async_trait::async_trait;
use lifecycle_core::{MachineSet, ManagedBy, spec};
use maas_client::Client;
use palette_client::Kubeconfig;
use sdk_transport::{Error, Suggestion, message};

use super::document::{AnyDocument, Described};
use super::preview_and_outcome::{AnyOutcome, AnyPreview};
use crate::gate::{Assessment, Consent};
use crate::manifests::with_addons;
use crate::pools::ServiceTargets;
use crate::run_context::RunContext;
use crate::{
    AppliedCluster, ClusterApiDriver, ClusterDocument, ClusterPreview, DeletionPreview, Driver,
    MachineHolders, Operation, PoolDriver, Preflight, ReplaceOptions, ReplacedNodes, Status,
};

/// The methods have the meaning of those of the typed drivers. A document must be one that the back end manages.
#[doc(hidden)]
#[async_trait]
pub trait BackEnd: Send + Sync {
    fn back_end(&self) -> ManagedBy;

    fn run(&self) -> &RunContext;

    fn run_mut(&mut self) -> &mut RunContext;

    /// Returns `None` if MAAS is unknown.
    fn maas(&self) -> Option<&Client>;

    /// Makes the driver use the responses that its forecast has.
    fn share_responses(&mut self);

    /// Returns what the options of the run allow with this back end.
    fn consent(&self) -> Consent;

    /// Errors from the servers are returned as findings.
    async fn check(&self, document: &AnyDocument) -> Result<Preflight, Error>;

    /// Returns the preview, and the proposal with which applying the document would ask the gate.
    async fn assess(&self, document: &AnyDocument) -> Result<Assessment<AnyPreview>, Error>;

    fn start_document(&self, document: &AnyDocument) -> Result<Operation<AnyOutcome>, Error>;

    async fn plan_deletion(&self, target: Target<'_>) -> Result<DeletionPreview, Error>;

    fn start_deletion(&self, target: Target<'_>) -> Result<Operation<AnyOutcome>, Error>;

    fn start_following(&self, target: Target<'_>) -> Operation<()>;

    fn find_service_targets(&self, target: Target<'_>) -> Result<ServiceTargets, Error>;

    async fn status(&self, name: &str) -> Result<Status, Error>;

    async fn machine_holders(&self) -> Result<MachineHolders, Error>;

    async fn begin_maintenance(&self, machines: &MachineSet) -> Result<Vec<String>, Error>;

    async fn end_maintenance(&self, machines: &MachineSet) -> Result<Vec<String>, Error>;

    async fn describe(&self, _cluster: &str) -> Result<spec::ClusterDocument, Error> {
        Err(only_for_clusters())
    }

    async fn kubeconfig(&self, _cluster: &str) -> Result<Kubeconfig, Error> {
        Err(only_for_clusters())
    }

    async fn preview_scale(
        &self,
        _cluster: &str,
        _pool: Option<&str>,
        _size: u32,
    ) -> Result<ClusterPreview, Error> {
        Err(only_for_clusters())
    }

    fn scale(
        &self,
        _cluster: &str,
        _pool: Option<&str>,
        _size: u32,
    ) -> Result<Operation<AppliedCluster>, Error> {
        Err(only_for_clusters())
    }

    async fn preview_replace(
        &self,
        cluster: &str,
        _options: &ReplaceOptions,
    ) -> Result<ClusterPreview, Error> {
        Err(cannot_replace(cluster))
    }

    fn replace(
        &self,
        cluster: &str,
        _options: &ReplaceOptions,
    ) -> Result<Operation<ReplacedNodes>, Error> {
        Err(cannot_replace(cluster))
    }

    fn abort(&self, _cluster: &str) -> Result<Operation<AnyOutcome>, Error> {
        Err(only_for_clusters())
    }
}

/// The name of an existing resource, and its document if the caller has one.
pub(crate) type Target<'a> = (&'a str, Option<&'a AnyDocument>);

/// Implements the trait. The methods that only call those of the driver are the same for all, or for all clusters.
macro_rules! back_end {
    (clusters $driver:ty { $($own:tt)* }) => {
        back_end!($driver {
            $($own)*

            async fn describe(&self, cluster: &str) -> Result<spec::ClusterDocument, Error> {
                self.describe(cluster).await
            }

            async fn kubeconfig(&self, cluster: &str) -> Result<Kubeconfig, Error> {
                self.kubeconfig(cluster).await
            }

            async fn preview_scale(&self, cluster: &str, pool: Option<&str>, size: u32) -> Result<ClusterPreview, Error> {
                self.preview_scale(cluster, pool, size).await
            }

            fn scale(&self, cluster: &str, pool: Option<&str>, size: u32) -> Result<Operation<AppliedCluster>, Error> {
                Ok(self.scale(cluster, pool, size))
            }

            async fn preview_replace(&self, cluster: &str, options: &ReplaceOptions) -> Result<ClusterPreview, Error> {
                self.preview_replace(cluster, options).await
            }

            fn replace(&self, cluster: &str, options: &ReplaceOptions) -> Result<Operation<ReplacedNodes>, Error> {
                Ok(self.replace(cluster, options))
            }

            fn abort(&self, cluster: &str) -> Result<Operation<AnyOutcome>, Error> {
                Ok(to_any(self.abort(cluster)))
            }
        });
    };
    ($driver:ty { $($own:tt)* }) => {
        #[async_trait]
        impl BackEnd for $driver {
            $($own)*

            fn run(&self) -> &RunContext {
                &self.context
            }

            fn run_mut(&mut self) -> &mut RunContext {
                &mut self.context
            }

            async fn status(&self, name: &str) -> Result<Status, Error> {
                self.status(name).await
            }

            async fn machine_holders(&self) -> Result<MachineHolders, Error> {
                self.machine_holders().await
            }

            async fn begin_maintenance(&self, machines: &MachineSet) -> Result<Vec<String>, Error> {
                self.begin_maintenance(machines).await
            }

            async fn end_maintenance(&self, machines: &MachineSet) -> Result<Vec<String>, Error> {
                self.end_maintenance(machines).await
            }
        }
    };
}

back_end!(clusters Driver {
    fn back_end(&self) -> ManagedBy {
        ManagedBy::Palette
    }

    fn maas(&self) -> Option<&Client> {
        self.context.maas.client()
    }

    fn share_responses(&mut self) {
        self.context = self.context.reading_once();
    }

    fn consent(&self) -> Consent {
        self.context.consent
    }

    async fn check(&self, document: &AnyDocument) -> Result<Preflight, Error> {
        Ok(match &document.described {
            Described::Gateway(gateway) => self.check_gateway(gateway, &document.positions).await,
            Described::Profile(_) => self.check_profile(&document.profile()?).await,
            _ => self.check(&document.cluster()?).await,
        })
    }

    async fn assess(&self, document: &AnyDocument) -> Result<Assessment<AnyPreview>, Error> {
        Ok(match &document.described {
            Described::Gateway(gateway) => self.assess_gateway(gateway, &document.positions).await?.map_preview(),
            Described::Profile(_) => self.assess_profile(&document.profile()?).await?.map_preview(),
            _ => self.assess_cluster((&document.cluster()?).into()).await?.map_preview(),
        })
    }

    fn start_document(&self, document: &AnyDocument) -> Result<Operation<AnyOutcome>, Error> {
        Ok(match &document.described {
            Described::Gateway(gateway) => to_any(self.apply_gateway(gateway, &document.positions)),
            Described::Profile(_) => to_any(self.apply_profile(&document.profile()?)),
            _ => to_any(self.apply_cluster((&document.cluster()?).into())),
        })
    }

    async fn plan_deletion(&self, (name, document): Target<'_>) -> Result<DeletionPreview, Error> {
        match document {
            _ if is_gateway(document) => self.preview_delete_gateway(name).await,
            Some(profile) if profile.is_profile() => self.preview_delete_profile(&profile.profile()?).await,
            _ => self.preview_delete(name).await,
        }
    }

    fn start_deletion(&self, (name, document): Target<'_>) -> Result<Operation<AnyOutcome>, Error> {
        Ok(match document {
            _ if is_gateway(document) => to_any(self.delete_gateway(name)),
            Some(profile) if profile.is_profile() => to_any(self.delete_profile(&profile.profile()?)),
            _ => to_any(self.delete(name)),
        })
    }

    fn start_following(&self, (name, document): Target<'_>) -> Operation<()> {
        if is_gateway(document) { self.follow_gateway(name) } else { self.follow(name) }
    }

    fn find_service_targets(&self, (name, document): Target<'_>) -> Result<ServiceTargets, Error> {
        let (kind, reason) = match document {
            _ if is_gateway(document) => ("gateway", "it has only control plane nodes"),
            Some(profile) if profile.is_profile() => ("cluster profile", "it has no machines"),
            _ => return Ok(self.workers(name)),
        };
        Err(Error::invalid_input(format!("cannot service or repair {kind} \"{name}\": {reason}")))
    }
});

back_end!(clusters ClusterApiDriver {
    fn back_end(&self) -> ManagedBy {
        ManagedBy::ClusterApi
    }

    fn maas(&self) -> Option<&Client> {
        Some(&self.context.maas)
    }

    fn share_responses(&mut self) {
        self.context.maas = with_shared_responses(&self.context.maas, &self.context);
    }

    fn consent(&self) -> Consent {
        self.context.consent.without_waiting()
    }

    async fn check(&self, document: &AnyDocument) -> Result<Preflight, Error> {
        Ok(self.check(&inline_addon_files(document)?).await)
    }

    async fn assess(&self, document: &AnyDocument) -> Result<Assessment<AnyPreview>, Error> {
        Ok(self.assess(&inline_addon_files(document)?).await?.map_preview())
    }

    fn start_document(&self, document: &AnyDocument) -> Result<Operation<AnyOutcome>, Error> {
        Ok(to_any(self.apply_cluster((&inline_addon_files(document)?).into())))
    }

    async fn plan_deletion(&self, (name, _): Target<'_>) -> Result<DeletionPreview, Error> {
        self.preview_delete(name).await
    }

    fn start_deletion(&self, (name, _): Target<'_>) -> Result<Operation<AnyOutcome>, Error> {
        Ok(to_any(self.delete(name)))
    }

    fn start_following(&self, (name, _): Target<'_>) -> Operation<()> {
        self.follow(name)
    }

    fn find_service_targets(&self, (name, _): Target<'_>) -> Result<ServiceTargets, Error> {
        Ok(self.workers(name))
    }
});

back_end!(PoolDriver {
    fn back_end(&self) -> ManagedBy {
        ManagedBy::Engine
    }

    fn maas(&self) -> Option<&Client> {
        Some(&self.context.maas)
    }

    fn share_responses(&mut self) {
        self.context.maas = with_shared_responses(&self.context.maas, &self.context);
    }

    fn consent(&self) -> Consent {
        Consent::NONE
    }

    async fn check(&self, document: &AnyDocument) -> Result<Preflight, Error> {
        Ok(self.check(&document.pools()?).await)
    }

    async fn assess(&self, document: &AnyDocument) -> Result<Assessment<AnyPreview>, Error> {
        Ok(self.assess(&document.pools()?).await?.map_preview())
    }

    fn start_document(&self, document: &AnyDocument) -> Result<Operation<AnyOutcome>, Error> {
        Ok(to_any(self.apply(&document.pools()?)))
    }

    async fn plan_deletion(&self, (name, document): Target<'_>) -> Result<DeletionPreview, Error> {
        let file = document.map(AnyDocument::pools).transpose()?;
        self.preview_delete(name, file.as_ref()).await
    }

    fn start_deletion(&self, (name, document): Target<'_>) -> Result<Operation<AnyOutcome>, Error> {
        Ok(to_any(match document {
            Some(document) => self.destroy(&document.pools()?),
            None => self.delete(name),
        }))
    }

    fn start_following(&self, (name, _): Target<'_>) -> Operation<()> {
        self.follow(name)
    }

    fn find_service_targets(&self, (name, document): Target<'_>) -> Result<ServiceTargets, Error> {
        let document = document.ok_or_else(|| {
            let message = format!("servicing or repairing machine pools \"{name}\" requires their document");
            Error::invalid_input(message).with_hint("pass the document instead of the name; it defines the ready checks")
        })?;
        Ok(self.service_targets(&document.pools()?))
    }
});

fn is_gateway(document: Option<&AnyDocument>) -> bool {
    document.is_some_and(|document| document.gateway().is_ok())
}

fn with_shared_responses(maas: &Client, run: &RunContext) -> Client {
    maas.with_read_cache(run.forecast.responses().unwrap_or_default())
}

fn only_for_clusters() -> Error {
    Error::invalid_input("this operation supports only clusters, not machine pools")
}

fn cannot_replace(name: &str) -> Error {
    let hint = message![
        "replace a pool's machine with ",
        Suggestion::call_on("driver", "remove")
    ];
    Error::invalid_input(format!(
        "\"{name}\" refers to machine pools, not to a cluster"
    ))
    .with_hint(hint)
}

fn to_any<T: Into<AnyOutcome> + 'static>(operation: Operation<T>) -> Operation<AnyOutcome> {
    operation.map(|outcome| Ok(outcome.into()))
}

pub(super) fn inline_addon_files(document: &AnyDocument) -> Result<ClusterDocument, Error> {
    let mut cluster = document.cluster()?;
    cluster.document = with_addons(&cluster, &document.file)?;
    Ok(cluster)
}
