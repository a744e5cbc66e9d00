//! Documents are applied: all plans are shown, one question is asked, and the end says what became of each.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use clap::Args;
use lifecycle_core::Pct;
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyOutcome, AnyPreview};
use lifecycle_driver::{Agreement, ApplyOptions};
use sdk_transport::Error;

use crate::commands::plan::{self, PlanArguments, before, preview, words};
use crate::commands::pools::{self, Hooks};
use crate::context::backend::Through;
use crate::context::targets::Site;
use crate::input::documents::Files;
use crate::input::option_scope::{self, For};
use crate::input::plan_file::PlanFile;
use crate::input::planned_gateways::GatewaysFirst;
use crate::metrics;
use crate::output::format::Format;
use crate::output::progress::{Telling, follow_into};
use crate::output::results::{self, Answer, heading};
use crate::output::run_report::Report;
use crate::output::{as_commands, confirm_now};
use crate::session::{Session, Stop};

/// Where the manifest of a gateway is written, unless another file is named.
const MANIFEST: &str = "gateway-manifest.yaml";

#[derive(Args, Debug, Default)]
pub(crate) struct ApplyArguments {
    #[command(flatten)]
    files: Files,
    /// Do not ask first
    #[arg(short, long)]
    yes: bool,
    #[command(flatten)]
    plan: PlanFile,
    /// Only show what would be done, as `plan` does
    #[arg(long, conflicts_with_all = ["plan", "watch"])]
    dry_run: bool,
    /// Do not begin if more machines in use would be lost: so many, or a share such as 20%; before `max_lost` of a document
    #[arg(long, value_name = "COUNT")]
    max_lost: Option<Pct>,
    /// Approve that nodes of a cluster or a gateway are replaced; `--yes` alone does not
    #[arg(long)]
    approve_repave: bool,
    /// Keep machine pools as described until Ctrl-C, also after the file has changed
    #[arg(long)]
    watch: bool,
    /// With `--watch`: serve /metrics for Prometheus and /healthz there, such as 127.0.0.1:9090
    #[arg(long, value_name = "ADDRESS", requires = "watch", value_parser = metrics::address)]
    listen: Option<SocketAddr>,
    #[command(flatten)]
    hooks: Hooks,
    /// Begin although something is missing, such as machines, and let Palette wait for it
    #[arg(long)]
    despite_blockers: bool,
    /// Write a page that shows how it went, node by node
    #[arg(long, value_name = "FILE")]
    report: Option<PathBuf>,
    /// Of a gateway: where the manifest is written that registers it [default: gateway-manifest.yaml]
    #[arg(long, value_name = "FILE")]
    manifest: Option<PathBuf>,
    #[command(flatten)]
    pub(crate) telling: Telling,
    #[command(flatten)]
    through: Through,
}

/// A document and who carries it out.
struct Work {
    document: AnyDocument,
    driver: AnyDriver,
}

pub(crate) async fn apply(session: &Session, arguments: ApplyArguments) -> Result<(), Stop> {
    if arguments.dry_run {
        let ApplyArguments { files, through, .. } = arguments;
        return plan::plan(session, PlanArguments::new(files, through)).await;
    }
    let documents = arguments.files.read()?;
    arguments.check(&documents)?;
    apply_documents(session, arguments, documents).await
}

pub(crate) async fn apply_documents(
    session: &Session,
    arguments: ApplyArguments,
    documents: Vec<AnyDocument>,
) -> Result<(), Stop> {
    if let Some(address) = arguments.listen {
        session.listen(address).await?;
    }
    let gateways = GatewaysFirst::of(&documents);
    let mut works = Vec::new();
    for document in documents {
        let driver = session.driver_of(&arguments.through, &document).await?;
        let driver = pools::hooked(driver, &arguments.hooks);
        let driver = driver.bounded(None, arguments.max_lost);
        works.push(Work { document, driver });
    }
    let mut agreed = agree(session, &works, &gateways, &arguments, false).await?;
    let mut report = Report::begin(arguments.report.clone())?;
    if let (true, [work]) = (arguments.watch, &*works) {
        report.next(work.document.name(), None);
        return pools::watch(session, &work.driver, &work.document, report).await;
    }
    loop {
        let applied = apply_all(session, &works, &agreed, &arguments, &mut report).await;
        if !agreed.was_asked || !results::say_changed(&applied) {
            drop(report);
            return results::write(session, applied, 0);
        }
        agreed = agree(session, &works, &gateways, &arguments, true).await?;
    }
}

async fn apply_all(
    session: &Session,
    works: &[Work],
    agreed: &Agreed,
    arguments: &ApplyArguments,
    report: &mut Report,
) -> Vec<Answer<AnyOutcome>> {
    let options = ApplyOptions::new()
        .approve_repave(arguments.approve_repave || agreed.approves)
        .despite_blockers(arguments.despite_blockers);
    let manifest = arguments.manifest.as_deref();
    let manifest = manifest.unwrap_or(Path::new(MANIFEST));
    let mut applied = Vec::new();
    for (index, work) in works.iter().enumerate() {
        if works.len() > 1 {
            say_lines!("\n{}", heading(&work.document));
        }
        let plan = agreed.plans.get(index).and_then(Option::as_ref);
        let outcome = work.apply(session, plan, &options, manifest, report).await;
        if let (Err(error), true) = (&outcome, works.len() > 1) {
            say_lines!("palette-maas: {}", as_commands(&error.to_string()));
        }
        applied.push(Answer::of(&work.document, outcome));
    }
    applied
}

