//! Generates shared Rust, Python and Node test cases from the engine's results for situations that operators reported.

use std::{error::Error, fs, path::Path};

use lifecycle_core::canonical_json;
use serde_json::{Value, json};

use crate::GeneratedFile;

#[path = "../../../lifecycle-core/tests/it/situations/judge.rs"]
mod judge;
use judge::{EngineCall, Situation};

pub(crate) fn generate_file(root: &Path) -> Result<GeneratedFile, Box<dyn Error>> {
    let mut paths = Vec::new();
    for entry in fs::read_dir(root.join("lifecycle-core/tests/situations"))? {
        paths.push(entry?.path());
    }
    paths.retain(|path| path.extension().is_some_and(|e| e == "json"));
    paths.sort();
    let mut lines = Vec::new();
    for path in paths {
        let situation: Situation = serde_json::from_str(&fs::read_to_string(path)?)?;
        let calls = situation.run_calls();
        for (i, call) in calls.iter().enumerate() {
            lines.push(render_test_case(&situation.about, i + 1, call)?);
        }
    }
    let text = format!("[\n{}\n]\n", lines.join(",\n"));
    Ok(GeneratedFile::new(
        "tests/cases/lifecycle.situations.json",
        text,
    ))
}

fn render_test_case(about: &str, number: usize, call: &EngineCall) -> serde_json::Result<String> {
    let expect = match &call.answer {
        Ok(value) => json!({"value": value}),
        Err(refusal) => json!({"error": {
            "code": refusal["code"],
            "details": refusal["args"],
            "message_contains": [refusal["message"]],
        }}),
    };
    let mut args = call.args.clone();
    if let Value::Object(args) = &mut args {
        args.retain(|_, value| !value.is_null());
    }
    canonical_json(&json!({
        "name": format!("situation: {about} ({number})"),
        "call": call.call,
        "args": args,
        "expect": expect,
    }))
}
