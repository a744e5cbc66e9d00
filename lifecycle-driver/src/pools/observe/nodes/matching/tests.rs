use maas_client::Machine;
use serde_json::json;

use super::*;
use crate::status::created_resources::NODE_ANNOTATION;

const UUID_A: &str = "8f3c1a52-77d0-4b19-9e42-0c5d6a7b8e01";
const UUID_B: &str = "1d9e04b7-c2a6-4f83-a150-3e7f9b2c4d02";
const UUID_OTHER: &str = "5b60e9cd-18f4-42a7-b3d8-6a1c0e5f7903";

/// A deployed machine with the system ID `id-NAME`. An empty address or UUID is unknown.
fn machine(name: &str, address: &str, uuid: &str) -> Machine {
    let mut machine: Machine = serde_json::from_value(json!({
        "system_id": format!("id-{name}"), "hostname": name, "fqdn": format!("{name}.maas"),
        "hardware_uuid": Some(uuid).filter(|it| !it.is_empty()),
        "ip_addresses": Vec::from_iter(Some(address).filter(|it| !it.is_empty())),
    }))
    .unwrap();
    machine.status = NodeStatus::Deployed;
    machine
}

fn free(name: &str, uuid: &str) -> Machine {
    let mut machine = machine(name, "", uuid);
    machine.status = NodeStatus::Ready;
    machine
}

fn joined(mut machine: Machine) -> Machine {
    let owner = format!("lab/web/{}", machine.hostname);
    let annotations = [
        ("palette-maas.joined", "1".to_owned()),
        (NODE_ANNOTATION, owner),
    ];
    let annotations = annotations.map(|(key, value)| (key.to_owned(), value));
    machine.workload_annotations.extend(annotations);
    machine
}

/// A Ready Node without a provider ID.
fn node(name: &str, address: &str, uuid: &str) -> Node {
    serde_json::from_value(json!({
        "metadata": {"name": name},
        "status": {
            "conditions": [{"type": "Ready", "status": "True"}],
            "addresses": [{"type": "InternalIP", "address": address}, {"type": "Hostname", "address": name}],
            "nodeInfo": {"systemUUID": uuid},
        },
    }))
    .unwrap()
}

fn with_ready_status(mut node: Node, status: &str) -> Node {
    status.clone_into(&mut node.status.conditions[0].status);
    node
}

fn unreachable(node: Node) -> Node {
    with_ready_status(node, "Unknown")
}

fn provided_by(hostname: &str, mut node: Node) -> Node {
    node.spec.provider_id = format!("maas:///default/id-{hostname}");
    node
}

fn annotated_for(hostname: &str, mut node: Node) -> Node {
    let annotations = &mut node.metadata.annotations;
    annotations.insert(NODE_ANNOTATION.to_owned(), format!("lab/web/{hostname}"));
    node
}

/// Describes the matches as `hostname=node`, or as `hostname?node,node` if they are ambiguous.
fn describe(machines: &[Machine], nodes: &[Node]) -> String {
    let name = |position: &usize| &*nodes[*position].metadata.name;
    let members = Vec::from_iter(
        machines
            .iter()
            .cloned()
            .map(|machine| Member::parse(machine, Default::default())),
    );
    let matches = match_nodes(&Vec::from_iter(&members), nodes);
    let matches = matches.iter().map(|(id, found)| match found {
        Match::Node(position) => format!("{}={}", &id[3..], name(position)),
        Match::Ambiguous(positions) => {
            let names = BTreeSet::from_iter(positions.iter().map(name));
            format!("{}?{}", &id[3..], Vec::from_iter(names).join(","))
        }
    });
    Vec::from_iter(matches).join(" ")
}

/// Also checks that the order of the lists does not matter.
#[track_caller]
fn assert_matches(machines: &[Machine], nodes: &[Node], expected: &str) {
    assert_eq!(describe(machines, nodes), expected);
    let machines = Vec::from_iter(machines.iter().rev().cloned());
    let nodes = Vec::from_iter(nodes.iter().rev().cloned());
    assert_eq!(describe(&machines, &nodes), expected, "in reverse order");
}

#[test]
fn machine_prefers_provider_id_then_uuid_then_name_then_address() {
    let machines = [machine("a", "10.0.0.1", UUID_A)];
    let nodes = [
        provided_by("a", node("by-id", "10.0.0.8", "")),
        node("by-uuid", "10.0.0.9", UUID_A),
        node("a", "10.0.0.1", ""),
        node("by-address", "10.0.0.1", ""),
    ];
    for (first, strongest) in nodes.iter().enumerate() {
        let expected = format!("a={}", strongest.metadata.name);
        assert_matches(&machines, &nodes[first..], &expected);
    }
}

