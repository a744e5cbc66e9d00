//! Zones in the machine templates of an imported cluster. The provider prefers a template's zone to a Machine's.

use serde_json::Value;

use crate::names::short_content_hash;
use crate::objects::{kind_of, name_of};

const ZONE: &str = "/spec/template/spec/failureDomain";

/// Gives each pool a template that lets new nodes land in the document's zones.
///
/// `generated` has the generated form of each object, in the same order. `existing` has the cluster's current objects.
pub(crate) fn follow_document_zones(
    objects: &mut Vec<Value>,
    generated: &[Value],
    existing: &[Value],
    has_new_control_plane_zones: bool,
) {
    let mut added: Vec<Value> = Vec::new();
    for (index, generated) in generated.iter().enumerate() {
        let field = match kind_of(generated) {
            "MachineDeployment" => "template",
            "KubeadmControlPlane" if has_new_control_plane_zones => "machineTemplate",
            _ => continue,
        };
        let name = &objects[index]["spec"][field]["spec"]["infrastructureRef"]["name"];
        let is_used =
            |object: &&Value| kind_of(object) == "MaasMachineTemplate" && name == name_of(object);
        let Some(mut template) = objects.iter().chain(existing).find(is_used).cloned() else {
            continue;
        };

        let zone = generated.pointer(ZONE);
        if template.pointer(ZONE) != zone {
            remove_zone(&mut template);
            let machine = &mut objects[index]["spec"][field]["spec"];
            machine["infrastructureRef"]["name"] = name_of(&template).into();
            if let Some(zone) = zone {
                machine["failureDomain"] = zone.clone();
            }
        }

        // The zones of one pool can now have different templates.
        let is_same = |object: &Value| {
            kind_of(object) == kind_of(&template) && name_of(object) == name_of(&template)
        };
        if !objects.iter().chain(&added).any(is_same) {
            added.push(template);
        }
    }
    objects.splice(..0, added);
}

/// Templates are immutable, so one that loses its zone gets a new name.
fn remove_zone(template: &mut Value) {
    let machine = template["spec"]["template"]["spec"].as_object_mut();
    if machine
        .and_then(|machine| machine.remove("failureDomain"))
        .is_some()
    {
        let name = format!(
            "{}-{}",
            name_of(template),
            short_content_hash(&template["spec"])
        );
        template["metadata"]["name"] = name.into();
    }
}
