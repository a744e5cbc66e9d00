//! Selects the machines of an adoption, and checks that nothing else holds them.

use std::collections::BTreeSet;

use lifecycle_core::arg;
use maas_client::{Machine, MachineFilter, NodeStatus};
use sdk_transport::warning::warn;
use sdk_transport::{Error, ErrorKind, Message, Suggestion, message};

use super::options::AdoptOptions;
use crate::Problem;
use crate::holders::provider_evidence::{
    add_provider_claims, has_provider_mark, ids_with_agent_name,
};
use crate::holders::{Claim, Claims, list_held_machines};
use crate::inventory::events::ALLOCATION_EVENT;
use crate::pools::context::Context;
use crate::pools::context::error_codes::{LEFT_ALONE, NOT_ADOPTABLE};
use crate::pools::observe::machine_names::find_machines;
use crate::pools::store::annotations::parse_event_comment;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::{has_lost_owner, lost_owner_error};
use crate::pools::store::{last_event_by_current_user, list_members};

/// The key under which a batch deployment logs its generated agent name.
const BATCH_AGENT_KEY: &str = "palette-maas.operation";

/// Returns the selected machines, and a warning if the filters also match machines that are not Deployed.
pub(crate) async fn select_machines(
    ctx: &Context,
    options: &AdoptOptions,
) -> Result<(Vec<Member>, Option<Problem>), Error> {
    let filters = [
        ("tag", &*options.tags),
        ("zone", options.zone.as_slice()),
        ("resource pool", options.resource_pool.as_slice()),
    ];
    if let Some((filter, _)) = filters
        .iter()
        .find(|(_, values)| values.iter().any(|value| value.trim().is_empty()))
    {
        return Err(
            Error::invalid_input(format!("the {filter} filter is empty"))
                .with_hint("give it a value, or omit it"),
        );
    }

    let matches = |machine: &Member| {
        machine.matches_tag_filter(&options.tags)
            && options
                .zone
                .iter()
                .all(|name| machine.zone.as_ref().is_some_and(|zone| zone.name == *name))
            && options
                .resource_pool
                .iter()
                .all(|name| machine.pool.as_ref().is_some_and(|pool| pool.name == *name))
    };

    if let Some(names) = &options.machines {
        let named = find_machines(ctx, names).await?;
        return match named.iter().find(|machine| !matches(machine)) {
            Some(machine) => Err(Error::invalid_input(format!(
                "{} does not match the filters",
                machine.hostname
            ))
            .with_hint("select machines either by name or by filter")),
            None => Ok((named, None)),
        };
    }

    let mut filter = MachineFilter::new();
    [filter.tags, filter.zone, filter.pool] =
        filters.map(|(_, values)| (!values.is_empty()).then(|| values.to_vec()));
    if filter == MachineFilter::new() {
        filter = filter.status([NodeStatus::Deployed]);
    }
    let mut machines = list_members(ctx, &filter).await?;
    // MAAS before 3.3 ignores some filters.
    machines.retain(matches);
    machines.sort_by(|a, b| a.hostname.cmp(&b.hostname));

    let others = machines.extract_if(.., |machine| machine.status != NodeStatus::Deployed);
    let others: Vec<_> = others
        .map(|machine| format!("{} ({})", machine.hostname, machine.status_name))
        .collect();
    if machines.is_empty() {
        return Err(Error::new(
            ErrorKind::NotFound,
            "no Deployed machine matches the selection",
        )
        .with_hint("check the filters, and that the MAAS API key belongs to the machines' owner"));
    }

    let warning = Problem::warning(LEFT_ALONE, "skipping machines that are not Deployed")
        .with_evidence("machines", crate::plan::text::format_names(&others));
    Ok((machines, (!others.is_empty()).then_some(warning)))
}

pub(crate) fn not_adoptable(machine: &Member, reason: &str, hint: impl Into<Message>) -> Problem {
    let error = Error::refused(
        NOT_ADOPTABLE,
        format!("cannot adopt {}: {reason}", machine.hostname),
    );
    Problem::from_error(&error.with_hint(hint.into()))
        .with_arg(arg::MACHINE, &*machine.hostname)
        .with_arg(arg::REASON, reason)
}

/// Checks everything that the machine's own fields show.
pub(crate) fn check_machine(machine: &Member, username: &str) -> Option<Problem> {
    if has_lost_owner(machine) {
        return Some(Problem::from_error(&lost_owner_error(
            machine,
            &format!("cannot adopt {}", machine.hostname),
        )));
    }

    let (reason, hint): (String, Message) = if let Some(owner) = machine.assignment.clone() {
        (
            format!(
                "it belongs to machine pool {}/{}",
                owner.cluster,
                owner.pool.unwrap_or_default()
            ),
            "disown it from that pool first".into(),
        )
    } else if machine.status != NodeStatus::Deployed {
        (
            format!("its status is {}, not Deployed", machine.status_name),
            "select only Deployed machines; `apply` allocates Ready ones by itself".into(),
        )
    } else if machine.owner.as_deref() != Some(username) {
        let owner = machine.owner.as_deref().unwrap_or("none");
        (
            format!("its owner in MAAS is {owner}, not {username}"),
            "use the owner's API key, and make the owner a MAAS administrator".into(),
        )
    } else if machine.is_managed_by_juju() {
        ("Juju manages it".to_owned(), "run `juju remove-machine --keep-instance`, then delete its `juju-` workload annotations".into())
    } else if machine.locked {
        (
            "it is locked in MAAS".to_owned(),
            message![
                "unlock it with `",
                Suggestion::maas("machine", format!("unlock {}", machine.system_id)),
                "`"
            ],
        )
    } else {
        return None;
    };
    Some(not_adoptable(machine, &reason, hint))
}

