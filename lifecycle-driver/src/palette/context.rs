//! Where a driver works in Palette.

use sdk_transport::{Error, ErrorKind};

use crate::plan::preview::describe_project;

/// Where a driver works in Palette.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Project {
    /// Where its client does, which may not say which project that is.
    #[default]
    ClientDefault,
    /// In the project of this name.
    Named(String),
    /// Outside all projects.
    None,
    /// One of these has to be named before anything is created.
    Ambiguous(Vec<String>),
}

impl Project {
    /// Its name; empty outside all projects.
    pub(crate) fn name(&self) -> Option<&str> {
        match self {
            Self::Named(name) => Some(name),
            Self::None => Some(""),
            Self::ClientDefault | Self::Ambiguous(_) => None,
        }
    }

    /// `in the project Default`
    pub(crate) fn describe_scope(&self) -> Option<String> {
        self.name().map(describe_project)
    }

    /// That a project has to be named.
    pub(crate) fn ambiguity_error(&self) -> Option<Error> {
        let Self::Ambiguous(names) = self else {
            return None;
        };
        let names = names.join(", ");
        let message = format!("Palette has several projects, and none is named: {names}");
        let hint = "set PALETTE_PROJECT to one of them, or give it to the client as `project`";
        Some(Error::new(ErrorKind::Scope, message).with_hint(hint))
    }
}
