//! Edits YAML text in one pass, so that it parses to the target values. All unaffected text stays.

use std::collections::BTreeMap;
use std::convert::identity;
use std::ops::Range;

use crate::change::{Path, diff_subtrees};
use crate::emit::{block_entry, block_item, block_value, flow_entry, flow_value};
use crate::layout::{
    Content, Entry, Node, line_start, locate_root, next_line, next_token, skip_indicator,
};
use crate::parse::parse;
use crate::value::{Map, Value};
use crate::{Error, Values, macros};

pub(crate) fn rewrite_to_match(values: &Values<'_>, target: &Map) -> Result<String, Error> {
    if values.root == *target {
        return Ok(values.text.to_owned());
    }
    try_rewrite(values, target).ok_or_else(|| Error::UnsafeEdit(find_unsafe_edit(values, target)))
}

/// Finds the first change that cannot be made, by bisection.
fn find_unsafe_edit(values: &Values<'_>, target: &Map) -> Path {
    let mut changes = diff_subtrees(&values.root, target);
    let safe_count = (1..changes.len())
        .collect::<Vec<_>>()
        .partition_point(|count| {
            let mut partial = values.root.clone();
            for change in &changes[..*count] {
                change.path.set(&mut partial, change.new.as_ref());
            }
            try_rewrite(values, &partial).is_some()
        });
    changes.swap_remove(safe_count).path
}

/// Returns `None` unless the edited text has exactly the values of `target`.
fn try_rewrite(values: &Values<'_>, target: &Map) -> Option<String> {
    let body = values.text.trim_start_matches('\u{feff}');
    let byte_order_mark = &values.text[..values.text.len() - body.len()];
    let newline = if body.contains("\r\n") { "\r\n" } else { "\n" };

    let text = macros::replace_with_placeholders(body);
    let root = locate_root(&text);

    [false, true].into_iter().find_map(|ends_block_scalars| {
        let mut editor = Editor {
            text: &text,
            newline,
            ends_block_scalars,
            output: String::new(),
            copied: 0,
        };
        editor.edit_root(root.as_ref(), &values.root, target);
        editor.insert(text.len(), "");

        let edited =
            byte_order_mark.to_owned() + &macros::restore_placeholders(&editor.output, identity);
        (parse(&edited).ok()? == *target).then_some(edited)
    })
}

/// Copies a text and changes parts of it, from its start to its end.
struct Editor<'a> {
    text: &'a str,
    newline: &'a str,
    /// Whether to write an empty comment where the lines after an edit could become part of a block scalar.
    ends_block_scalars: bool,
    output: String,
    /// The length of the text that `output` covers.
    copied: usize,
}

impl<'a> Editor<'a> {
    fn replace(&mut self, range: Range<usize>, new: &str) {
        self.output += self.text.get(self.copied..range.start).unwrap_or_default();
        self.output += &macros::replace_with_placeholders(new).replace('\n', self.newline);
        self.copied = self.copied.max(range.end);
    }

    fn insert(&mut self, offset: usize, new: &str) {
        self.replace(offset..offset, new);
    }

    /// Inserts whole lines after the line that contains `offset`.
    fn insert_lines(&mut self, offset: usize, lines: &str, indent: &str) {
        if lines.is_empty() {
            return;
        }

        let offset = next_line(self.text, offset);
        self.insert(offset, "");
        if !self.output.is_empty() && !self.output.ends_with('\n') {
            self.output += self.newline;
        }
        self.insert(offset, lines);
        self.end_block_scalar(offset, indent);
    }

    fn end_block_scalar(&mut self, offset: usize, indent: &str) {
        let gap = &self.text[offset..next_token(self.text, offset)];
        let may_join = gap.contains(['\n', '#']) || gap.len() > indent.len();
        if self.ends_block_scalars && may_join {
            self.insert(offset, &format!("{indent}#\n"));
        }
    }

