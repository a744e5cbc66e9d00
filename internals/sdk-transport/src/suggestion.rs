//! Typed suggestions in messages, which each front end renders in its own syntax.
//!
//! A message never spells out a method, option or command. It contains a [`Suggestion`], so that Rust and Python show
//! `log_in()`, Node.js shows `logIn()`, and the CLI shows `palette-maas login`. All other text is printed unchanged.
//!
//! - For an error or a problem, build a [`Message`] with [`message!`](crate::message), which keeps the suggestions.
//! - For a plain string, such as a progress line, pass the suggestion to `format!`, which renders it immediately.
//!
//! A front end installs its renderer with [`scope`] or [`sync_scope`]. The renderer applies only to `Display`.
//!
//! ```
//! use sdk_transport::{Error, Suggestion, message, suggestion};
//!
//! let error = Error::invalid_input("no API key").with_hint(message!["use ", Suggestion::LogIn]);
//! let render = |suggestion: &Suggestion| (*suggestion == Suggestion::LogIn).then(|| "`login`".to_owned());
//! assert_eq!(suggestion::sync_scope(render, || error.to_string()), "INVALID_INPUT: no API key; use `login`");
//! assert_eq!(error.hint(), Some("use `log_in()`"));
//! ```

use std::{fmt, ops::Range};

use crate::text::{into_one_line, needs_escape, one_line};

