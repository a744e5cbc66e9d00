//! Edits of every field of a document of machine pools, each field in all ways in which it can change.

use lifecycle_core::spec::{POOLS_FIELDS, Replaces};
use serde_json::{Value, json};

use super::edit::{Edit, Expected, edit, one, set};

/// Three machines, installed with a text.
pub(crate) fn whole() -> Value {
    json!({
        "schema_version": 1, "name": "lab",
        "pools": [{
            "name": "storage", "size": 3, "image": "ubuntu/jammy", "user_data": "#cloud-config\na: 1\n",
            "machines": {"resource_pool": "pool-a", "min_cpu": 2, "min_memory_mib": 2048},
        }],
    })
}

/// Stands for a port at which all machines answer.
pub(crate) const A_PORT: u32 = 1;

/// All edits.
pub(crate) fn all() -> Vec<Edit> {
    let mut all = of_the_document();
    all.extend(of_machines());
    all.extend(of_rollouts());
    let contracting: Vec<Edit> = all.iter().filter_map(contracting).collect();
    all.extend(contracting);
    all
}

/// What is refused is refused also where a machine would go before the next one is taken.
fn contracting(edit: &Edit) -> Option<Edit> {
    let mut edit = edit.clone();
    let replaces = POOLS_FIELDS.contains(&(edit.field, Replaces::Pool));
    (replaces && edit.expected == Expected::Refused).then(|| {
        edit.way += " under Contract First";
        edit.before.created["/pools/0/rolling_update"] = json!("contract_first");
        edit
    })
}

fn of_the_document() -> Vec<Edit> {
    let compute = || json!({"/pools/1": {"name": "compute", "size": 1, "image": "ubuntu/jammy"}});
    let kubernetes = || json!({"/kubernetes": {"kubeconfig": "workers.kubeconfig"}});
    vec![
        set("/name", "changed", json!("another")),
        set("/max_concurrent_deploys", "changed", json!(1)),
        set("/max_lost", "changed", json!("100%")),
        edit("/kubernetes/kubeconfig", "set", kubernetes()),
        edit(
            "/kubernetes/kubeconfig",
            "removed",
            json!({"/kubernetes": null}),
        )
        .of(kubernetes()),
        set(
            "/kubernetes/kubeconfig",
            "without such a file",
            json!("missing.kubeconfig"),
        )
        .of(kubernetes())
        .refused(),
        set("/kubernetes/context", "set", json!("lab")).of(kubernetes()),
        // Nobody says what is to become of the machines of the pool that is gone.
        set("/pools/*/name", "changed", json!("batch")).refused(),
        edit("/pools/*/name", "new pool", compute()),
        edit("/pools/*/name", "removed pool", json!({"/pools/1": null}))
            .of(compute())
            .refused(),
        set("/pools/*/size", "larger", json!(4)),
        set("/pools/*/size", "smaller", json!(1)),
        set("/pools/*/size", "to nothing", json!(0)),
        set("/pools/*/size", "more than MAAS has", json!(500)).refused(),
        edit("/pools/*/min_size", "set", bounds(4, 6)),
        edit("/pools/*/max_size", "set", bounds(1, 2)),
        edit(
            "/pools/*/min_size",
            "removed",
            json!({"/pools/0/min_size": null, "/pools/0/max_size": null}),
        )
        .of(bounds(1, 5)),
        set("/pools/*/in_memory", "set", json!(true)),
        set("/pools/*/image", "changed", json!("ubuntu/noble")),
        set("/pools/*/image", "unknown", json!("ubuntu/warty")).refused(),
        set(
            "/pools/*/user_data",
            "changed",
            json!("#cloud-config\na: 2\n"),
        ),
        set("/pools/*/user_data", "removed", Value::Null),
        set(
            "/pools/*/user_data",
            "written otherwise",
            json!("#cloud-config\r\na: 1\r\n"),
        )
        .nothing(),
    ]
}

/// The pool can be scaled without its document.
fn bounds(least: u32, most: u32) -> Value {
    json!({"/pools/0/min_size": least, "/pools/0/max_size": most})
}

