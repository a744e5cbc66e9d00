//! The terms in which methods are declared.

use crate::any::DocumentKind;
use crate::command::{Command, Form, Parameter, RunOption};
use crate::run_options::RUN_OPTIONS;

/// A method of a driver.
#[derive(Debug)]
pub struct Method {
    /// The name in Python.
    pub name: &'static str,
    /// The documentation, in Markdown.
    pub doc: &'static str,
    /// How it runs.
    pub kind: Kind,
    /// The name of its first parameter, if it acts on a document or a resource.
    pub target: Option<&'static str>,
    /// The last signature takes every target that no other one takes.
    pub signatures: &'static [Signature],
}

/// How a method runs, and which run options it takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// It runs a command, and reports events.
    Operation,
    /// It returns the plan of a command.
    Preview,
    /// A preview that calls hooks, and so runs as an operation.
    HookedPreview,
    /// It checks the prerequisites of a command.
    Check,
    /// It only reads.
    Query,
    /// It makes a change that needs no wait.
    Change,
    /// A query for hand-written code. No method is generated.
    Internal,
}

/// The parameters and the result of a method for some kinds of target.
#[derive(Debug)]
pub struct Signature {
    /// What the target may be. The first entry names the signature.
    pub inputs: &'static [Input],
    /// The result.
    pub output: Output,
    /// The command whose run options it takes.
    pub command: Option<Command>,
    /// Its own parameters, in groups.
    pub own: &'static [&'static [Parameter]],
}

/// A form of a method's target.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Input {
    /// The name of a resource.
    Name,
    /// The path of a document.
    Path,
    /// A set of documents.
    Set,
    /// A cluster document.
    Cluster,
    /// A cluster from the Palette client.
    ListedCluster,
    /// A gateway document.
    Gateway,
    /// A gateway from the Palette client.
    ListedGateway,
    /// A profile document.
    Profile,
    /// A document of machine pools.
    Pools,
}

impl Input {
    /// Returns the input for a document of this kind.
    pub(crate) const fn of(kind: DocumentKind) -> Self {
        match kind {
            DocumentKind::Cluster => Self::Cluster,
            DocumentKind::Gateway => Self::Gateway,
            DocumentKind::Profile => Self::Profile,
            DocumentKind::Pools => Self::Pools,
        }
    }
}

/// The result of a method. A name is that of a type in the bindings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Output {
    /// One value.
    Data(&'static str),
    /// A list of values.
    List(&'static str),
    /// Values by name.
    Map(&'static str),
    /// A document.
    Document(&'static str),
    /// The engine's input.
    World,
    /// A string.
    Text,
    /// A list of strings.
    Texts,
    /// A string that must not be printed.
    Secret,
    /// Nothing.
    Nothing,
}

impl Method {
    /// Returns the signature for a target.
    pub(crate) fn select(&self, input: Input) -> Option<&'static Signature> {
        let mut signatures = self.signatures.iter();
        let own = signatures.find(|signature| signature.inputs.first() == Some(&input));
        own.or(self.signatures.last())
    }

    /// Returns all parameters of a signature after the target: its own, then its run options.
    #[must_use]
    pub fn parameters(&self, signature: &Signature) -> Vec<&'static Parameter> {
        let is_taken = |option: &&RunOption| {
            let commands = match self.kind {
                _ if option.parameter.form == Form::Timeout => return true,
                Kind::Operation => option.runs,
                Kind::Preview | Kind::HookedPreview => option.previews,
                Kind::Check => option.checks,
                Kind::Query | Kind::Change | Kind::Internal => &[],
            };
            signature.command.is_some_and(|it| commands.contains(&it))
        };
        let options = RUN_OPTIONS.iter().filter(is_taken);
        let own = signature.own.iter().copied().flatten();
        own.chain(options.map(|option| &option.parameter)).collect()
    }
}

/// Declares methods as `Kind name(target) { [inputs] => output, command + own parameters; … }`.
macro_rules! methods {
    ($(
        $(#[doc = $doc:literal])*
        $kind:ident $name:ident($($target:ident)?) {$(
            [$($input:ident)*] => $output:ident $(($type:ident))? $(, $command:ident)? $(+ $own:ident)*;
        )+}
    )*) => {
        &[$(Method {
            name: stringify!($name),
            doc: concat!($($doc, "\n"),*),
            kind: Kind::$kind,
            target: methods!(@optional $(stringify!($target))?),
            signatures: &[$(Signature {
                inputs: &[$(Input::$input),*],
                output: Output::$output $((stringify!($type)))?,
                command: methods!(@optional $(crate::command::Command::$command)?),
                own: &[$(super::parameters::$own),*],
            }),+],
        }),*]
    };
    (@optional) => { None };
    (@optional $value:expr) => { Some($value) };
}
pub(super) use methods;
