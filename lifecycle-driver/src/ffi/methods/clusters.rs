//! The methods of the drivers for Palette and Cluster API.

use super::model::{Input, Kind, Method, Output, Signature, methods};

/// The methods of `Driver`.
pub const CLUSTER_METHODS: &[Method] = methods! {
    /// Checks every prerequisite of [`apply()`] and reports all findings together. Changes nothing.
    ///
    /// Accepts a cluster, gateway or profile document, or a `DocumentSet`, whether or not the cluster exists. For an
    /// existing cluster, a finding is an error only if it prevents the update. With Cluster API, checks that need the
    /// management cluster are skipped if it is unreachable.
    Check check(document) {
        [Set] => Data(SetCheck), ApplySet;
        [Gateway] => Data(Preflight), ApplyGateway;
        [Cluster Profile] => Data(Preflight), ApplyCluster;
    }

    /// Returns the plan for [`apply()`], without changing anything.
    ///
    /// The result shows which nodes would be replaced and whether that needs approval. `blockers` lists the problems
    /// that would prevent the operation. In the plan of a `DocumentSet`, each free machine counts for one document.
    Preview preview(document) {
        [Set] => Data(SetPreview), ApplySet;
        [Profile] => Data(ProfilePreview), ApplyProfile;
        [Gateway] => Data(ClusterPreview), ApplyGateway;
        [Cluster] => Data(ClusterPreview), ApplyCluster;
    }

    /// Creates or updates a cluster, gateway or cluster profile to match the document, or resumes an interrupted run.
    ///
    /// The call is idempotent: completed steps are not repeated. To apply only the changes that you have reviewed, pass
    /// the result of [`preview()`] as [`plan`].
    ///
    /// For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
    /// the first change. If a document fails later, the others continue, and the operation then fails with its error;
    /// `documents` in the error's details lists every result.
    Operation apply(document) {
        [Set] => Data(SetOutcome), ApplySet;
        [Profile] => Data(AppliedProfile), ApplyProfile;
        [Gateway] => Data(InstalledGateway), ApplyGateway;
        [Cluster] => Data(AppliedCluster), ApplyCluster;
    }

    /// Lists the resources that [`delete()`] would release, without changing anything.
    ///
    /// To approve the result, pass it as [`plan`]. `blockers` lists the problems that would prevent the deletion.
    Preview preview_delete(cluster) {
        [Set] => Data(SetPreview), DeleteSet;
        [Name Cluster ListedCluster Gateway ListedGateway Profile] => Data(DeletionPreview), DeleteCluster;
    }

    /// Deletes a cluster and the cloud account that was created for it.
    ///
    /// Waits until MAAS has released every machine, then checks for leftover resources. If a machine stays allocated,
    /// the operation fails with `E_LEFTOVERS`, and `leftovers` in the error's details lists it. It also fails if the
    /// cluster is still provisioning; use [`abort()`] in that case.
    ///
    /// A profile document deletes that version of the profile. A `DocumentSet` is deleted in reverse order, without the
    /// resources that do not exist. If any deletion is blocked, nothing is changed.
    Operation delete(cluster) {
        [Set] => Data(SetOutcome), DeleteSet;
        [Profile] => Data(DeletedProfile), DeleteProfile;
        [Name Cluster ListedCluster Gateway ListedGateway] => Data(DeletedCluster), DeleteCluster;
    }

    /// Cancels a cluster that is still provisioning, and releases its resources.
    Operation abort(cluster) { [Name Cluster ListedCluster] => Data(DeletedCluster), Abort; }

    /// Force-deletes a cluster that has been in the Deleting state for at least 15 minutes.
    ///
    /// The machines are not released; the result lists them. Requires a tenant admin or project admin. The driver asks
    /// Palette for the role of the API key first.
    Operation force_delete(cluster) { [Name Cluster ListedCluster] => Data(DeletedCluster), ForceDelete + REASON; }

    /// Returns the plan for [`scale()`], without changing anything.
    Preview preview_scale(cluster) { [Name Cluster ListedCluster] => Data(ClusterPreview), Scale + SIZE + POOL; }

    /// Sets the size of a cluster's worker pool, and waits until its nodes are ready. Changes nothing else.
    ///
    /// Also edit the cluster's document, or the next [`apply()`] restores the old size.
    Operation scale(cluster) { [Name Cluster ListedCluster] => Data(AppliedCluster), Scale + SIZE + POOL; }

    /// Returns the plan for [`replace()`], without changing anything. To approve the result, pass it as [`plan`].
    Preview preview_replace(cluster) { [Name Cluster ListedCluster] => Data(ClusterPreview), Replace + REPLACE; }

    /// Replaces the named nodes, or all nodes of a pool, one at a time. Repeat the call to resume an interrupted run.
    ///
    /// A pool has one node fewer until a successor is ready. A control-plane node goes only if etcd keeps its quorum.
    /// The call needs [`approve_repave`], or the result of [`preview_replace()`] as [`plan`].
    Operation replace(cluster) { [Name Cluster ListedCluster] => Data(ReplacedNodes), Replace + REPLACE; }

    /// Returns the plan for [`service()`] with these arguments, without changing anything or calling any hook.
    ///
    /// `blockers` lists the problems that would prevent the operation.
    Preview preview_service(cluster) {
        [Name Cluster ListedCluster] => Data(ServicePreview), ServiceCluster + SERVICE + HOOKS;
    }

    /// Runs a rolling restart, or rolling MAAS hardware tests, on the workers of a running cluster.
    ///
    /// Each node is drained first. Health checks and the provider do not replace a machine while it is out of service.
    /// The first failure stops the operation, and the failed machine stays out of service. After an interruption or a
    /// repair, repeat the call to continue with the remaining machines. Palette clusters support restarts only, not
    /// tests.
    Operation service(cluster) {
        [Name Cluster ListedCluster] => Data(ServicedPools), ServiceCluster + SERVICE + HOOKS;
    }

    /// Lists the unhealthy workers and the steps that [`repair()`] would take. Changes nothing and calls no hook.
    HookedPreview preview_repair(cluster) {
        [Name Cluster ListedCluster] => Data(RepairPreview), RepairCluster + REPAIR + HOOKS;
    }

    /// Repairs unreachable workers of a running cluster, and handles repair requests made with node labels.
    Operation repair(cluster) {
        [Name Cluster ListedCluster] => Data(RepairedMachines), RepairCluster + REPAIR + HOOKS;
    }

    /// Returns the current state of a cluster, with its nodes and machines.
    Query status(cluster) { [Name Cluster ListedCluster Gateway ListedGateway] => Data(Status); }

    /// Returns the current nodes of a cluster.
    Query nodes(cluster) { [Name Cluster ListedCluster Gateway ListedGateway] => List(ObservedNode); }

    /// Returns the cluster's admin kubeconfig. The value prints as `***`; call `expose()` to read it.
    Query kubeconfig(cluster) { [Name Cluster ListedCluster] => Secret; }

    /// Exports a running cluster, a gateway or a cluster profile as a document. A name means a cluster.
    ///
    /// Applying the exported document changes nothing. Use [`to_yaml()`] to save it.
    Query describe(cluster) {
        [Profile] => Document(ProfileDocument) + SHOW_SECRETS;
        [Gateway ListedGateway] => Document(GatewayDocument);
        [Name Cluster ListedCluster] => Document(ClusterDocument) + PATCHES + SHOW_SECRETS;
    }

    /// Reads a cluster's state from MAAS and Palette as a `World`, the input of the lifecycle engine.
    ///
    /// Pass the result to `lifecycle.preview(world, request)` to plan a request. Accepts the name of a running cluster,
    /// or the document of a cluster that may not exist yet.
    Query observe(cluster) { [Name Cluster ListedCluster] => World; }

    /// Returns the resources in [`created`] that still exist, plus the machines of any cluster among them.
    ///
    /// Use it to find out what an interrupted operation left behind.
    Query read_back() { [] => List(Resource) + CREATED; }

    /// Lists every allocated or deployed machine with what holds it, according to MAAS and this back end.
    Query machine_holders() { [] => Data(MachineHolders); }

    /// Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.
    ///
    /// Cluster API then neither powers them on nor replaces them as unhealthy. Palette can still do both, which causes
    /// a warning.
    Change begin_maintenance() { [] => Texts + MACHINE_SET; }

    /// Takes machines out of maintenance, and returns their hostnames.
    Change end_maintenance() { [] => Texts + MACHINE_SET; }

    /// Exports a cluster profile, such as `base@1.2.0`, as a document. Without a version, exports the highest.
    Query describe_profile(profile) { [Name Profile] => Document(ProfileDocument) + SHOW_SECRETS; }

    /// Deletes one version of a cluster profile, given by its document or as `base@1.2.0`. Fails if clusters use it.
    Operation delete_profile(profile) { [Name Profile] => Data(DeletedProfile), DeleteProfile; }

    /// Returns the current state of a gateway, with its nodes and machines.
    Query gateway_status(gateway) { [Name Gateway ListedGateway] => Data(Status); }

    /// Exports an installed gateway as a document, which refers to environment variables for its secrets.
    Query describe_gateway(gateway) { [Name Gateway ListedGateway] => Document(GatewayDocument); }

    /// Returns the plan for [`resize_gateway()`], without changing anything.
    Preview preview_resize_gateway(gateway) {
        [Name Gateway ListedGateway] => Data(ClusterPreview), ResizeGateway + SIZE;
    }

    /// Grows a gateway to three nodes, and waits until they are ready. A gateway cannot shrink again.
    Operation resize_gateway(gateway) { [Name Gateway ListedGateway] => Data(AppliedCluster), ResizeGateway + SIZE; }

    /// Returns the plan for [`upgrade_gateway()`], without changing anything.
    Preview preview_upgrade_gateway(gateway) { [Name Gateway ListedGateway] => Data(ClusterPreview), UpgradeGateway; }

    /// Installs the updates that Palette offers for a gateway, and waits until its nodes are replaced.
    ///
    /// The call is your approval to replace the nodes. It fails before any change if one of the gateway's machines is
    /// locked or in maintenance, or if no spare machine is free. Repeat the call to resume an interrupted upgrade.
    Operation upgrade_gateway(gateway) { [Name Gateway ListedGateway] => Data(AppliedCluster), UpgradeGateway; }

    /// Lists the resources that [`delete_gateway()`] would release, without changing anything.
    ///
    /// To approve the result, pass it as [`plan`]. `blockers` lists the problems that would prevent the deletion.
    Preview preview_delete_gateway(gateway) { [Name Gateway ListedGateway] => Data(DeletionPreview), DeleteGateway; }

    /// Deletes a private cloud gateway and waits until MAAS has released its machines.
    ///
    /// The result's `leftovers` lists any machines that were not released, with the command that releases them.
    Operation delete_gateway(gateway) { [Name Gateway ListedGateway] => Data(DeletedCluster), DeleteGateway; }

    /// Returns the commands and prompt answers for installing this gateway with Spectro Cloud's own installers.
    ///
    /// Covers the current Palette CLI and the 2021 installer container.
    Query vendor_installers(gateway) { [Gateway] => Texts; }

    /// Returns the next prompt of the gateway wizard, or the finished document.
    Internal gateway_question() { [] => Data(GatewayStep) + ANSWERS; }
};
