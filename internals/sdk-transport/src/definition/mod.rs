//! Metadata that describes a client's calls and models.
//!
//! The attributes [`model`], [`options`], [`open_enum`] and [`calls`] generate a [`Block`] for each set of calls. The
//! metadata is used to build requests ([`Definition::request`]) and to normalize responses for the language bindings
//! ([`normal`]). It is also used to generate the bindings' classes, their documentation and the test tables.

mod answer;
mod block;
mod described;
mod field_names;
mod given;
mod interrupted;
mod model;
mod names;
mod normal;
mod reading;
mod reference;
mod request;
mod slot;

pub use call_definitions::{calls, model, open_enum, options};

pub use answer::{Answer, Answered};
pub use block::{
    Api, Block, ByHand, BytesAs, Definition, Entry, Limit, Operation, Right, find, invoke,
    operations,
};
pub use described::{
    Choice, Choices, Described, Field, Finish, Input, Key, Problem, Record, RecordOf, Recorded,
    Type, Written,
};
#[doc(hidden)]
pub use field_names::FieldNames;
pub use given::{Give, Given, IntoMany, Progress, Taken};
#[doc(hidden)]
pub use given::{take_field, take_options};
pub use interrupted::interrupted;
pub use model::{
    Extra, Model, Options, WriteFields, read_name, read_number, read_options, write_model,
};
pub use names::{Asked, LookUp, Named, Remembered, Unknown, ambiguous, name_of, resolve, some_of};
pub use normal::{defaults, normal, normal_element, part};
pub use reading::{read_answer, read_element, read_model};
pub use reference::{KIND, key_of, kinds, unmarked};
pub use request::{Request, put};
pub use slot::{Elements, Fields, FromValue, Integer, Optional, Pairs, Readable, Slot};

#[doc(hidden)]
pub use crate::{answered, readable, taken, taken_options};
#[doc(hidden)]
pub use serde::{Deserialize, Deserializer, Serialize, Serializer, ser::SerializeMap};
#[doc(hidden)]
pub use serde_json::{Error as JsonError, Value};
