//! The former names of methods, which existing code may still call. They are hidden from the reference.

use futures_util::future::BoxFuture;
use lifecycle_core::Plan;
use lifecycle_core::spec::GatewayDocument;
use sdk_transport::Error;

use crate::any::AnyDriver;
use crate::gateway::{GatewayQuestion, Reply};
use crate::pools::ServiceTargets;
use crate::{ClusterApiDriver, Driver, PoolDriver, SavedPlan};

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
    pub async fn plan_in_words(&self, plan: &Plan) -> Result<Plan, Error> {
        self.describe_plan(plan).await
    }
}

impl Driver {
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