async fn read_claims(ctx: &Context, machines: &[Member]) -> Result<Claims, Error> {
    let mut listed = Claims::default();
    let mut claims = Claims::default();
    if let Some(clusters) = &ctx.clusters {
        clusters.add_claims(&mut listed).await;
    }
    match listed.failures.first() {
        // A partial list could account for a control plane, and so hide its workers.
        Some(failure) => warn(&format!(
            "{}, so cluster nodes are recognized by what MAAS shows",
            failure.message
        )),
        None => claims.clusters.append(&mut listed.clusters),
    }
    // A worker is recognized by its control plane, which need not be selected.
    let all = &if machines.iter().any(|machine| has_provider_mark(machine)) {
        list_held_machines(&ctx.maas).await?
    } else {
        machines.iter().cloned().map(Member::into_machine).collect()
    };
    claims.match_nodes(all);
    add_provider_claims(&ctx.maas, all, &mut claims).await?;
    claims.clusters.append(&mut listed.clusters);
    claims.match_nodes(all);
    Ok(claims)
}

fn cluster_node_error(machine: &Member, claim: Claim) -> Problem {
    if let Some(name) = claim.name {
        return not_adoptable(
            machine,
            &format!("it belongs to {} \"{name}\"", claim.kind),
            "manage it through Palette",
        );
    }
    let hint = "leave it to Palette or Cluster API; if neither uses it, set a swap size other than 0 and remove it from that cluster's DNS record";
    not_adoptable(
        machine,
        "it appears to be a node of a cluster or gateway",
        hint,
    )
    .with_evidence("cause", claim.evidence.unwrap_or_default())
}

/// Separates the machines that are free to adopt from the reasons why the others are not.
pub(crate) async fn check_holders(
    ctx: &Context,
    machines: Vec<Member>,
    options: &AdoptOptions,
) -> Result<(Vec<Member>, Vec<Problem>), Error> {
    let username = ctx.identity.username().await?;
    let claims = read_claims(ctx, &machines).await?;
    let ids = machines
        .iter()
        .map(|machine| machine.system_id.clone())
        .collect();
    let without_agent = ids_with_agent_name(&ctx.maas, &ids, "").await?;

    let mut free = Vec::new();
    let mut problems = Vec::new();
    for machine in machines {
        if let Some(problem) = check_machine(&machine, &username) {
            problems.push(problem);
        } else if machine.disowned_by().is_some() {
            free.push(machine);
        } else if let Some(claim) = claims.of(&machine) {
            problems.push(cluster_node_error(&machine, claim));
        } else if options.ignore_agent_name
            || without_agent.contains(&machine.system_id)
            || was_deployed_in_batch(ctx, &machine).await?
        {
            free.push(machine);
        } else {
            let hint = message![
                "if no tool manages it any more, adopt it with ",
                Suggestion::Option("ignore_agent_name")
            ];
            problems.push(not_adoptable(
                &machine,
                "it has an agent name, so another tool such as Juju allocated it",
                hint,
            ));
        }
    }

    Ok((free, problems))
}

/// Whether the machine's agent name is one that the MAAS client generated for a batch deployment.
async fn was_deployed_in_batch(ctx: &Context, machine: &Member) -> Result<bool, Error> {
    let event = last_event_by_current_user(ctx, &machine.system_id, &[ALLOCATION_EVENT]).await?;
    let Some(agent_name) =
        event.and_then(|event| parse_event_comment(&event.description, BATCH_AGENT_KEY))
    else {
        return Ok(false);
    };
    Ok(!ids_with_agent_name(
        &ctx.maas,
        &BTreeSet::from([machine.system_id.clone()]),
        &agent_name,
    )
    .await?
    .is_empty())
}

/// Returns the selected machines that a pool could adopt, and warnings about the others. Empty options select all.
pub(crate) async fn find_adoptable_machines(
    ctx: &Context,
    options: &AdoptOptions,
) -> Result<(Vec<Machine>, Vec<Problem>), Error> {
    let (selected, skipped) = select_machines(ctx, options).await?;
    let (machines, problems) = check_holders(ctx, selected, options).await?;
    Ok((
        machines.into_iter().map(Member::into_machine).collect(),
        problems
            .into_iter()
            .map(Problem::into_warning)
            .chain(skipped)
            .collect(),
    ))
}
