//! A controller that uses only the MAAS client and the engine: observe, decide, act and store.
//!
//! It runs on the simulator, and restarts halfway through each update. See `docs/guide/engine.md`.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::time::Duration;

use palette_maas::lifecycle::*;
use palette_maas::maas::{AllocateOptions, Client, DeployOptions, MachineFilter, ReleaseOptions};
use palette_maas::testbed::Testbed;

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error>>;

const NAME: &str = "shop";

#[derive(Default, serde::Serialize, serde::Deserialize)]
struct Controller {
    memory: Memory,
    cluster: ClusterObs,
    nodes: BTreeMap<String, Node>,
}

impl Controller {
    fn load(file: &Path) -> Result<Self> {
        if !file.exists() {
            return Ok(Self::default());
        }
        Ok(serde_json::from_slice(&fs::read(file)?)?)
    }

    fn save(&self, file: &Path) -> Result {
        fs::write(file.with_extension("new"), serde_json::to_vec(self)?)?;
        Ok(fs::rename(file.with_extension("new"), file)?)
    }

    async fn observe(&mut self, maas: &Client, now_ms: i64) -> Result<World> {
        let mut world = World::new(now_ms);
        let observed = &mut world.observed;
        let all = maas.machines().list(&MachineFilter::new()).await?;
        let filter = MachineFilter::new().agent_name([NAME]);
        let ours = maas.machines().list(&filter).await?;
        observed.machines = all.iter().map(machine_from_maas).collect();
        self.nodes
            .retain(|id, _| ours.iter().any(|it| it.system_id == *id));

        for machine in &mut observed.machines {
            let Some(node) = self.nodes.get_mut(&machine.system_id) else {
                continue;
            };
            machine.owner = Some(Owner {
                cluster: NAME.into(),
                pool: Some(node.pool.clone()),
                node: Some(node.id.clone()),
            });
            // With Kubernetes, read the Node's Ready condition.
            let ready = Tri::from(machine.status == MachineStatus::Deployed);
            if node.ready != ready {
                (node.ready, node.ready_since_ms) = (ready, Some(now_ms));
            }
            observed.nodes.push(node.clone());
        }
        observed.clusters.insert(NAME.into(), self.cluster.clone());
        world.memory = self.memory.clone();
        Ok(world)
    }

    /// Updates the state. `nodes` is keyed by system ID.
    fn record(&mut self, action: &Action, now_ms: i64) {
        let mut nodes = self.nodes.values_mut();
        match (&action.verb, nodes.find(|it| action.node() == Some(&it.id))) {
            (
                Verb::Allocate {
                    node, system_id, ..
                },
                _,
            ) => {
                let mut node = Node::new(NAME, "web", node);
                node.system_id = Some(system_id.clone());
                (node.created_ms, node.object) = (now_ms, false);
                self.nodes.insert(system_id.clone(), node);
            }
            (Verb::Deploy { revision, .. }, Some(node)) => node.revision = Some(revision.clone()),
            (Verb::Record { value, .. }, Some(node)) => node.joined_ms = Some(*value),
            (Verb::Record { field, value, .. }, None) => match field {
                RecordField::ProvisionedMs => self.cluster.provisioned_ms = Some(*value),
                RecordField::UpdateStartedMs => self.cluster.update_started_ms = Some(*value),
                _ => self.cluster.requested_ms = Some(*value),
            },
            // With Kubernetes, evict the pods, and report `Done` once they have left.
            (Verb::Drain { .. }, Some(node)) => {
                (node.drain.by, node.drain.state) = (DrainBy::Engine, DrainState::Done);
            }
            (Verb::CancelDrain { .. }, Some(node)) => node.drain = Drain::default(),
            (Verb::Release { .. }, _) => {}
            _ => println!("not handled: {action}"),
        }
    }
}

async fn send(maas: &Client, verb: &Verb) -> Result {
    let Some(id) = verb.system_id() else {
        return Ok(());
    };
    match verb {
        Verb::Allocate { .. } => {
            let options = AllocateOptions::new().system_id([id]).agent_name(NAME);
            maas.machines().allocate(&options).await?
        }
        Verb::Deploy { revision, .. } => {
            let options = DeployOptions::new().distro_series(revision);
            maas.machine(id).deploy(&options.agent_name(NAME)).await?
        }
        Verb::Release { .. } => maas.machine(id).release(&ReleaseOptions::new()).await?,
        _ => return Ok(()),
    };
    Ok(())
}

/// Returns the fewest ready nodes and the most machines on the way.
async fn roll_out(servers: &Testbed, file: &Path, pool: PoolSpec) -> Result<(usize, usize)> {
    let key = servers.maas_api_key().parse()?;
    let maas = Client::builder(servers.maas_url()).api_key(key).build()?;
    let (mut controller, mut fewest, mut most) = (Controller::load(file)?, usize::MAX, 0);
    for _ in 0..300 {
        let now_ms = servers.clock().now_millis();
        let mut world = controller.observe(&maas, now_ms).await?;
        world.desired.clusters = vec![ClusterSpec::new(NAME).worker(pool.clone())];
        let decision = decide(&world);
        for diagnostic in &decision.diagnostics {
            println!("warning: {diagnostic:?}");
        }
        controller.memory = decision.memory;
        controller.save(file)?;
        for action in &decision.actions {
            // Save before the request, so that a crash cannot leave a machine that no node records.
            controller.record(action, now_ms);
            controller.save(file)?;
            send(&maas, &action.verb).await?;
        }

        let ready = controller.nodes.values().filter(|it| it.ready.is_true());
        (fewest, most) = (fewest.min(ready.count()), most.max(controller.nodes.len()));
        if decision.status.clusters[NAME].state == State::Running {
            println!(
                "{}: at least {fewest} ready, at most {most} allocated",
                pool.strategy
            );
            return Ok((fewest, most));
        }
        if decision.actions.iter().any(|it| it.verb.name() == "drain") {
            controller = Controller::load(file)?; // A restart: only the file remains.
        }
        tokio::time::sleep(Duration::from_secs(60)).await;
    }
    Err("the rollout did not finish".into())
}

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn main() -> Result {
    let servers = Testbed::builder().healthy(true).start().await?;
    let _connection = palette_maas::connect_in_process(&servers);
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("state.json");
    let mut pool = PoolSpec::worker("web", 2).revision("jammy");
    pool.arch = Some("amd64/generic".into());

    roll_out(&servers, &file, pool.clone()).await?;
    let expand_first = pool.clone().revision("noble");
    assert_eq!(roll_out(&servers, &file, expand_first).await?, (2, 3));
    let contract_first = pool.strategy(Strategy::ContractFirst);
    assert_eq!(roll_out(&servers, &file, contract_first).await?, (1, 2));
    Ok(())
}

#[test]
fn both_strategies_survive_a_restart() -> Result {
    main()
}
