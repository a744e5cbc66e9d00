//! Stores generic MAAS objects, and propagates changes to the objects that embed them.

use std::collections::{HashMap, HashSet};

use serde_json::{Map, Value};

use super::field::FieldType;
use super::history::REVISION_ID_SEQUENCE;
use super::kind::Kind;
use super::kinds::KINDS;
use super::subnet;
use crate::reply::Reply;
use crate::state::is_number;
use crate::state::{State, array_items, equals_parsed_integer};

/// All generic objects by the path of their kind.
#[derive(Clone, Default)]
pub(crate) struct Store {
    objects: HashMap<&'static str, Vec<Value>>,
    /// Counts mutable accesses, to invalidate caches.
    pub(crate) changes: u64,
}

impl Store {
    /// The objects of each kind, with the kind's path.
    pub(crate) fn by_kind(&self) -> impl Iterator<Item = (&'static str, &[Value])> {
        self.objects
            .iter()
            .map(|(kind, objects)| (*kind, &**objects))
    }
}

impl State {
    /// The objects of a kind.
    pub(crate) fn objects_of(&self, kind: &Kind) -> &[Value] {
        self.store
            .objects
            .get(kind.store)
            .map_or(&[], Vec::as_slice)
    }

    /// Mutable access to the objects of a kind. Changes are not propagated, and no hooks run.
    pub(crate) fn objects_of_mut(&mut self, kind: &Kind) -> &mut Vec<Value> {
        self.store.changes += 1;
        self.store.objects.entry(kind.store).or_default()
    }

    /// The paths of all objects.
    pub(crate) fn object_uris(&self) -> HashSet<String> {
        let objects = self.store.objects.values().flatten();
        objects
            .filter_map(|object| object["resource_uri"].as_str().map(str::to_owned))
            .collect()
    }

    /// Returns the next ID in a sequence.
    pub(crate) fn allocate_id(&mut self, sequence: &'static str) -> u64 {
        self.sequences.next(sequence)
    }

    /// Makes a sequence continue after this number.
    pub(crate) fn reserve_ids_through(&mut self, sequence: &'static str, number: u64) {
        self.sequences.continue_after(sequence, number);
    }

    /// Returns the index of the object whose `key` field equals `text`. An empty `key` tries all lookup keys.
    pub(crate) fn find_index_by(&self, kind: &Kind, key: &str, text: &str) -> Option<usize> {
        if key.is_empty()
            && let Some(find) = kind.find
        {
            return find(self, text);
        }
        let own = [key];
        let keys = if key.is_empty() {
            keys_for(kind, text)
        } else {
            &own[..]
        };
        keys.iter().find_map(|key| {
            self.objects_of(kind).iter().position(|object| {
                object[*key] == text || equals_parsed_integer(&object[*key], text)
            })
        })
    }

    /// The index of the object that a path names.
    pub(crate) fn resolve_path(&self, kind: &Kind, arguments: &[String]) -> Result<usize, Reply> {
        let has_value = |object: &Value, key: &str, text: &str| {
            object[key] == text || equals_parsed_integer(&object[key], text)
        };
        if let ([specifier], "Subnet") = (arguments, kind.model) {
            subnet::check_path_specifier(self, specifier)?;
        }
        if let ([_, vid], "VLAN") = (arguments, kind.model)
            && vid
                .parse::<i64>()
                .is_ok_and(|vid| !(0..=4094).contains(&vid))
        {
            return Err(Reply::error(
                400,
                "VLAN tag (VID) out of range (0-4094; 0 for untagged.)",
            ));
        }

        let found = match (arguments, kind.within) {
            ([parent, wanted], Some((kind_of_parent, field))) => {
                let parent = self.resolve_path(kind_of_parent, std::slice::from_ref(parent))?;
                let id = &self.objects_of(kind_of_parent)[parent]["id"];
                self.objects_of(kind).iter().position(|object| {
                    object[field] == *id
                        && keys_for(kind, wanted)
                            .iter()
                            .any(|key| has_value(object, key, wanted))
                })
            }
            ([wanted], Some(_)) => self.find_index_by(kind, "id", wanted),
            ([wanted], None) => self.find_index_by(kind, "", wanted),
            (several, _) => self.objects_of(kind).iter().position(|object| {
                let mut pairs = kind.keys.iter().zip(several);
                pairs.all(|(key, wanted)| has_value(object, key, wanted))
            }),
        };
        found.ok_or_else(|| kind.not_found(arguments))
    }

