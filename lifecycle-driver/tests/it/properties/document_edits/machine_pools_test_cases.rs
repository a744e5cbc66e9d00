//! Test edits for every field of a machine pools document, covering each way in which the field can change.

use lifecycle_core::spec::{POOLS_FIELDS, Replaces};
use serde_json::{Value, json};

use super::test_case::{Edit, Expected, field_patch, new_edit, set_field};

/// A pool of three machines with user data.
pub(crate) fn full_document() -> Value {
    json!({
        "schema_version": 1, "name": "lab",
        "pools": [{
            "name": "storage", "size": 3, "image": "ubuntu/jammy", "user_data": "#cloud-config\na: 1\n",
            "machines": {"resource_pool": "pool-a", "min_cpu": 2, "min_memory_mib": 2048},
        }],
    })
}

/// Placeholder for a port on which all machines accept connections.
pub(crate) const PORT_PLACEHOLDER: u32 = 1;

pub(crate) fn all_edits() -> Vec<Edit> {
    let mut all = document_edits();
    all.extend(machine_requirement_edits());
    all.extend(rollout_edits());
    let contracting: Vec<Edit> = all.iter().filter_map(under_contract_first).collect();
    all.extend(contracting);
    all
}

/// Repeats a rejected edit under Contract First, which releases a machine before it allocates the next.
fn under_contract_first(edit: &Edit) -> Option<Edit> {
    let mut edit = edit.clone();
    let replaces = POOLS_FIELDS.contains(&(edit.field, Replaces::Pool));
    (replaces && edit.expected == Expected::Refused).then(|| {
        edit.variant += " under Contract First";
        edit.before.created["/pools/0/rolling_update"] = json!("contract_first");
        edit
    })
}

fn document_edits() -> Vec<Edit> {
    let compute = || json!({"/pools/1": {"name": "compute", "size": 1, "image": "ubuntu/jammy"}});
    let kubernetes = || json!({"/kubernetes": {"kubeconfig": "workers.kubeconfig"}});
    let window = |field, value| {
        let window =
            json!({"days": ["sat"], "start": "22:00", "duration_s": 3600, "time_zone": "UTC"});
        set_field(field, "changed", value).created_with(json!({"/maintenance_windows": [window]}))
    };
    vec![
        window("/maintenance_windows/*/days", json!(["mon-fri"])),
        window("/maintenance_windows/*/start", json!("3am")),
        window("/maintenance_windows/*/duration_s", json!(60)),
        window("/maintenance_windows/*/time_zone", json!("Asia/Tokyo")),
        new_edit(
            "/pools/*/repair/fence",
            "set",
            json!({"/pools/0/repair": {"restart_after_s": 600, "fence": true}}),
        )
        .created_with(kubernetes()),
        set_field("/name", "changed", json!("another")),
        set_field("/max_concurrent_deploys", "changed", json!(1)),
        set_field("/max_lost", "changed", json!("100%")),
        new_edit("/kubernetes/kubeconfig", "set", kubernetes()),
        new_edit(
            "/kubernetes/kubeconfig",
            "removed",
            json!({"/kubernetes": null}),
        )
        .created_with(kubernetes()),
        set_field(
            "/kubernetes/kubeconfig",
            "without such a file",
            json!("missing.kubeconfig"),
        )
        .created_with(kubernetes())
        .expect_rejection(),
        set_field("/kubernetes/context", "set", json!("lab")).created_with(kubernetes()),
        // The document does not say what should happen to the machines of the old pool.
        set_field("/pools/*/name", "changed", json!("batch")).expect_rejection(),
        new_edit("/pools/*/name", "new pool", compute()),
        new_edit("/pools/*/name", "removed pool", json!({"/pools/1": null}))
            .created_with(compute())
            .expect_rejection(),
        set_field("/pools/*/size", "larger", json!(4)),
        set_field("/pools/*/size", "smaller", json!(1)),
        set_field("/pools/*/size", "to nothing", json!(0)),
        set_field("/pools/*/size", "more than MAAS has", json!(500)).expect_rejection(),
        new_edit("/pools/*/min_size", "set", size_bounds_patch(4, 6)),
        new_edit("/pools/*/max_size", "set", size_bounds_patch(1, 2)),
        new_edit(
            "/pools/*/min_size",
            "removed",
            json!({"/pools/0/min_size": null, "/pools/0/max_size": null}),
        )
        .created_with(size_bounds_patch(1, 5)),
        set_field("/pools/*/in_memory", "set", json!(true)),
        set_field("/pools/*/image", "changed", json!("ubuntu/noble")),
        set_field("/pools/*/image", "unknown", json!("ubuntu/warty")).expect_rejection(),
        set_field(
            "/pools/*/user_data",
            "changed",
            json!("#cloud-config\na: 2\n"),
        ),
        set_field("/pools/*/user_data", "removed", Value::Null),
        set_field(
            "/pools/*/user_data_secrets",
            "other source",
            json!({"TOKEN": {"file": "/no/such/token"}}),
        )
        .created_with(json!({"/pools/0/user_data": "#cloud-config\na: ${TOKEN}\n"}))
        .expect_no_change(),
        set_field(
            "/pools/*/user_data",
            "written otherwise",
            json!("#cloud-config\r\na: 1\r\n"),
        )
        .expect_no_change(),
    ]
}

