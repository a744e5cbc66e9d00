//! Lines that set variables in the shell which reads them.

use clap::ValueEnum;

/// Whose words a line has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Shell {
    /// sh, bash, zsh and fish
    #[value(aliases = ["bash", "zsh", "fish"])]
    Sh,
    /// PowerShell
    #[value(alias = "pwsh")]
    Powershell,
    /// The command prompt of Windows
    Cmd,
}

impl Shell {
    /// The one that people most likely use here. Git Bash and MSYS2 set `SHELL` on Windows, too.
    pub(crate) fn usual() -> Self {
        match cfg!(windows) && std::env::var_os("SHELL").is_none() {
            true => Self::Powershell,
            false => Self::Sh,
        }
    }

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Sh => "sh",
            Self::Powershell => "powershell",
            Self::Cmd => "cmd",
        }
    }

    pub(crate) fn set(self, name: &str, value: &str) -> String {
        match self {
            Self::Sh => format!("export {name}='{}'", value.replace('\'', r"'\''")),
            Self::Powershell => format!("$env:{name} = '{}'", value.replace('\'', "''")),
            Self::Cmd => format!("set \"{name}={value}\""),
        }
    }

    /// One line after which these variables name nothing, and the last one is gone.
    pub(crate) fn forget(self, emptied: &[&str], removed: &str) -> String {
        // Windows takes an empty variable for none, and stored servers would count then: a blank is a value.
        let blank = emptied.iter().map(|name| self.set(name, " "));
        let on_windows: Vec<String> = blank.chain([self.set(removed, "")]).collect();
        match self {
            Self::Sh => {
                let empty: Vec<String> = emptied.iter().map(|name| format!("{name}=")).collect();
                // fish has `set -e` for `unset`.
                let unset =
                    format!("command -v unset >/dev/null && unset {removed} || set -e {removed}");
                format!("export {}; {unset}", empty.join(" "))
            }
            Self::Powershell => on_windows.join("; "),
            Self::Cmd => on_windows.join(" & "),
        }
    }

    /// What begins a line that it skips.
    pub(crate) const fn comment(self) -> &'static str {
        match self {
            Self::Sh | Self::Powershell => "#",
            Self::Cmd => "rem",
        }
    }
}
