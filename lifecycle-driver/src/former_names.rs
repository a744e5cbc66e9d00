//! The former names of methods, which existing code may still call. They are hidden from the reference.

use futures_util::future::BoxFuture;
use lifecycle_core::spec::GatewayDocument;
use lifecycle_core::{Pct, Plan};
use sdk_transport::{Error, Secret};

use crate::any::AnyDriver;
use crate::gateway::{GatewayQuestion, Reply};
use crate::pools::{HookReplies, PoolsFile, PoolsSource, ReleasedPools, ServiceTargets};
use crate::{ClusterApiDriver, Driver, Operation, PoolDriver, Remainder, SavedPlan};

macro_rules! agreed {
    ($($driver:ty),*) => {$(
        impl $driver {
            #[doc(hidden)]
            #[must_use]
            pub fn agreed(self, plan: &SavedPlan) -> Self {
                self.plan(plan)
            }
        }
    )*};
}

agreed!(ClusterApiDriver, Driver, PoolDriver, ServiceTargets);

impl AnyDriver {
    #[doc(hidden)]
    #[must_use]
    pub fn bounded(self, approved: Option<&SavedPlan>, max_lost: Option<Pct>) -> Self {
        self.with_limits(approved, max_lost)
    }

    #[doc(hidden)]
    pub async fn plan_in_words(&self, plan: &Plan) -> Result<Plan, Error> {
        self.describe_plan(plan).await
    }
}

impl Driver {
    #[doc(hidden)]
    #[must_use]
    pub fn account_api_key(self, api_key: impl Into<Secret>) -> Self {
        self.maas_api_key(api_key)
    }

    #[doc(hidden)]
    pub fn plan_in_words<'a>(&'a self, plan: &'a Plan) -> BoxFuture<'a, Result<Plan, Error>> {
        self.describe_plan(plan)
    }

    #[doc(hidden)]
    pub async fn guide_gateway<F>(
        &self,
        ask: impl FnMut(GatewayQuestion) -> F,
    ) -> Result<GatewayDocument, Error>
    where
        F: Future<Output = Result<Reply, Error>>,
    {
        self.gateway_wizard(ask).await
    }
}

impl PoolDriver {
    #[doc(hidden)]
    pub fn keep(&self, source: impl Into<PoolsSource>) -> Operation<()> {
        self.reconcile(source)
    }

    #[doc(hidden)]
    pub fn give_back(&self, file: &PoolsFile) -> Operation<ReleasedPools> {
        self.destroy(file)
    }
}

impl HookReplies {
    #[doc(hidden)]
    pub fn give(&self, request: u32, result: Result<bool, String>) {
        self.reply(request, result);
    }
}

impl<T> Operation<T> {
    #[doc(hidden)]
    #[must_use]
    pub fn left(&self) -> Remainder {
        self.remainder()
    }

    #[doc(hidden)]
    pub fn ledger(&self) -> impl Fn() -> Remainder + Send + Sync + 'static {
        self.remainder_handle()
    }
}
