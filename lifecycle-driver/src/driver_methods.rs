//! Methods that several drivers have, defined once so that they have the same names as in Python and Node.js.

/// Defines the setters for the defaults that every driver has.
macro_rules! run_setters {
    () => {
        /// Sets the time between two polls. Default: 20 seconds, and 50 seconds in a long wait for a cluster or gateway.
        #[must_use]
        pub fn interval(mut self, interval: std::time::Duration) -> Self {
            self.context.watch = self.context.watch.clone().interval(interval);
            self
        }

        /// Sets the maximum duration of an operation. Default: 24 hours, or twice the planned duration if that is longer.
        #[must_use]
        pub fn timeout(mut self, timeout: std::time::Duration) -> Self {
            self.context.watch = self.context.watch.clone().timeout(timeout);
            self
        }

        /// Sets [`interval`](Self::interval) and [`timeout`](Self::timeout) together.
        #[must_use]
        pub fn watch(mut self, options: crate::WatchOptions) -> Self {
            self.context.watch = options;
            self
        }

        /// Restricts operations to a saved plan, which is the `agreement` of a preview. An operation that needs more
        /// finishes the work in progress, and then fails with `PLAN_CHANGED`.
        #[must_use]
        pub fn plan(mut self, agreement: &crate::SavedPlan) -> Self {
            self.context.limits.agreement = Some(std::sync::Arc::new(agreement.decode()));
            self
        }

        /// Sets the maximum number or percentage of in-use machines that an operation may release or redeploy. An
        /// operation that would exceed it does not start. Overrides `max_lost` in the document.
        #[must_use]
        pub fn max_lost(mut self, limit: lifecycle_core::Pct) -> Self {
            self.context.limits.max_lost = Some(limit);
            self
        }

        /// Makes an operation fail after three successive failed attempts to add a node. Otherwise it warns, and keeps
        /// waiting. For a set of documents, this also sets [`RunOptions::fail_fast`](crate::RunOptions::fail_fast).
        #[must_use]
        pub fn fail_fast(mut self, fail_fast: bool) -> Self {
            self.context.limits.fails_fast = fail_fast;
            self
        }

        /// Allows plans and operations the harms that they otherwise refuse. A saved plan remembers them. Default: none.
        #[must_use]
        pub fn allow(mut self, risks: impl IntoIterator<Item = crate::Risk>) -> Self {
            self.context.limits.allowed = risks.into_iter().collect();
            self
        }
    };
}
pub(crate) use run_setters;

/// Defines the operations on the nodes of a cluster, for a driver that has `status` and `workers`. The types in the
/// signatures must be in scope.
macro_rules! cluster_node_methods {
    () => {
        /// Returns the current nodes of a cluster.
        ///
        /// # Errors
        /// Errors of [`status`](Self::status).
        pub async fn nodes(&self, cluster: &str) -> Result<Vec<ObservedNode>, Error> {
            Ok(self.status(cluster).await?.nodes)
        }

        /// Runs a rolling restart or rolling hardware tests on a cluster's workers. To set hooks, use
        /// [`workers`](Self::workers).
        ///
        /// # Errors
        /// Errors of [`ServiceTargets::service`].
        pub fn service(&self, cluster: &str, options: &ServiceOptions) -> Operation<ServicedPools> {
            self.workers(cluster).service(options)
        }

        /// Returns the plan that [`service`](Self::service) would run. Changes nothing.
        ///
        /// # Errors
        /// Errors of [`ServiceTargets::preview_service`].
        pub async fn preview_service(
            &self,
            cluster: &str,
            options: &ServiceOptions,
        ) -> Result<ServicePreview, Error> {
            self.workers(cluster).preview_service(options).await
        }

        /// Repairs a cluster's unhealthy workers.
        ///
        /// # Errors
        /// Errors of [`ServiceTargets::repair`].
        pub fn repair(
            &self,
            cluster: &str,
            options: &RepairOptions,
        ) -> Operation<RepairedMachines> {
            self.workers(cluster).repair(options)
        }

        /// Lists the unhealthy workers and the next step that [`repair`](Self::repair) would take. Changes nothing.
        ///
        /// # Errors
        /// Errors of [`ServiceTargets::preview_repair`].
        pub async fn preview_repair(
            &self,
            cluster: &str,
            options: &RepairOptions,
        ) -> Result<RepairPreview, Error> {
            self.workers(cluster).preview_repair(options).await
        }

        /// Puts machines into maintenance mode, and returns their hostnames.
        ///
        /// Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which
        /// causes a warning.
        ///
        /// # Errors
        /// Errors of [`PoolDriver::begin_maintenance`].
        pub async fn begin_maintenance(
            &self,
            machines: &lifecycle_core::MachineSet,
        ) -> Result<Vec<String>, Error> {
            self.set_maintenance(machines, true).await
        }

        /// Takes machines out of maintenance mode, and returns their hostnames.
        ///
        /// # Errors
        /// Errors of [`begin_maintenance`](Self::begin_maintenance).
        pub async fn end_maintenance(
            &self,
            machines: &lifecycle_core::MachineSet,
        ) -> Result<Vec<String>, Error> {
            self.set_maintenance(machines, false).await
        }

        async fn set_maintenance(
            &self,
            machines: &lifecycle_core::MachineSet,
            is_on: bool,
        ) -> Result<Vec<String>, Error> {
            let context = &self.context;
            let access = crate::maas_access::MaasAccess::from(context.maas.clone());
            let maas = access.require("change maintenance mode", "it is a tag on the machine")?;
            let mut pools = PoolDriver::new(maas.clone());
            pools.context.policy = context.policy.clone();
            pools.context.limits = context.limits.clone();
            Box::pin(pools.set_maintenance(context, machines, is_on)).await
        }
    };
}
pub(crate) use cluster_node_methods;
