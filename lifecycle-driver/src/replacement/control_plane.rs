//! The rule that replacing a control-plane node must not endanger etcd's quorum. Performs no I/O.

use lifecycle_core::Code;
use sdk_transport::{Suggestion, message};

use super::back_end::Health;
use crate::Problem;
use crate::plan::text::format_names;

/// Returns why the member `name` must stay. `members` has every control-plane node, including that one.
pub(super) fn check_removal(name: &str, members: &[(&str, Health)]) -> Option<Problem> {
    let with_health = |wanted: Health| -> Vec<String> {
        let matching = members.iter().filter(|(_, health)| *health == wanted);
        matching.map(|(name, _)| (*name).to_owned()).collect()
    };
    let refusal = |reason: &str| {
        let message = format!("cannot replace control-plane node {name}: {reason}");
        Problem::new(Code::QuorumLost, "", message)
    };

    if members.len() == 1 {
        let hint = match members[0].1 {
            Health::Healthy => "grow the control plane to 3 nodes first",
            Health::Dead | Health::Unknown => {
                "recover its machine, for example by powering it on, or restore the cluster from a backup"
            }
        };
        return Some(refusal("it is the only member of etcd").hint(hint));
    }

    let unknown = with_health(Health::Unknown);
    if !unknown.is_empty() {
        let hint = message![
            "wait until no control-plane node is joining or leaving, and each reports its health; then repeat ",
            Suggestion::Retry
        ];
        let problem = refusal("the health of the control plane is unknown");
        return Some(
            problem
                .with_evidence("unknown", format_names(&unknown))
                .hint(hint),
        );
    }

    let dead = with_health(Health::Dead);
    let is_dead = dead.iter().any(|member| member == name);
    let has_quorum = members.len() - dead.len() > members.len() / 2;
    let problem = match (is_dead, has_quorum) {
        _ if dead.is_empty() => return None,
        (true, true) => return None,
        (false, true) => {
            refusal("another member is dead").hint("recover the dead nodes, or replace them first")
        }
        (_, false) => refusal("etcd has no quorum")
            .hint("recover a dead node's machine, or restore etcd from a backup"),
    };
    Some(problem.with_evidence("dead", format_names(&dead)))
}

#[cfg(test)]
mod tests {
    use super::Health::{Dead, Healthy, Unknown};
    use super::*;

    #[test]
    fn member_goes_only_if_the_others_are_known_to_keep_etcd_available() {
        let names = ["a", "b", "c", "d", "e"];
        for size in 1..=names.len() {
            for pattern in 0..3_usize.pow(u32::try_from(size).unwrap()) {
                let digits = std::iter::successors(Some(pattern), |rest| Some(rest / 3));
                let healths = digits.map(|rest| [Healthy, Dead, Unknown][rest % 3]);
                let members: Vec<_> = names[..size].iter().copied().zip(healths).collect();
                let others = members[1..]
                    .iter()
                    .filter(|(_, health)| *health == Healthy)
                    .count();

                let may_go = match members[0].1 {
                    _ if size == 1 || members.iter().any(|(_, health)| *health == Unknown) => false,
                    Healthy => others == size - 1,
                    _ => 2 * others > size,
                };
                assert_eq!(
                    check_removal("a", &members).is_none(),
                    may_go,
                    "{members:?}"
                );
            }
        }
    }
}
