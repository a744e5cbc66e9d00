//! `palette-maas scale`: resizes a worker pool by describing its cluster and applying the modified document.

use clap::Args;
use clap::builder::NonEmptyStringValueParser;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::document::write;
use sdk_transport::Error;

use crate::commands::apply::{ApplyArguments, apply_documents};
use crate::context::driver_selection::BackendArgs;
use crate::invocation::{ExitReason, Invocation};
use crate::output::progress::LogArgs;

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
    pub(crate) fn parse(&self, command: &str) -> Result<(Option<String>, u32), Error> {
        let invalid = |message: String| {
            Error::invalid_input(message).with_hint(format!(
                "pass the pool and its size once, as in `palette-maas {command} workers 5`"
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
    let (pool, size) = arguments.size.parse(&format!("scale {name}"))?;
    let describe = async |driver: &AnyDriver| match driver {
        AnyDriver::Pools(_) => Err(Error::invalid_input(format!(
            "\"{name}\" refers to machine pools, not to a cluster"
        ))
        .with_hint("use `palette-maas pools scale` to resize a machine pool")),
        driver => driver.describe(&name).await,
    };
    let named = invocation.run_with_matching_driver(&arguments.backend, (&name, None), describe);
    let (_, mut cluster) = named.await?;
    let pool = resize_pool(&mut cluster, pool.as_deref(), size)?;
    let documents = AnyDocument::parse_all(&write(&cluster)?, &name).into_iter();
    let documents = documents.collect::<Result<Vec<_>, Error>>()?;
    let apply = ApplyArguments::for_generated_document(arguments.yes, arguments.backend);
    apply_documents(invocation, apply, documents).await?;
    log!(
        "Set `size: {size}` for pool \"{pool}\" in your cluster document, or the next `apply` will restore the old size."
    );
    Ok(())
}

/// Sets the size of a worker pool in the document, and returns the pool's name.
fn resize_pool(
    cluster: &mut ClusterDocument,
    name: Option<&str>,
    size: u32,
) -> Result<String, Error> {
    let names: Vec<String> = cluster
        .workers
        .iter()
        .map(|pool| pool.name.clone())
        .collect();
    let is_selected = |pool: &str| name.map_or(names.len() == 1, |name| name == pool);
    let Some(pool) = cluster
        .workers
        .iter_mut()
        .find(|pool| is_selected(&pool.name))
    else {
        let cluster = &cluster.name;
        let message = match name {
            Some(name) => format!("cluster \"{cluster}\" has no worker pool \"{name}\""),
            None if names.is_empty() => format!("cluster \"{cluster}\" has no worker pools"),
            None => format!("cluster \"{cluster}\" has more than one worker pool"),
        };
        let hint = match names.is_empty() {
            true => "add a pool to `workers` in the cluster document, and apply it",
            false => "pass one of these pools with `--pool`",
        };
        let error = Error::invalid_input(message).with_evidence("worker pools", names.join(", "));
        return Err(error.with_hint(hint));
    };
    if pool.bounds().is_some() {
        let message = format!(
            "cannot scale pool \"{}\": the autoscaler manages its size",
            pool.name
        );
        return Err(Error::invalid_input(message)
            .with_hint("change `min_size` and `max_size` in the cluster document, and apply it"));
    }
    pool.size = size;
    Ok(pool.name.clone())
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
            .parse("scale")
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
