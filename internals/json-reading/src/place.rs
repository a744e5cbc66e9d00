//! Where in a JSON text a value could not be read.
//!
//! serde_json tells how far it had read. Walking there costs nothing until something is wrong, and is the same code for
//! every type.

use alloc::{borrow::ToOwned, format, string::String, string::ToString, vec::Vec};
use core::fmt;

/// One step from a value to one of its parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// The field of this name.
    Field(String),
    /// The element at this index.
    Element(usize),
}

/// The way from a text's value to one within it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Place(pub Vec<Step>);

impl Place {
    /// As a JSON pointer: `/items/3/size`; empty for the text as a whole.
    #[must_use]
    pub fn pointer(&self) -> String {
        let steps = self.0.iter().map(|step| match step {
            Step::Field(name) => format!("/{}", escaped(name)),
            Step::Element(index) => format!("/{index}"),
        });
        steps.collect()
    }
}

/// As people write it: `items[3].size`; `.` for the text as a whole.
impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (at, step) in self.0.iter().enumerate() {
            match step {
                Step::Field(name) if at == 0 => f.write_str(name)?,
                Step::Field(name) => write!(f, ".{name}")?,
                Step::Element(index) => write!(f, "[{index}]")?,
            }
        }
        if self.0.is_empty() {
            f.write_str(".")?;
        }
        Ok(())
    }
}

/// A name as a JSON pointer spells it.
#[must_use]
pub fn escaped(name: &str) -> String {
    name.replace('~', "~0").replace('/', "~1")
}

/// The object or list that the walk is in.
#[derive(Debug)]
enum Within {
    /// With the latest key.
    Object(Option<String>),
    /// With the latest element's index, and whether that element is over.
    List(Option<usize>, bool),
}

impl Within {
    /// Something begins that is neither a key nor an end: in a list, perhaps the next element.
    fn begin(&mut self) {
        if let Self::List(index, over @ true) = self {
            *index = Some(index.map_or(0, |index| index + 1));
            *over = false;
        }
    }
}

/// The place of `error` in `text`.
///
/// An object or list that is wrong as a whole may be named by one of its parts.
#[must_use]
pub fn of(text: &[u8], error: &serde_json::Error) -> Place {
    let end = offset(text, error);
    let mut path: Vec<Within> = Vec::new();
    // What the last byte has closed.
    let mut closed = None;
    let mut at = 0;
    while at < end {
        let byte = text[at];
        at += 1;
        if byte.is_ascii_whitespace() {
            continue;
        }
        closed = None;
        if !matches!(byte, b'}' | b']' | b',')
            && let Some(within) = path.last_mut()
        {
            within.begin();
        }
        match byte {
            b'{' => path.push(Within::Object(None)),
            b'[' => path.push(Within::List(None, true)),
            b'}' | b']' => closed = path.pop(),
            b'"' => {
                let start = at - 1;
                at = end_of_string(text, at);
                if let Some(Within::Object(key)) = path.last_mut()
                    && next(text, at) == Some(b':')
                {
                    *key = serde_json::from_slice(&text[start..at]).ok();
                }
            }
            b',' => {
                if let Some(Within::List(_, over)) = path.last_mut() {
                    *over = true;
                }
            }
            _ => {}
        }
    }
    let message = error.to_string();
    if message.starts_with("invalid type: map") || message.starts_with("invalid type: sequence") {
        // It is seen before it is entered.
        if let (Some(b'{' | b'['), Some(within)) = (next(text, end), path.last_mut()) {
            within.begin();
        }
    } else if !message.starts_with("missing field") && !message.starts_with("invalid length") {
        // What a value's own type finds wrong with it is placed at the end of what holds the value.
        path.extend(closed);
    }
    let steps = path.into_iter().filter_map(|within| match within {
        Within::Object(key) => key.map(Step::Field),
        Within::List(index, _) => index.map(Step::Element),
    });
    Place(steps.collect())
}

/// What is wrong, without the position in the text: the place says more.
#[must_use]
pub fn reason(error: &serde_json::Error) -> String {
    let message = error.to_string();
    if message.starts_with("recursion limit exceeded") {
        return "the nesting exceeds the limit of 128 levels".to_owned();
    }
    let position = format!(" at line {} column {}", error.line(), error.column());
    match message.strip_suffix(&position) {
        Some(reason) if error.is_data() => reason.to_owned(),
        _ => message,
    }
}

/// How many bytes had been read. Columns are counted in bytes.
fn offset(text: &[u8], error: &serde_json::Error) -> usize {
    let lines = text.split_inclusive(|&byte| byte == b'\n');
    let before: usize = lines
        .take(error.line().saturating_sub(1))
        .map(<[u8]>::len)
        .sum();
    (before + error.column()).min(text.len())
}

/// The next byte that is no white space.
fn next(text: &[u8], at: usize) -> Option<u8> {
    text[at..].trim_ascii_start().first().copied()
}

