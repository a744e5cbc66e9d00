//! The methods of the driver for machine pools.

use super::model::{Input, Kind, Method, Output, Signature, methods};

/// The methods of `PoolDriver`.
pub const POOL_METHODS: &[Method] = methods! {
    /// Checks every prerequisite of [`apply()`] and reports all findings together. Changes nothing.
    Check check(document) {
        [Set] => Data(SetCheck), ApplySet;
        [Pools] => Data(Preflight), ApplyPools;
    }

    /// Returns the plan for [`apply()`], without changing anything.
    ///
    /// `blockers` lists the problems that would prevent the operation. In the plan of a `DocumentSet`, each free
    /// machine counts for one document.
    Preview preview(document) {
        [Set] => Data(SetPreview), ApplySet;
        [Pools] => Data(PoolsPreview), ApplyPools;
    }

    /// Reconciles the machine pools with the document, or resumes an interrupted run.
    ///
    /// Allocates and deploys missing machines, replaces outdated machines and releases surplus machines. You can safely
    /// repeat the call. To apply only the changes that you have reviewed, pass the result of [`preview()`] as [`plan`].
    ///
    /// For a `DocumentSet`, a blocker, a missing approval or an exceeded limit in any document stops all of them before
    /// the first change. If a document fails later, the others continue, and the operation then fails with its error;
    /// `documents` in the error's details lists every result.
    Operation apply(document) {
        [Set] => Data(SetOutcome), ApplySet;
        [Pools] => Data(AppliedPools), ApplyPools;
    }

    /// Reconciles the machine pools continuously, replacing machines that fail.
    ///
    /// Accepts a document or a file path. The file is reloaded when it changes. The operation continues after MAAS
    /// errors, and has no timeout unless you pass one. To stop it, call `stop()` or leave the loop over its events.
    Operation reconcile(pools) { [Path Pools] => Nothing, Reconcile; }

    /// Lists the resources that [`delete()`] would release, without changing anything.
    ///
    /// To approve the result, pass it as [`plan`]. `blockers` lists the problems that would prevent the deletion.
    Preview preview_delete(pools) {
        [Set] => Data(SetPreview), DeleteSet;
        [Name Pools] => Data(DeletionPreview), DeletePools;
    }

    /// Releases all machines in a document's pools.
    ///
    /// If you pass the document, Kubernetes workers are drained and removed from their cluster first. If you pass only
    /// its name, releasing a worker needs `"no_drain"` in [`allow`].
    ///
    /// A `DocumentSet` is deleted in reverse order, without the resources that do not exist. If any deletion is
    /// blocked, nothing is changed.
    Operation delete(pools) {
        [Set] => Data(SetOutcome), DeleteSet;
        [Name Pools] => Data(ReleasedPools), DeletePools;
    }

    /// Releases all machines in a document's pools, after draining any Kubernetes workers.
    Operation destroy(document) { [Pools] => Data(ReleasedPools), DeletePools; }

    /// Returns the plan for [`service()`] with these arguments, without changing anything.
    ///
    /// `blockers` lists the problems that would prevent the operation.
    Preview preview_service(document) { [Pools] => Data(ServicePreview), ServicePools + SERVICE; }

    /// Runs a rolling restart, or rolling MAAS hardware tests, on the machines in a document's pools.
    ///
    /// Kubernetes workers are drained first. The first failure stops the operation, and the failed machine stays out of
    /// service. After an interruption or a repair, repeat the call to continue with the remaining machines.
    Operation service(document) { [Pools] => Data(ServicedPools), ServicePools + SERVICE; }

    /// Lists the unhealthy machines and the steps that [`repair()`] would take.
    ///
    /// Changes nothing, and calls no hook other than [`is_ready`].
    HookedPreview preview_repair(document) { [Pools] => Data(RepairPreview), RepairPools + REPAIR; }

    /// Repairs unreachable machines, following the `repair` policy of each machine pool.
    ///
    /// If `ready.replace_after_s` is set, a machine that cannot be repaired is marked Broken and replaced. Other
    /// changes in the document are not applied.
    Operation repair(document) { [Pools] => Data(RepairedMachines), RepairPools + REPAIR; }

    /// Returns the status of all machine pools in the MAAS region, keyed by document name.
    Query list() { [] => Map(Status); }

    /// Returns the status of the machine pools with this document name.
    ///
    /// Fails with `NOT_FOUND` if no machine pools have this name. The error lists the names that exist.
    Query get(name) { [Name] => Data(Status); }

    /// Returns the current MAAS status of the machines in a document's pools.
    Query status(pools) { [Name Pools] => Data(Status); }

    /// Exports existing machine pools as a document.
    ///
    /// Applying the exported document changes nothing. Use [`to_yaml()`] to save it. Warnings name the settings that
    /// cannot be recovered from MAAS.
    Query describe(name) { [Name] => Document(PoolsDocument); }

    /// Returns the plan for [`adopt()`] with these arguments, and for the [`apply()`] after it. Changes nothing.
    Query preview_adopt(document) { [Pools] => Data(AdoptionPreview) + POOL + ADOPT; }

    /// Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat it.
    ///
    /// Requires the API key of the machines' owner, who must be a MAAS administrator. A machine must match every filter
    /// that is set. The call fails if a machine cannot be adopted, or would be replaced.
    Change adopt(document) { [Pools] => Data(AdoptedMachines) + POOL + ADOPT; }

    /// Returns the plan for [`disown()`], without changing anything.
    Query preview_disown(pools) { [Name Pools] => Data(DisownPreview) + MACHINES; }

    /// Removes machines from their pools, and leaves them running.
    ///
    /// The next [`apply()`] allocates replacements, unless you lower the pool's `size`.
    Change disown(pools) { [Name Pools] => Data(DisownedMachines) + MACHINES; }

    /// Lists every allocated or deployed machine with what holds it, according to MAAS alone.
    Query machine_holders() { [] => Data(MachineHolders); }

    /// Marks a machine for removal from its pool.
    ///
    /// The next [`apply()`] releases the machine and allocates a replacement. The pools do not allocate the machine
    /// again for a week, unless you call [`readmit()`].
    Change remove(pools) { [Name Pools] => Nothing + MACHINE; }

    /// Makes a removed or failed machine eligible for allocation to these machine pools again.
    Change readmit(pools) { [Name Pools] => Nothing + MACHINE; }

    /// Puts one machine, or all machines in a zone or with a tag, into maintenance. Returns their hostnames.
    ///
    /// Machines in maintenance are not replaced, released or allocated. This adds the MAAS tag `maintenance`, which
    /// requires an admin API key.
    Change begin_maintenance() { [] => Texts + MACHINE_SET; }

    /// Takes machines out of maintenance, and returns their hostnames.
    Change end_maintenance() { [] => Texts + MACHINE_SET; }

    /// Sets the size of a machine pool without editing the document, and returns the pool's name.
    ///
    /// The size must be between the document's `min_size` and `max_size`. The next [`apply()`] makes the change; a
    /// running [`reconcile()`] picks it up within a minute.
    Change scale(pools) { [Name Pools] => Text + SIZE + POOL; }

    /// Pauses the machine pools, so that no process updates, restarts or repairs them until you call [`resume()`].
    ///
    /// [`delete()`] still releases the machines.
    Change pause(pools) { [Name Pools] => Nothing; }

    /// Resumes paused machine pools. Also retries a rolling update that was suspended because machines failed.
    Change resume(pools) { [Name Pools] => Nothing; }

    /// Checks a Cluster API document against MAAS alone.
    Internal check_manifests(document) { [Cluster] => Data(Preflight); }
};
