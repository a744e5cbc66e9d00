//! Cluster API has one MachineDeployment for each zone of a pool, and updates them at the same time.
use lifecycle_core::{Code, ManagedBy, RolloutOptions, Strategy, plan_rollout};

fn three_zone_options(backend: ManagedBy, strategy: Strategy) -> RolloutOptions {
    RolloutOptions::new()
        .zones(["c", "a", "b"])
        .backend(backend)
        .strategy(strategy)
}

#[test]
fn each_zone_has_its_own_surge_but_contract_first_takes_one_node_down() {
    for size in 1..9 {
        let zones = size.min(3);
        for (strategy, expected) in [
            (Strategy::ExpandFirst, (size + zones, size)),
            (Strategy::ContractFirst, (size, size - 1)),
        ] {
            let plan =
                plan_rollout(size, &three_zone_options(ManagedBy::ClusterApi, strategy)).unwrap();
            assert!(
                plan.feasible && plan.risks.iter().all(|it| it.code == Code::BelowSize),
                "{plan}"
            );
            assert_eq!(
                (plan.total_peak_machines, plan.total_min_available),
                expected,
                "{plan}"
            );
            assert_eq!(
                plan.to_string().contains("the whole pool"),
                size > 1 && expected.1 == 0,
                "{plan}"
            );
        }
    }
}

#[test]
fn zone_without_a_spare_machine_blocks_expand_first() {
    let plan = plan_rollout(
        3,
        &three_zone_options(ManagedBy::ClusterApi, Strategy::ExpandFirst).spare_machines(2),
    )
    .unwrap();
    assert!(
        !plan.feasible && plan.blockers[0].message.contains(r#"zone "b""#),
        "{plan}"
    );
}

#[test]
fn plan_states_its_assumption_about_palette() {
    let plan = plan_rollout(
        3,
        &three_zone_options(ManagedBy::Palette, Strategy::ContractFirst),
    )
    .unwrap();
    assert_eq!(plan.total_min_available, 2);
    assert!(plan.notes[0].starts_with("Assumes that Palette"), "{plan}");
}