/// The offset behind the closing quote of the string whose first character is at `at`.
fn end_of_string(text: &[u8], mut at: usize) -> usize {
    while at < text.len() {
        match text[at] {
            b'"' => return at + 1,
            b'\\' => at += 2,
            _ => at += 1,
        }
    }
    text.len()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use serde::{Deserialize, Deserializer, de::DeserializeOwned};
    use serde_json::{Map, Value, json};

    use super::*;

    /// Reads a value of any type and then finds it wrong.
    fn even<'de, D: Deserializer<'de>>(deserializer: D) -> Result<i64, D::Error> {
        match Value::deserialize(deserializer)?.as_i64() {
            Some(number) if number % 2 == 0 => Ok(number),
            _ => Err(serde::de::Error::custom("no even number")),
        }
    }

    /// Takes a number as text, too.
    fn whole<'de, D: Deserializer<'de>>(deserializer: D) -> Result<u32, D::Error> {
        struct Number;
        impl serde::de::Visitor<'_> for Number {
            type Value = u32;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("a number")
            }

            fn visit_u64<E: serde::de::Error>(self, number: u64) -> Result<u32, E> {
                number.try_into().map_err(E::custom)
            }

            fn visit_str<E: serde::de::Error>(self, text: &str) -> Result<u32, E> {
                text.parse().map_err(E::custom)
            }
        }
        deserializer.deserialize_any(Number)
    }

    #[derive(Deserialize)]
    #[expect(dead_code, reason = "only reading it matters")]
    struct Even(#[serde(deserialize_with = "even")] i64);

    #[derive(Deserialize)]
    #[serde(rename_all = "lowercase")]
    enum Mode {
        Hard,
        Soft,
    }

    #[derive(Deserialize)]
    #[serde(deny_unknown_fields)]
    #[expect(dead_code, reason = "only reading it matters")]
    struct Sample {
        name: String,
        #[serde(deserialize_with = "whole")]
        size: u32,
        evens: Vec<Even>,
        mode: Option<Mode>,
        inner: Option<Box<Sample>>,
        list: Vec<Sample>,
        map: BTreeMap<String, Vec<f64>>,
        even: Even,
    }

    /// The path that `serde_path_to_error` tracks while it reads.
    fn tracked<T: DeserializeOwned>(text: &str) -> String {
        let mut deserializer = serde_json::Deserializer::from_str(text);
        match serde_path_to_error::deserialize::<_, T>(&mut deserializer) {
            Ok(_) => panic!("it can be read"),
            Err(error) => error.path().to_string(),
        }
    }

    fn sample(depth: u32) -> Value {
        let deeper = depth.checked_sub(1).map(sample);
        let list: Vec<_> = [&deeper, &deeper].into_iter().flatten().collect();
        json!({
            "name": "a, \"b\": [{", "size": "42", "evens": [2, 4], "mode": "soft",
            "inner": deeper,
            "list": list,
            "map": {"x\n\"y": [1.5, 2], "z": []}, "even": 0,
        })
    }

    /// The pointers of all values within this one.
    fn places(value: &Value, at: &str, found: &mut Vec<String>) {
        found.push(at.to_owned());
        match value {
            Value::Object(fields) => {
                for (key, value) in fields {
                    places(value, &format!("{at}/{key}"), found);
                }
            }
            Value::Array(items) => {
                for (index, value) in items.iter().enumerate() {
                    places(value, &format!("{at}/{index}"), found);
                }
            }
            _ => {}
        }
    }

    /// Every way to spoil a value within this one, and whether what is wrong then has no parts.
    fn spoilt(whole: &Value) -> Vec<(Value, bool)> {
        let mut all = Vec::new();
        places(whole, "", &mut all);
        let simple = [
            json!(-1),
            json!(1.5),
            json!("x"),
            json!(true),
            json!(null),
            json!({}),
            json!([]),
        ];
        let wrong = simple.map(|wrong| (wrong, true));
        let wrong = wrong
            .into_iter()
            .chain([(json!([[3]]), false), (json!({"a": 1}), false)]);
        let mut spoilt = Vec::new();
        for (place, (wrong, exact)) in all
            .iter()
            .flat_map(|place| wrong.clone().map(move |wrong| (place, wrong)))
        {
            let mut value = whole.clone();
            *value.pointer_mut(place).unwrap() = wrong;
            spoilt.push((value, exact));
        }
        for place in &all {
            for change in [
                |fields: &mut Map<String, Value>| drop(fields.remove("size")),
                |fields: &mut Map<String, Value>| drop(fields.insert("more".to_owned(), json!(1))),
            ] {
                let mut value = whole.clone();
                if let Some(Value::Object(fields)) = value.pointer_mut(place) {
                    change(fields);
                    spoilt.push((value, true));
                }
            }
        }
        spoilt
    }

    #[test]
    fn the_place_is_the_one_that_tracking_finds() {
        let mut unreadable = 0;
        for (value, exact) in spoilt(&sample(1)) {
            for text in [
                serde_json::to_string(&value),
                serde_json::to_string_pretty(&value),
            ] {
                let text = text.unwrap();
                let Err(error) = serde_json::from_str::<Sample>(&text) else {
                    continue;
                };
                unreadable += 1;
                let found = of(text.as_bytes(), &error).to_string();
                let tracked = tracked::<Sample>(&text);
                assert!(
                    found == tracked || !exact && found.starts_with(&tracked),
                    "{found}, not {tracked}: {error}"
                );
            }
        }
        assert!(unreadable > 300, "{unreadable}");
    }
}
