//! Whether documents can be applied, and what that would do. Nothing is changed.

use std::fmt::{self, Display, Formatter};
use std::path::PathBuf;

use clap::Args;
use lifecycle_core::{Plan, duration_text};
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyPreview};
use lifecycle_driver::{Look, Preflight};
use sdk_transport::text::OneLine;
use sdk_transport::{Error, ErrorKind};
use serde::Serialize;

use crate::commands::status::status_of;
use crate::context::backend::Through;
use crate::context::targets::Site;
use crate::input::documents::Files;
use crate::input::planned_gateways::GatewaysFirst;
use crate::input::{option_scope, plan_file};
use crate::output::format::Format;
use crate::output::html::{Chapter, Timeline, page};
use crate::output::results::{self, Answer, is_for_people};
use crate::output::{as_commands, harmless};
use crate::session::{Session, Stop};

#[derive(Args, Debug)]
pub(crate) struct CheckArguments {
    #[command(flatten)]
    files: Files,
    #[command(flatten)]
    through: Through,
}

#[derive(Args, Debug)]
pub(crate) struct PlanArguments {
    #[command(flatten)]
    files: Files,
    /// End with 2 if something is to do
    #[arg(long)]
    detailed_exitcode: bool,
    /// Also save the plan in this file, for `apply --plan`; if it cannot be carried out, the file is removed
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    #[command(flatten)]
    through: Through,
}

impl PlanArguments {
    pub(crate) const fn new(files: Files, through: Through) -> Self {
        Self {
            files,
            detailed_exitcode: false,
            out: None,
            through,
        }
    }
}

pub(crate) async fn check(session: &Session, arguments: CheckArguments) -> Result<(), Stop> {
    let documents = arguments.files.read()?;
    let through = &arguments.through;
    option_scope::check(&[through.given()], documents.iter().map(Some))?;
    let gateways = GatewaysFirst::of(&documents);
    let (mut is_ok, mut found) = (true, Vec::new());
    for document in &documents {
        let checked = session.check(through, document).await;
        let checked = checked.map(|preflight| gateways.in_check(document, preflight));
        is_ok &= checked.as_ref().is_ok_and(Preflight::is_ok);
        found.push(Answer::of(document, checked));
    }
    results::write(session, found, u8::from(!is_ok))
}

pub(crate) async fn plan(session: &Session, arguments: PlanArguments) -> Result<(), Stop> {
    let out = arguments
        .out
        .as_deref()
        .map(plan_file::PlanOutput::prepare)
        .transpose()?;
    let documents = arguments.files.read()?;
    let through = &arguments.through;
    option_scope::check(&[through.given()], documents.iter().map(Some))?;
    let gateways = GatewaysFirst::of(&documents);
    let mut planned = Vec::new();
    let mut chapters = Vec::new();
    let mut site = Site::default();
    for document in &documents {
        let driver = session.driver_of(through, document).await?;
        let preview = preview(&driver, document, &gateways).await;
        site.add(session, through, &driver, Some(document))?;
        preview
            .iter()
            .for_each(|preview| site.add_project_of(preview));
        if let (Some(Format::Html), Ok(preview)) = (session.output.format, &preview) {
            chapters.push(chapter(&driver, document, preview).await?);
        }
        let steps = match &preview {
            Ok(preview) if is_for_people(session) => driver.plan_in_words(preview.plan()).await?,
            _ => Plan::default(),
        };
        let in_words = preview.map(|preview| Planned { preview, steps });
        planned.push(Answer::of(document, in_words));
    }
    let previews = || planned.iter().map(|answer| answer.result.as_ref());
    let is_possible = previews().all(|it| it.is_ok_and(|it| it.preview.feasible()));
    let has_work = previews().any(|it| it.is_ok_and(|it| it.preview.has_work()));
    let code = match (is_possible, arguments.detailed_exitcode && has_work) {
        (false, _) => 1,
        (true, true) => 2,
        (true, false) => 0,
    };
    if let Some(out) = out.filter(|_| is_possible) {
        out.save(&planned)?;
    }
    match session.output.format {
        Some(Format::Html) if previews().all(|it| it.is_ok()) => {
            results::ended(session.output.text(&page(&chapters)), code)
        }
        _ if is_for_people(session) => for_people(session, &site, planned, code),
        _ => results::write(session, planned, code),
    }
}

