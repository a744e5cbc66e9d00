//! Metadata for API calls and the `impl` blocks that contain them.

use std::{future::Future, pin::Pin};

use super::{
    answer::Answer,
    arguments::CallArgs,
    resolve::{LookUp, NameCache, resolve_arguments},
    schema::{Field, Record, Type},
};
use crate::{Error, ErrorKind};

/// Metadata for the API calls in one `impl` block.
pub struct Block<C: 'static> {
    /// The class name in all languages, such as `MachineHandle`. Methods of the client itself use `Client`.
    pub class: &'static str,
    /// The client method that returns this class, or `None` if another block declares that method.
    pub accessor: Option<&'static str>,
    /// The resource type, such as `machine`.
    pub noun: &'static str,
    /// The Rust module that defines the block.
    pub module: &'static str,
    /// The class's documentation, in Markdown.
    pub doc: &'static str,
    /// The fields that identify the object that a handle acts on, such as `system_id`.
    pub keys: &'static [Field],
    /// The API calls that the class offers.
    pub calls: &'static [Entry<C>],
}

/// One API call: its definition, and its implementation if that is hand-written.
pub struct Entry<C: 'static> {
    /// The name, arguments and documentation of the API call.
    pub definition: Definition,
    /// The hand-written implementation, or `None` if the request is built from the definition.
    pub by_hand: Option<ByHand<C>>,
}

/// A function that runs a hand-written call with untyped arguments.
pub type ByHand<C> = fn(C, CallArgs) -> Pin<Box<dyn Future<Output = Result<Answer, Error>> + Send>>;

/// Metadata for one API call: its name, arguments, result type and HTTP request.
pub struct Definition {
    /// The operation name used in errors and traces, such as `machine.deploy`.
    pub name: &'static str,
    /// The name of the call's Rust function, such as `deploy`.
    pub function: &'static str,
    /// The call's documentation, in Markdown.
    pub doc: &'static str,
    /// Whether the call is part of the public API.
    pub public: bool,
    /// The call's arguments. The fields of an options struct are passed alongside the other arguments.
    pub arguments: &'static [Field],
    /// The type of the call's result.
    pub answer: Type,
    /// The HTTP request to send, or `None` if the call is hand-written.
    pub operation: Option<Operation>,
}

/// The range of server versions that support a call or an argument.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Limit {
    /// The name of the argument; `None` for the call itself.
    pub argument: Option<&'static str>,
    /// The first server version that supports the API call.
    pub since: Option<&'static str>,
    /// The last server version that supports the API call.
    pub until: Option<&'static str>,
}

impl Definition {
    /// Returns whether the call is a stream that has no natural end. Such a call polls, so it declares no request.
    #[doc(hidden)]
    pub const fn is_endless(&self) -> bool {
        matches!(self.answer, Type::Pages(_)) && self.operation.is_none()
    }

    /// Iterates over the call's arguments, excluding the handle's keys. Options structs are flattened into their
    /// fields.
    pub fn fields(&self) -> impl Iterator<Item = &'static Field> {
        let options = |argument: &'static Field| match argument.kind {
            Type::Record(record) if record().input.is_some() => record().fields,
            _ => std::slice::from_ref(argument),
        };
        self.arguments.iter().flat_map(options)
    }

    /// Returns the server version requirements of the call, and of the arguments for which `given` returns true.
    pub fn limits(&self, given: impl Fn(&str) -> bool) -> Vec<Limit> {
        let call = self.operation.iter().map(|operation| Limit {
            argument: None,
            since: operation.since,
            until: operation.until,
        });
        let fields = self.fields().filter(|field| given(field.name));
        let arguments = fields.map(|field| Limit {
            argument: Some(field.name),
            since: field.since,
            until: field.until,
        });
        call.chain(arguments)
            .filter(|limit| limit.since.is_some() || limit.until.is_some())
            .collect()
    }
}

/// Describes the HTTP request that a call sends.
#[derive(Debug, PartialEq, Eq)]
pub struct Operation {
    /// The HTTP method of the API operation.
    pub method: &'static str,
    /// The path relative to the API base URL, with argument names in braces. A `{+name}` argument can contain slashes.
    pub path: &'static str,
    /// The value of the `op` query parameter, which selects a MAAS operation.
    pub op: Option<&'static str>,
    /// Whether the request is safe to repeat.
    pub idempotent: bool,
    /// Whether the request is read-only even though its HTTP method suggests a change.
    pub reads: bool,
    /// How the operation's binary arguments are encoded in the request.
    pub bytes: BytesAs,
    /// The permission level that the call requires.
    pub right: Right,
    /// Whether the call applies to the tenant rather than to a project.
    pub tenant: bool,
    /// The location of the arguments within the request body.
    pub body: Option<&'static str>,
    /// The path of the part of the response to return.
    pub answer: Option<&'static str>,
    /// A `field=value` condition, such as `locked=true`, that shows that the object is already in the requested state.
    ///
    /// If the server rejects the call, the client reads the object and checks this condition before it reports an
    /// error.
    pub already: Option<&'static str>,
    /// The first server version that supports the call.
    pub since: Option<&'static str>,
    /// The last server version that supports the call.
    pub until: Option<&'static str>,
}

/// How a call's binary arguments are encoded in the request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BytesAs {
    /// Binary arguments are sent as base64 text in ordinary fields.
    Base64,
    /// Binary arguments are sent as file parts of a multipart form.
    File,
    /// The binary argument is sent as the entire request body.
    Body,
}