/// An action or a name that a message refers to, and whose spelling depends on the front end.
///
/// Each variant gives its default text, which Rust and Python use.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Suggestion {
    /// Repeat what failed or was interrupted: "the same call".
    Retry,
    /// Log in: "`log_in()`".
    LogIn,
    /// Trust the server's CA certificate, or correct the server name. The text is a complete hint.
    TrustCa,
    /// Apply a document: "`apply`".
    Apply,
    /// Delete a cluster: "`delete`".
    Delete,
    /// Resume the machine pools of this name: "`driver.resume()`".
    ResumePools(String),
    /// Preview a document: "`preview`".
    Preview,
    /// Show the steps of a plan that were omitted. The text follows their number: "steps, listed in `steps`".
    ShowSteps,
    /// Look up Spectro Cloud's own gateway installer: "see `vendor_installers()`".
    VendorInstaller,
    /// An option of a driver operation, which the CLI has as a flag: "`approve_repave`".
    Option(&'static str),
    /// The consent to the risk of this name: "`data_loss` in `allow`".
    Allow(&'static str),
    /// An argument of a client call, or the path of a value within an argument: "`agent_name`".
    Argument(String),
    /// A client call: "`machines.list()`".
    Call {
        /// The client's accessor, such as `machines` or `block_devices(…)`. Absent if the context implies it.
        resource: Option<String>,
        /// The name of the method in Rust.
        method: &'static str,
    },
    /// A call on a Palette cluster: "`set_paused()` on the cluster".
    ClusterCall(&'static str),
    /// A client call, by name only: "`plan_each`".
    Method(&'static str),
    /// A request that reads a path of the Palette API: "`GET /v1/projects`".
    GetRequest(&'static str),
    /// A request that deletes an object of the Palette API: "DELETE /v1/overlords/UID".
    DeleteRequest {
        /// The path of the collection, such as `/v1/overlords`.
        collection: &'static str,
        /// The UID of the object.
        uid: String,
    },
    /// A command of the MAAS CLI, without backticks: "maas \<profile\> machine release ID".
    MaasCommand {
        /// The resource in the MAAS CLI, such as `machine`.
        resource: &'static str,
        /// The action and its arguments, such as `release 4y3h7n`.
        action: String,
    },
    /// The arguments of a `palette-maas` command, without backticks. The CLI adds the options that select its servers.
    Command(Vec<String>),
    /// The arguments of a `kubectl` command for the Cluster API management cluster, without backticks. The CLI adds the
    /// options that select that cluster.
    Kubectl(Vec<String>),
    /// A call on a known object. The CLI adds the object to the command; the default text is that of the call.
    ForObject {
        /// The suggested call.
        call: Box<Self>,
        /// The name or ID of the object.
        object: String,
    },
    /// Allow a request more time. The text is a complete hint.
    RaiseRequestTimeout,
    /// A Palette call on an object of the tenant, whichever project is selected.
    InTenant(Box<Self>),
    /// The name of a call's option, without backticks: "min_cpu".
    #[doc(hidden)]
    OptionName {
        /// The declared name.
        name: &'static str,
        /// Whether the value is a duration, whose name has a unit in Node.js.
        is_duration: bool,
    },
}

impl Suggestion {
    /// Creates a [`Suggestion::Argument`].
    pub fn argument(name: impl fmt::Display) -> Self {
        Self::Argument(name.to_string())
    }

    /// Creates a [`Suggestion::Call`] whose resource follows from the context.
    pub const fn call(method: &'static str) -> Self {
        Self::Call {
            resource: None,
            method,
        }
    }

    /// Creates a [`Suggestion::Call`] on a resource.
    pub fn call_on(resource: impl Into<String>, method: &'static str) -> Self {
        let resource = Some(resource.into());
        Self::Call { resource, method }
    }

    /// Creates a [`Suggestion::DeleteRequest`].
    pub fn delete_request(collection: &'static str, uid: impl Into<String>) -> Self {
        let uid = uid.into();
        Self::DeleteRequest { collection, uid }
    }

    /// Creates a [`Suggestion::MaasCommand`].
    pub fn maas(resource: &'static str, action: impl Into<String>) -> Self {
        let action = action.into();
        Self::MaasCommand { resource, action }
    }

    /// Creates a [`Suggestion::Command`]. Each argument is quoted for the shell when it is shown.
    pub fn command<'a>(arguments: impl IntoIterator<Item = &'a str>) -> Self {
        Self::Command(arguments.into_iter().map(str::to_owned).collect())
    }

    /// Creates a [`Suggestion::Kubectl`]. Each argument is quoted for the shell when it is shown.
    pub fn kubectl<'a>(arguments: impl IntoIterator<Item = &'a str>) -> Self {
        Self::Kubectl(arguments.into_iter().map(str::to_owned).collect())
    }

    /// Wraps this call in a [`Suggestion::InTenant`].
    #[must_use]
    pub fn in_tenant(self) -> Self {
        Self::InTenant(Box::new(self))
    }

    /// Wraps this call in a [`Suggestion::ForObject`].
    #[must_use]
    pub fn for_object(self, object: impl fmt::Display) -> Self {
        Self::ForObject {
            call: Box::new(self),
            object: object.to_string(),
        }
    }

    /// Returns the default text, with each method and accessor name converted by `rename`.
    pub fn to_sdk_text(&self, rename: impl Fn(&str) -> String) -> String {
        match self {
            Self::Retry => "the same call".to_owned(),
            Self::LogIn => format!("`{}()`", rename("log_in")),
            Self::TrustCa => "pass the server's CA certificate to the client, or use the hostname in the server's certificate".to_owned(),
            Self::RaiseRequestTimeout => "if the server is only slow, raise the client's timeout".to_owned(),
            Self::Apply => "`apply`".to_owned(),
            Self::Delete => "`delete`".to_owned(),
            Self::ResumePools(_) => "`driver.resume()`".to_owned(),
            Self::Preview => "`preview`".to_owned(),
            Self::ShowSteps => "steps, listed in `steps`".to_owned(),
            Self::VendorInstaller => format!("see `{}()`", rename("vendor_installers")),
            Self::Option(name) => format!("`{name}`"),
            Self::Allow(risk) => format!("`{risk}` in `allow`"),
            Self::Argument(name) => format!("`{name}`"),
            Self::Call { resource: Some(resource), method } => format!("`{}.{}()`", rename(resource), rename(method)),
            Self::Call { resource: None, method } => format!("`{}()`", rename(method)),
            Self::ClusterCall(method) => format!("`{}()` on the cluster", rename(method)),
            Self::Method(method) => format!("`{}`", rename(method)),
            Self::GetRequest(path) => format!("`GET {path}`"),
            Self::DeleteRequest { collection, uid } => format!("DELETE {collection}/{uid}"),
            Self::MaasCommand { resource, action } => format!("maas <profile> {resource} {action}"),
            Self::Command(arguments) => format!("palette-maas {}", shell_words(arguments)),
            Self::Kubectl(arguments) => format!("kubectl {}", shell_words(arguments)),
            Self::OptionName { name, .. } => rename(name),
            Self::ForObject { call, .. } => call.to_sdk_text(rename),
            Self::InTenant(call) => format!("{} in the tenant scope", call.to_sdk_text(rename)),
        }
    }

    /// Returns the text for Node.js, where methods and accessors are in camel case.
    #[doc(hidden)]
    pub fn to_javascript_text(&self) -> String {
        self.to_sdk_text(|name| {
            let mut words = name.split('_');
            let first = words.next().unwrap_or_default().to_owned();
            words.fold(first, |mut name, word| {
                let mut letters = word.chars();
                name.extend(letters.next().map(|letter| letter.to_ascii_uppercase()));
                name + letters.as_str()
            })
        })
    }
}

/// Joins words with spaces, and quotes each word that a POSIX shell would split or expand.
pub fn shell_words(words: &[impl AsRef<str>]) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_./:=@,+".contains(letter);
    let quote = |word: &str| {
        if !word.is_empty() && word.chars().all(is_plain) {
            word.to_owned()
        } else {
            format!("'{}'", word.replace('\'', r"'\''"))
        }
    };
    words
        .iter()
        .map(|word| quote(word.as_ref()))
        .collect::<Vec<_>>()
        .join(" ")
}

/// Writes the text of the current front end, or else the default text. Control characters are escaped.
impl fmt::Display for Suggestion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rendered = RENDERER.try_with(|render| render(self)).ok().flatten();
        let text = rendered.unwrap_or_else(|| self.to_sdk_text(str::to_owned));
        f.write_str(&one_line(&text))
    }
}