    fn indent_at(&self, offset: usize) -> &'a str {
        let line = &self.text[line_start(self.text, offset)..];
        &line[..line.len() - line.trim_start_matches(' ').len()]
    }

    fn edit_root(&mut self, root: Option<&Node>, current: &Map, target: &Map) {
        match root {
            Some(
                node @ Node {
                    content: Content::Map(entries),
                    ..
                },
            ) => self.edit_map(node, entries, current, target),
            _ => {
                let lines: String = target
                    .iter()
                    .map(|(key, value)| block_entry(key, value, ""))
                    .collect();
                self.insert_lines(self.text.len(), &lines, "");
            }
        }
        // An empty text would stand for the default values.
        if target.is_empty() && root.is_some_and(|root| !root.is_flow) {
            self.insert(self.copied, "{}\n");
        }
    }

    fn edit_map(&mut self, node: &Node, entries: &[Entry], current: &Map, target: &Map) {
        let last_index: BTreeMap<_, _> = entries
            .iter()
            .enumerate()
            .map(|(index, entry)| (&entry.key, index))
            .collect();
        let edits: Vec<_> = entries
            .iter()
            .enumerate()
            .map(|(index, entry)| {
                let edit = match (current.get(&entry.key), target.get(&entry.key)) {
                    (old, new) if old == new => EntryEdit::Keep,
                    (Some(old), Some(new)) if last_index[&entry.key] == index => {
                        EntryEdit::Set(old, new)
                    }
                    // The earlier entries of a duplicate key go too, because parsers disagree on which one counts.
                    _ => EntryEdit::Remove,
                };
                (entry, edit)
            })
            .collect();
        let added = target.iter().filter(|(key, value)| {
            !last_index.contains_key(key) && current.get(*key) != Some(value)
        });

        if node.is_flow {
            return self.edit_flow_map(
                node,
                &edits,
                added.map(|(key, value)| flow_entry(key, value)),
            );
        }

        let indent = self.indent_at(entries.first().map_or(node.start, |entry| entry.start));
        for (entry, edit) in edits {
            match edit {
                EntryEdit::Keep => {}
                EntryEdit::Set(old, new) => self.set_block_entry(entry, old, new, indent),
                EntryEdit::Remove => {
                    let end = next_line(self.text, entry.value.end);
                    self.replace(line_start(self.text, entry.start)..end, "");
                    self.end_block_scalar(end, indent);
                }
            }
        }
        let lines: String = added
            .map(|(key, entry)| block_entry(key, entry, indent))
            .collect();
        self.insert_lines(node.end, &lines, indent);
    }

    fn edit_flow_map(
        &mut self,
        node: &Node,
        edits: &[(&Entry, EntryEdit<'_>)],
        added: impl Iterator<Item = String>,
    ) {
        let mut end = node.start + 1;
        let mut is_empty = true;
        for (entry, edit) in edits {
            // An entry is removed with the comma before it, and the first entry that stays has no comma.
            match edit {
                EntryEdit::Remove => self.replace(end..entry.value.end, ""),
                _ if is_empty && end > node.start + 1 => self.replace(end..entry.start, ""),
                _ => {}
            }
            if let EntryEdit::Set(old, new) = edit
                && !self.edit_collection(entry, old, new)
            {
                self.replace(
                    entry.key_end..entry.value.end,
                    &format!(": {}", flow_value(new)),
                );
            }
            is_empty &= matches!(edit, EntryEdit::Remove);
            end = entry.value.end;
        }

        if is_empty {
            self.replace(end..node.end - 1, &added.collect::<Vec<_>>().join(", "));
        } else {
            added.for_each(|entry| self.insert(end, &format!(", {entry}")));
        }
    }

    fn set_block_entry(&mut self, entry: &Entry, old: &Value, new: &Value, indent: &str) {
        if self.edit_collection(entry, old, new) {
            return;
        }

        // A comment after the old value stays on the first line.
        let yaml = block_value(new, &format!("{indent}  "));
        let (first_line, other_lines) = yaml.split_once('\n').unwrap_or((&yaml, ""));
        self.replace(
            skip_indicator(self.text, entry.key_end)..entry.value.end,
            first_line,
        );
        self.insert_lines(entry.value.end, other_lines, indent);
    }

    /// Edits a map or extends a list in place. Returns false if the value must be replaced as a whole.
    fn edit_collection(&mut self, entry: &Entry, old: &Value, new: &Value) -> bool {
        let node = &entry.value;
        match (&node.content, old, new) {
            (Content::Map(entries), Value::Map(old), Value::Map(new)) if !old.is_empty() => {
                if new.is_empty() && !node.is_flow {
                    self.insert(skip_indicator(self.text, entry.key_end), " {}");
                }
                self.edit_map(node, entries, old, new);
            }
            (Content::List(items), Value::List(old), Value::List(new))
                if !old.is_empty() && new.starts_with(old) =>
            {
                let added = new[old.len()..].iter();
                let end = items.last().map_or(node.end, |item| item.end);
                if node.is_flow {
                    added.for_each(|item| self.insert(end, &format!(", {}", flow_value(item))));
                } else {
                    let indent =
                        self.indent_at(next_token(self.text, next_line(self.text, entry.key_end)));
                    self.insert_lines(
                        end,
                        &added
                            .map(|item| block_item(item, indent))
                            .collect::<String>(),
                        indent,
                    );
                }
            }
            _ => return false,
        }
        true
    }
}

enum EntryEdit<'a> {
    Keep,
    /// The old and the new value.
    Set(&'a Value, &'a Value),
    Remove,
}
