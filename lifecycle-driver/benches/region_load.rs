//! Prints the number of machines that operations make MAAS serialize, each with its target.
#![allow(clippy::unwrap_used, missing_docs)]

#[path = "../tests/it/support/region_load.rs"]
mod region_load;
#[path = "../tests/it/support/simulated_time.rs"]
mod simulated_time;

#[tokio::main]
async fn main() {
    for region in [50, 500, 2000] {
        let load = region_load::idle_watch_load(region).await;
        println!("idle `repair --watch`, region of {region}: {load} machines per hour, target 400");
        let (load, involved) = region_load::cluster_creation_load(region).await;
        println!(
            "Palette cluster creation, region of {region}: {load} machines, target {} (three lists)",
            3 * involved
        );
    }
    let load = region_load::rollout_load(500).await;
    println!(
        "rollout in a pool of 500: {load} machines per hour, target 3000 (six lists) plus the changing machines"
    );
}
