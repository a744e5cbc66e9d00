//! Serializer that writes one document in the styles of different people, editors and tools.

use serde_json::{Map, Value};

/// A seeded random number generator: the same seed produces the same text.
pub(crate) struct StyleRng(pub(crate) u64);

impl StyleRng {
    /// A number below `count` (splitmix64).
    pub(crate) fn next_below(&mut self, count: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut mixed = self.0;
        mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        usize::try_from((mixed ^ (mixed >> 31)) % count as u64).unwrap()
    }

    fn one_in(&mut self, count: usize) -> bool {
        self.next_below(count) == 0
    }

    pub(crate) fn shuffle<T>(&mut self, items: &mut [T]) {
        for last in (1..items.len()).rev() {
            items.swap(last, self.next_below(last + 1));
        }
    }
}

/// Varies line endings, the byte order mark and the final newline, as editors do.
pub(crate) fn vary_line_endings(text: &str, choices: &mut StyleRng) -> String {
    let mut text = text.to_owned();
    if choices.one_in(3) {
        text.truncate(text.trim_end().len());
    }
    if choices.one_in(2) {
        text = text.replace('\n', "\r\n");
    }
    if choices.one_in(3) {
        text.insert(0, '\u{feff}');
    }
    text
}

/// Shuffles unordered lists, changes SSH key comments and reformats pack values.
pub(crate) fn equivalent_value(value: &Value, name: &str, choices: &mut StyleRng) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields.iter();
            let fields =
                fields.map(|(name, value)| (name.clone(), equivalent_value(value, name, choices)));
            Value::Object(fields.collect::<Map<_, _>>())
        }
        Value::Array(items) => {
            let items = items.iter();
            let mut items: Vec<Value> = items
                .map(|it| equivalent_value(it, name, choices))
                .collect();
            let unordered = [
                "ssh_keys",
                "ntp_servers",
                "taints",
                "packs",
                "availability_zones",
                "keep_disks",
                "tests",
            ];
            if unordered.contains(&name) {
                choices.shuffle(&mut items);
            }
            Value::Array(items)
        }
        Value::String(key) if name == "ssh_keys" => {
            let mut words = key.split_whitespace();
            let (kind, key) = (words.next().unwrap(), words.next().unwrap());
            let comments = ["", " anna@laptop", "  anna@new-laptop", " ben\r\n", "\n"];
            Value::from(format!("{kind} {key}{}", comments[choices.next_below(5)]))
        }
        Value::String(values) if name == "values" => {
            let tree = lifecycle_driver::document::read_tree(values)
                .unwrap()
                .to_json();
            let mut again = format_yaml(&tree, choices);
            if choices.one_in(2) {
                again = vary_line_endings(&again, choices);
            }
            Value::from(again)
        }
        Value::String(data) if name == "user_data" => Value::from(vary_line_endings(data, choices)),
        value => value.clone(),
    }
}

/// Writes YAML with random field order, quoting, number notation, block or flow style, and comments.
pub(crate) fn format_yaml(value: &Value, choices: &mut StyleRng) -> String {
    let mut text = String::new();
    write_block(value, 0, &mut text, choices);
    text
}

fn shuffled_fields<'v>(
    fields: &'v Map<String, Value>,
    choices: &mut StyleRng,
) -> Vec<(&'v String, &'v Value)> {
    let mut fields: Vec<(&String, &Value)> = fields.iter().collect();
    choices.shuffle(&mut fields);
    fields
}

fn write_block(value: &Value, indent: usize, text: &mut String, choices: &mut StyleRng) {
    let margin = " ".repeat(indent);
    let mut comment = |text: &mut String| {
        if choices.one_in(4) {
            text.push_str(&format!("{margin}# why: {{this}}\n"));
        }
    };
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            comment(text);
            for (name, value) in shuffled_fields(fields, choices) {
                text.push_str(&format!(
                    "{margin}{}:",
                    format_scalar(&Value::from(name.as_str()), choices)
                ));
                write_nested_value(value, indent, text, choices);
            }
        }
        Value::Array(items) if !items.is_empty() => {
            comment(text);
            for item in items {
                text.push_str(&format!("{margin}-"));
                write_nested_value(item, indent, text, choices);
            }
        }
        value => text.push_str(&format!("{margin}{}\n", format_flow(value, choices))),
    }
}

/// Writes the value that follows a mapping key or a list dash.
fn write_nested_value(value: &Value, indent: usize, text: &mut String, choices: &mut StyleRng) {
    let is_nested = match value {
        Value::Object(fields) => !fields.is_empty(),
        Value::Array(items) => !items.is_empty(),
        _ => false,
    };
    let lines = value.as_str().filter(|text| fits_literal_block(text));
    if let Some(lines) = lines.filter(|_| choices.one_in(2)) {
        text.push_str(" |\n");
        for line in lines.lines() {
            text.push_str(&format!("{}{line}\n", " ".repeat(indent + 2)));
        }
    } else if is_nested && !choices.one_in(4) {
        text.push('\n');
        write_block(value, indent + 2 + 2 * choices.next_below(2), text, choices);
    } else {
        text.push_str(&format!(" {}", format_flow(value, choices)));
        text.push_str(["\n", " # as before\n"][choices.next_below(2)]);
    }
}

/// Whether the text can be written as a literal block scalar.
fn fits_literal_block(text: &str) -> bool {
    let is_plain = |letter: char| letter == '\n' || (' '..='~').contains(&letter);
    text.ends_with('\n')
        && !text.ends_with("\n\n")
        && !text.starts_with([' ', '\n'])
        && text.chars().all(is_plain)
}

fn format_flow(value: &Value, choices: &mut StyleRng) -> String {
    match value {
        Value::Object(fields) => {
            let fields = shuffled_fields(fields, choices)
                .into_iter()
                .map(|(name, value)| {
                    let name = format_scalar(&Value::from(name.as_str()), choices);
                    format!("{name}: {}", format_flow(value, choices))
                });
            format!("{{{}}}", fields.collect::<Vec<_>>().join(", "))
        }
        Value::Array(items) => {
            let items = items.iter().map(|item| format_flow(item, choices));
            format!("[{}]", items.collect::<Vec<_>>().join(", "))
        }
        value => format_scalar(value, choices),
    }
}

fn format_scalar(value: &Value, choices: &mut StyleRng) -> String {
    match value {
        Value::Null => ["null", "~", "Null"][choices.next_below(3)].to_owned(),
        Value::Bool(value) => {
            let word = value.to_string();
            let capital = word[..1].to_uppercase() + &word[1..];
            [word.to_uppercase(), capital, word][choices.next_below(3)].clone()
        }
        Value::Number(number) => match number.as_u64() {
            Some(number) => match choices.next_below(4) {
                0 => format!("{number:#x}"),
                1 => format!("{number:#o}"),
                _ => number.to_string(),
            },
            None => number.to_string(),
        },
        Value::String(text) => {
            let is_word = text.starts_with(|first: char| first.is_ascii_lowercase())
                && text
                    .chars()
                    .all(|letter| letter.is_ascii_alphanumeric() || "_-./".contains(letter))
                && !["true", "false", "null", "yes", "no", "on", "off"].contains(&&**text);
            let is_in_one_line = text.chars().all(|letter| (' '..='~').contains(&letter));
            match choices.next_below(3) {
                0 if is_word => text.clone(),
                1 if is_in_one_line => format!("'{}'", text.replace('\'', "''")),
                // A JSON string is a valid double-quoted YAML scalar.
                _ => value.to_string().replace('\u{feff}', "\\ufeff"),
            }
        }
        value => value.to_string(),
    }
}
