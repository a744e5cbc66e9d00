//! The `palette-maas` binary.

use std::process::ExitCode;

/// musl's allocator makes planning for many machines several times slower.
#[cfg(target_env = "musl")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let program = std::env::current_exe().unwrap_or_else(|_| "palette-maas".into());
    ExitCode::from(command_line::run(
        vec![program.into()],
        std::env::args_os().skip(1).collect(),
    ))
}