/// Each kind of evidence names `a`, `b`, an unknown machine or nothing.
#[test]
fn node_goes_to_the_machine_with_the_strongest_evidence_in_every_combination() {
    let machines = [
        machine("a", "10.0.0.1", UUID_A),
        machine("b", "10.0.0.2", UUID_B),
    ];
    let targets = ["a", "b", "unknown", ""];

    for combination in 0..256 {
        let [id, uuid, name, address] = [0, 2, 4, 6].map(|shift| (combination >> shift) & 3);
        let mut node = node(
            ["a", "b", "unknown", "custom"][name],
            ["10.0.0.1", "10.0.0.2", "10.0.0.3", ""][address],
            [UUID_A, UUID_B, UUID_OTHER, ""][uuid],
        );
        if !targets[id].is_empty() {
            node = provided_by(targets[id], node);
        }

        let (host, sign) = match [id, uuid, name, address].map(|it| targets[it]) {
            ["", "unknown", name, address] if name == address => (name, '?'),
            ["", "", name, ""] => (name, '='),
            ["", "", _, address] => (address, '='),
            ["", uuid, ..] => (uuid, '='),
            [id, ..] => (id, '='),
        };
        let expected = match host {
            "a" | "b" => format!("{host}{sign}{}", node.metadata.name),
            _ => String::new(),
        };

        let found = describe(&machines, std::slice::from_ref(&node));
        assert_eq!(found, expected, "{node:?}");
    }
}

#[test]
fn provider_id_of_another_provider_is_ignored() {
    let mut node = node("a", "10.0.0.1", "");
    node.spec.provider_id = "k3s://a".to_owned();
    assert_matches(&[machine("a", "10.0.0.1", "")], &[node], "a=a");
}

#[test]
fn name_matches_the_hostname_or_fqdn_in_any_case() {
    let machines = [machine("Rack1", "", "")];
    for name in ["rack1", "rack1.maas"] {
        assert_matches(&machines, &[node(name, "", "")], &format!("Rack1={name}"));
    }
    assert_matches(&machines, &[node("rack1.example", "", "")], "");
}

#[test]
fn uuid_matches_in_any_case_and_byte_order() {
    for uuid in [
        "8F3C1A52-77D0-4B19-9E42-0C5D6A7B8E01",
        "521a3c8f-d077-194b-9e42-0c5d6a7b8e01",
        "8f3c1a5277d04b199e420c5d6a7b8e01",
    ] {
        let nodes = [node("custom", "", uuid)];
        assert_matches(&[machine("a", "", UUID_A)], &nodes, "a=custom");
    }
}

#[test]
fn placeholder_uuid_neither_matches_nor_contradicts() {
    for uuid in [
        "00000000-0000-0000-0000-000000000000",
        "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF",
        "03000200-0400-0500-0006-000700080009",
        "00020003-0004-0005-0006-000700080009",
        "Not Settable",
    ] {
        assert_matches(&[machine("a", "", uuid)], &[node("custom", "", uuid)], "");
        assert_matches(&[machine("a", "", UUID_A)], &[node("a", "", uuid)], "a=a");
        assert_matches(&[machine("a", "", uuid)], &[node("a", "", UUID_A)], "a=a");
    }
}

#[test]
fn duplicated_uuid_leaves_the_decision_to_names_and_addresses() {
    let a = machine("a", "10.0.0.1", UUID_A);
    let nodes = [
        node("a", "10.0.0.1", UUID_A),
        node("custom", "10.0.0.2", UUID_A),
    ];
    for uuid_of_b in [UUID_A, ""] {
        let machines = [a.clone(), machine("b", "10.0.0.2", uuid_of_b)];
        assert_matches(&machines, &nodes, "a=a b=custom");
    }
    let machines = [a.clone(), machine("b", "10.0.0.2", UUID_A)];
    assert_matches(&machines, &nodes[1..], "b=custom");
    assert_matches(&machines, &[node("custom", "10.0.0.3", UUID_A)], "");
    assert_matches(&machines, &[node("x", "", UUID_A)], "a?x b?x");
    let machines = [a, machine("b", "10.0.0.2", "")];
    assert_matches(&machines, &[node("b", "10.0.0.2", UUID_A)], "a?b b?b");
}

#[test]
fn old_node_with_a_reused_address_never_matches() {
    let new = machine("new", "10.0.0.1", "");
    let old = unreachable(node("old", "10.0.0.1", ""));
    let nodes = [old.clone(), node("new", "10.0.0.1", "")];
    let with_old = [new.clone(), free("old", "")];
    assert_matches(&with_old[..1], &nodes, "new=new");
    assert_matches(&with_old, &nodes, "new=new old=old");
    // The new machine has not registered yet.
    assert_matches(&with_old[..1], &nodes[..1], "");
    assert_matches(&with_old, &nodes[..1], "old=old");
    // The new machine has lost its Node.
    let redeployed = [joined(new), machine("old", "10.0.0.2", "")];
    assert_matches(&redeployed, &nodes[..1], "");
    assert_matches(&redeployed[..1], &[annotated_for("old", old)], "");
}

