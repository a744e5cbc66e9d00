//! The controllers of a fake management cluster. They follow Cluster API 1.13 in these points:
//!
//! - An outdated Machine is removed after its successor is ready, unless its pool has the strategy `OnDelete`.
//! - A pool that shrinks loses its outdated Machines first, and among equals those with the `delete-machine` annotation.
//! - A MachineDeployment adds no Machine while its minor version differs from that of the control plane.

use std::collections::BTreeSet;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use super::fake_management_cluster::{
    CREATED_AT, Objects, object_key, recorded_objects, string_at,
};

const MADE_FROM: &str = "made-from";
const CLUSTER_NAME: &str = "/metadata/labels/cluster.x-k8s.io~1cluster-name";

/// For an object that owns machines: the label that selects them, its machine template, and a revision whose change
/// replaces them.
fn machine_owner_spec(owner: &Value) -> Option<(&'static str, String, String)> {
    let (label, parts) = match string_at(owner, "/kind") {
        "KubeadmControlPlane" => (
            "cluster.x-k8s.io/control-plane-name",
            [
                "/spec/machineTemplate/spec/infrastructureRef/name",
                "/spec/version",
                "/spec/kubeadmConfigSpec",
            ],
        ),
        "MachineDeployment" => (
            "cluster.x-k8s.io/deployment-name",
            [
                "/spec/template/spec/infrastructureRef/name",
                "/spec/template/spec/version",
                "/spec/template/spec/bootstrap/configRef/name",
            ],
        ),
        _ => return None,
    };
    let template = string_at(owner, parts[0]).to_owned();
    let made_from = parts.map(|part| owner.pointer(part).cloned().unwrap_or_default());
    Some((label, template, json!(made_from).to_string()))
}

fn minor_version(object: &Value) -> String {
    let version = [
        string_at(object, "/spec/version"),
        string_at(object, "/spec/template/spec/version"),
    ]
    .concat();
    version.split('.').nth(1).unwrap_or_default().to_owned()
}

fn name_of(object: &Value) -> &str {
    string_at(object, "/metadata/name")
}

impl Objects {
    /// Reacts to a write. Gradual controllers only update the status.
    pub(crate) fn run_controllers(&mut self) {
        for owner in self.owners() {
            while !self.is_gradual && self.step(&owner) {}
        }
        self.remove_orphans();
        if !self.ignores_addons {
            self.bind_addons();
        }
        self.update_status();
    }

    /// Lets each pool add, remove or finish one Machine.
    pub(super) fn step_controllers(&mut self) {
        for owner in self.owners() {
            self.step(&owner);
        }
        self.update_status();
    }

    fn bind_addons(&mut self) {
        let sets = self
            .all
            .values()
            .filter(|object| object["kind"] == "ClusterResourceSet");
        for set in sets.cloned().collect::<Vec<_>>() {
            let results = set["spec"]["resources"].as_array().unwrap().iter().filter_map(|reference| {
    let key = ["/kind", "/name"].map(|field| string_at(reference, field).to_owned());
    let part = self.all.get(&key.into())?;
    let mut text = part["data"].as_object()?.values().next()?.as_str()?.to_owned();
    if part["kind"] == "Secret" { text = String::from_utf8(STANDARD.decode(text).unwrap()).unwrap(); }
    let hash = format!("{:?}", ring::digest::digest(&ring::digest::SHA256, text.as_bytes())).to_lowercase();
    let is_applied = self.rejected_addon_text.is_none_or(|rejected| !text.contains(rejected));
    Some(json!({"kind": part["kind"], "name": name_of(part), "hash": hash, "applied": is_applied}))
  });
            let cluster = string_at(
                &set,
                "/spec/clusterSelector/matchLabels/palette-maas~1cluster",
            );
            let binding = json!({
                          "kind": "ClusterResourceSetBinding",
                          "metadata": {"name": cluster},
                          "spec": {"bindings": [{"clusterResourceSetName": name_of(&set), "resources": Vec::from_iter(results)}]},
            });
            self.all.insert(object_key(&binding), binding);
        }
    }

