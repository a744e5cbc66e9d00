//! Adds the commit to `--version`, unless the build is a tagged release.

use std::path::Path;
use std::process::Command;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    // Without these guards a published crate would name a commit of the repository that it is compiled in,
    // and every commit would recompile the tests.
    let is_repository = Path::new("../.git").exists();
    if !is_repository || std::env::var("PROFILE").as_deref() == Ok("debug") {
        return;
    }
    if let Some(log) = git(&["rev-parse", "--git-path", "logs/HEAD"]) {
        println!("cargo::rerun-if-changed={log}");
    }
    let version = env!("CARGO_PKG_VERSION");
    let tags = git(&["tag", "--points-at", "HEAD"]).unwrap_or_default();
    if tags.lines().any(|tag| tag == format!("v{version}")) {
        return;
    }
    if let Some(commit) = git(&["rev-parse", "--short=10", "HEAD"]) {
        // clap prints this variable as the version.
        println!("cargo::rustc-env=CARGO_PKG_VERSION={version} ({commit})");
    }
}

fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok()?;
    let text = String::from_utf8(output.stdout).ok()?;
    output.status.success().then(|| text.trim().to_owned())
}