type Renderer = Box<dyn Fn(&Suggestion) -> Option<String> + Send + Sync>;

tokio::task_local! {
    static RENDERER: Renderer;
}

/// Runs `work` with `render` as the renderer of suggestions. If `render` returns `None`, the default text is used.
pub fn scope<F: Future>(
    render: impl Fn(&Suggestion) -> Option<String> + Send + Sync + 'static,
    work: F,
) -> impl Future<Output = F::Output> {
    RENDERER.scope(Box::new(render), work)
}

/// Like [`scope`], but for a closure.
pub fn sync_scope<T>(
    render: impl Fn(&Suggestion) -> Option<String> + Send + Sync + 'static,
    work: impl FnOnce() -> T,
) -> T {
    RENDERER.sync_scope(Box::new(render), work)
}

/// Text with [`Suggestion`]s in it. Any string converts to a message without suggestions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Message {
    text: String,
    /// The suggestions in order, each with the range of `text` that a front end may replace with its own wording.
    suggestions: Vec<(Range<usize>, Suggestion)>,
}

/// Concatenates strings, [`Suggestion`]s and [`Message`]s into a [`Message`].
#[macro_export]
macro_rules! message {
    ($($part:expr),+ $(,)?) => { $crate::Message::default()$(.append($part))+ };
}

impl Message {
    /// Appends a string, a suggestion or another message.
    #[must_use]
    pub fn append(mut self, part: impl Into<Self>) -> Self {
        let part = part.into();
        let offset = self.text.len();
        self.text.push_str(&part.text);
        for (span, suggestion) in part.suggestions {
            self.suggestions
                .push((span.start + offset..span.end + offset, suggestion));
        }
        self
    }

    /// Returns the message with the default text of each suggestion, whichever front end is running.
    pub fn as_str(&self) -> &str {
        &self.text
    }