    /// Replaces an object and all embedded copies of it.
    pub(crate) fn replace_object(&mut self, kind: &Kind, at: usize, mut object: Value) {
        object["resource_uri"] = kind.uri(&object).into();
        let old = std::mem::replace(&mut self.objects_of_mut(kind)[at], object.clone());
        self.update_embedded_copies(kind, &old, &object);
        (kind.saved)(self, Some(&old), &object);
    }

    /// Updates the copies of an object that other objects embed. Nodes hold no copies, and look it up when rendered.
    pub(crate) fn update_embedded_copies(&mut self, kind: &Kind, old: &Value, new: &Value) {
        let rendered = super::render_embedded(self, kind, new);
        let uri = &old["resource_uri"];
        self.store.changes += 1;
        let others = self.store.objects.iter_mut();
        for object in others.flat_map(|(_, objects)| objects) {
            if object["resource_uri"] != new["resource_uri"] {
                replace_embedded(object, uri, &rendered);
            }
        }
    }

    /// Deletes an object and its dependent objects.
    pub(crate) fn delete(&mut self, kind: &Kind, object: &Value) -> Result<(), Reply> {
        (kind.delete)(self, object)?;
        let uri = &object["resource_uri"];
        self.objects_of_mut(kind)
            .retain(|other| other["resource_uri"] != *uri);
        for other in KINDS {
            for field in other.fields {
                if !matches!(&field.form, FieldType::Object(of, _) if of.store == kind.store) {
                    continue;
                }
                let (gone, stay): (Vec<Value>, Vec<Value>) =
                    std::mem::take(self.objects_of_mut(other))
                        .into_iter()
                        .partition(|object| {
                            field.cascade && object[field.name]["resource_uri"] == *uri
                        });
                *self.objects_of_mut(other) = stay;
                for object in self.objects_of_mut(other) {
                    if object[field.name]["resource_uri"] == *uri {
                        object[field.name] = Value::Null;
                    }
                }
                for object in gone {
                    self.delete(other, &object)?;
                }
            }
        }
        Ok(())
    }

    /// Adds objects in list format, keyed by path, and returns any unknown paths. An embedded object can be given by ID
    /// or name, because referenced kinds are added first.
    pub(crate) fn add_objects(&mut self, mut objects: Map<String, Value>) -> Vec<String> {
        for kind in KINDS.iter().filter(|kind| kind.store == kind.path) {
            let Some(Value::Array(given)) = objects.remove(kind.path) else {
                continue;
            };
            for mut object in given {
                for field in kind.fields {
                    let FieldType::Object(of, key) = &field.form else {
                        continue;
                    };
                    let text = match &object[field.name] {
                        Value::String(text) => text.clone(),
                        Value::Number(number) => number.to_string(),
                        _ => continue,
                    };
                    let found = self
                        .find_index_by(of, key, &text)
                        .or_else(|| self.find_index_by(of, "", &text))
                        .or_else(|| self.find_index_by(of, "id", &text));
                    if let Some(at) = found {
                        object[field.name] =
                            super::render_embedded(self, of, &self.objects_of(of)[at]);
                    }
                }

                for version in array_items(&object["history"]) {
                    let number = version["id"].as_u64().unwrap_or_default();
                    self.reserve_ids_through(REVISION_ID_SEQUENCE, number);
                }
                if let Some(id) = object["id"].as_u64() {
                    self.reserve_ids_through(kind.store, id);
                } else if kind.numbered {
                    object["id"] = self.allocate_id(kind.store).into();
                }
                if object["resource_uri"].is_null() {
                    object["resource_uri"] = kind.uri(&object).into();
                }
                self.objects_of_mut(kind).push(object);
            }
        }

        objects.keys().cloned().collect()
    }
}

/// Replaces every embedded object whose `resource_uri` is `uri`.
fn replace_embedded(json: &mut Value, uri: &Value, new: &Value) {
    match json {
        Value::Object(fields) => {
            for inner in fields.values_mut() {
                if inner.is_object() && inner["resource_uri"] == *uri {
                    inner.clone_from(new);
                } else {
                    replace_embedded(inner, uri, new);
                }
            }
        }
        Value::Array(values) => values
            .iter_mut()
            .for_each(|inner| replace_embedded(inner, uri, new)),
        _ => {}
    }
}

/// Returns the fields by which MAAS looks for an object. It never takes a number for a name.
fn keys_for(kind: &Kind, text: &str) -> &'static [&'static str] {
    match kind.keys {
        ["id" | "vid", ..] if is_number(text) => &kind.keys[..1],
        keys => keys,
    }
}
