//! Resolves names to keys, such as `node02` to a system ID or `edge-lab` to a UID.
//!
//! Text that does not have the form of an ID is looked up as a name before the request. It is sent as an ID only if no
//! name matches, and never if the lookup fails.
//!
//! Text that has the form of an ID is sent as one. If the server finds nothing, `rules` decides whether the text is
//! looked up as a name, and whether a match is used.

mod cache;
mod keys;
mod listing;
mod lookup;
mod names;
mod resolver;
mod rules;
mod source;
mod target;

pub use self::cache::NameCache;
pub use self::listing::{name_of, some_of};
pub use self::lookup::{LookUp, Named, Unknown, ambiguous};
pub(super) use self::names::resolve_arguments;
pub use self::names::{resolve, resolve_typed_arguments};
pub use self::resolver::NameResolver;
pub use self::target::{ResolvedId, Target};
