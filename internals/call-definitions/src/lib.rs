//! The grammar in which the clients of palette-maas are written: four attributes on plain Rust items.
//!
//! * [`macro@model`]: what a server sends;
//! * [`macro@options`]: what a call takes;
//! * [`macro@open_enum`]: a value with names, in both;
//! * [`macro@calls`]: the calls themselves.
//!
//! Each makes the item usable from Rust and describes it as a value (`sdk_transport::definition`), from which everything
//! else follows: requests, the other languages, tables, checks. The macros refer to `sdk_transport` by name, and the calls
//! to `crate::Client`.

mod calls;
mod data;
mod document;
mod example;
mod fields;
mod open_enum;
mod read;

use proc_macro::TokenStream;

/// Describes what a server sends: a struct with public, documented fields.
///
/// Every field may be absent or `null`; numbers may come as text or as `42.0`; a field is found under its own name, in
/// camel case, or under `#[wire("…")]`. What the struct has no field for is kept in `extra`. `key = "…"` names the field
/// by which others refer to the object (a path such as `metadata/uid`). `names(Cluster)` says that such an object can also be given
/// where a `Cluster` is wanted, because it names one: a summary, for instance. `names_any` is for mere references. `text = "…"` names
/// the field that is meant where a server sends text in the object's place. `also(state = "status/state")` gives a field another name in Python and
/// JavaScript, under which people look for it.
#[proc_macro_attribute]
pub fn model(arguments: TokenStream, item: TokenStream) -> TokenStream {
    fields::model(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Describes what a call takes beside its arguments: a struct whose fields say by their type what may be left out.
///
/// | type | when nothing is said | |
/// |---|---|---|
/// | `Option<T>` | nothing is sent | |
/// | `Option<Vec<T>>` | nothing is sent | an empty list matches nothing |
/// | `Patch<T>` | the stored value is kept | `null` clears it |
/// | `Option` of a map | nothing is sent | an empty map clears the stored value |
/// | `Vec<T>`, maps | nothing is sent | |
/// | `bool` | `false` is sent | |
/// | marked `#[omissible]` | the type's default is used | only for calls with a body |
/// | anything else | is an error | |
///
/// `#[wire("…")]` is the field's place in the request if it is not its name: a path (`a/b`) in a JSON body, `?name` in the
/// query; `*` lets the names of a map be fields themselves. `#[of(Zone)]` takes the object where its key is wanted, `#[of(Machine, Device)]` one of several kinds; `#[written(function)]` makes text of a value in
/// the server's own grammar; `#[since("3.5")]` and `#[until("3.7")]` name the versions
/// that know it. Arguments: `filter` (it selects objects, so that empty
/// text and `null` are refused), `finish = function` (completes or checks the request), `new = false` (the constructor is
/// written by hand).
#[proc_macro_attribute]
pub fn options(arguments: TokenStream, item: TokenStream) -> TokenStream {
    fields::options(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Describes a value with names, to which newer servers may add: `On = "on"`, or with a number on the wire
/// `Ready = (4, "ready", "Ready")`, whose last text is what people see. `#[default]` marks what `null` means.
#[proc_macro_attribute]
pub fn open_enum(arguments: TokenStream, item: TokenStream) -> TokenStream {
    open_enum::open_enum(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Describes calls: an `impl` block whose functions have no body, but say what is sent.
///
/// ```text
/// /// Availability zones.
/// #[calls(zones, noun = "zone")]
/// impl Zones {
///     /// Changes a zone.
///     #[put("zones/{zone}/", administrator)]
///     pub async fn update(&self, #[of(Zone)] zone: &str, options: &UpdateZone) -> Result<Zone, Error>;
/// }
/// ```
/// It makes the struct and `Client::zones`. `machine(system_id)` makes an object with calls of its own; without a name the
/// block adds calls to a struct that another block has made; `part = "…"` tells several such blocks apart.
///
/// An argument that the path does not name goes into the query of a GET or DELETE, else into the body. After the path may
/// stand:
///
/// | mark | meaning |
/// |---|---|
/// | `op = "…"` | the operation's name in the query |
/// | `idempotent`, `reading` | a POST that can be repeated without harm, or changes nothing |
/// | `once` | a PUT that must not be repeated |
/// | `files`, `octets` | bytes are sent as files of a form, or are the whole body; else they go in base64 |
/// | `anonymous`, `owner`, `administrator` | who may call it, if it is not every user |
/// | `tenant` | it belongs to the tenant rather than to a project |
/// | `since = "3.5"`, `until = "3.7"` | the versions that know it; fields and arguments may have them too |
/// | `already = "locked=true"` | where it is refused in a state that is the wanted one, that is a success |
/// | `body = "…"`, `answer = "…"` | where the arguments stand in the body (`""` gives a DELETE one); which part of the answer is meant |
/// | `called = "…"` | the name in errors |
///
/// A list without end is a function that answers a `Pager`, with `#[paged_by(function)]` naming the one that gives a page.
///
/// A handle's list with `#[parts(Interfaces, system_id)]` also has the calls of that collection in Rust, for the object with this key.
///
/// Documentation that says nothing of errors gets those of its kind. Functions with a body are left as they are and listed like the others; private ones and those marked `#[rust_only]` are
/// not.
///
/// `#[bindings_only]` lets the hand-written code of the bindings invoke a private function by name.
#[proc_macro_attribute]
pub fn calls(arguments: TokenStream, item: TokenStream) -> TokenStream {
    calls::calls(arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives how the lifecycle engine reads a type of its documents, so that every mistake is found in one go.
///
/// What may be left out and what it is then, serde's attributes say: `Option`, `default`, `default = "…"`. `#[read(with = function)]` reads a value in place
/// of its type; `#[read(check = function)]` on the struct looks at the fields as a whole.
#[proc_macro_derive(Read, attributes(read))]
pub fn read(item: TokenStream) -> TokenStream {
    read::read(item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives `new`, which takes the fields that must be there and gives all others their defaults, and a method for each field, which sets it and has its
/// documentation. `#[read(new = value)]` is for a field that must be written, and is the same in every new document: it has no such method.
#[proc_macro_derive(New, attributes(read))]
pub fn new(item: TokenStream) -> TokenStream {
    read::new(item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Derives `new` for options that all have defaults, and a method for each public field, which sets it and has its documentation.
#[proc_macro_derive(Setters)]
pub fn setters(item: TokenStream) -> TokenStream {
    fields::setters(item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}

/// Marks a data type of the engine or the driver. Derives `Clone`, `Debug`, `PartialEq`, `Serialize` and `Deserialize`,
/// and `JsonSchema` if the crate's `schema` feature is enabled. The arguments are further traits to derive.
///
/// The JSON omits `None`, and the default value of a field that is marked `#[or_default]`. Enum variants are in snake
/// case.
#[proc_macro_attribute]
pub fn data(arguments: TokenStream, item: TokenStream) -> TokenStream {
    data::data(&arguments.into(), item.into())
        .unwrap_or_else(syn::Error::into_compile_error)
        .into()
}
