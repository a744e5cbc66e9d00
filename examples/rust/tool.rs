//! A custom `clap` CLI that manages a team's machines.
//!
//! Usage: `tool list --pool lab`, `tool deploy node01 --release jammy`, `tool release node01`.
//!
//! Reads `MAAS_URL` and `MAAS_API_KEY`. On failure, prints the error and exits with status 1.

use std::{process::ExitCode, time::Duration};

use clap::{Parser, Subcommand};
use palette_maas::{
    Error, WaitOptions,
    maas::{Client, DeployOptions, MachineFilter, ReleaseOptions},
};

#[derive(Parser)]
#[command(about = "Manage the team's machines")]
struct Arguments {
    #[command(subcommand)]
    task: Task,
}

#[derive(Subcommand)]
enum Task {
    /// List machines
    List {
        /// List only the machines in this resource pool
        #[arg(long)]
        pool: Option<String>,
    },
    /// Deploy a machine and wait until it is Deployed
    Deploy {
        hostname: String,
        #[arg(long, default_value = "jammy")]
        release: String,
        /// Maximum time to wait, in minutes
        #[arg(long, default_value_t = 40)]
        minutes: u64,
    },
    /// Release a machine
    Release { hostname: String },
}

async fn run(task: Task, maas: &Client) -> Result<(), Error> {
    match task {
        Task::List { pool } => {
            let mut filter = MachineFilter::new();
            if let Some(pool) = pool {
                filter = filter.pool(pool);
            }
            for machine in maas.machines().list(&filter).await? {
                println!("{:20} {}", machine.hostname, machine.status);
            }
        }
        Task::Deploy {
            hostname,
            release,
            minutes,
        } => {
            let machine = maas.machine(hostname);
            machine
                .deploy(&DeployOptions::new().distro_series(release))
                .await?;
            let wait_options = WaitOptions::new()
                .timeout(Duration::from_secs(minutes * 60))
                .on_progress(|seen| eprintln!("{}", seen.state));
            let machine = machine.wait_deployed(&wait_options).await?;
            println!("{} {}", machine.fqdn, machine.ip_addresses.join(" "));
        }
        Task::Release { hostname } => {
            maas.machine(hostname)
                .release(&ReleaseOptions::new())
                .await?;
        }
    }
    Ok(())
}

#[tokio::main]
async fn main() -> ExitCode {
    let task = Arguments::parse().task;
    let done = async { run(task, &Client::from_env()?).await };
    match done.await {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

#[cfg(test)]
mod tests {
    use palette_maas::{connect_in_process, testbed::Testbed};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn list_deploy_and_release_commands_succeed() -> Result<(), Box<dyn std::error::Error>> {
        let servers = Testbed::builder().healthy(true).start().await?;
        let _connection = connect_in_process(&servers);
        let maas = Client::builder(servers.maas_url()).api_key(servers.maas_api_key().parse()?);
        let maas = maas.build()?;
        for line in [
            "tool list --pool default",
            "tool deploy node01",
            "tool release node01",
        ] {
            run(Arguments::try_parse_from(line.split(' '))?.task, &maas).await?;
        }
        Ok(())
    }
}