    /// The provider prefers the template's zone to the Machine's.
    fn zone_of_new_machine(&self, owner: &Value, template: &str) -> Option<Value> {
        const ZONE: &str = "/spec/template/spec/failureDomain";
        let field = |kind: &str, name: &str, pointer| {
            self.all
                .get(&(kind.to_owned(), name.to_owned()))?
                .pointer(pointer)
        };
        let of_owner = if owner["kind"] == "KubeadmControlPlane" {
            field(
                "MaasCluster",
                string_at(owner, CLUSTER_NAME),
                "/spec/failureDomains/0",
            )
        } else {
            owner.pointer(ZONE)
        };
        field("MaasMachineTemplate", template, ZONE)
            .or(of_owner)
            .cloned()
    }

    fn owners(&self) -> Vec<Value> {
        let owners = self
            .all
            .values()
            .filter(|object| machine_owner_spec(object).is_some());
        owners.cloned().collect()
    }

    fn machines_of(&self, owner: &Value) -> Vec<Value> {
        let (label, ..) = machine_owner_spec(owner).unwrap();
        let machines = self
            .all
            .values()
            .filter(|object| object["kind"] == "Machine");
        let owned =
            machines.filter(|machine| machine["metadata"]["labels"][label] == name_of(owner));
        owned.cloned().collect()
    }

    /// Returns whether the pool had anything to do.
    fn step(&mut self, owner: &Value) -> bool {
        let (label, template, made_from) = machine_owner_spec(owner).unwrap();
        let machines = self.machines_of(owner);
        if let Some(joining) = machines
            .iter()
            .find(|machine| self.joining.remove(name_of(machine)))
        {
            self.set_condition(name_of(joining), "Ready", true);
            return true;
        }

        let keeps_outdated = string_at(owner, "/spec/rollout/strategy/type") == "OnDelete";
        let is_outdated =
            |machine: &Value| machine["metadata"]["annotations"][MADE_FROM] != *made_from;
        let must_go = |machine: &Value| !keeps_outdated && is_outdated(machine);
        let is_marked = |machine: &Value| {
            !machine["metadata"]["annotations"]["cluster.x-k8s.io/delete-machine"].is_null()
        };
        let size = usize::try_from(owner["spec"]["replicas"].as_u64().unwrap_or(1)).unwrap();

        if machines.len() > size {
            let leaving = machines
                .iter()
                .max_by_key(|machine| (is_outdated(machine), is_marked(machine)));
            self.remove_machine(name_of(leaving.unwrap()));
            return true;
        }

        let needs_machine = machines.len() < size || machines.iter().any(must_go);
        if !needs_machine || (self.is_gradual && self.has_version_skew(owner)) {
            return false;
        }
        let name = self.make_machine(owner, label, &template, &made_from);
        self.set_condition(&name, "Ready", false);
        self.joining.insert(name);
        true
    }

    fn has_version_skew(&self, owner: &Value) -> bool {
        self.owners().iter().any(|other| {
            other["kind"] == "KubeadmControlPlane"
                && string_at(other, CLUSTER_NAME) == string_at(owner, CLUSTER_NAME)
                && minor_version(other) != minor_version(owner)
        })
    }

    fn set_condition(&mut self, machine: &str, kind: &str, is_true: bool) {
        let machine = self
            .all
            .get_mut(&("Machine".to_owned(), machine.to_owned()))
            .unwrap();
        let conditions = machine["status"]["conditions"].as_array_mut().unwrap();
        for condition in conditions
            .iter_mut()
            .filter(|condition| condition["type"] == kind)
        {
            condition["status"] = if is_true { "True" } else { "False" }.into();
        }
    }

    fn remove_machine(&mut self, name: &str) {
        self.all.remove(&("Machine".to_owned(), name.to_owned()));
        if let Some(removed) = self
            .all
            .remove(&("MaasMachine".to_owned(), name.to_owned()))
        {
            let system_id = string_at(&removed, "/spec/systemID");
            self.released.push(system_id.to_owned());

            if let Some(region) = &self.region {
                let mut machines = region.machines().into_iter();
                if machines.any(|it| it.system_id == system_id && it.status == "Deployed") {
                    region.release(system_id, false).unwrap();
                }
            }
        }
    }

