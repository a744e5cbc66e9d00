//! `palette-maas scale`: resizes a worker pool of a cluster.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::Pct;
use lifecycle_driver::any::{AnyDriver, AnyOutcome, AnyPreview};
use lifecycle_driver::{AppliedCluster, Operation, SavedPlan};
use sdk_transport::Error;

use crate::commands::plan::set_target;
use crate::commands::review::{ApprovalArgs, Change, Review, review_and_run};
use crate::context::driver_selection::BackendArgs;
use crate::help::APPROVAL_OPTIONS;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::plans::shows_all;
use crate::output::progress::LogArgs;

#[derive(Args, Debug)]
pub(crate) struct ScaleArguments {
    /// Name of the cluster
    #[arg(value_name = "CLUSTER", value_parser = NonEmptyStringValueParser::new())]
    name: String,
    #[command(flatten)]
    size: PoolSizeArgs,
    #[command(flatten)]
    approval: ApprovalArgs,
    /// Fail if more than COUNT nodes would be removed. Accepts a number or a percentage
    #[arg(long, value_name = "COUNT", help_heading = APPROVAL_OPTIONS)]
    max_lost: Option<Pct>,
    #[command(flatten)]
    wait: TimeoutArgs,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

/// The pool to scale and its new size, as operands or as options.
#[derive(Args, Debug)]
pub(crate) struct PoolSizeArgs {
    /// Pool and its new size, such as `workers 5`. POOL is optional if only one pool can be scaled
    #[arg(value_names = ["POOL", "SIZE"], num_args = 0..=2)]
    operands: Vec<String>,
    /// Pool to scale, instead of the POOL argument
    #[arg(long, value_name = "POOL", value_parser = NonEmptyStringValueParser::new())]
    pool: Option<String>,
    /// New size, instead of the SIZE argument
    #[arg(long, value_name = "SIZE")]
    replicas: Option<u32>,
}

impl PoolSizeArgs {
    /// Combines `workers 5`, `workers=5` or `5` with the options. `command` precedes the example in the hint.
    pub(crate) fn parse(&self, command: &[&str]) -> Result<(Option<String>, u32), Error> {
        let invalid = |message: String| {
            Error::invalid_input(message).with_hint(format!(
                "pass the pool and its size once, as in `{}`",
                sdk_transport::Suggestion::command([command, &["workers", "5"]].concat())
            ))
        };
        let words = self.operands.iter().flat_map(|word| word.split('='));
        let mut words: Vec<&str> = words.collect();
        let size = match self.replicas {
            Some(size) => size,
            None => {
                let size = words
                    .pop()
                    .ok_or_else(|| invalid("the new size is missing".to_owned()))?;
                size.parse().map_err(|_| {
                    invalid(format!(
                        "expected a number as the new size, found \"{size}\""
                    ))
                })?
            }
        };
        words.extend(self.pool.as_deref());
        match *words {
            [] => Ok((None, size)),
            [pool] => Ok((Some(pool.to_owned()), size)),
            _ => Err(invalid("more than one pool or size was given".to_owned())),
        }
    }
}

struct Scaling<'a> {
    invocation: &'a Invocation,
    arguments: &'a ScaleArguments,
    driver: AnyDriver,
    pool: Option<&'a str>,
    size: u32,
}

impl Change for Scaling<'_> {
    type Preview = AnyPreview;
    type Outcome = AppliedCluster;

    async fn preview(&self) -> Result<AnyPreview, Error> {
        let name = &self.arguments.name;
        if matches!(self.driver, AnyDriver::Pools(_)) {
            let message = format!("\"{name}\" refers to machine pools, not to a cluster");
            let hint = format!(
                "use `{}` to resize a machine pool",
                command!("pools", "scale")
            );
            return Err(Error::invalid_input(message).with_hint(hint));
        }
        Ok(self
            .driver
            .preview_scale(name, self.pool, self.size)
            .await?
            .into())
    }

    fn review(&self, preview: &AnyPreview) -> Result<Review, Error> {
        let mut view = preview.view(shows_all(self.invocation));
        set_target(
            &mut view,
            self.invocation,
            &self.arguments.backend,
            &self.driver,
            None,
        )?;
        let prompt = preview.has_work().then_some("Apply these changes?");
        Ok(Review::of(preview, view, prompt))
    }

    fn start(&self, plan: Option<&SavedPlan>) -> Result<Operation<AppliedCluster>, Error> {
        let driver = self.driver.clone().with_limits(plan, None);
        driver.scale(&self.arguments.name, self.pool, self.size)
    }
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ScaleArguments,
) -> Result<(), ExitReason> {
    let name = &*arguments.name;
    let (pool, size) = arguments.size.parse(&["scale", name])?;
    let scale_with = |driver: AnyDriver| Scaling {
        invocation,
        arguments: &arguments,
        driver: arguments
            .wait
            .limit(driver)
            .with_limits(None, arguments.max_lost),
        pool: pool.as_deref(),
        size,
    };
    let preview = async |driver: &AnyDriver| scale_with(driver.clone()).preview().await;
    let (driver, preview) = invocation
        .run_with_matching_driver(&arguments.backend, (name, None), preview)
        .await?;

    let scaling = scale_with(driver);
    let Some(scaled) = review_and_run(invocation, arguments.approval, &scaling, preview).await?
    else {
        return Ok(());
    };
    invocation
        .output
        .print_value(name, &AnyOutcome::from(scaled))?;

    log!(
        "Set `size: {size}` for this pool in your cluster document, or the next `apply` will restore the old size."
    );
    Ok(())
}

#[cfg(test)]
mod tests {
    use clap::{Command, FromArgMatches};

    use super::*;

    fn parse(line: &str) -> Option<(Option<String>, u32)> {
        let command = PoolSizeArgs::augment_args(Command::new("scale")).no_binary_name(true);
        let matches = command.try_get_matches_from(line.split(' ')).unwrap();
        PoolSizeArgs::from_arg_matches(&matches)
            .unwrap()
            .parse(&["scale"])
            .ok()
    }

    #[test]
    fn pool_and_size_can_be_operands_or_options() {
        for line in [
            "gpu 3",
            "gpu=3",
            "gpu --replicas 3",
            "--pool gpu 3",
            "--pool gpu --replicas 3",
        ] {
            assert_eq!(parse(line), Some((Some("gpu".to_owned()), 3)), "{line}");
        }
        assert_eq!(parse("3"), Some((None, 3)));
        assert_eq!(parse("--replicas 3"), Some((None, 3)));
    }

    #[test]
    fn missing_or_repeated_values_are_rejected() {
        for line in ["gpu", "--pool 3", "gpu 2 --replicas 3", "gpu 3 --pool cpu"] {
            assert_eq!(parse(line), None, "{line}");
        }
    }
}
