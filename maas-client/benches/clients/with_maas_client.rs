//! maas-client: `machines URL KEY`, `summaries URL KEY`, or `zones URL KEY CALLS AT_ONCE`.

use std::time::Instant;

use futures_util::future::join_all;
use maas_client::{Client, MachineFilter, NodeStatus};
use rustix::time::{ClockId, clock_gettime};
use serde::Deserialize;

use crate::Cost;

#[derive(Deserialize)]
struct Summary {
    hostname: String,
    status: NodeStatus,
    cpu_count: u32,
    memory: u64,
}

/// Returns the CPU time of this process, in seconds.
fn cpu_seconds() -> f64 {
    let used = clock_gettime(ClockId::ProcessCPUTime);
    used.tv_sec as f64 + used.tv_nsec as f64 / 1e9
}

fn peak_memory_kib() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let digits = peak.unwrap().trim().trim_end_matches(" kB");
    digits.parse().unwrap()
}

pub(crate) async fn measure_task(task: &str, url: &str, key: &str, numbers: &[String]) -> Cost {
    let numbers: Vec<usize> = numbers
        .iter()
        .map(|number| number.parse().unwrap())
        .collect();
    let at_once = numbers.get(1).copied().unwrap_or(1);
    let client = Client::builder(url).api_key(key.parse().unwrap());
    let client = client.max_in_flight(at_once).build().unwrap();
    let (wall, cpu_start) = (Instant::now(), cpu_seconds());
    let all = MachineFilter::new();
    let is_ready = |hostname: &str, status, cpu_count, memory| {
        status == NodeStatus::Ready && !hostname.is_empty() && cpu_count > 0_u32 && memory > 0_u64
    };
    let (machines, summaries);
    let count = match task {
        "machines" => {
            machines = client.machines().list(&all).await.unwrap();
            let ready = machines
                .iter()
                .filter(|m| is_ready(&m.hostname, m.status, m.cpu_count, m.memory));
            ready.count()
        }
        "summaries" => {
            summaries = client.machines().list_as::<Summary>(&all).await.unwrap();
            let ready = summaries
                .iter()
                .filter(|m| is_ready(&m.hostname, m.status, m.cpu_count, m.memory));
            ready.count()
        }
        _ => {
            let some = async || {
                let mut zones = 0;
                for _ in 0..numbers[0] / at_once {
                    zones += client.zones().list().await.unwrap().len();
                }
                zones
            };
            join_all((0..at_once).map(|_| some())).await.iter().sum()
        }
    };
    Cost {
        count,
        wall: wall.elapsed().as_secs_f64(),
        processor: cpu_seconds() - cpu_start,
        peak_kib: peak_memory_kib(),
    }
}
