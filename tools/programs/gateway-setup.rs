//! Sets up a private cloud gateway. Prompts like Palette's installer, with choices from MAAS, then writes and checks
//! `gateway.yaml`.
//!
//! `--document` skips the prompts. Reads `MAAS_URL`, `MAAS_API_KEY`, `PALETTE_URL` and `PALETTE_API_KEY`, and uses the
//! simulator if they are not set.

use std::io::{self, BufRead, Write};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Parser;
use lifecycle_driver::document::write;
use lifecycle_driver::gateway::{AnswerKind, GatewayQuestion, Reply, vendor_installers};
use lifecycle_driver::{ApplyOptions, Driver, EventKind, GatewayDocument};
use sdk_transport::Error;
use serde_json::{Value, json};
use testbed::Testbed;

/// Set up a private cloud gateway
#[derive(Parser)]
struct Arguments {
    /// Use this gateway document instead of prompting
    #[arg(long)]
    document: Option<PathBuf>,
    /// Write the gateway document to this file
    #[arg(long, default_value = "gateway.yaml")]
    write: PathBuf,
    /// Install the gateway through Palette's API
    #[arg(long)]
    install: bool,
}

/// Prompts in the terminal. `<` goes back, and an empty line accepts the default in brackets.
fn prompt(question: &GatewayQuestion) -> Result<Reply, Error> {
    println!("\n{}\n  {}", question.text, question.explanation);
    for problem in &question.problems {
        println!("  ! {problem}");
    }
    for (number, choice) in question.choices.iter().enumerate() {
        println!(
            "  {}) {}  {}",
            number + 1,
            display_value(&choice.value),
            choice.detail
        );
    }

    print!("[{}] > ", display_value(&question.proposal));
    let mut line = String::new();
    let read = io::stdout()
        .flush()
        .and_then(|()| io::stdin().lock().read_line(&mut line));
    match read {
        Ok(0) => {
            return Err(Error::invalid_input(
                "the input ended before the last prompt",
            ));
        }
        Ok(_) => {}
        Err(error) => return Err(Error::invalid_input(error.to_string())),
    }

    let line = line.trim();
    if line == "<" {
        return Ok(Reply::Back);
    }
    if line.is_empty() {
        return Ok(Reply::Answer(question.proposal.clone()));
    }

    let chosen = |word: &str| {
        let number: Option<usize> = word.parse().ok();
        let choice = number.and_then(|number| question.choices.get(number.checked_sub(1)?));
        choice.map_or_else(|| json!(word), |choice| choice.value.clone())
    };
    Ok(Reply::Answer(match question.kind {
        AnswerKind::YesNo => json!(line.starts_with(['y', 'Y'])),
        AnswerKind::Texts | AnswerKind::Several => {
            line.split(',').map(|word| chosen(word.trim())).collect()
        }
        AnswerKind::Text => json!(line),
        AnswerKind::One | AnswerKind::Secret => chosen(line),
    }))
}

fn display_value(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Bool(value) => if *value { "y" } else { "n" }.to_owned(),
        Value::String(text) => text.clone(),
        Value::Array(items) => items
            .iter()
            .map(display_value)
            .collect::<Vec<_>>()
            .join(", "),
        other => other.to_string(),
    }
}

#[tokio::main]
async fn main() -> ExitCode {
    match run().await {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{error}");
            ExitCode::FAILURE
        }
    }
}

async fn run() -> Result<(), Box<dyn std::error::Error>> {
    let arguments = Arguments::parse();
    let simulated = std::env::var("MAAS_URL")
        .is_err()
        .then(|| Testbed::builder().virtual_time(true).healthy(true));
    let simulated = match simulated {
        Some(builder) => Some(builder.start().await?),
        None => None,
    };
    let driver = match &simulated {
        Some(bed) => {
            println!(
                "Using the simulator. To use a real MAAS and Palette, set MAAS_URL, MAAS_API_KEY, PALETTE_URL and PALETTE_API_KEY."
            );
            let clock = palette_maas::simulated_clock(bed);
            let maas =
                maas_client::Client::builder(bed.maas_url()).api_key(bed.maas_api_key().parse()?);
            let palette = palette_client::Client::builder(bed.palette_url())
                .api_key(bed.palette_api_key())
                .no_rate_limits();
            let driver = Driver::new(
                maas.clock(clock.clone()).build()?,
                palette.clock(clock).build()?,
            );
            driver.maas_api_key(bed.maas_api_key())
        }
        None => Driver::from_env()?.maas_api_key(std::env::var("MAAS_API_KEY")?),
    };

    let path = match arguments.document {
        Some(path) => path,
        None => {
            let answers = |question| async move { prompt(&question) };
            let document = driver.gateway_wizard(answers).await?;
            std::fs::write(&arguments.write, write(&document)?)?;
            println!("\nwritten to {}", arguments.write.display());
            arguments.write
        }
    };
    let document = GatewayDocument::read(&path)?;
    println!("\n{}", driver.check(&document).await);
    if !arguments.install {
        println!(
            "Pass `--install` to install it through Palette's API, or use one of Spectro Cloud's installers:\n"
        );
        for installer in vendor_installers(&document) {
            println!("{installer}");
        }
        return Ok(());
    }
    let manifest = path.with_extension("manifest.yaml");
    let mut installation = driver
        .gateway_manifest(manifest)
        .apply(&document, &ApplyOptions::new());
    while let Some(event) = installation.next().await {
        println!("{event}");
        if let (EventKind::ApplyManifest { file }, Some(bed)) = (&event.kind, &simulated) {
            bed.palette()
                .apply_manifest(&std::fs::read_to_string(file)?);
        }
    }
    println!("{}", installation.finish().await?);
    Ok(())
}
