//! Situations that operators reported, with what the engine must and must not do. Each `*.json` file is one situation,
//! and its `why` field describes the operator's problem.
//!
//! | Field | Meaning |
//! |---|---|
//! | `call`, `args` | `decide` (of `world`; a `request` is admitted first; asked again `again_after_s`, with its memory), `admit`, `preview`, or `replaced` (does going from document `before` to `after` replace nodes?) |
//! | `must` | patterns, each of which is found in some answer: an object matches if its fields do, a list if its elements do, `*` in a text stands for any text |
//! | `must_not` | patterns that are found in none |
//!
//! To print the engine's responses for one situation, run
//! `SITUATION=name SHOW=1 cargo test -p lifecycle-core --test it situations -- --nocapture`.
#![allow(clippy::unwrap_used)]

mod judge;

use std::{env, fs, path::PathBuf};

use judge::Situation;

#[test]
fn every_situation_meets_its_expectations() {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/situations");
    let only = env::var("SITUATION").unwrap_or_default();
    let mut paths: Vec<PathBuf> = fs::read_dir(folder)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.extension().is_some_and(|e| e == "json"))
        .filter(|path| path.to_string_lossy().contains(&only))
        .collect();
    paths.sort();
    assert!(!paths.is_empty());
    let mut wrong = Vec::new();
    for path in paths {
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        let text = fs::read_to_string(&path).unwrap();
        let judged = std::panic::catch_unwind(|| {
            let situation: Situation = serde_json::from_str(&text).unwrap();
            let all = situation.run_calls();
            if env::var_os("SHOW").is_some() {
                for asked in &all {
                    println!("{name}: {:#}", asked.answer.as_ref().unwrap_or_else(|e| e));
                }
            }
            situation.unmet_expectations(&all)
        });
        let faults = judged.unwrap_or_else(|_| vec!["panicked, see above".to_owned()]);
        wrong.extend(faults.iter().map(|fault| format!("{name}: {fault}")));
    }
    assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
}
