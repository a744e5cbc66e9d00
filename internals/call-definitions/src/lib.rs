//! Procedural macros for palette-maas. The API clients are defined with four attributes on plain Rust items:
//!
//! * [`macro@model`] defines a response type.
//! * [`macro@options`] defines the options of a call.
//! * [`macro@open_enum`] defines an enum for responses and options.
//! * [`macro@calls`] defines the API calls.
//!
//! Each attribute generates the item's Rust API and its metadata (`sdk_transport::definition`). Requests, language
//! bindings, tables and checks are all derived from the metadata. The generated code refers to `sdk_transport` by name,
//! and generated calls refer to `crate::Client`.

mod calls;
mod data;
mod document;
mod example;
mod fields;
mod open_enum;
mod read;
mod redacted_debug;

use proc_macro::TokenStream;

/// Defines a response type, from a struct with public, documented fields.
///
/// Decoding is lenient. Any field may be absent or `null`, and an integer may arrive as a string or as `42.0`. A field
/// matches its own name, its name in camel case, or the name in `#[wire("…")]`. Unknown fields are kept in `extra`.
///
/// | Argument | Meaning |
/// |---|---|
/// | `key = "…"` | The path of the field that identifies the object, such as `metadata/uid`. |
/// | `names(Cluster)` | The object, such as a summary, identifies a `Cluster` and can be passed in its place. |
/// | `names_any` | The object is a generic reference, which can identify any type of object. |
/// | `text = "…"` | The field to fill if the server sends a string instead of the object. |
/// | `also(state = "status/state")` | An alias that makes a field easier to find in Python and JavaScript. |
#[proc_macro_attribute]
pub fn model(arguments: TokenStream, item: TokenStream) -> TokenStream {
    fields::expand_model(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Defines the options of a call, from a struct. A field's type determines what happens if the caller omits the field.
///
/// | Type | If omitted | Notes |
/// |---|---|---|
/// | `Option<T>` | Not sent. | |
/// | `Option<Vec<T>>` | Not sent. | An empty list matches nothing. |
/// | `Patch<T>` | The stored value is kept. | `null` clears the stored value. |
/// | `Option` of a map | Not sent. | An empty map clears the stored value. |
/// | `Vec<T>`, maps | Not sent. | |
/// | `bool` | `false` is sent. | |
/// | Marked `#[omissible]` | Not sent. | In Rust, the type's default value counts as omitted. |
/// | Any other type | The call fails. | |
///
/// Field attributes:
///
/// - `#[wire("…")]` sets the field's location in the request: a path in a JSON body (`a/b`), or a query parameter
///   (`?name`). `*` sends each entry of a map as a separate field, and `-` marks a filter that the client
///   applies to the response. Default: the field's name.
/// - `#[of(Zone)]` accepts a `Zone` object in place of its key. `#[of(Machine, Device)]` accepts either type.
/// - `#[written(function)]` formats the value in the server's own syntax.
/// - `#[since("3.5")]` and `#[until("3.7")]` give the server versions that support the field.
///
/// Arguments:
///
/// - `filter` marks options that select objects. Empty strings and `null` are then rejected.
/// - `finish = function` completes or validates the request.
/// - `new = false` omits the generated constructor, so that you can write your own.
/// - `partial` marks the options of an update. `false` and empty values then count only if the caller has set them.
/// - `reference = "uid"` lets Python, Node.js and the CLI pass that field's value in place of the whole object.
#[proc_macro_attribute]
pub fn options(arguments: TokenStream, item: TokenStream) -> TokenStream {
    fields::expand_options(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Defines an enum that also accepts unknown values, which a newer server may return.
///
/// Write a variant as `On = "on"`. If the API uses numbers, give the number, the name and the display label:
/// `Ready = (4, "ready", "Ready")`. `#[default]` marks the variant that `null` decodes to.
#[proc_macro_attribute]
pub fn open_enum(arguments: TokenStream, item: TokenStream) -> TokenStream {
    open_enum::expand_open_enum(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Defines API calls, from an `impl` block whose functions have a request attribute instead of a body.
///
/// ```text
/// /// Availability zones.
/// #[calls(zones, noun = "zone")]
/// impl Zones {
///     /// Updates a zone.
///     #[put("zones/{zone}/", administrator)]
///     pub async fn update(&self, #[of(Zone)] zone: &str, options: &UpdateZone) -> Result<Zone, Error>;
/// }
/// ```
///
/// This example generates the struct `Zones` and its accessor, `Client::zones`. An accessor with keys, such as
/// `machine(system_id)`, generates a handle for one object. A block without an accessor adds calls to the struct of
/// another block. Use `part = "…"` to distinguish several such blocks.
///
/// An argument that is not in the path is sent in the query of a GET or DELETE, and in the body of any other request.
/// These options can follow the path:
///
/// | Option | Meaning |
/// |---|---|
/// | `op = "…"` | The operation name to send in the query. |
/// | `idempotent` | The POST is safe to retry. |
/// | `reading` | The POST changes nothing. |
/// | `once` | The PUT must not be repeated. |
/// | `files`, `octets` | Send bytes as files in a form, or as the whole body. Default: base64. |
/// | `anonymous`, `owner`, `administrator` | The required permission. Default: any authenticated user. |
/// | `tenant` | The call applies to the tenant rather than to a project. |
/// | `since = "3.5"`, `until = "3.7"` | The supported server versions. Also available for fields and arguments. |
/// | `already = "locked=true"` | A rejected call succeeds if the object is already in this state. |
/// | `body = "…"` | The location of the arguments in the body. Use `""` to give a DELETE a body. |
/// | `answer = "…"` | The part of the response to return. |
/// | `called = "…"` | The call's name in errors. |
///
/// Mark a Palette call `#[replaces]` if the server clears the values that it omits, and add the block to
/// `REPLACING_CALLS`. An error about a missing value then says so.
///
/// For a paginated list, return a `Pager`, and name the function that fetches one page in `#[paged_by(function)]`.
///
/// With `#[parts(Interfaces, system_id)]`, a handle's list method also gives access to the calls of that collection,
/// for the object with this key. This applies only to Rust.
///
/// Documentation that says nothing of errors gets those of its kind. Functions with a body are left as they are and listed like the others; private ones and those marked `#[rust_only]` are
/// not.
///
/// `#[bindings_only("borrow")]` lets a hand-written method of the bindings invoke a private function by name. Errors
/// name that method.
///
/// `#[exported_as("list")]` gives a call another name in the bindings and the CLI. Use it when a released Rust method
/// cannot gain an argument.
#[proc_macro_attribute]
pub fn calls(arguments: TokenStream, item: TokenStream) -> TokenStream {
    calls::expand_calls(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives the lifecycle engine's parser for a document type. The parser reports all errors in one pass.
///
/// A field is optional if it is an `Option`, or has serde's `default` or `default = "…"` attribute.
///
/// - `#[read(with = function)]` on a field replaces the parser of the field's type.
/// - `#[read(check = function)]` on the struct validates the fields together.
#[proc_macro_derive(Read, attributes(read))]
pub fn read(item: TokenStream) -> TokenStream {
    read::derive_read(item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives a `new` constructor that takes the required fields, and a setter for each field.
///
/// Optional fields get their defaults, and each setter copies its field's doc comment. Use `#[read(new = value)]` for a
/// required field that has the same value in every new document. Such a field has no setter.
#[proc_macro_derive(New, attributes(read))]
pub fn new(item: TokenStream) -> TokenStream {
    read::derive_new(item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives `new` and a setter for each public field, for a struct that implements `Default`.
///
/// Each setter copies its field's doc comment.
#[proc_macro_derive(Setters)]
pub fn setters(item: TokenStream) -> TokenStream {
    fields::derive_setters(item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives `Debug` for a struct, and prints `"***"` for each field that is marked `#[sensitive]` and is not empty.
///
/// Mark every field that can hold user data, pack values or a credential. `#[data]`, `#[model]` and `#[options]` accept the
/// mark too.
#[proc_macro_derive(RedactedDebug, attributes(sensitive))]
pub fn redacted_debug(item: TokenStream) -> TokenStream {
    redacted_debug::derive_redacted_debug(item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Marks a data type of the engine or the driver. Derives `Clone`, `Debug`, `PartialEq`, `Serialize` and `Deserialize`,
/// and `JsonSchema` if the crate's `schema` feature is enabled. The arguments are further traits to derive.
///
/// A struct is `#[non_exhaustive]`, so that it can gain fields after its release. The argument `exhaustive` opts out. It is
/// only for the structs that the manual builds with literals: documents and `Owner`.
///
/// The JSON omits `None`, and the default value of a field that is marked `#[or_default]`. Enum variants are in snake
/// case.
#[proc_macro_attribute]
pub fn data(arguments: TokenStream, item: TokenStream) -> TokenStream {
    data::expand_data(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}
