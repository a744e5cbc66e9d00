//! What the crates of palette-maas share that read JSON.
//!
//! * [`place`] says where in a text a value could not be read, from the position that serde_json gives;
//! * [`text`] escapes untrusted text for display;
//! * [`fields`] is what `call_definitions::Deserialize` builds on, which makes a tenth of the code that serde's own derive makes.
#![cfg_attr(not(test), no_std)]
extern crate alloc;

#[doc(hidden)]
pub mod fields;
pub mod place;
pub mod text;
