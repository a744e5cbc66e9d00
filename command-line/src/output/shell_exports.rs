//! Formats variable assignments in the syntax of the user's shell.

use std::ffi::OsString;

use clap::ValueEnum;

/// The syntax in which variables are printed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Shell {
    /// sh, bash, zsh and fish
    #[value(aliases = ["bash", "zsh", "fish"])]
    Sh,
    /// PowerShell
    #[value(alias = "pwsh")]
    Powershell,
    /// Windows Command Prompt
    Cmd,
}

impl Shell {
    /// Returns the likely shell on this platform. Git Bash and MSYS2 also set `SHELL` on Windows.
    pub(crate) fn platform_default() -> Self {
        if cfg!(windows) && std::env::var_os("SHELL").is_none() {
            Self::Powershell
        } else {
            Self::Sh
        }
    }

    /// Reads `--shell` from a command line that clap has rejected.
    pub(crate) fn from_unparsed_command_line(words: &[OsString]) -> Self {
        let named = words.iter().skip_while(|word| *word != "--shell").nth(1);
        let named = named.and_then(|name| Self::from_str(name.to_str()?, true).ok());
        named.unwrap_or_else(Self::platform_default)
    }

    pub(crate) fn format_variable_export(self, name: &str, value: &str) -> String {
        match self {
            Self::Sh => format!("export {name}='{}'", value.replace('\'', r"'\''")),
            Self::Powershell => format!("$env:{name} = '{}'", value.replace('\'', "''")),
            Self::Cmd => format!("set \"{name}={value}\""),
        }
    }

    /// Formats one line that blanks the variables in `emptied` and unsets `removed`.
    pub(crate) fn format_unset_variables(self, emptied: &[&str], removed: &[&str]) -> String {
        // Windows treats an empty variable as unset, which would activate the default profile. Use a space instead.
        let blank = |between: &str| {
            let blank: Vec<String> = emptied
                .iter()
                .map(|name| self.format_variable_export(name, " "))
                .collect();
            blank.join(between)
        };
        match self {
            Self::Sh => {
                let empty: Vec<String> = emptied.iter().map(|name| format!("{name}=")).collect();
                let removed = removed.join(" ");
                // fish has `set -e` for `unset`.
                let unset =
                    format!("command -v unset >/dev/null && unset {removed} || set -e {removed}");
                format!("export {}; {unset}", empty.join(" "))
            }
            Self::Powershell => removed.iter().fold(blank("; "), |line, name| {
                format!("{line}; $env:{name} = $null")
            }),
            Self::Cmd => removed.iter().fold(blank(" & "), |line, name| {
                format!("{line} & {}", self.format_variable_export(name, ""))
            }),
        }
    }

    pub(crate) const fn comment_prefix(self) -> &'static str {
        match self {
            Self::Sh | Self::Powershell => "#",
            Self::Cmd => "rem",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn variable_assignments_use_the_syntax_of_each_shell() {
        let lines = |shell: Shell| {
            [
                shell.format_variable_export("A", "it's $x"),
                shell.format_unset_variables(&["A"], &["B"]),
            ]
        };
        assert_eq!(
            lines(Shell::Powershell),
            ["$env:A = 'it''s $x'", "$env:A = ' '; $env:B = $null"]
        );
        assert_eq!(
            lines(Shell::Cmd),
            ["set \"A=it's $x\"", "set \"A= \" & set \"B=\""]
        );
        let words = ["simulate", "--shell", "pwsh", "--speeed"].map(OsString::from);
        assert_eq!(Shell::from_unparsed_command_line(&words), Shell::Powershell);
    }
}
