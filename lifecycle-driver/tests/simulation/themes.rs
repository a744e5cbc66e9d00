//! Themed histories, which start close to a rule.
//!
//! A theme in `themes/` is a history with these directives, which the seed resolves:
//!
//! | Directive | Becomes |
//! |---|---|
//! | `{any: [A, B]}` | One of the values |
//! | `{between: [1, 6]}` | A number, from the first to the last |
//! | `{maybe: A}` in a list | The item in half of the histories |
//! | `{all: [A, B]}` in a list | These items |
//! | `{times: 3, of: A}` in a list | Three items, each resolved on its own |
//! | `random_step` | A step of a uniform history |
//! | `random_edit` | An edit, with the weights of a uniform history |
//! | `any_edit` | An edit of any field, with equal weights |

use std::fs;

use lifecycle_driver::document::read_tree;
use serde_json::{Value, json};

use crate::differences::{entries, items};
use crate::history::folder;

pub(crate) struct Theme {
    pub(crate) name: String,
    template: Value,
}

/// The random choices for one history.
pub(crate) struct Choices<'a> {
    pub(crate) numbers: fastrand::Rng,
    /// Generates the value of `random_step`, `random_edit` or `any_edit`.
    pub(crate) generate: &'a mut dyn FnMut(&str) -> Option<Value>,
}

impl Theme {
    /// Reads the themes of a scenario, in the order of their names.
    pub(crate) fn read_all(scenario: &str) -> Vec<Self> {
        let files = fs::read_dir(folder("themes", scenario)).unwrap();
        let mut themes = Vec::from_iter(files.map(|entry| {
            let path = entry.unwrap().path();
            let tree = read_tree(&fs::read_to_string(&path).unwrap());
            Self {
                name: path.file_stem().unwrap().to_str().unwrap().to_owned(),
                template: tree
                    .unwrap_or_else(|error| panic!("{}: {error:?}", path.display()))
                    .to_json(),
            }
        }));
        themes.sort_by(|first, second| first.name.cmp(&second.name));
        themes
    }

    pub(crate) fn resolve(&self, choices: &mut Choices<'_>) -> Value {
        choices.resolve(&self.template).remove(0)
    }
}

impl Choices<'_> {
    /// Adds random edits and steps to every other history, so that a theme meets the features that it does not name.
    pub(crate) fn vary(&mut self, history: &mut Value) {
        if self.numbers.bool() {
            return;
        }

        let mut edits = self.resolve(&json!({"times": {"between": [0, 2]}, "of": "any_edit"}));
        edits.extend(items(&history["start"]["document"]).cloned());
        history["start"]["document"] = edits.into();

        let steps = history["steps"].as_array_mut().unwrap();
        for step in self.resolve(&json!({"times": {"between": [1, 3]}, "of": "random_step"})) {
            steps.insert(self.numbers.u64(..=steps.len() as u64) as usize, step);
        }
    }

    /// Returns the values that a template stands for. Only an item of a list may stand for none or several.
    fn resolve(&mut self, template: &Value) -> Vec<Value> {
        let value = match template {
            Value::Array(_) => self.resolve_all(items(template)).into(),
            Value::String(name) => (self.generate)(name).unwrap_or_else(|| template.clone()),
            Value::Object(fields) => {
                match Vec::from_iter(fields.keys().map(String::as_str)).as_slice() {
                    ["any"] => {
                        let options = template["any"].as_array().unwrap();
                        let chosen = &options[self.numbers.u64(..options.len() as u64) as usize];
                        return self.resolve(chosen);
                    }
                    ["between"] => {
                        let bound = |index: usize| template["between"][index].as_u64().unwrap();
                        self.numbers.u64(bound(0)..=bound(1)).into()
                    }
                    ["maybe"] => {
                        let chosen = self.numbers.bool().then_some(&template["maybe"]);
                        return self.resolve_all(chosen.into_iter());
                    }
                    ["all"] => return self.resolve_all(items(&template["all"])),
                    ["of", "times"] | ["times", "of"] => {
                        let times = self.resolve(&template["times"])[0].as_u64().unwrap();
                        return self.resolve_all((0..times).map(|_| &template["of"]));
                    }
                    _ => Value::from_iter(
                        entries(template).map(|(key, it)| (key, self.resolve(it).remove(0))),
                    ),
                }
            }
            _ => template.clone(),
        };
        vec![value]
    }

    fn resolve_all<'t>(&mut self, templates: impl Iterator<Item = &'t Value>) -> Vec<Value> {
        templates.flat_map(|it| self.resolve(it)).collect()
    }
}
