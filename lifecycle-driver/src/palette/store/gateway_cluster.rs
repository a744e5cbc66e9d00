//! The cluster document that stands for the nodes of a gateway.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::ignored_fields::IgnoredValue;
use lifecycle_core::{Args, Code, Plan, arg};

use crate::problem::Problem;

/// The smallest disk that Palette accepts for a gateway.
pub(crate) const MIN_DISK_GIB: u32 = 60;

/// The values of a gateway document that `apply` cannot send to an installed gateway.
#[derive(Clone, Debug, Default)]
pub(crate) struct GatewayValues {
    pub(crate) ignored: Vec<IgnoredValue>,
    /// Those that the gateway has from its installation.
    pub(crate) installed: Vec<IgnoredValue>,
}

impl GatewayValues {
    pub(crate) fn ids(&self) -> impl Iterator<Item = String> {
        self.ignored
            .iter()
            .chain(&self.installed)
            .map(|value| value.id.clone())
    }
}

/// Returns whether a gateway document has this field of a cluster document too.
pub(crate) fn is_gateway_field(pointer: &str) -> bool {
    let fields = [
        "/deletion_protection",
        "/ssh_keys",
        "/ntp_servers",
        "/features/machine_management",
        "/domain",
        "/network",
        "/control_plane/size",
        "/control_plane/machines",
    ];
    fields.iter().any(|field| pointer.starts_with(field))
}

/// Returns whether a cluster document was derived from a gateway. Palette chooses a gateway's profile itself.
pub(crate) const fn is_gateway_cluster(cluster: &ClusterDocument) -> bool {
    cluster.cluster_profile.is_none()
}

pub(crate) fn adapt_problem_to_gateway(problem: &mut Problem) {
    if let Some(hint) = gateway_hint(&problem.code, &problem.args) {
        hint.clone_into(&mut problem.hint);
    }

    if problem.path.starts_with("/cloud_account") {
        "/maas".clone_into(&mut problem.path);
    } else if problem.path == "/control_plane" {
        "/machines".clone_into(&mut problem.path);
    } else if let Some(path) = problem.path.strip_prefix("/control_plane") {
        problem.path = path.to_owned();
    } else if let Some(path) = problem.path.strip_prefix("/features") {
        problem.path = path.to_owned();
    }
}

/// Removes the advice to use Contract First. The engine plans a gateway as a cluster, but a gateway has no choice of strategy.
pub(crate) fn adapt_plan_to_gateway(plan: &mut Plan) {
    plan.alternatives
        .retain(|alternative| alternative.change != lifecycle_core::Change::OtherStrategy);
    for finding in plan.risks.iter_mut().chain(&mut plan.blockers) {
        if let Some(hint) = gateway_hint(finding.code.as_str(), &finding.args) {
            hint.clone_into(&mut finding.hint);
        }
    }
}

/// Returns the hint for a finding whose hint for a cluster may offer another strategy.
fn gateway_hint(code: &str, args: &Args) -> Option<&'static str> {
    let lacks_address = args.read(arg::RULE) == Some(Code::IpShort.as_str());
    match Code::ALL.iter().find(|known| known.as_str() == code)? {
        Code::NoSpare if !lacks_address => Some("add a matching machine"),
        Code::NoSpare | Code::IpPeak => Some("free IP addresses in the subnet"),
        Code::ZoneSpread => Some("add a matching machine in that zone"),
        _ => None,
    }
}
