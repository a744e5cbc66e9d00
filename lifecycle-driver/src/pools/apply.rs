//! What can be done with pools: made as described, or given back.

use std::fmt;

use call_definitions::plain;
use futures_util::future::BoxFuture;
use lifecycle_core::{PreviewOptions, duration_text};
use sdk_transport::text::OneLine;
use sdk_transport::{Error, ErrorKind, write_escaped};

use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::file::PoolsFile;
use super::guard::Unagreed;
use super::left_alone::left_alone;
use super::losses::without_repairs;
use super::preview::PoolsPreview;
use super::reconciler::PoolsRollout;
use super::snapshot::Seen;
use super::state::BetweenPolls;
use super::user_data;
use crate::plan::render::format_count;
use crate::problem::problems_to_error;
use crate::reconcile::operation::Reporter;
use crate::reconcile::poll::retry;
use crate::status::Look;
use crate::{Operation, Problem, Purpose, TOO_MANY_LOST};

/// Pools that are as described.
#[plain]
pub struct AppliedPools {
    /// Whose the machines are.
    pub name: String,
    /// How long it took, seconds on the driver's clock.
    pub duration_s: u32,
    /// The machines.
    pub look: Look,
    /// Machines that stay as they were because they are locked or in maintenance.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub warnings: Vec<Problem>,
}

impl fmt::Display for AppliedPools {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let machines = format_count(self.look.nodes.len(), "machine");
        let time = duration_text(self.duration_s);
        write_escaped!(f, "{} is as described after {time}: {machines}", self.name)?;
        let mut warnings = self.warnings.iter();
        warnings.try_for_each(|warning| write!(f, "\n  ! {}", OneLine(warning)))
    }
}

impl PoolDriver {
    /// Gets the machines that a document describes, replaces outdated ones, gives surplus ones back, or goes on with what an earlier run left. It can be
    /// called again at any time.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) if it cannot go on, with the reasons; those of the client.
    pub fn apply(&self, file: &PoolsFile) -> Operation<AppliedPools> {
        let (driver, file) = (self.clone(), file.clone());
        Operation::start(self.clock.clone(), |report| async move {
            driver.carry_out(&file, Purpose::Apply, &report).await
        })
    }

    pub(super) async fn carry_out(
        &self,
        file: &PoolsFile,
        purpose: Purpose,
        report: &Reporter,
    ) -> Result<AppliedPools, Error> {
        let file = &*self.as_in_region(file).await?;
        user_data::check_size(file)?;
        let goal = PoolsGoal::described(file)?;
        let name = &goal.spec.id;
        report.step(format!("looking at the machines of {name}"));
        // From now on another program that wants something else is the later one.
        let began = report.local_timestamp();
        let mut kept = BetweenPolls::default();
        let (preview, seen) = self.look_ahead(file, report).await?;
        kept.began(report.corrected_ms(began));
        let there = seen.held_machines();
        let there = there.map(|it| (it.system_id.clone(), it.hostname.clone()));
        kept.there = there.collect();
        let Some(needed) = preview.agreement.filter(|_| preview.feasible) else {
            return Err(problems_to_error(&preview.blockers));
        };
        let needed = &needed.with_purpose(purpose);
        // Whoever deletes means all of them.
        let of_document = file.document.max_lost.filter(|_| purpose == Purpose::Apply);
        self.limits.check_saved_plan(needed)?;
        let counted = without_repairs(needed, &seen);
        self.limits
            .check_limit(&counted, preview.in_use, of_document)?;
        kept.unagreed = Unagreed::compare(self.limits.agreement.as_deref(), needed, &seen);
        if purpose != Purpose::Apply {
            kept.losses.ignore_document_limit();
        }
        // The limit has been checked above, as it applies to this purpose.
        let warnings = preview.warnings.into_iter();
        for problem in warnings.filter(|warning| warning.code != TOO_MANY_LOST) {
            kept.warn(problem, report);
        }
        report.set_eta(preview.plan.duration_p50_s);
        report.set_resume_hint(format!(
            "machines of {name} may be on their way: the same call goes on"
        ));
        let ended = PoolsRollout::new(self, &goal, kept).finish(report).await?;
        self.part(&goal).await?;
        Ok(AppliedPools {
            name: name.clone(),
            duration_s: report.duration_s(),
            look: ended.look,
            warnings: left_alone(&ended.decision),
        })
    }

    /// What has to be done, and the machines that there are, if these pools may be changed at all. A region that restarts is waited for, as it is later on.
    async fn look_ahead(
        &self,
        file: &PoolsFile,
        report: &Reporter,
    ) -> Result<(PoolsPreview, Seen), Error> {
        // What could be done otherwise is for those who ask.
        let options = PreviewOptions {
            alternatives: false,
            ..PreviewOptions::default()
        };
        let is_away = |begun: &Result<_, Error>| {
            let error = begun.as_ref().err();
            error.is_some_and(|error: &Error| error.kind() == ErrorKind::Unavailable)
        };
        let begin = || self.begin_and_preview(file, options.clone());
        retry(&self.clock, &self.watch, Some(report), is_away, begin).await
    }

    fn begin_and_preview<'a>(
        &'a self,
        file: &'a PoolsFile,
        options: PreviewOptions,
    ) -> BoxFuture<'a, Result<(PoolsPreview, Seen), Error>> {
        Box::pin(async move {
            let seen = self.begin(file).await?;
            Ok((self.preview_with(file, options).await?, seen))
        })
    }

    /// Whether these pools may be changed at all.
    pub(super) async fn begin(&self, file: &PoolsFile) -> Result<Seen, Error> {
        let name = &file.document.name;
        self.check_region(&file.document).await?;
        let seen = Seen::look(self, name, None).await?;
        seen.check_pause()?;
        if seen.owners.is_empty() {
            self.check_pause_tag(name).await?;
        }
        Ok(seen)
    }
}