/// Writes plans below the servers that they are for.
fn for_people(
    session: &Session,
    site: &Site,
    mut planned: Vec<Answer<Planned>>,
    code: u8,
) -> Result<(), Stop> {
    let plans = planned.iter_mut();
    let mut plans = plans.filter_map(|it| it.result.as_mut().ok()).peekable();
    if plans.peek().is_some() {
        let written = session.output.text(&site.heading());
        if written.is_err() {
            return results::ended(written, code);
        }
    }
    plans.for_each(|plan| site.leave_project_out(&mut plan.preview));
    results::write(session, planned, code)
}

/// What applying this document would do, once the gateways are installed that are described beside it.
pub(crate) async fn preview(
    driver: &AnyDriver,
    document: &AnyDocument,
    gateways: &GatewaysFirst,
) -> Result<AnyPreview, Error> {
    let preview = driver.preview(document).await?;
    Ok(gateways.in_preview(document, preview))
}

/// What there is before anything is done.
pub(crate) async fn before(
    driver: &AnyDriver,
    document: &AnyDocument,
) -> Result<Option<Look>, Error> {
    match status_of(driver, document.name(), Some(document)).await {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        look => look.map(Some),
    }
}

/// What would happen, then when.
#[derive(Serialize)]
#[serde(transparent)]
struct Planned {
    preview: AnyPreview,
    #[serde(skip)]
    steps: Plan,
}

/// So many steps are written out; more are counted, unless all are wanted.
const FEW_STEPS: usize = 16;

impl Display for Planned {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let Self { preview, steps } = self;
        f.write_str(&words(preview, f.alternate()))?;
        // Pools say it themselves.
        let is_said = matches!(preview, AnyPreview::PoolsPreview(_));
        if is_said || !preview.feasible() || steps.steps.is_empty() {
            return Ok(());
        }
        if steps.steps.len() > FEW_STEPS && !f.alternate() {
            return write!(f, "\n  {}{SHOWN_WIDE}", steps.steps.len());
        }
        f.write_str("\n\nSteps, as they usually go:")?;
        let start = preview.plan().steps.first().map_or(0, |step| step.at_ms);
        for step in &steps.steps {
            let after = step.at_ms.saturating_sub(start) / 1000;
            let after = duration_text(u32::try_from(after).unwrap_or(u32::MAX));
            let actions: Vec<&str> = step.actions.iter().map(|action| &*action.id).collect();
            write!(f, "\n  after {after:<10} {}", OneLine(actions.join(", ")))?;
        }
        Ok(())
    }
}

/// After the number of steps: how to see them.
const SHOWN_WIDE: &str = " steps: `-o wide` shows them";

/// A preview for people; `is_whole` with all names and steps, however many there are.
pub(crate) fn words(preview: &AnyPreview, is_whole: bool) -> String {
    let text = match is_whole {
        true => format!("{preview:#}"),
        false => preview.to_string(),
    };
    let text = as_commands(&harmless(text.trim_end()));
    text.replace(" steps, which are in `steps`", SHOWN_WIDE)
}

async fn chapter(
    driver: &AnyDriver,
    document: &AnyDocument,
    preview: &AnyPreview,
) -> Result<Chapter, Error> {
    let steps = driver.plan_in_words(preview.plan()).await?;
    let before = before(driver, document).await?;
    Ok(Chapter {
        title: format!("Plan for {}", preview.name()),
        summary: words(preview, true),
        timeline: Timeline::of_plan(preview.plan(), &steps, before.as_ref()),
    })
}