/// The permission level that a call requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Right {
    /// No authentication. The request is sent without credentials.
    Anybody,
    /// Any authenticated user may make the call.
    User,
    /// Only the object's owner or an administrator may make the call.
    Owner,
    /// Only administrators may make the call.
    Administrator,
}

/// A client that provides metadata for its calls, so that the language bindings can invoke them by name.
pub trait Api: Clone + Send + Sync + 'static {
    /// The metadata for all of the client's calls.
    const BLOCKS: &'static [&'static Block<Self>];

    /// Sends a call whose request is built from its definition.
    fn send(
        &self,
        call: &'static Definition,
        given: CallArgs,
    ) -> impl Future<Output = Result<Answer, Error>> + Send;

    /// Returns whether the text has the format of the given key, such as a `system_id`. Other text is treated as a
    /// name.
    fn is_key(_key: &str, _text: &str) -> bool {
        true
    }

    /// Has no effect, because every name is resolved before the request.
    const PASSES_OVER_UNKNOWN: bool = false;

    /// Has no effect, because every name is resolved before the request.
    const RESOLVED_BEFORE_REQUEST: &'static [&'static str] = &[];

    /// Returns whether text in the format of a key could also be a name, such as the hostname `master`.
    fn reads_like_name(_text: &str) -> bool {
        false
    }

    /// Returns whether a number may be the name of an object. A command line cannot distinguish `42` from `"42"`.
    fn numbers_may_be_names(&self) -> bool {
        false
    }

    /// Returns whether an error says that the object itself is unknown, rather than one of its parts.
    fn is_about_key(_error: &Error) -> bool {
        false
    }

    /// Returns the handle's cache of resolved names.
    fn remembered(&self) -> &NameCache {
        const { &NameCache::disabled() }
    }

    /// Returns a copy of the client that does not share the handle's cache.
    #[must_use]
    fn without_cached_names(&self) -> Self {
        self.clone()
    }

    /// Looks up objects by name. Returns `None` to fall back to listing all objects of the type.
    fn look_up<'a>(&'a self, _record: &'static Record, _names: &'a [String]) -> Option<LookUp<'a>> {
        None
    }

    /// Returns whether to list all objects of this type, so that a not-found error can suggest similar names.
    ///
    /// The extra request is wasted if the calling code only catches the error.
    fn names_similar(&self, _record: &'static Record) -> bool {
        true
    }

    /// The models that carry settings of their own. Passing one in place of options would drop those settings.
    #[doc(hidden)]
    const MODELS_WITH_SETTINGS: &'static [&'static str] = &[];

    /// Adds what the client knows about a call, such as `Projects.update`, to its error.
    #[doc(hidden)]
    fn explain_error(_call: &str, error: Error) -> Error {
        error
    }

    /// Returns a hint on how to find the result of an interrupted operation, such as `machine.allocate`, if a plain
    /// list would not show it.
    fn where_to_look(_operation: &str) -> Option<crate::Message> {
        None
    }
}

/// Iterates over the HTTP operations in these blocks, each with the definition of its call.
pub fn operations<C>(
    blocks: &'static [&'static Block<C>],
) -> impl Iterator<Item = (&'static Definition, &'static Operation)> {
    let calls = blocks.iter().flat_map(|block| block.calls);
    calls.filter_map(|entry| Some((&entry.definition, entry.definition.operation.as_ref()?)))
}

/// Returns the block that declares the class's keys, if the class has keys.
pub(super) fn find_block<A: Api>(class: &str) -> Option<&'static Block<A>> {
    let mut blocks = A::BLOCKS.iter().copied();
    // Only one block per class declares the keys.
    blocks.find(|block| block.class == class && !block.keys.is_empty())
}

/// Finds a call by name, such as `MachineHandle.deploy`, and returns it with the key fields of its handle.
///
/// # Errors
/// [`Internal`](ErrorKind::Internal) if there is no such call.
pub fn find<A: Api>(name: &str) -> Result<(&'static [Field], &'static Entry<A>), Error> {
    let (class, function) = name.split_once('.').unwrap_or_default();
    let blocks = || A::BLOCKS.iter().filter(|block| block.class == class);
    let entry = blocks()
        .flat_map(|block| block.calls)
        .find(|entry| entry.definition.function == function)
        .ok_or_else(|| Error::new(ErrorKind::Internal, format!("unknown call `{name}`")))?;
    Ok((
        find_block::<A>(class).map_or(&[], |block| block.keys),
        entry,
    ))
}

/// Runs a call by name, such as `MachineHandle.deploy`.
///
/// # Errors
/// [`InvalidInput`](ErrorKind::InvalidInput) if the arguments are invalid, or any error from the call.
pub async fn invoke<A: Api>(client: A, name: &str, given: CallArgs) -> Result<Answer, Error> {
    let answer = run_call(client, name, given).await;
    answer.map_err(|error| A::explain_error(name, error))
}

async fn run_call<A: Api>(client: A, name: &str, mut given: CallArgs) -> Result<Answer, Error> {
    let (keys, entry) = find::<A>(name)?;
    let definition = &entry.definition;
    match entry.by_hand {
        Some(by_hand) => {
            resolve_arguments(&client, definition, &mut given).await?;
            definition
                .validate_arguments(keys.iter(), &given)
                .and_then(|()| definition.replace_objects_with_keys(&mut given))
                .map_err(|error| error.with_operation(definition.name))?;
            by_hand(client, given).await
        }
        None => client.send(definition, given).await,
    }
}