    /// Returns the suggestions in the order in which they appear.
    pub fn suggestions(&self) -> impl Iterator<Item = &Suggestion> {
        self.suggestions.iter().map(|(_, suggestion)| suggestion)
    }

    /// Omits the middle of each long run of plain text.
    pub(crate) fn shortened(self, max_bytes: usize) -> Self {
        if self.text.len() <= max_bytes {
            return self;
        }
        self.segments()
            .fold(Self::default(), |short, (text, suggestion)| {
                let suggestion = suggestion.cloned().map(Self::from).unwrap_or_default();
                short
                    .append(crate::text::shorten(text.to_owned(), max_bytes))
                    .append(suggestion)
            })
    }

    /// Escapes line breaks and control characters.
    pub(crate) fn into_one_line(self) -> Self {
        if !self.text.contains(needs_escape) {
            return self;
        }
        self.segments()
            .fold(Self::default(), |escaped, (text, suggestion)| {
                let suggestion = suggestion.cloned().map(Self::from).unwrap_or_default();
                escaped.append(one_line(text)).append(suggestion)
            })
    }

    /// Returns each run of plain text with the suggestion that follows it.
    fn segments(&self) -> impl Iterator<Item = (&str, Option<&Suggestion>)> {
        let mut start = 0;
        let suggestions = self.suggestions.iter().map(Some).chain([None]);
        suggestions.map(move |next| {
            let end = next.map_or(self.text.len(), |(span, _)| span.start);
            let text = self.text.get(start..end).unwrap_or_default();
            start = next.map_or(end, |(span, _)| span.end);
            (text, next.map(|(_, suggestion)| suggestion))
        })
    }
}

impl<T: Into<String>> From<T> for Message {
    fn from(text: T) -> Self {
        Self {
            text: text.into(),
            suggestions: Vec::new(),
        }
    }
}

impl From<Suggestion> for Message {
    fn from(suggestion: Suggestion) -> Self {
        let text = into_one_line(suggestion.to_sdk_text(str::to_owned));
        let suggestions = vec![(0..text.len(), suggestion)];
        Self { text, suggestions }
    }
}

/// Writes the message with its suggestions in the syntax of the current front end.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.segments().try_for_each(|(text, suggestion)| {
            f.write_str(text)?;
            suggestion.map_or(Ok(()), |suggestion| suggestion.fmt(f))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Error;

    fn format_for_javascript(value: &impl fmt::Display) -> String {
        sync_scope(
            |suggestion| Some(suggestion.to_javascript_text()),
            || value.to_string(),
        )
    }

    #[test]
    fn text_that_looks_like_a_suggestion_is_not_rewritten() {
        let message = message!["größe `log_in()`: use ", Suggestion::LogIn, "."];
        assert_eq!(
            format_for_javascript(&message),
            "größe `log_in()`: use `logIn()`."
        );
        assert_eq!(message.to_string(), "größe `log_in()`: use `log_in()`.");
    }

    #[test]
    fn javascript_renames_methods_but_not_options() {
        let call = Suggestion::call_on("block_devices(…)", "set_boot_disk");
        let message = message![call, " with ", Suggestion::Option("max_lost")];
        assert_eq!(
            format_for_javascript(&message),
            "`blockDevices(…).setBootDisk()` with `max_lost`"
        );
    }

    #[test]
    fn escaping_keeps_the_suggestions_of_an_error() {
        let argument = Suggestion::argument("a\nb");
        let error = Error::invalid_input(message!["\n", argument.clone()]).with_hint(message![
            "\r",
            Suggestion::LogIn,
            "\n"
        ]);
        assert_eq!(
            format_for_javascript(&error),
            r"INVALID_INPUT: \n`a\nb`; \r`logIn()`\n"
        );
        assert_eq!(error.hint(), Some(r"\r`log_in()`\n"));
        assert!(error.suggestions().eq([&argument, &Suggestion::LogIn]));
    }
}