impl Work {
    async fn apply(
        &self,
        session: &Session,
        plan: Option<&Agreement>,
        options: &ApplyOptions,
        manifest: &Path,
        report: &mut Report,
    ) -> Result<AnyOutcome, Error> {
        let Self { document, driver } = self;
        let before = match report.is_wanted() {
            true => before(driver, document).await?,
            false => None,
        };
        report.next(document.name(), before);
        let driver = driver.clone().bounded(plan, None);
        let applying = driver.apply(document, options, manifest)?;
        let applied = follow_into(session, applying, |event| report.heard(event)).await;
        report.ended(match &applied {
            Ok(applied) => applied.to_string(),
            Err(error) => error.to_string(),
        });
        applied
    }
}

impl ApplyArguments {
    /// For a document that was made of what runs.
    pub(crate) fn of_running(yes: bool, through: Through) -> Self {
        Self {
            yes,
            through,
            ..Self::default()
        }
    }

    /// Refuses options that would do nothing.
    fn check(&self, documents: &[AnyDocument]) -> Result<(), Error> {
        let given = [
            ("--watch", self.watch, For::Pools),
            (
                "--before-release",
                self.hooks.before_release.is_some(),
                For::Pools,
            ),
            (
                "--after-deploy",
                self.hooks.after_deploy.is_some(),
                For::Pools,
            ),
            (
                "--despite-blockers",
                self.despite_blockers,
                For::ClustersAndGateways,
            ),
            ("--manifest", self.manifest.is_some(), For::Gateways),
            self.through.given(),
        ];
        option_scope::check(&given, documents.iter().map(Some))?;
        if self.watch && self.plan.is_given() {
            let error = Error::invalid_input("`--watch` goes on after a plan is carried out");
            return Err(error.with_hint(
                "leave `--plan` out; `--max-lost` limits what each change of the document costs",
            ));
        }
        if self.watch && documents.len() > 1 {
            let error = Error::invalid_input("`--watch` keeps the machine pools of one document");
            return Err(error.with_hint("start it once for each of them"));
        }
        Ok(())
    }
}

/// What may be done.
#[derive(Default)]
struct Agreed {
    /// Whether nodes may be replaced.
    approves: bool,
    /// Whether somebody was asked, and can be asked again.
    was_asked: bool,
    /// For each document; none without a limit.
    plans: Vec<Option<Agreement>>,
}

/// Shows what would happen and asks whether it shall, unless a plan says what was agreed to.
async fn agree(
    session: &Session,
    works: &[Work],
    gateways: &GatewaysFirst,
    arguments: &ApplyArguments,
    is_again: bool,
) -> Result<Agreed, Stop> {
    let mut site = Site::default();
    let names: Vec<&str> = works.iter().map(|it| it.document.name()).collect();
    if let Some(plans) = arguments.plan.read(&names)? {
        for Work { document, driver } in works {
            site.add(session, &arguments.through, driver, Some(document))?;
        }
        say!("{}", site.heading());
        return Ok(Agreed {
            plans: plans.into_iter().map(Some).collect(),
            ..Agreed::default()
        });
    }
    let mut previews = Vec::new();
    for Work { document, driver } in works {
        site.add(session, &arguments.through, driver, Some(document))?;
        let preview = match preview(driver, document, gateways).await {
            Err(error) if works.len() == 1 => return Err(error.into()),
            preview => preview,
        };
        preview.iter().for_each(|it| site.add_project_of(it));
        previews.push(preview);
    }
    say!("{}", site.heading());
    for (work, preview) in works.iter().zip(&mut previews) {
        if works.len() > 1 {
            say!("{}", heading(&work.document));
        }
        match preview {
            Ok(preview) => {
                site.leave_project_out(preview);
                let is_whole = session.output.format == Some(Format::Wide);
                say_lines!("{}", words(preview, is_whole));
                if let AnyPreview::PoolsPreview(preview) = preview {
                    session.record_printed(&preview.warnings);
                }
            }
            Err(error) => say_lines!("palette-maas: {error}"),
        }
        if works.len() > 1 {
            say!("");
        }
    }
    let planned = || previews.iter().flatten();
    let is_possible = planned().filter(|it| it.feasible()).count() == works.len();
    // Whoever goes on may wait for what is missing.
    if !is_possible && !arguments.despite_blockers && !arguments.watch {
        if works.len() > 1 {
            say!("Nothing was changed: mend what cannot be done, or leave it out.");
        }
        return Err(Stop::Exit(1));
    }
    if arguments.yes || !planned().any(AnyPreview::has_work) {
        return Ok(Agreed::default());
    }
    let needs_approval = planned().any(AnyPreview::needs_approval);
    let approval = match needs_approval {
        true => ", and approve that nodes are replaced",
        false => "",
    };
    let question = format!("Do this {site}{approval}?");
    confirm_now(&question, is_again).await?;
    let plans = planned().map(|it| it.agreement().cloned()).collect();
    Ok(Agreed {
        approves: needs_approval,
        was_asked: true,
        plans: if arguments.watch { Vec::new() } else { plans },
    })
}
