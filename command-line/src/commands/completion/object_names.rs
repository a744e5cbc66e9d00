//! Names of what there is on the servers, asked for while somebody types.

use std::time::Duration;

use clap_complete::engine::CompletionCandidate;
use sdk_transport::Error;
use sdk_transport::definition::{Api, RecordOf, Recorded, Type, name_of, some_of};
use serde_json::{Map, Value};
use tokio::time::Instant;

use crate::context::kubeconfig;
use crate::context::servers::Servers;
use crate::output::columns;
use crate::output::table::plain;

/// So long a shell waits for names at most; the program has to start as well.
pub(super) const PATIENCE: Duration = Duration::from_millis(1500);

/// The workload annotation of a machine that says to which pools it belongs: `lab/workers/3`.
const MEMBER: &str = "palette-maas.node";

/// What stands before the word that is being typed.
pub(super) struct Typed {
    /// When the shell gets what has come by then.
    pub(super) until: Instant,
    pub(super) profile: Option<String>,
    /// What names the object that the call is about.
    pub(super) keys: Map<String, Value>,
    /// Whether Cluster API is meant, of which Palette knows nothing.
    pub(super) is_without_palette: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Server {
    Maas,
    Palette,
    /// Palette, for what belongs to no project.
    Tenant,
}

/// The objects of a kind.
#[derive(Clone, Copy)]
pub(super) struct Objects {
    server: Server,
    kind: RecordOf,
    /// The place of what names an object that has no name.
    key: &'static str,
}

impl Objects {
    pub(super) fn of<T: Recorded>(server: Server) -> Self {
        Self::of_field(server, T::record, &Type::Text)
    }

    /// Those whose keys a field of this type takes.
    pub(super) fn of_field(server: Server, kind: RecordOf, taken: &Type) -> Self {
        Self {
            server,
            kind,
            key: kind().key_for(taken),
        }
    }

    /// Their names, with a word on each.
    pub(super) fn names(self, typed: &Typed) -> Vec<CompletionCandidate> {
        let columns = columns::of(&Type::Record(self.kind)).unwrap_or_default();
        let help = |object: &Value| {
            let telling = columns
                .iter()
                .filter(|column| !["NAME", "ID"].contains(&&*column.title));
            let cells = telling.flat_map(|column| column.path.find(object).into_iter().take(1));
            let cells = cells.filter(|cell| !cell.is_object() && !cell.is_array());
            let cells = cells.map(plain).filter(|cell| !cell.is_empty());
            cells.take(2).collect::<Vec<_>>().join(", ")
        };
        let listed = self.list(typed);
        let named = listed.iter().filter_map(|object| {
            let key = || object.pointer(&format!("/{}", self.key)).map(plain);
            let name = name_of(object).map(str::to_owned).or_else(key)?;
            // So a call takes an image that somebody has uploaded.
            let is_uploaded = object.get("kind").is_some_and(|kind| kind == "Uploaded");
            let name = if is_uploaded && !name.contains('/') {
                format!("custom/{name}")
            } else {
                name
            };
            Some(CompletionCandidate::new(name).help(Some(help(object).into())))
        });
        let mut named: Vec<CompletionCandidate> = named.collect();
        named.dedup_by(|one, other| one.get_value() == other.get_value());
        named
    }

    /// The names of the pools to which these machines belong.
    pub(super) fn pools(self, typed: &Typed) -> Vec<String> {
        let machines = self.list(typed);
        let members = machines.iter().filter_map(|machine| {
            let member = machine.get("workload_annotations")?.get(MEMBER)?.as_str()?;
            Some(member.split('/').next()?.to_owned())
        });
        let mut names: Vec<String> = members.collect();
        names.sort();
        names.dedup();
        names
    }

    /// As many as one request lists; none if no server answers in time.
    fn list(self, typed: &Typed) -> Vec<Value> {
        if typed.is_without_palette && self.server != Server::Maas {
            return Vec::new();
        }
        let listed = async {
            let servers = Servers::find(typed.profile.as_deref())?;
            match self.server {
                Server::Maas => self.ask(&servers.maas()?, typed).await,
                Server::Palette => self.ask(&servers.palette()?, typed).await,
                Server::Tenant => self.ask(&servers.palette()?.tenant(), typed).await,
            }
        };
        let listed = tokio::task::block_in_place(|| {
            let runtime = tokio::runtime::Handle::current();
            runtime.block_on(async { tokio::time::timeout_at(typed.until, listed).await })
        });
        listed.ok().and_then(Result::ok).unwrap_or_default()
    }

    async fn ask<A: Api>(self, client: &A, typed: &Typed) -> Result<Vec<Value>, Error> {
        some_of(client, (self.kind)(), &typed.keys).await
    }
}

/// The contexts of the kubeconfig that `kubectl` uses.
pub(super) fn contexts() -> Vec<String> {
    let files = kubeconfig::read(None).into_iter();
    let contexts = files.flat_map(|file| file["contexts"].as_array().cloned().unwrap_or_default());
    contexts
        .filter_map(|context| Some(context.get("name")?.as_str()?.to_owned()))
        .collect()
}
