//! Names for new documents: what has a name already is not to be changed by a document that begins.

use std::collections::BTreeMap;

use lifecycle_driver::pools::PoolDriver;
use palette_client::{ClusterFilter, Gateway};
use sdk_transport::Error;

use crate::args::Kind;
use crate::context::servers::Servers;

/// What servers have of a kind: under each name what that is, for people.
pub(crate) type Taken = BTreeMap<String, String>;

/// What has a name of this kind that begins with `name`.
pub(crate) async fn taken(servers: &Servers, kind: Kind, name: &str) -> Result<Taken, Error> {
    if kind == Kind::Pools {
        return pools(servers.maas()?, name).await;
    }
    if !servers.has_palette() {
        return Ok(Taken::new());
    }
    let palette = servers.palette()?;
    let filter = ClusterFilter::new().name_contains(name);
    let clusters = palette.clusters().list(&filter).collect_all().await?;
    let clusters = clusters.complete()?.into_iter().map(|cluster| {
        let project = cluster.spec.project_meta.filter(|it| !it.name.is_empty());
        let project = project.map_or_else(String::new, |it| format!(" in the project {}", it.name));
        let name = cluster.metadata.name;
        let what = format!("there is a cluster named {name}{project}");
        (name, what)
    });
    let gateways = palette.tenant().gateways().list().await?.complete()?;
    let gateways = gateways.into_iter().map(|Gateway { metadata, .. }| {
        let what = format!("there is a gateway named {}", metadata.name);
        (metadata.name, what)
    });
    Ok(clusters.chain(gateways).collect())
}

async fn pools(maas: maas_client::Client, name: &str) -> Result<Taken, Error> {
    let mut taken = Taken::new();
    for (found, look) in PoolDriver::new(maas.clone()).list().await? {
        let machines = match look.machines.len() {
            1 => "1 machine".to_owned(),
            count => format!("{count} machines"),
        };
        let mut what = format!("machine pools named {found} have {machines}");
        if let Some(machine) = look.machines.first().filter(|_| found == name) {
            let machine = maas.machine(&machine.system_id).get().await?;
            let user = machine.owner.unwrap_or_default();
            // As programs note it: since when, and host/process.
            let program = machine.workload_annotations.get("palette-maas.by");
            let host = program.and_then(|it| it.split_once(' ')?.1.split_once('/'));
            let host = host.map_or_else(String::new, |(host, _)| format!(" from the host {host}"));
            what = format!("{what}, which the user {user} of MAAS took{host}");
        }
        taken.insert(found, what);
    }
    Ok(taken)
}

/// The name that was given; else the usual one, or one like it that is free.
///
/// # Errors
/// That the given name is taken.
pub(crate) fn choose(
    kind: Kind,
    given: Option<&str>,
    usual: &str,
    taken: &Taken,
) -> Result<String, Error> {
    let name = given.unwrap_or(usual);
    let Some(what) = taken.get(name) else {
        return Ok(name.to_owned());
    };
    let mut others = (2..).map(|number| format!("{name}-{number}"));
    let free = others.find(|other| !taken.contains_key(other));
    let free = free.unwrap_or_default();
    match (given, kind) {
        (None, _) => {
            say!("{what}: the new document says {free}.");
            Ok(free)
        }
        // One that was installed otherwise gets its document so.
        (Some(_), Kind::Gateway) => {
            say!("Warning: {what}. Applied, the document would change it.");
            Ok(name.to_owned())
        }
        (Some(_), _) => {
            let message = format!("{what}: a new document would change them");
            let hint = format!(
                "take another name, such as {free}; `palette-maas describe {name}` writes the document of what there is"
            );
            Err(Error::invalid_input(message).with_hint(hint))
        }
    }
}
