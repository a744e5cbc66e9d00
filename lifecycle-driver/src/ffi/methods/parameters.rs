//! The parameters that belong to single methods. The names are those of the fields of the Rust options.

use crate::command::{Form, Parameter, Place};

macro_rules! parameters {
    ($($group:ident {$($(#[doc = $doc:literal])* $place:ident $name:ident: $form:ident,)*})*) => {$(
        pub(super) const $group: &[Parameter] = &[$(Parameter {
            name: stringify!($name),
            doc: concat!($($doc, "\n"),*),
            form: Form::$form,
            place: Place::$place,
        }),*];
    )*};
}

parameters! {
    SIZE {
        /// The number of nodes or machines.
        Positional size: Count,
    }
    POOL {
        /// The name of the pool. Optional if only one pool qualifies.
        Optional pool: Text,
    }
    MACHINE {
        /// The hostname or system ID of the machine.
        Positional machine: Text,
    }
    MACHINES {
        /// Hostnames or system IDs.
        Positional machines: NameOrNames,
    }
    CREATED {
        /// The resources that an operation has reported.
        Positional created: Resources,
    }
    ANSWERS {
        /// The answers so far, by the path of their field.
        Positional answers: Mapping,
    }
    REASON {
        /// The reason for the force delete, which is recorded.
        Required reason: Text,
    }
    SHOW_SECRETS {
        /// Export credentials instead of masks. [`apply()`] keeps the stored value for a mask.
        Named show_secrets: Flag,
    }
    PATCHES {
        /// Give pack overrides a `patch` in place of `values` wherever it has the same result.
        Named patches: Flag,
    }
    MACHINE_SET {
        /// The hostname or system ID of one machine.
        Optional machine: Text,
        /// Select all machines in this availability zone.
        Named zone: Text,
        /// Select all machines with this MAAS tag.
        Named tag: Text,
    }
    REPLACE {
        /// The nodes to replace, by hostname or MAAS system ID.
        Named nodes: Names,
        /// The node pool whose nodes are all replaced, instead of [`nodes`].
        Named pool: Text,
        /// The reason for marking each machine Broken in MAAS, so that it is not allocated again. Needs a MAAS admin
        /// API key, a spare machine for each node, and a node pool that names a resource pool.
        Named keep_out: Decision,
        /// Cancel the cluster's unfinished replacements instead. Their remaining nodes stay.
        Named cancel: Flag,
    }
    SERVICE {
        /// Names or tags of the MAAS testing scripts to run. If empty, the machines are restarted instead.
        Named tests: Names,
        /// Parameters for each script, such as `{"firmware-r740": {"version": "2.19"}}`.
        Named parameters: ScriptParameters,
        /// Names of the pools to service. Default: all pools of workers or machines. An empty list selects none.
        Named pools: Selection,
        /// Hostnames, FQDNs or system IDs of the machines to service. Default: all machines of the pools. An empty
        /// list selects none.
        Named machines: Selection,
        /// Maximum number of unavailable machines, including machines that are locked, in maintenance, or being
        /// serviced by another call. Default: 1.
        Named max_parallel: Count,
        /// Delay after each machine.
        Named between: Delay,
        /// Skip machines that passed all of the tests within this period.
        Named older_than: Age,
        /// Allow a hard power-off if neither MAAS nor the [`shut_down`] hook can shut a machine down gracefully.
        /// Without it, the driver refuses to service such machines.
        Named allow_power_cut: Flag,
    }
    REPAIR {
        /// Hostnames of machines to repair immediately, even if they are healthy. The repair policy covers the other
        /// machines, also if the list is empty.
        Named machines: Names,
        /// The repair policy for pools that have none, such as those of a cluster, in the format of a machine pool's
        /// `repair` field: `{"restart_after_s": 600, "power_cycle_after_s": 1800}`.
        Named allowed: RepairPolicy,
        /// Keep monitoring and repairing until the operation is stopped.
        Named watch: Flag,
        /// Cut the power of a healthy machine in [`machines`] that cannot be shut down gracefully.
        Named allow_power_cut: Flag,
    }
    HOOKS {
        /// Called with each machine before it is taken out of service. If the hook fails, the machine stays in service
        /// and no further machines are serviced.
        Named before_service: Hook,
        /// Called with each machine after it is back in service.
        Named after_service: Hook,
        /// Called to shut down a drained machine that MAAS cannot shut down gracefully, for example with
        /// `ssh … poweroff`.
        Named shut_down: Hook,
    }
    ADOPT {
        /// Hostnames or system IDs. Default: the other filters select the machines. An empty list selects none.
        Optional machines: NameOrSelection,
        /// Select the deployed machines with all of these MAAS tags.
        Named tags: NameOrNames,
        /// Select the deployed machines in this availability zone.
        Named zone: Text,
        /// Select the deployed machines in this MAAS resource pool.
        Named resource_pool: Text,
        /// Adopt even if the next [`apply()`] would then release or redeploy a machine.
        Named allow_replacement: Flag,
        /// Accept machines that have an agent name, which usually means that another tool manages them.
        Named ignore_agent_name: Flag,
    }
}
