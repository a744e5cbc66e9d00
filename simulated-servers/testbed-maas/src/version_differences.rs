//! Endpoints, parameters and response fields that differ from MAAS 3.7.3. Handlers implement the differences in behavior.
//!
//! The sources are `tests/recordings/maas-older`, recordings of 3.5.13 and 3.6.5, and MAAS's source at each release.

use serde_json::Value;

use super::call::Call;
use super::reply::Reply;
use super::version::Version::{self, V2_9, V3_2, V3_4, V3_5, V3_6, V3_7, V4_0};

/// The negated filters that MAAS had before 3.3, which added `not_` to all others.
const OLD_NEGATED_FILTERS: [&str; 9] = [
    "not_fabric_classes",
    "not_fabrics",
    "not_in_pool",
    "not_in_zone",
    "not_pod",
    "not_pod_type",
    "not_subnets",
    "not_tags",
    "not_vlans",
];

impl Version {
    /// `path` is relative to the API root.
    pub(crate) fn has_path(self, path: &str) -> bool {
        match path.split('/').next().unwrap_or_default() {
            "groups" => self > V3_7,
            "reservedips" => self >= V3_6,
            "vm-clusters" => self >= V3_2,
            _ => true,
        }
    }

    pub(crate) fn has_operation(self, op: Option<&str>) -> bool {
        self > V2_9 || !matches!(op, Some("set_workload_annotations" | "get_token"))
    }

    pub(crate) fn has_node_field(self, name: &str) -> bool {
        self >= match name {
            "workload_annotations" | "last_sync" | "next_sync" | "sync_interval" => V3_2,
            "enable_hw_sync" | "ephemeral_deploy" => V3_4,
            "error_description" => V3_5,
            "enable_kernel_crash_dump" => V3_6,
            "is_dpu" => V3_7,
            _ => V2_9,
        }
    }

    /// Returns the filters or constraints that this version applies, or its error for an unknown one.
    pub(crate) fn read_filters(
        self,
        given: &[(String, String)],
    ) -> Result<Vec<(String, String)>, Reply> {
        if self > V3_2 {
            return Ok(given.to_vec());
        }

        let mut applied: Vec<(String, String)> = Vec::new();
        for (name, value) in given {
            let is_new_negation =
                name.starts_with("not_") && !OLD_NEGATED_FILTERS.contains(&name.as_str());
            if is_new_negation || ["cpu_speed", "owner", "power_state"].contains(&name.as_str()) {
                return Err(Reply::field_error(name, "No such constraint."));
            }

            if ["agent_name", "arch", "pool", "status", "system_id", "zone"]
                .contains(&name.as_str())
            {
                applied.retain(|(earlier, _)| earlier != name);
            }
            applied.push((name.clone(), value.clone()));
        }
        Ok(applied)
    }

    /// Rejects requests for features that MAAS removes after 3.8 (`api/gone.py` and `api/machines.py` on its main branch).
    pub(crate) fn reject_removed_features(self, call: &Call, path: &str) -> Result<(), Reply> {
        if self < V4_0 {
            return Ok(());
        }
        if ["pods/", "vm-hosts/", "vm-clusters/"]
            .iter()
            .any(|removed| path.starts_with(removed))
        {
            return Err(Reply::error(
                410,
                "VM host (KVM) support has been removed from MAAS.",
            ));
        }
        for flag in ["install_kvm", "register_vmhost"] {
            if call.form_flag(flag)? {
                let message = format!("Support for {flag} allocation parameter has been removed.");
                return Err(Reply::error(400, &message));
            }
        }
        Ok(())
    }

    /// Removes the fields of an image that this version does not report.
    pub(crate) fn adapt_response(self, path: &str, mut reply: Reply) -> Reply {
        if self > V3_4 || !path.starts_with("boot-resources/") {
            return reply;
        }
        let Ok(mut body) = serde_json::from_slice::<Value>(reply.0.body()) else {
            return reply;
        };

        let images = match &mut body {
            Value::Array(images) => images.as_mut_slice(),
            image => std::slice::from_mut(image),
        };
        for image in images.iter_mut().filter_map(Value::as_object_mut) {
            image.remove("base_image");
        }
        reply.0.headers_mut().remove(http::header::CONTENT_LENGTH);
        *reply.0.body_mut() = body.to_string().into();
        reply
    }

    pub(crate) fn adapt_error(self, reply: Reply) -> Reply {
        if self == V2_9 && reply.0.body().ends_with(b"matches the given query.") {
            return Reply::error(404, "Not Found");
        }
        reply
    }
}