fn of_machines() -> Vec<Edit> {
    vec![
        set(
            "/pools/*/machines/resource_pool",
            "changed",
            json!("pool-b"),
        ),
        set(
            "/pools/*/machines/availability_zones",
            "changed",
            json!(["zone-a"]),
        ),
        set("/pools/*/machines/min_cpu", "more", json!(8)),
        set("/pools/*/machines/min_cpu", "less", json!(1)),
        set("/pools/*/machines/min_memory_mib", "more", json!(16_384)),
        set("/pools/*/machines/min_disk_gb", "set", json!(50)),
        set("/pools/*/machines/arch", "set", json!("amd64/generic")),
        set("/pools/*/machines/tags", "set", json!(["ssd"])),
    ]
}

fn of_rollouts() -> Vec<Edit> {
    let custom = |surge: u32, unavailable: u32| {
        let limits = json!({"max_surge": surge, "max_unavailable": unavailable});
        json!({"/pools/0/rolling_update": {"custom": limits}, "/pools/0/max_parallel": 2})
    };
    let contract = || json!({"/pools/0/rolling_update": "contract_first"});
    let same =
        || json!({"/pools/0/rolling_update": "contract_first", "/pools/0/same_machine": true});
    let tested = |after_s: u32| json!({"test_after_s": after_s, "tests": ["smartctl-validate"]});
    let repair = |field, repair: Value| edit(field, "set", one("/pools/*/repair", repair));
    vec![
        edit("/pools/*/rolling_update", "changed", contract()),
        edit(
            "/pools/*/rolling_update/custom/max_surge",
            "changed",
            custom(2, 0),
        )
        .of(custom(1, 0)),
        edit(
            "/pools/*/rolling_update/custom/max_unavailable",
            "changed",
            custom(1, 1),
        )
        .of(custom(1, 0)),
        set("/pools/*/tests", "set", json!(["smartctl-validate"])),
        set("/pools/*/max_parallel", "changed", json!(2)),
        set("/pools/*/same_machine", "set", json!(true)).of(contract()),
        set("/pools/*/keep_disks", "set", json!(["sdb"])).of(same()),
        // It matters once the machines are installed anew.
        set("/pools/*/keep_disks", "without such a disk", json!(["sdz"])).of(same()),
        edit(
            "/pools/*/keep_disks",
            "without such a disk, with another image",
            json!({"/pools/0/keep_disks": ["sdz"], "/pools/0/user_data": "#cloud-config\nruncmd: [[echo, new]]\n"}),
        )
        .of(same())
        .refused(),
        set("/pools/*/erase", "changed", json!("quick")),
        edit(
            "/pools/*/ready/port",
            "set",
            one("/pools/*/ready", json!({"port": A_PORT})),
        ),
        set(
            "/pools/*/user_data",
            "changed, on the same machines",
            json!("#cloud-config\na: 2\n"),
        )
        .of(same()),
        edit(
            "/pools/*/ready/within_s",
            "changed",
            one("/pools/*/ready", json!({"within_s": 60})),
        ),
        edit(
            "/pools/*/ready/replace_after_s",
            "set",
            one("/pools/*/ready", json!({"replace_after_s": 600})),
        ),
        repair("/pools/*/repair/restart_after_s", json!({"restart_after_s": 600})),
        repair("/pools/*/repair/power_cycle_after_s", json!({"power_cycle_after_s": 600})),
        repair("/pools/*/repair/test_after_s", tested(600)),
        repair("/pools/*/repair/tests", tested(1200)),
        repair("/pools/*/repair/max_unhealthy", json!({"max_unhealthy": 2})),
        repair("/pools/*/repair/restart_label", json!({"restart_label": "a/b=c"})),
        repair("/pools/*/repair/replace_label", json!({"replace_label": ""})),
        set("/pools/*/drain_deadline_s", "changed", json!(60)),
        set("/pools/*/on_drain_deadline", "changed", json!("force")),
    ]
}
