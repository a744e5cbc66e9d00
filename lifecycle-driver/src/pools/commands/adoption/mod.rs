//! Adds deployed machines to a pool, and removes them, without touching the machines themselves.
//!
//! MAAS sets an agent name only at allocation. So a tag finds an adopted machine, and its annotations prove membership.
//! The tag is written first, and all annotations of a machine in one request, so an adoption can stop at any point.

pub(crate) mod candidates;
pub(crate) mod disown;
pub(crate) mod options;
pub(crate) mod plan;

use maas_client::UpdateTagNodes;
use sdk_transport::{Error, ErrorKind, Suggestion::Retry, message};

use self::candidates::check_machine;
use self::options::{AdoptOptions, AdoptedMachines};
use self::plan::plan_adoption;
use crate::inventory::cache::MAX_FILTER_VALUES;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::protection_settings::Settings;
use crate::pools::context::purpose::Purpose;
use crate::pools::execute::nodes::requests::record_match;
use crate::pools::execute::protection::save_protections;
use crate::pools::execute::records::{FormerMembers, save_member_list};
use crate::pools::observe::members::read_snapshot;
use crate::pools::observe::protections::Protections;
use crate::pools::store::adoption::adoption_updates;
use crate::pools::store::annotations::{ADOPTION_COMMENT, adoption_tag};
use crate::pools::store::member::Member;
use crate::pools::store::{read_member, update_tag};
use crate::problem::problems_to_error;

pub(crate) async fn adopt_machines(
    ctx: &Context,
    file: &PoolsDocument,
    options: &AdoptOptions,
) -> Result<AdoptedMachines, Error> {
    let ctx = &ctx.with_required_search();
    let plan = plan_adoption(ctx, file, options).await?;
    if !plan.preview.feasible {
        return Err(problems_to_error(&plan.preview.blockers));
    }

    for ids in plan.untagged.chunks(MAX_FILTER_VALUES) {
        update_tag(
            ctx,
            &adoption_tag(&file.name),
            ADOPTION_COMMENT,
            &UpdateTagNodes::new().add(ids.to_vec()),
        )
        .await?;
    }

    for (done, member) in plan.new_members.iter().enumerate() {
        write_membership(ctx, member).await.map_err(|error| {
            let progress = format!(
                "adopted {done} of {} machines; to resume, repeat ",
                plan.new_members.len()
            );
            error.with_evidence("progress", message![progress, Retry])
        })?;
    }

    // The annotations already protect the machines. This stores what must outlive a release.
    let snapshot = read_snapshot(ctx, &file.name).await?;
    let mut protections = Protections::default();
    let settings = Settings::from_document(file);
    protections
        .read_lists(ctx, &settings, &file.to_spec()?, &snapshot)
        .await?;
    let desired = DesiredState::from_file(file, Purpose::Adopt)?;
    save_protections(&mut protections, ctx, &desired, &snapshot).await?;
    if !plan.new_members.is_empty() {
        save_member_list(ctx, &snapshot, FormerMembers::Remove).await?;
    }

    if let Some(workers) = &plan.workers {
        let selected = [&plan.preview.machines, &plan.preview.already_members];
        for member in snapshot.member_machines() {
            if selected
                .iter()
                .any(|hostnames| hostnames.contains(&member.hostname))
            {
                record_match(workers, member).await?;
            }
        }
    }
    Ok(plan.preview.into())
}

/// Writes the annotations of `member`, unless the machine has changed since it was checked.
async fn write_membership(ctx: &Context, member: &Member) -> Result<(), Error> {
    let now = read_member(ctx, &member.system_id).await?;
    if now.node_path.as_ref() == member.node_path.as_ref() {
        return Ok(());
    }
    if let Some(problem) = check_machine(&now, &ctx.identity.username().await?) {
        return Err(problems_to_error(&[problem]));
    }
    if now.current_installation_result_id != member.current_installation_result_id {
        return Err(Error::new(
            ErrorKind::StateConflict,
            format!("cannot adopt {}: it has just been redeployed", now.hostname),
        ));
    }

    ctx.annotate_machine(&member.system_id, adoption_updates(member))
        .await
}
