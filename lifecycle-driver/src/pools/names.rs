//! The engine has names of its own for nodes, such as `storage-4`. People know the host names of their machines.

use std::collections::BTreeMap;

use lifecycle_core::Explain;

use super::snapshot::Seen;
use crate::Problem;

/// Host names by system id, and by the engine's names.
pub(super) struct Hostnames<'a>(BTreeMap<&'a str, &'a str>);

impl Seen {
    pub(super) fn hostnames(&self) -> Hostnames<'_> {
        let names = self.ours().flat_map(|(machine, owner)| {
            let names = owner.node.iter().chain([&machine.system_id]);
            names.map(|name| (&**name, &*machine.hostname))
        });
        Hostnames(names.collect())
    }
}

impl Hostnames<'_> {
    fn of<'b>(&'b self, name: &'b str) -> &'b str {
        self.0.get(name).copied().unwrap_or(name)
    }

    /// A sentence with host names. What stands behind a slash is the name of something else, such as a pod.
    fn sentence(&self, text: &str) -> String {
        let is_name = |c: char| c.is_ascii_alphanumeric() || "-/".contains(c);
        let parts = text.split_inclusive(|c| !is_name(c)).map(|part| {
            let name = part.trim_end_matches(|c| !is_name(c));
            [self.of(name), &part[name.len()..]].concat()
        });
        parts.collect()
    }

    /// `cluster/pool/node` with the host name.
    fn subject(&self, text: &str) -> String {
        match text.rsplit_once('/') {
            Some((pool, node)) => format!("{pool}/{}", self.of(node)),
            None => text.to_owned(),
        }
    }

    pub(super) fn name_machines(&self, explain: &mut [Explain]) {
        for said in explain {
            said.message = self.sentence(&said.message);
            said.subject = self.subject(&said.subject);
        }
    }

    pub(super) fn named(&self, problem: Problem) -> Problem {
        Problem {
            message: self.sentence(&problem.message),
            path: self.subject(&problem.path),
            ..problem
        }
    }
}
