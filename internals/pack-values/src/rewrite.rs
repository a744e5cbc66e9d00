//! Edits YAML text so that it parses to the target values, and preserves all unaffected text.

use std::collections::BTreeSet;
use std::convert::identity;

use yaml_edit::{Document, Mapping, YamlFile};

use crate::change::diff_subtrees;
use crate::parse::parse;
use crate::value::{Map, Value};
use crate::{Error, Values, macros};

#[derive(Clone, Copy, PartialEq, Eq)]
enum YamlStyle {
    Block,
    /// Inline YAML, such as `{a: 1}`. It is less readable, but independent of the surrounding indentation.
    Flow,
}

pub(crate) fn rewrite_to_match(values: &Values<'_>, target: &Map) -> Result<String, Error> {
    if values.root == *target {
        return Ok(values.text.to_owned());
    }
    let changes = diff_subtrees(&values.root, target);
    // Try all changes in one pass first, which is faster. Only separate edits can report which path fails.
    if changes.iter().all(|it| it.new.is_some())
        && let Some(text) = try_rewrite(values.text, &values.root, target, YamlStyle::Block)
    {
        return Ok(text);
    }
    let mut text = values.text.to_owned();
    let mut current = values.root.clone();
    for change in changes {
        let mut next = current.clone();
        change.path.set(&mut next, change.new.as_ref());
        let edited = [YamlStyle::Block, YamlStyle::Flow]
            .into_iter()
            .find_map(|style| try_rewrite(&text, &current, &next, style));
        text = edited.ok_or(Error::UnsafeEdit(change.path))?;
        current = next;
    }
    Ok(text)
}

/// Returns `None` unless the edited text has exactly the values of `target`.
fn try_rewrite(text: &str, current: &Map, target: &Map, style: YamlStyle) -> Option<String> {
    let file: YamlFile = macros::replace_with_placeholders(text).parse().ok()?;
    let edited = match file.documents().find_map(|it| it.as_mapping()) {
        Some(root) => {
            edit_mapping(&root, current, target, style)?;
            restore_adjacent_lines(
                text,
                macros::restore_placeholders(&file.to_string(), identity),
            )
        }
        None => format!("{text}\n{}", to_yaml(target.clone(), style))
            .trim_start_matches('\n')
            .to_owned(),
    };
    let keeps_layout = style == YamlStyle::Flow || !has_shifted_comment(text, &edited);
    (keeps_layout && parse(&edited).ok()? == *target).then_some(edited)
}

fn is_comment(line: &str) -> bool {
    line.trim_start().starts_with('#')
}

/// Whether a comment's indentation changed. `yaml-edit` outdents a comment that would join a new block scalar.
fn has_shifted_comment(before: &str, after: &str) -> bool {
    let comments = BTreeSet::from_iter(before.lines().filter(|it| is_comment(it)));
    let mut new = after
        .lines()
        .filter(|it| is_comment(it) && !comments.contains(it));
    new.any(|new| comments.iter().any(|old| old.trim() == new.trim()))
}

/// Puts back the blank lines and comments that the editor has removed around an entry.
fn restore_adjacent_lines(before: &str, after: String) -> String {
    let mut lines = Vec::from_iter(before.split_inclusive('\n'));
    let kept = Vec::from_iter(after.split_inclusive('\n'));
    let start = lines.iter().zip(&kept).take_while(|(a, b)| a == b).count();
    if !lines[start..].ends_with(&kept[start..]) {
        return after;
    }
    let removed = start..start + lines.len() - kept.len();
    let entry = Vec::from_iter(
        removed.filter(|at| !is_comment(lines[*at]) && !lines[*at].trim().is_empty()),
    );
    let Some((first, last)) = entry.first().zip(entry.last()) else {
        return after;
    };
    lines.drain(*first..=*last);
    let restored = lines.concat();
    // The restored lines could be part of a block scalar, so keep them only if the values stay the same.
    if parse(&restored) == parse(&after) {
        restored
    } else {
        after
    }
}

fn to_yaml(map: Map, style: YamlStyle) -> String {
    match style {
        YamlStyle::Block => Value::Map(map).to_block_yaml("").trim_start().to_owned() + "\n",
        YamlStyle::Flow => Value::Map(map).to_flow_yaml() + "\n",
    }
}

fn edit_mapping(mapping: &Mapping, current: &Map, target: &Map, style: YamlStyle) -> Option<()> {
    let style = if mapping.is_flow_style() {
        YamlStyle::Flow
    } else {
        style
    };
    for (key, value) in target
        .iter()
        .filter(|(key, value)| current.get(*key) != Some(value))
    {
        match (mapping.get_mapping(key.as_str()), current.get(key), value) {
            (Some(child), Some(Value::Map(old)), Value::Map(new)) if !old.is_empty() => {
                edit_mapping(&child, old, new, style)?;
            }
            _ => {
                let entry = to_yaml(Map::from([(key.clone(), value.clone())]), style);
                let entry: Document = macros::replace_with_placeholders(&entry).parse().ok()?;
                let (key, value) = entry.as_mapping()?.iter().next()?;
                mapping.set(key, value);
            }
        }
    }
    for key in current.keys().filter(|key| !target.contains_key(*key)) {
        mapping.remove(key.as_str())?;
    }
    Some(())
}