    fn remove_orphans(&mut self) {
        let owned = self
            .owners()
            .into_iter()
            .flat_map(|owner| self.machines_of(&owner));
        let owned: BTreeSet<String> = owned.map(|machine| name_of(&machine).to_owned()).collect();

        let machines = self
            .all
            .keys()
            .filter(|(kind, _)| kind == "Machine" || kind == "MaasMachine");
        let orphans = machines
            .map(|(_, name)| name.clone())
            .filter(|name| !owned.contains(name));
        for name in orphans.collect::<Vec<_>>() {
            self.remove_machine(&name);
        }
    }

    fn update_status(&mut self) {
        for owner in self.owners() {
            let (_, _, made_from) = machine_owner_spec(&owner).unwrap();
            let machines = self.machines_of(&owner);
            let is_current =
                |machine: &&Value| machine["metadata"]["annotations"][MADE_FROM] == *made_from;
            for machine in &machines {
                self.set_condition(name_of(machine), "UpToDate", is_current(&machine));
                // Labels propagate in place.
                self.all.get_mut(&object_key(machine)).unwrap()["metadata"]["labels"]["palette-maas/pool"] =
                    owner["metadata"]["labels"]["palette-maas/pool"].clone();
            }

            if owner["kind"] == "KubeadmControlPlane" {
                let minors: BTreeSet<String> = machines.iter().map(minor_version).collect();
                self.most_control_plane_minors = self.most_control_plane_minors.max(minors.len());
            }

            let ready = machines
                .iter()
                .filter(|machine| !self.joining.contains(name_of(machine)))
                .count();
            let status = &mut self.all.get_mut(&object_key(&owner)).unwrap()["status"];
            status["replicas"] = machines.len().into();
            status["upToDateReplicas"] = machines.iter().filter(is_current).count().into();
            status["availableReplicas"] = ready.into();
            status["readyReplicas"] = ready.into();
        }
    }

    fn make_machine(
        &mut self,
        owner: &Value,
        label: &str,
        template: &str,
        made_from: &str,
    ) -> String {
        self.count += 1;
        let (id, host) = self.unused_machines.remove(0);
        let name = format!("{}-{}", string_at(owner, "/metadata/name"), self.count);
        let recorded = recorded_objects();
        for kind in ["Machine", "MaasMachine"] {
            let of_kind = recorded.iter().filter(|it| it["kind"] == kind);
            let mut similar = of_kind.filter(|it| !it["metadata"]["labels"][label].is_null());
            let mut machine = similar.next().unwrap().clone();
            let annotations =
                json!({MADE_FROM: made_from, "cluster.x-k8s.io/cloned-from-name": template});
            let metadata = &mut machine["metadata"];
            metadata["name"] = name.clone().into();
            metadata["namespace"] = "lab".into();
            metadata["uid"] = format!("{kind}-{}", self.count).into();
            metadata["creationTimestamp"] = CREATED_AT.into();
            metadata["annotations"] = annotations;
            metadata["labels"][label] = owner["metadata"]["name"].clone();
            metadata["labels"]["cluster.x-k8s.io/cluster-name"] =
                owner["spec"]["clusterName"].clone();
            if owner["kind"] == "KubeadmControlPlane" {
                metadata["labels"]["cluster.x-k8s.io/cluster-name"] =
                    owner["metadata"]["labels"]["cluster.x-k8s.io/cluster-name"].clone();
            }
            metadata["labels"]["palette-maas/pool"] =
                owner["metadata"]["labels"]["palette-maas/pool"].clone();
            let versions = ["/spec/version", "/spec/template/spec/version"];
            let version: String = versions.iter().map(|at| string_at(owner, at)).collect();
            let spec = &mut machine["spec"];
            spec["providerID"] = format!("maas:///default/{id}").into();
            if kind == "Machine" {
                spec["version"] = version.into();
                spec["infrastructureRef"]["name"] = name.clone().into();
                machine["status"]["nodeRef"]["name"] = host.clone().into();
            } else {
                spec["systemID"] = id.clone().into();
                if let Some(zone) = self.zone_of_new_machine(owner, template) {
                    spec["failureDomain"] = zone;
                }
                machine["status"]["hostname"] = host.clone().into();
            }
            self.all.insert((kind.to_owned(), name.clone()), machine);
        }
        name
    }
}