#[test]
fn unreachable_node_matches_by_address_only_if_it_was_matched_before() {
    let machines = [joined(machine("a", "10.0.0.1", ""))];
    let nodes = [unreachable(node("custom", "10.0.0.1", ""))];
    assert_matches(&machines, &nodes, "a?custom");
    let nodes = nodes.map(|it| annotated_for("a", it));
    assert_matches(&machines, &nodes, "a=custom");
}

#[test]
fn reporting_node_matches_by_address_even_if_it_is_not_ready() {
    let nodes = [with_ready_status(node("custom", "10.0.0.1", ""), "False")];
    assert_matches(&[machine("a", "10.0.0.1", "")], &nodes, "a=custom");
}

#[test]
fn node_of_another_member_does_not_match_by_address() {
    let machines = [
        machine("a", "10.0.0.1", ""),
        joined(machine("b", "10.0.0.2", "")),
    ];
    let nodes = [annotated_for("b", node("custom", "10.0.0.1", ""))];
    assert_matches(&machines, &nodes, "");
}

#[test]
fn reused_hostname_does_not_take_the_node_of_a_renamed_machine() {
    let machines = [joined(machine("renamed", "10.0.0.1", "")), free("a", "")];
    let nodes = [node("a", "10.0.0.1", "")];
    assert_matches(&machines, &nodes, "renamed?a");
    let nodes = nodes.map(|it| annotated_for("renamed", it));
    assert_matches(&machines, &nodes, "renamed=a");
}

#[test]
fn equal_evidence_is_ambiguous_unless_one_node_is_current() {
    let machines = [machine("a", "10.0.0.1", ""), machine("b", "10.0.0.2", "")];
    let [a, x, y] = ["a", "x", "y"].map(|name| provided_by("a", node(name, "", "")));
    let [lost_a, lost_x, lost_y] = [&a, &x, &y].map(|it| unreachable(it.clone()));
    let [p, q] = ["p", "q"].map(|name| node(name, "10.0.0.1", ""));
    for (first, second, expected) in [
        (&a, &x, "a?a,x"),
        (&lost_a, &x, "a=x"),
        (&lost_a, &lost_x, "a=a"),
        (&lost_x, &lost_y, "a?x,y"),
        (&p, &q, "a?p,q"),
    ] {
        let nodes = [first.clone(), second.clone(), node("b", "10.0.0.2", "")];
        assert_matches(&machines, &nodes, &format!("{expected} b=b"));
    }
}

#[test]
fn address_of_two_machines_is_ambiguous_for_both() {
    let machines = [machine("a", "10.0.0.1", ""), machine("b", "10.0.0.1", "")];
    assert_matches(&machines, &[node("x", "10.0.0.1", "")], "a?x b?x");
    assert_matches(&machines, &[node("b", "10.0.0.1", "")], "b=b");
}

#[test]
fn unreachable_node_of_an_earlier_installation_does_not_hide_a_ready_node() {
    let a = machine("a", "10.0.0.1", "");
    let earlier = unreachable(provided_by("a", node("earlier", "", "")));
    let nodes = [earlier.clone(), node("a", "10.0.0.1", "")];
    assert_matches(std::slice::from_ref(&a), &nodes, "a?a,earlier");
    // A member keeps its Node while it restarts.
    let nodes = [annotated_for("a", earlier), node("x", "10.0.0.1", "")];
    assert_matches(&[joined(a)], &nodes, "a=earlier");
}

#[test]
fn machine_without_an_installed_system_is_never_ambiguous() {
    let nodes = ["x", "y"].map(|name| provided_by("a", node(name, "", "")));
    for status in [
        NodeStatus::Ready,
        NodeStatus::Allocated,
        NodeStatus::Deploying,
        NodeStatus::Releasing,
    ] {
        let mut machine = machine("a", "10.0.0.1", "");
        machine.status = status;
        assert_matches(&[machine], &nodes, "");
    }
}

#[test]
fn released_machine_matches_the_node_whose_annotation_has_its_system_id() {
    let with_id = |mut machine: Machine| {
        "id0a".clone_into(&mut machine.system_id);
        [machine]
    };
    let nodes = [annotated_for(
        "web-id0a",
        node("worker", "10.0.0.1", UUID_A),
    )];
    let mut released = machine("a", "10.0.0.41", "");
    released.status = NodeStatus::Ready;
    assert_matches(&with_id(released), &nodes, "a=worker");
    assert_matches(&with_id(free("a", UUID_OTHER)), &nodes, "");
    // Someone else has deployed the machine since.
    assert_matches(&with_id(machine("a", "", "")), &nodes, "");
}
