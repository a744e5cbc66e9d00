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
    /// The cluster
    #[arg(value_parser = NonEmptyStringValueParser::new())]
    name: String,
    /// The worker pool, which can be left out where there is only one, and the number of its nodes: `workers 5`
    #[arg(value_name = "POOL SIZE", num_args = 0..=2)]
    wanted: Vec<String>,
    /// The number of nodes, as `kubectl` takes it
    #[arg(long, value_name = "SIZE")]
    replicas: Option<u32>,
    /// Do not ask first
    #[arg(short, long)]
    yes: bool,
    #[command(flatten)]
    pub(crate) log_args: LogArgs,
    #[command(flatten)]
    backend: BackendArgs,
}

impl ScaleArguments {
    /// Parses the positional arguments together with `--replicas`.
    fn parse_pool_and_size(&self) -> Result<(Option<String>, u32), Error> {
        let mut wanted = self.wanted.clone();
        wanted.extend(self.replicas.map(|size| size.to_string()));
        parse_pool_and_size(&wanted, "scale edge-lab workers 5")
    }
}

/// Parses `workers 5`, `workers=5` or `5`. `example` is shown in the error.
pub(crate) fn parse_pool_and_size(
    wanted: &[String],
    example: &str,
) -> Result<(Option<String>, u32), Error> {
    let words = wanted.iter().flat_map(|word| word.split('='));
    let mut words: Vec<&str> = words.collect();
    let size = words.pop().and_then(|size| size.parse().ok());
    match (size, &*words) {
        (Some(size), []) => Ok((None, size)),
        (Some(size), [pool]) => Ok((Some((*pool).to_owned()), size)),
        _ => Err(Error::invalid_input("nothing says how many there shall be")
            .with_hint(format!("write it like `palette-maas {example}`"))),
    }
}

pub(crate) async fn run(
    invocation: &Invocation,
    arguments: ScaleArguments,
) -> Result<(), ExitReason> {
    let (pool, size) = arguments.parse_pool_and_size()?;
    let name = arguments.name;
    let describe = async |driver: &AnyDriver| match driver {
        AnyDriver::Pools(_) => Err(Error::invalid_input(format!("{name} is no cluster"))
            .with_hint("`palette-maas pools scale` is for machine pools")),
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
        "Write `size: {size}` for {pool} into your document of {name}, too: applied again, it would undo this."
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
        let message = match name {
            Some(name) => format!("{} has no worker pool {name}", cluster.name),
            None => format!("{} has several worker pools", cluster.name),
        };
        return Err(
            Error::invalid_input(message).with_hint(format!("there are: {}", names.join(", ")))
        );
    };
    if pool.bounds().is_some() {
        let message = format!("the autoscaler chooses the size of {}", pool.name);
        return Err(Error::invalid_input(message).with_hint(
            "change `min_size` and `max_size` in the cluster's document, and apply it",
        ));
    }
    pool.size = size;
    Ok(pool.name.clone())
}
