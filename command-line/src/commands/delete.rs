//! Clusters, gateways and pools are deleted: all are listed, one question is asked, and the end says what became of each.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::Code;
use lifecycle_driver::any::{AnyDocument, AnyDriver, AnyOutcome};
use lifecycle_driver::pools::PoolDriver;
use lifecycle_driver::{DeletionPreview, Look};
use sdk_transport::Error;

use crate::commands::pools::{self, Hooks};
use crate::commands::status::status_of;
use crate::context::backend::Through;
use crate::context::servers;
use crate::context::targets::Site;
use crate::input::documents::{MoreFiles, documents_in, is_name};
use crate::input::option_scope::{self, For};
use crate::input::plan_file::PlanFile;
use crate::output::confirm_now;
use crate::output::format::Writing;
use crate::output::node_table::Nodes;
use crate::output::progress::{Telling, follow};
use crate::output::results::{self, Answer, heading};
use crate::session::{Session, Stop};

#[derive(Args, Debug)]
pub(crate) struct DeleteArguments {
    /// The cluster or the machine pools, or the document of anything
    #[arg(required_unless_present = "filename", value_parser = NonEmptyStringValueParser::new())]
    name: Vec<String>,
    #[command(flatten)]
    more: MoreFiles,
    /// Do not ask first; where there is Palette, a name is that of a cluster then, and pools are named by their document
    #[arg(short, long)]
    yes: bool,
    /// Only show what would be deleted; `-o json` writes it for `--plan`
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    plan: PlanFile,
    /// Of machine pools: run this before each machine is given back, as `apply` does
    #[arg(long, value_name = "COMMAND")]
    before_release: Option<String>,
    /// End well if there is nothing of this name
    #[arg(long)]
    ignore_not_found: bool,
    /// Have Palette forget a cluster whose deletion does not end; machines stay behind, and are named
    #[arg(long, value_name = "REASON")]
    force: Option<String>,
    #[command(flatten)]
    pub(crate) telling: Telling,
    #[command(flatten)]
    through: Through,
}

/// What is to go, and who sees to it.
struct Target {
    name: String,
    document: Option<AnyDocument>,
    driver: AnyDriver,
}

pub(crate) async fn run(session: &Session, arguments: DeleteArguments) -> Result<(), Stop> {
    if arguments.dry_run {
        return preview(session, &arguments).await;
    }
    let mut is_again = false;
    while let Some((deleted, is_complete)) = delete(session, &arguments, is_again).await? {
        let was_asked = !arguments.yes && !arguments.plan.is_given();
        if !was_asked || !results::say_changed(&deleted) {
            return results::write(session, deleted, u8::from(!is_complete));
        }
        is_again = true;
    }
    Ok(())
}

/// What would be deleted.
async fn preview(session: &Session, arguments: &DeleteArguments) -> Result<(), Stop> {
    let (mut previews, mut site) = (Vec::new(), Site::default());
    for (name, document) in arguments.named()? {
        let (target, _) = arguments.find(session, name, document).await?;
        let document = target.document.as_ref();
        site.add(session, &arguments.through, &target.driver, document)?;
        site.add_project(target.place().await);
        let preview = target.preview().await;
        previews.push(target.answer(preview));
    }
    let is_feasible =
        |it: &Answer<DeletionPreview>| it.result.as_ref().is_ok_and(DeletionPreview::feasible);
    let is_possible = previews.iter().all(is_feasible);
    if results::is_for_people(session) {
        session.output.text(&site.heading())?;
    }
    results::write(session, previews, u8::from(!is_possible))
}

type Deleted = (Vec<Answer<AnyOutcome>>, bool);

