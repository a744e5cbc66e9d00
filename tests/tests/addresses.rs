//! No file may send users to an address that the project does not own.

#![allow(clippy::unwrap_used)]

use std::{fs, path::Path, process::Command};

#[test]
fn tracked_files_do_not_link_to_unowned_addresses() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let hosts = [
        "github.com/",
        "github.com:",
        "github:",
        "ghcr.io/",
        "githubusercontent.com/",
    ];
    let addresses = hosts.map(|host| format!("{host}palette-maas"));
    let mut git = Command::new("git");
    let listed = git.args(["ls-files", "-z"]).current_dir(&root).output();
    let listed = String::from_utf8(listed.unwrap().stdout).unwrap();
    assert!(listed.contains("README.md"), "this test needs a Git clone");
    let names_one = |file: &&str| {
        // A deleted file is listed until its deletion is staged.
        let bytes = fs::read(root.join(file)).unwrap_or_default();
        let mut addresses = addresses.iter();
        addresses.any(|address| memchr::memmem::find(&bytes, address.as_bytes()).is_some())
    };
    let found: Vec<&str> = listed.split_terminator('\0').filter(names_one).collect();
    assert!(found.is_empty(), "{found:?} name one of {addresses:?}");
}

/// A new user runs an example before editing it, and its API key goes to that host.
#[test]
fn example_documents_name_only_reserved_hosts() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut git = Command::new("git");
    let listed = git
        .args(["ls-files", "examples/*.yaml"])
        .current_dir(&root)
        .output();
    let listed = String::from_utf8(listed.unwrap().stdout).unwrap();
    assert!(
        listed.contains("gateway.yaml"),
        "this test needs a Git clone"
    );

    for file in listed.lines() {
        let text = fs::read_to_string(root.join(file)).unwrap();
        for address in text.split("://").skip(1) {
            let is_end = |letter: char| !letter.is_alphanumeric() && !".-".contains(letter);
            let host = address.split(is_end).next().unwrap();
            let reserved = [".example", "example.com", ".test", "localhost", "127.0.0.1"];
            assert!(
                reserved.iter().any(|it| host.ends_with(it)),
                "{file} names {host}"
            );
        }
    }
}
