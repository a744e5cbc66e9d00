//! Queries several MAAS regions concurrently for free machines: `regions FILE`. Each line of the file has a name, a URL
//! and an API key.
//!
//! If a region is unreachable, prints its error and still reports the other regions.

use std::error::Error;

use futures_util::future::join_all;
use palette_maas::maas::{self, MachineFilter, NodeStatus};

struct Region {
    name: String,
    maas: maas::Client,
}

fn parse_regions(text: &str) -> Result<Vec<Region>, maas::Error> {
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let regions = lines.map(|line| {
        let mut words = line.split_whitespace();
        let mut word = || words.next().unwrap_or_default();
        let (name, url, key) = (word().to_owned(), word(), word());
        let maas = maas::Client::builder(url).api_key(key.parse()?).build()?;
        Ok(Region { name, maas })
    });
    regions.collect()
}

/// Summarizes one region, fetching its machines and subnets concurrently.
async fn summarize_region(region: &Region) -> Result<String, maas::Error> {
    let ready = MachineFilter::new().status(NodeStatus::Ready);
    let (machines, subnets) = tokio::try_join!(
        region.maas.machines().list(&ready),
        region.maas.subnets().list()
    )?;
    Ok(format!(
        "{} machines are free, {} subnets",
        machines.len(),
        subnets.len()
    ))
}

async fn summarize_all_regions(regions: &[Region]) -> Vec<String> {
    let responses = join_all(regions.iter().map(summarize_region)).await;
    let lines = regions
        .iter()
        .zip(responses)
        .map(|(region, answer)| match answer {
            Ok(text) => format!("{}: {text}", region.name),
            Err(error) => format!("{}: {error}", region.name),
        });
    lines.collect()
}

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let file = std::env::args().nth(1).ok_or("usage: regions FILE")?;
    for line in summarize_all_regions(&parse_regions(&std::fs::read_to_string(file)?)?).await {
        println!("{line}");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use palette_maas::testbed::Testbed;

    use super::*;

    #[tokio::test]
    async fn unreachable_region_does_not_hide_other_regions() -> Result<(), Box<dyn Error>> {
        let (lab, plant) =
            tokio::try_join!(Testbed::builder().start(), Testbed::builder().start())?;
        let line = |name, servers: &Testbed| {
            format!("{name} {} {}\n", servers.maas_url(), servers.maas_api_key())
        };
        let file = line("lab", &lab) + &line("plant", &plant);
        drop(plant);
        let lines = summarize_all_regions(&parse_regions(&file)?).await;
        assert!(lines[0].contains("machines are free"), "{lines:?}");
        assert!(lines[1].starts_with("plant: CONNECT"), "{lines:?}");
        Ok(())
    }
}
