//! Compares counts with their limits. A miss fails the benchmark only at its end, so that all figures are printed.

use std::fmt::Display;
use std::process::ExitCode;

#[derive(Default)]
pub(crate) struct Limits {
    is_exceeded: bool,
}

impl Limits {
    pub(crate) fn check<T: Copy + Display + PartialOrd>(
        &mut self,
        figure: &str,
        value: T,
        maximum: T,
    ) {
        let verdict = if value > maximum { "   MISSED" } else { "" };
        println!("{figure}: {value}, at most {maximum}{verdict}");
        self.is_exceeded |= value > maximum;
    }

    pub(crate) fn exit_code(&self) -> ExitCode {
        ExitCode::from(u8::from(self.is_exceeded))
    }
}
