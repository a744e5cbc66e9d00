//! `decide` on 10,000 nodes, alternating between Rust, Python and Node. A binding works on its language's objects, so its
//! baseline is Rust's time with JSON input and output, plus the language's own time to write and read that JSON.
//! `make bench` builds the packages and passes two commands, which print the seconds of one run and of that JSON.
#![allow(clippy::unwrap_used, clippy::expect_used)]

#[path = "measure/mod.rs"]
mod measure;
#[path = "worlds/mod.rs"]
mod worlds;

use std::process::{Command, Stdio};
use std::time::Duration;

use lifecycle_core::{World, canonical_json, decide};

const MAX_BINDING_SLOWDOWN: f64 = 1.5;
const ROUNDS: usize = 5;

/// Runs the command, and returns the seconds that it reports for `decide` and for plain JSON.
fn measure_command(command: &str, world: &str) -> [f64; 2] {
    let mut words = command.split_whitespace();
    let program = words.next().expect("a command");
    let out = Command::new(program)
        .args(words)
        .arg(world)
        .stderr(Stdio::inherit())
        .output()
        .expect("the command runs");
    assert!(out.status.success(), "{command} failed");
    let printed = String::from_utf8_lossy(&out.stdout);
    let (decide, json) = printed.trim().split_once(' ').expect("two numbers");
    [decide, json].map(|seconds| seconds.parse().unwrap())
}

fn main() {
    let languages: Vec<(&str, String)> = [("Python", "BENCH_PYTHON"), ("Node", "BENCH_NODE")]
        .into_iter()
        .filter_map(|(name, variable)| Some((name, std::env::var(variable).ok()?)))
        .collect();
    assert!(
        !languages.is_empty(),
        "BENCH_PYTHON and BENCH_NODE name the commands: run make bench"
    );
    let text = canonical_json(&worlds::converged_fleet(1000)).unwrap();
    let file = std::env::temp_dir().join(format!("palette-maas-bench-{}.json", std::process::id()));
    std::fs::write(&file, &text).unwrap();
    let world = file.to_str().expect("a path in UTF-8");

    let mut rust = f64::MAX;
    let mut times = vec![[f64::MAX; 2]; languages.len()];
    for _ in 0..ROUNDS {
        rust = rust.min(measure::mean_run_seconds(
            Duration::from_millis(400),
            &mut || {
                let w: World = serde_json::from_str(&text).unwrap();
                drop(canonical_json(&decide(&w)).unwrap());
            },
        ));
        for (least, (_, command)) in times.iter_mut().zip(&languages) {
            let [decide, json] = measure_command(command, world);
            *least = [least[0].min(decide), least[1].min(json)];
        }
    }
    std::fs::remove_file(&file).unwrap();

    println!("Rust   {:>7.1} ms   target   120 ms", rust * 1000.0);
    let mut failed = Vec::new();
    for ((name, _), [seconds, json]) in languages.iter().zip(&times) {
        let ratio = seconds / (rust + json);
        let ok = ratio <= MAX_BINDING_SLOWDOWN;
        println!(
            "{name:<6} {:>7.1} ms   ×{:.2} of Rust   ×{ratio:.2} of Rust and {:.1} ms of JSON, at most ×{MAX_BINDING_SLOWDOWN}{}",
            seconds * 1000.0,
            seconds / rust,
            json * 1000.0,
            if ok { "" } else { "   OVER LIMIT" }
        );
        if !ok {
            failed.push(*name);
        }
    }
    assert!(failed.is_empty(), "over the limit: {failed:?}");
}