/// Deletes what is there, and says whether all of it is gone. Nothing if nothing was there, and nobody minds.
async fn delete(
    session: &Session,
    arguments: &DeleteArguments,
    is_again: bool,
) -> Result<Option<Deleted>, Stop> {
    let named = arguments.named()?;
    let is_alone = named.len() == 1;
    let mut site = Site::default();
    let mut found = Vec::new();
    for (name, document) in named {
        let (target, look) = arguments.find(session, name, document).await?;
        let document = target.document.as_ref();
        site.add(session, &arguments.through, &target.driver, document)?;
        let place = match &look {
            Ok(_) => target.place().await,
            Err(_) => None,
        };
        site.add_project(place.clone());
        found.push((target, look, place));
    }
    say!("{}", site.heading());
    let mut deleted = Vec::new();
    let mut there = Vec::new();
    for (target, look, place) in found {
        if !is_alone {
            say!("{}", target.heading());
        }
        let is_missing = matches!(&look, Err(error) if servers::is_missing(error, false));
        match look {
            // What an earlier deletion has left can go, if there is anything.
            Err(_) if is_missing && target.preview().await.is_ok_and(|it| it.feasible()) => {
                say!("{} is gone; something was left of it", target.name);
            }
            Ok(look) => {
                if let Some(place) = place.filter(|_| site.project().is_none()) {
                    say!("{} is {place}", target.name);
                }
                let nodes = Nodes::of(&target.driver, &target.name, &look);
                say_lines!("{}", nodes.text(&Writing::default())?);
            }
            Err(error) if is_missing => {
                if !is_alone {
                    say!("is not there");
                }
                let error = match target.driver {
                    AnyDriver::Pools(_) => error,
                    _ => error.with_hint("look at its name and at the project; machine pools go by their document: `palette-maas delete FILE`"),
                };
                if !arguments.ignore_not_found {
                    deleted.push(target.answer(Err(error)));
                }
                continue;
            }
            // One that was created a moment ago, or whose gateway is gone, can be deleted all the same.
            Err(error) => say!("{} cannot be read: {}", target.name, error.message()),
        }
        if !is_alone {
            say!("");
        }
        there.push(target);
    }
    let names: Vec<&str> = there.iter().map(|target| &*target.name).collect();
    if let Some(plans) = arguments.plan.read(&names)? {
        for (target, plan) in there.iter_mut().zip(&plans) {
            target.driver = target.driver.clone().bounded(Some(plan), None);
        }
    } else if !arguments.yes && !there.is_empty() {
        for target in there.iter_mut().filter(|_| arguments.force.is_none()) {
            // What cannot be looked at, or not deleted like this, says so itself.
            let plan = target.preview().await.ok().and_then(|it| it.agreement);
            target.driver = target.driver.clone().bounded(plan.as_ref(), None);
        }
        confirm_now(&arguments.question(&there, &site), is_again).await?;
    }
    let mut is_complete = true;
    for target in &there {
        let outcome = target.delete(session, arguments.force.as_deref()).await;
        if arguments.ignore_not_found && is_missing(&outcome) {
            continue;
        }
        is_complete &= outcome.as_ref().is_ok_and(AnyOutcome::is_complete);
        deleted.push(target.answer(outcome));
    }
    if deleted.is_empty() {
        return Ok(None);
    }
    Ok(Some((deleted, is_complete)))
}

fn is_missing(outcome: &Result<AnyOutcome, Error>) -> bool {
    matches!(outcome, Err(error) if servers::is_missing(error, false))
}

impl DeleteArguments {
    /// What is named, in the order in which it goes: clusters before the gateways that they need.
    fn named(&self) -> Result<Vec<(String, Option<AnyDocument>)>, Error> {
        let (names, files): (Vec<&String>, Vec<&String>) =
            self.name.iter().partition(|name| is_name(name));
        let files = files.into_iter().map(Into::into);
        let files: Vec<_> = files.chain(self.more.filename.iter().cloned()).collect();
        let documents = documents_in(&files, self.more.recursive)?;
        let documents = documents.into_iter().rev().map(Some);
        let documents: Vec<_> = names.iter().map(|_| None).chain(documents).collect();
        let given = [
            (
                "--before-release",
                self.before_release.is_some(),
                For::Pools,
            ),
            ("--force", self.force.is_some(), For::Clusters),
            self.through.given(),
        ];
        option_scope::check(&given, documents.iter().map(Option::as_ref))?;
        let is_cluster = |document: &Option<AnyDocument>| {
            document.as_ref().is_none_or(|it| it.cluster().is_ok())
        };
        if self.force.is_some() && !documents.iter().all(is_cluster) {
            let error = Error::invalid_input("`--force` is for clusters, and others are named");
            return Err(error.with_hint("delete those by themselves"));
        }
        let mut names = names.into_iter();
        let named = documents.into_iter().map(|document| {
            let name = document.as_ref().map(AnyDocument::name);
            let name = name.or_else(|| names.next().map(String::as_str));
            (name.unwrap_or_default().to_owned(), document)
        });
        Ok(named.collect())
    }

