//! Describes a type of generic MAAS object: its path, permissions, fields and additional validation rules.

use serde_json::Value;

use super::field::Field;
use super::{ObjectDraft, expand_path};
use crate::call::Call;
use crate::oauth::User;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

/// A type of generic MAAS object.
pub(crate) struct Kind {
    /// The path that identifies this type, such as `zones/`.
    pub(crate) path: &'static str,
    /// The storage key. Equals `path`, unless this type is a view of another type's objects.
    pub(crate) store: &'static str,
    /// The path of the list.
    pub(crate) list: &'static str,
    /// The path templates for a single object.
    pub(crate) items: &'static [&'static str],
    /// The `resource_uri` template. Placeholders are field names.
    pub(crate) uri: &'static str,
    /// The name in `No Zone matches the given query.`
    pub(crate) model: &'static str,
    /// The name in `Physical zone with this Name already exists.`
    pub(crate) title: &'static str,
    /// The lookup fields, tried in order. If the path has one placeholder per field, all must match.
    pub(crate) keys: &'static [&'static str],
    /// A custom lookup, for types where `keys` is not enough.
    pub(crate) find: Option<fn(&State, &str) -> Option<usize>>,
    /// Whether objects have a numeric `id`.
    pub(crate) numbered: bool,
    /// A custom 404 message for an unknown ID.
    pub(crate) missing: Option<&'static str>,
    /// The sort field for lists. Default: creation order.
    pub(crate) order: Option<&'static str>,
    /// The parent type, and the field that holds the parent's ID.
    pub(crate) within: Option<(&'static Kind, &'static str)>,
    pub(crate) create: Permission,
    pub(crate) change: Permission,
    pub(crate) fields: &'static [Field],
    /// Additional initial fields of a new object, as JSON.
    pub(crate) fixed: &'static str,
    /// The HTTP status of a successful creation.
    pub(crate) created: u16,
    /// Whether deleting a nonexistent object succeeds.
    pub(crate) idempotent_delete: bool,
    pub(crate) operations: &'static [Operation],
    /// Checks a user's permission for an action on an object.
    pub(crate) permits: fn(&State, &User, &Value, Action) -> Result<(), Reply>,
    /// Runs before the fields are parsed, and can add or change fields.
    pub(crate) prepare: fn(&State, &mut ObjectDraft) -> Result<(), Reply>,
    /// Rules that concern several fields or other objects.
    pub(crate) check: fn(&State, &mut ObjectDraft),
    /// Runs after a create or update, with the old object if there was one.
    pub(crate) saved: fn(&mut State, Option<&Value>, &Value),
    /// Runs before a deletion, to reject it or to clean up related objects.
    pub(crate) delete: fn(&mut State, &Value) -> Result<(), Reply>,
    /// Adjusts an object for an API response.
    pub(crate) render: fn(&State, &mut Value, RenderContext),
}

/// The permission that an operation requires.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Permission {
    AnyUser,
    /// Admins only. Other users get a 403 with a message, before the object lookup.
    Admin,
    /// Admins only. Other users get an empty 403 before the object lookup.
    AdminNoMessage,
    /// Admins only. Other users get an empty 403 after the object lookup.
    AdminAfterLookup,
    /// Admins only, including for reads.
    Restricted,
}

/// An action on an object, for permission checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Action {
    List,
    Read,
    Update,
    Delete,
}

/// The context in which an object is rendered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RenderContext {
    InList,
    Detail,
    /// In a create or update response.
    Saved,
    /// Embedded in another object.
    Embedded,
}

/// The handler of an operation, for a collection or a single object.
pub(crate) enum Handler {
    All(fn(&mut State, &Call) -> HandlerResult),
    /// Receives the object's index.
    One(fn(&mut State, &Call, usize) -> HandlerResult),
    /// Handles a single object's path, and does its own lookup.
    Named(fn(&mut State, &Call) -> HandlerResult),
}

/// A custom operation, or an override of a standard read, create, update or delete.
pub(crate) struct Operation {
    pub(crate) method: &'static str,
    pub(crate) name: Option<&'static str>,
    pub(crate) guard: Permission,
    pub(crate) run: Handler,
}

impl Operation {
    const fn new(
        method: &'static str,
        name: &'static str,
        guard: Permission,
        run: Handler,
    ) -> Self {
        Self {
            method,
            name: if name.is_empty() { None } else { Some(name) },
            guard,
            run,
        }
    }
}

/// An operation on all objects of a kind.
pub(crate) const fn collection_op(
    method: &'static str,
    name: &'static str,
    guard: Permission,
    run: fn(&mut State, &Call) -> HandlerResult,
) -> Operation {
    Operation::new(method, name, guard, Handler::All(run))
}

/// An operation on one object.
pub(crate) const fn object_op(
    method: &'static str,
    name: &'static str,
    guard: Permission,
    run: fn(&mut State, &Call, usize) -> HandlerResult,
) -> Operation {
    Operation::new(method, name, guard, Handler::One(run))
}

/// An operation on one object, whose handler does its own lookup.
pub(crate) const fn custom_lookup_op(
    method: &'static str,
    name: &'static str,
    guard: Permission,
    run: fn(&mut State, &Call) -> HandlerResult,
) -> Operation {
    Operation::new(method, name, guard, Handler::Named(run))
}

impl Kind {
    /// Creates an object type that has a numeric `id` and that only admins may modify.
    pub(crate) const fn new(
        path: &'static str,
        items: &'static [&'static str],
        model: &'static str,
        title: &'static str,
    ) -> Self {
        Self {
            path,
            store: path,
            list: path,
            items,
            uri: items[0],
            model,
            title,
            keys: &["id"],
            find: None,
            numbered: true,
            missing: None,
            order: None,
            within: None,
            create: Permission::Admin,
            change: Permission::Admin,
            fields: &[],
            fixed: "{}",
            created: 200,
            idempotent_delete: false,
            operations: &[],
            permits: |_, _, _, _| Ok(()),
            prepare: |_, _| Ok(()),
            check: |_, _| {},
            saved: |_, _, _| {},
            delete: |_, _| Ok(()),
            render: |_, _, _| {},
        }
    }

    /// The 404 response for an unknown object.
    pub(crate) fn not_found(&self, arguments: &[String]) -> Reply {
        match self.missing {
            Some(text) if arguments.len() == 1 => Reply::plain_text(404, text),
            _ => Reply::not_found(self.model),
        }
    }

    /// The type name in leftover reports, such as `resource_pool`.
    pub(crate) fn snake_case_name(&self) -> String {
        let mut noun = String::new();
        for c in self.model.chars() {
            if c.is_uppercase() && noun.ends_with(char::is_lowercase) {
                noun.push('_');
            }
            noun.push(c);
        }
        noun.to_lowercase()
    }

    /// The path of an object.
    pub(crate) fn uri(&self, object: &Value) -> String {
        expand_path(self.uri, object)
    }
}
