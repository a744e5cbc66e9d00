//! Replays the golden scenarios. Updates the expected steps in each scenario file, and generates the test cases that
//! Rust, Python and Node share.

use std::{error::Error, fs, path::Path};

use lifecycle_core::canonical_json;
use serde_json::{Value, json};

use crate::GeneratedFile;

#[path = "../../../lifecycle-core/tests/it/golden/replay.rs"]
mod replay;
use replay::{Golden, Replay};

/// The largest integer that all three languages represent safely: JavaScript's limit of 2^53 - 1.
const MAX_SAFE_INTEGER: u64 = 9_007_199_254_740_991;

/// Maximum number of test cases per scenario.
const MAX_CASES: usize = 12;

pub(crate) fn generate_files(root: &Path) -> Result<Vec<GeneratedFile>, Box<dyn Error>> {
    let folder = "lifecycle-core/tests/golden";
    let mut files = Vec::new();
    for entry in fs::read_dir(root.join(folder))? {
        let file = entry?.file_name().to_string_lossy().into_owned();
        let Some(name) = file.strip_suffix(".json") else {
            continue;
        };
        let path = format!("{folder}/{file}");
        let text = fs::read_to_string(root.join(&path))?;
        let mut golden: Golden = serde_json::from_str(&text).map_err(|e| format!("{path}: {e}"))?;
        let played = replay::replay(&golden, |_| {}, None, |_, _| {});
        if golden.world.now_ms.unsigned_abs() <= MAX_SAFE_INTEGER {
            let path = format!("tests/cases/lifecycle.decide_{name}.json");
            files.push(GeneratedFile::new(
                path,
                render_test_cases(name, &golden, &played)?,
            ));
        }
        golden.steps = played.steps;
        // Converting to a `Value` first sorts the fields.
        let text = serde_json::to_string_pretty(&serde_json::to_value(&golden)?)?;
        files.push(GeneratedFile::new(path, text + "\n"));
    }
    Ok(files)
}

/// Generates test cases from evenly spaced decisions, including the first and the last.
fn render_test_cases(name: &str, golden: &Golden, played: &Replay) -> serde_json::Result<String> {
    let n = played.worlds.len();
    let mut chosen: Vec<usize> = (0..n.min(MAX_CASES))
        .map(|i| i * (n - 1) / (n.min(MAX_CASES) - 1).max(1))
        .collect();
    chosen.dedup();
    let case = |i: usize| {
        let (at, world) = &played.worlds[i];
        let decision: Value = serde_json::from_str(&played.bytes[*at])?;
        canonical_json(&json!({
            "name": format!("decide: {name} step {} of {n}: {}", i + 1, golden.about),
            "call": "lifecycle.decide",
            "args": {"world": world},
            "expect": {"value": decision},
        }))
    };
    let lines: Vec<String> = chosen.into_iter().map(case).collect::<Result<_, _>>()?;
    Ok(format!("[\n{}\n]\n", lines.join(",\n")))
}
