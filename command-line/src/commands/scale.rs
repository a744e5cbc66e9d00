//! `palette-maas scale`: resizes a worker pool of a cluster.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_driver::any::{AnyDriver, AnyOutcome, AnyPreview};
use sdk_transport::Error;

use crate::commands::plan::set_target;
use crate::context::driver_selection::BackendArgs;
use crate::input::timeout::TimeoutArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::plan_text::log_plan;
use crate::output::plans::{fail_if_maas_is_needed, omit_need_for_maas, shows_all};
use crate::output::progress::{LogArgs, run_with_progress};
use crate::output::{Attempt, prompt_for_plan_approval};

#[derive(Args, Debug)]
pub(crate) struct ScaleArguments {
    /// Name of the cluster
    #[arg(value_name = "CLUSTER", value_parser = NonEmptyStringValueParser::new())]
    name: String,
    #[command(flatten)]
    size: PoolSizeArgs,
    /// Skip the confirmation prompt
    #[arg(short, long)]
    yes: bool,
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

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ScaleArguments,
) -> Result<(), ExitReason> {
    let name = arguments.name;
    let (pool, size) = arguments.size.parse(&["scale", &name])?;
    let backend = arguments.backend;
    let pool = pool.as_deref();

    let preview = async |driver: &AnyDriver| match driver {
        AnyDriver::Pools(_) => Err(Error::invalid_input(format!(
            "\"{name}\" refers to machine pools, not to a cluster"
        ))
        .with_hint(format!(
            "use `{}` to resize a machine pool",
            command!("pools", "scale")
        ))),
        driver => driver.preview_scale(&name, pool, size).await,
    };
    let (mut driver, preview) = invocation
        .run_with_matching_driver(&backend, (&name, None), preview)
        .await?;

    let preview = AnyPreview::from(preview);
    let mut view = preview.view(shows_all(invocation));
    set_target(&mut view, invocation, &backend, &driver, None)?;
    omit_need_for_maas(&mut view);
    log_plan(&view);
    if !preview.feasible() {
        return Err(ExitReason::Exit(1));
    }

    if preview.has_work() && !arguments.yes {
        fail_if_maas_is_needed(&preview)?;
        prompt_for_plan_approval("Apply these changes?", Attempt::First).await?;
        driver = driver.with_limits(preview.agreement(), None);
    }

    let scaling = arguments.wait.limit(driver).scale(&name, pool, size)?;
    let scaled = AnyOutcome::from(run_with_progress(invocation, scaling).await?);
    invocation.output.print_value(&name, &scaled)?;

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
