//! Metadata that describes a client's calls and models.
//!
//! The attributes [`macro@model`], [`options`], [`open_enum`] and [`calls`] generate a [`Block`] for each set of calls. The
//! metadata is used to build requests ([`Definition::request`]) and to normalize responses for the language bindings
//! ([`normal`]). It is also used to generate the bindings' classes, their documentation and the test tables.

mod answer;
mod arguments;
mod block;
mod decode;
mod field_names;
mod given_fields;
mod interrupted;
#[doc(hidden)]
pub mod method_hints;
mod model;
mod normalize;
mod property;
mod reference;
mod request;
mod resolve;
mod schema;
mod shorthand;
mod slot;

#[doc(hidden)]
pub use call_definitions::RedactedDebug;
pub use call_definitions::{calls, model, open_enum, options};

pub use answer::{Answer, Answered};
pub use arguments::{CallArgs, FromArg, IntoMany, Progress, ToArg};
#[doc(hidden)]
pub use arguments::{take_field, take_options};
pub use block::{
    Api, Block, ByHand, BytesAs, Definition, Entry, Limit, Operation, Right, find, invoke,
    operations,
};
pub use decode::{read_answer, read_element, read_model};
#[doc(hidden)]
pub use field_names::FieldNames;
pub use interrupted::interrupted;
pub use model::{
    Extra, Model, Options, WriteFields, read_name, read_number, read_options, write_model,
};
pub use normalize::{defaults, normal, normal_element, part};
pub use property::Property;
#[doc(hidden)]
pub use reference::key_of_object;
pub use reference::{KIND, key_of, kinds, unmarked};
pub use request::{Request, put};
pub use resolve::{
    LookUp, NameCache, NameResolver, Named, Unknown, ambiguous, name_of, resolve, some_of,
};
#[doc(hidden)]
pub use resolve::{ResolvedId, Target, resolve_typed_arguments};
pub use schema::{
    Choice, Choices, Described, Field, Finish, Input, Key, Problem, Record, RecordOf, Recorded,
    Type, Written,
};
pub use slot::{Elements, Fields, FromValue, Integer, Optional, Pairs, Readable, Slot};

#[doc(hidden)]
pub use crate::{answered, readable, taken, taken_options};
pub use given_fields::GivenFields;
#[doc(hidden)]
pub use serde::{Deserialize, Deserializer, Serialize, Serializer, ser::SerializeMap};
#[doc(hidden)]
pub use serde_json::{Error as JsonError, Value};
