//! Describes a type of generic MAAS object: its path, permissions, fields and additional validation rules.

use serde_json::Value;

use super::field::Field;
use super::{Draft, fill};
use crate::call::Call;
use crate::oauth::User;
use crate::reply::{Answer, Reply};
use crate::state::State;

/// A kind of plain object.
pub(crate) struct Kind {
    /// The path under which a user would look for them, such as `zones/`.
    pub(crate) path: &'static str,
    /// The path of the kind that holds the objects: its own, unless it is another view of them.
    pub(crate) store: &'static str,
    /// The path of the list.
    pub(crate) list: &'static str,
    /// The paths of one of them.
    pub(crate) items: &'static [&'static str],
    /// The path that an object names as its own; names in braces are its fields.
    pub(crate) uri: &'static str,
    /// The name in `No Zone matches the given query.`
    pub(crate) model: &'static str,
    /// The name in `Physical zone with this Name already exists.`
    pub(crate) title: &'static str,
    /// The fields by which one is found, each tried in turn; with as many placeholders in the path all of them together.
    pub(crate) keys: &'static [&'static str],
    /// Finds one by what the path or another object's field says of it, where the keys do not suffice.
    pub(crate) find: Option<fn(&State, &str) -> Option<usize>>,
    /// Whether its objects show a number.
    pub(crate) numbered: bool,
    /// The answer if a number is not there, where it is not the usual one.
    pub(crate) missing: Option<&'static str>,
    /// The field by which the list is sorted; without one, as they were made.
    pub(crate) order: Option<&'static str>,
    /// What it is a part of, and the field with that object's number.
    pub(crate) within: Option<(&'static Kind, &'static str)>,
    pub(crate) create: Guard,
    pub(crate) change: Guard,
    pub(crate) fields: &'static [Field],
    /// What every new object has besides, in JSON.
    pub(crate) fixed: &'static str,
    /// The status of the answer to a creation.
    pub(crate) created: u16,
    /// Deleting what is not there succeeds.
    pub(crate) gone_is_gone: bool,
    pub(crate) operations: &'static [Operation],
    /// Whether this user may do this with this object.
    pub(crate) may: fn(&State, &User, &Value, Act) -> Result<(), Reply>,
    /// Looks at the request before its fields are read, and may complete them.
    pub(crate) prepare: fn(&State, &mut Draft) -> Result<(), Reply>,
    /// Rules that concern several fields or other objects.
    pub(crate) check: fn(&State, &mut Draft),
    /// What follows from a new or changed object; gets it as it was, if it was.
    pub(crate) saved: fn(&mut State, Option<&Value>, &Value),
    /// Refuses a deletion, or does what goes with it.
    pub(crate) delete: fn(&mut State, &Value) -> Result<(), Reply>,
    /// Changes how an object is shown.
    pub(crate) show: fn(&State, &mut Value, Showing),
}

/// Who may do something.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Guard {
    Everybody,
    /// Administrators; others hear so before anything else is looked at.
    Admin,
    /// Administrators; others get an empty refusal before anything else is looked at.
    Silent,
    /// Administrators; others get an empty refusal once the object was found.
    Rights,
    /// Administrators, for reading as well.
    Restricted,
}

/// What somebody wants with an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Act {
    List,
    Read,
    Update,
    Delete,
}

/// Where an object is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Showing {
    InList,
    Alone,
    /// In the answer to its creation or change.
    Saved,
    /// Within another object.
    Embedded,
}

/// What an operation works on.
pub(crate) enum Run {
    All(fn(&mut State, &Call) -> Answer),
    /// Gets the object's place in the list.
    One(fn(&mut State, &Call, usize) -> Answer),
    /// On the path of one object, which it finds itself.
    Named(fn(&mut State, &Call) -> Answer),
}

/// A call that is not plain reading, creating, changing or deleting, or does one of these in its own way.
pub(crate) struct Operation {
    pub(crate) method: &'static str,
    pub(crate) name: Option<&'static str>,
    pub(crate) guard: Guard,
    pub(crate) run: Run,
}

impl Operation {
    const fn new(method: &'static str, name: &'static str, guard: Guard, run: Run) -> Self {
        Self {
            method,
            name: if name.is_empty() { None } else { Some(name) },
            guard,
            run,
        }
    }
}

/// An operation on all objects of a kind.
pub(crate) const fn all(
    method: &'static str,
    name: &'static str,
    guard: Guard,
    run: fn(&mut State, &Call) -> Answer,
) -> Operation {
    Operation::new(method, name, guard, Run::All(run))
}

/// An operation on one object.
pub(crate) const fn one(
    method: &'static str,
    name: &'static str,
    guard: Guard,
    run: fn(&mut State, &Call, usize) -> Answer,
) -> Operation {
    Operation::new(method, name, guard, Run::One(run))
}

/// An operation on what a path names.
pub(crate) const fn named(
    method: &'static str,
    name: &'static str,
    guard: Guard,
    run: fn(&mut State, &Call) -> Answer,
) -> Operation {
    Operation::new(method, name, guard, Run::Named(run))
}

impl Kind {
    /// A kind with an `id`, which only administrators may change.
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
            create: Guard::Admin,
            change: Guard::Admin,
            fields: &[],
            fixed: "{}",
            created: 200,
            gone_is_gone: false,
            operations: &[],
            may: |_, _, _, _| Ok(()),
            prepare: |_, _| Ok(()),
            check: |_, _| {},
            saved: |_, _, _| {},
            delete: |_, _| Ok(()),
            show: |_, _, _| {},
        }
    }

    /// The 404 for one that is not there.
    pub(crate) fn no_such(&self, arguments: &[String]) -> Reply {
        match self.missing {
            Some(text) if arguments.len() == 1 => Reply::handler_text(404, text),
            _ => Reply::no_such(self.model),
        }
    }

    /// The name in the list of what is left over, such as `resource_pool`.
    pub(crate) fn noun(&self) -> String {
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
        fill(self.uri, object)
    }
}
