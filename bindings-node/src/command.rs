//! Entry point of the `palette-maas` CLI.

use napi_derive::napi;

/// Runs the `palette-maas` CLI and returns its exit code. `program` is the command that relaunches the CLI.
#[napi]
pub fn run_command(program: Vec<String>, arguments: Vec<String>) -> u8 {
    let words = |words: Vec<String>| words.into_iter().map(Into::into).collect();
    command_line::run(words(program), words(arguments))
}