    /// Who sees to it that this goes, and how it is now.
    async fn find(
        &self,
        session: &Session,
        name: String,
        document: Option<AnyDocument>,
    ) -> Result<(Target, Result<Look, Error>), Error> {
        let through = &self.through;
        let status = async |driver: &AnyDriver| status_of(driver, &name, document.as_ref()).await;
        // A script that deletes a cluster means no pools of its name. A person sees whose machines they are, and is asked.
        let is_clusters = document.is_none() && self.yes && session.servers()?.has_palette();
        let (driver, look) = if self.force.is_some() || is_clusters {
            let driver = session.driver(through, document.as_ref())?;
            if self.force.is_some() {
                driver.palette("`--force`")?;
            }
            let look = status(&driver).await;
            (driver, look)
        } else {
            let named = (&*name, document.as_ref());
            match session.named(through, named, status).await {
                Ok((driver, look)) => (driver, Ok(look)),
                Err(error) => {
                    let driver = match session.driver_of_name(through, document.as_ref()) {
                        // Without Palette only pools have names.
                        Err(_) if servers::is_missing(&error, false) => {
                            let driver = PoolDriver::new(session.servers()?.maas()?);
                            AnyDriver::Pools(Box::new(driver))
                        }
                        Err(_) if document.is_none() => return Err(error),
                        driver => driver?,
                    };
                    (driver, Err(error))
                }
            }
        };
        let hooks = Hooks {
            before_release: self.before_release.clone(),
            after_deploy: None,
        };
        let target = Target {
            name,
            document,
            driver: pools::hooked(driver, &hooks),
        };
        Ok((target, look))
    }

    fn question(&self, targets: &[Target], site: &Site) -> String {
        let all_are_pools = targets.iter().all(Target::is_of_pools);
        match targets {
            [_] if self.force.is_some() => {
                format!("Have Palette forget it, and leave its machines as they are, {site}?")
            }
            _ if self.force.is_some() => {
                format!(
                    "Have Palette forget these clusters, and leave their machines as they are, {site}?"
                )
            }
            _ if all_are_pools => format!("Give these machines back {site}?"),
            [_] => format!("Delete it {site}, and give its machines back?"),
            _ => format!("Delete all of this {site}, and give the machines back?"),
        }
    }
}

impl Target {
    const fn is_of_pools(&self) -> bool {
        matches!(self.driver, AnyDriver::Pools(_))
    }

    /// In which project of Palette a cluster is, if that is known.
    async fn place(&self) -> Option<String> {
        let is_gateway = self
            .document
            .as_ref()
            .is_some_and(|it| it.gateway().is_ok());
        match &self.driver {
            AnyDriver::Clusters(driver) if !is_gateway => driver.place_of(&self.name).await.ok()?,
            _ => None,
        }
    }

    fn heading(&self) -> String {
        match &self.document {
            Some(document) => heading(document),
            None if self.is_of_pools() => format!("machine pools {}", self.name),
            None => format!("cluster {}", self.name),
        }
    }

    async fn preview(&self) -> Result<DeletionPreview, Error> {
        let document = self.document.as_ref();
        self.driver.preview_delete(&self.name, document).await
    }

    fn answer<T>(&self, result: Result<T, Error>) -> Answer<T> {
        Answer {
            name: self.name.clone(),
            heading: self.heading(),
            result,
        }
    }

    async fn delete(&self, session: &Session, force: Option<&str>) -> Result<AnyOutcome, Error> {
        let Self {
            name,
            document,
            driver,
        } = self;
        if let Some(reason) = force {
            let driver = driver.palette("`--force`")?;
            let forced = follow(session, driver.force_delete(name, reason));
            return Ok(forced.await?.into());
        }
        match follow(session, driver.delete(name, document.as_ref())?).await {
            // What is still being created is stopped instead.
            Err(error) if error.code() == Code::DeleteNotProvisioned.as_str() => {
                let aborted = follow(session, driver.palette("abort")?.abort(name));
                Ok(aborted.await?.into())
            }
            deleted => deleted,
        }
    }
}