/// Bounds allow scaling the pool without its document.
fn size_bounds_patch(least: u32, most: u32) -> Value {
    json!({"/pools/0/min_size": least, "/pools/0/max_size": most})
}

fn machine_requirement_edits() -> Vec<Edit> {
    vec![
        set_field(
            "/pools/*/machines/resource_pool",
            "changed",
            json!("pool-b"),
        ),
        set_field(
            "/pools/*/machines/availability_zones",
            "changed",
            json!(["zone-a"]),
        ),
        set_field("/pools/*/machines/min_cpu", "more", json!(8)),
        set_field("/pools/*/machines/min_cpu", "less", json!(1)),
        set_field("/pools/*/machines/min_memory_mib", "more", json!(16_384)),
        set_field("/pools/*/machines/min_disk_gb", "set", json!(50)),
        set_field("/pools/*/machines/arch", "set", json!("amd64/generic")),
        set_field("/pools/*/machines/tags", "set", json!(["ssd"])),
    ]
}

fn rollout_edits() -> Vec<Edit> {
    let custom = |surge: u32, unavailable: u32| {
        let limits = json!({"max_surge": surge, "max_unavailable": unavailable});
        json!({"/pools/0/rolling_update": {"custom": limits}, "/pools/0/max_parallel": 2})
    };
    let contract = || json!({"/pools/0/rolling_update": "contract_first"});
    let same =
        || json!({"/pools/0/rolling_update": "contract_first", "/pools/0/same_machine": true});
    let tested = |after_s: u32| json!({"test_after_s": after_s, "tests": ["smartctl-validate"]});
    let repair =
        |field, repair: Value| new_edit(field, "set", field_patch("/pools/*/repair", repair));
    vec![
        new_edit("/pools/*/rolling_update", "changed", contract()),
        new_edit(
            "/pools/*/rolling_update/custom/max_surge",
            "changed",
            custom(2, 0),
        )
        .created_with(custom(1, 0)),
        new_edit(
            "/pools/*/rolling_update/custom/max_unavailable",
            "changed",
            custom(1, 1),
        )
        .created_with(custom(1, 0)),
        set_field("/pools/*/tests", "set", json!(["smartctl-validate"])),
        set_field("/pools/*/max_parallel", "changed", json!(2)),
        set_field("/pools/*/same_machine", "set", json!(true)).created_with(contract()),
        set_field("/pools/*/keep_disks", "set", json!(["sdb"])).created_with(same()),
        // A missing disk matters only once the machines are redeployed.
        set_field("/pools/*/keep_disks", "without such a disk", json!(["sdz"])).created_with(same()),
        new_edit(
            "/pools/*/keep_disks",
            "without such a disk, with another image",
            json!({"/pools/0/keep_disks": ["sdz"], "/pools/0/user_data": "#cloud-config\nruncmd: [[echo, new]]\n"}),
        )
        .created_with(same())
        .expect_rejection(),
        set_field("/pools/*/erase", "changed", json!("quick")),
        new_edit(
            "/pools/*/ready/port",
            "set",
            field_patch("/pools/*/ready", json!({"port": PORT_PLACEHOLDER})),
        ),
        set_field(
            "/pools/*/user_data",
            "changed, on the same machines",
            json!("#cloud-config\na: 2\n"),
        )
        .created_with(same()),
        new_edit(
            "/pools/*/ready/within_s",
            "changed",
            field_patch("/pools/*/ready", json!({"within_s": 60})),
        ),
        new_edit(
            "/pools/*/ready/replace_after_s",
            "set",
            field_patch("/pools/*/ready", json!({"replace_after_s": 600})),
        ),
        repair("/pools/*/repair/restart_after_s", json!({"restart_after_s": 600})),
        repair("/pools/*/repair/power_cycle_after_s", json!({"power_cycle_after_s": 600})),
        repair("/pools/*/repair/test_after_s", tested(600)),
        repair("/pools/*/repair/tests", tested(1200)),
        repair("/pools/*/repair/max_unhealthy", json!({"max_unhealthy": 2})),
        repair("/pools/*/repair/restart_label", json!({"restart_label": "a/b=c"})),
        repair("/pools/*/repair/replace_label", json!({"replace_label": ""})),
        set_field("/pools/*/drain_deadline_s", "changed", json!(60)),
        set_field("/pools/*/on_drain_deadline", "changed", json!("force")),
    ]
}
