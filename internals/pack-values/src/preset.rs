//! Presets: the sets of values that Palette's console offers as switches of a pack.

use crate::value::{Map, Value};
use crate::{Error, Values, rewrite};

/// The comment from which the console reads the selected presets, as `GROUP:NAME,GROUP:NAME`.
const SELECTION_COMMENT: &str = "# spectrocloud.com/enabled-presets:";

/// A preset, as a registry describes it.
#[derive(Clone, Copy, Debug)]
pub struct Preset<'a> {
    /// The name of the preset.
    pub name: &'a str,
    /// The preset replaces the selected one of the same group.
    pub group: &'a str,
    /// The dotted paths that are deleted first.
    pub remove: &'a [String],
    /// The YAML that is then merged into the values.
    pub add: &'a str,
}

impl Preset<'_> {
    /// Returns the values with this preset selected.
    ///
    /// # Errors
    /// [`Error::Unreadable`] and [`Error::UnsafeEdit`].
    pub fn apply_to(&self, text: &str) -> Result<String, Error> {
        let values = Values::parse(text)?;
        let mut target = values.root.clone();
        for path in self.remove {
            remove_from_map(&mut target, path);
        }
        merge(&mut target, Values::parse(self.add)?.root);

        Ok(self.mark_as_selected(&rewrite::rewrite_to_match(&values, &target)?))
    }

    /// Returns whether the console shows this preset as selected in these values.
    #[must_use]
    pub fn is_selected_in(&self, text: &str) -> bool {
        selection(text).contains(&(self.group, self.name))
    }

    fn mark_as_selected(&self, text: &str) -> String {
        let text = text.trim_start_matches('\u{feff}');
        let mut selected = selection(text);
        let is_replaced = |(group, name): (&str, &str)| {
            group == self.group && (!group.is_empty() || name == self.name)
        };
        match selected.iter_mut().find(|earlier| is_replaced(**earlier)) {
            Some((_, name)) => *name = self.name,
            None => selected.push((self.group, self.name)),
        }

        let pairs: Vec<_> = selected
            .iter()
            .map(|(group, name)| format!("{group}:{name}"))
            .collect();
        let comment = format!("{SELECTION_COMMENT} {}", pairs.join(","))
            .replace(crate::value::needs_escape, " ");
        match text
            .lines()
            .find(|line| line.starts_with(SELECTION_COMMENT))
        {
            Some(old) => text.replacen(old, &comment, 1),
            None => format!("{comment}\n{text}"),
        }
    }
}

/// Returns the group and the name of each selected preset.
fn selection(text: &str) -> Vec<(&str, &str)> {
    let pairs = text
        .lines()
        .find_map(|line| line.strip_prefix(SELECTION_COMMENT))
        .unwrap_or_default();
    pairs
        .split(',')
        .filter_map(|pair| pair.trim().rsplit_once(':'))
        .collect()
}

fn merge(map: &mut Map, added: Map) {
    for (key, value) in added {
        match (map.get_mut(&key), value) {
            (Some(Value::Map(child)), Value::Map(added)) => merge(child, added),
            (_, value) => drop(map.insert(key, value)),
        }
    }
}

/// Deletes a path such as `charts.web.hosts[0].name`. A key may itself contain dots.
fn remove_from_map(map: &mut Map, path: &str) {
    if map.remove(path).is_some() {
        return;
    }
    for (end, _) in path.match_indices(['.', '[']) {
        if let Some(child) = map.get_mut(&path[..end]) {
            remove_below(child, &path[end + 1..]);
        }
    }
}

fn remove_below(value: &mut Value, path: &str) {
    match value {
        Value::Map(map) => remove_from_map(map, path),
        Value::List(items) => {
            let (index, rest) = path.split_once(['.', '[']).unwrap_or((path, ""));
            match index
                .trim_end_matches(']')
                .parse()
                .ok()
                .filter(|index| *index < items.len())
            {
                Some(index) if rest.is_empty() => drop(items.remove(index)),
                Some(index) => remove_below(&mut items[index], rest),
                None => {}
            }
        }
        _ => {}
    }
}
