//! Finds entries of `runcmd` and `bootcmd` that are no commands. One such entry makes cloud-init skip the whole list.

use alloc::vec::Vec;

use saphyr_parser::{Event, Parser, ScalarStyle};

const COMMAND_LISTS: [&str; 2] = ["runcmd", "bootcmd"];
/// The words that are booleans in YAML 1.1. The first two are commands too.
const BOOLEANS: [&str; 6] = ["true", "false", "yes", "no", "on", "off"];

/// Returns the name of each list that cloud-init rejects, with the line of its first invalid entry.
pub(super) fn find_invalid_entries(text: &str) -> Vec<(&'static str, usize)> {
    let mut found = Vec::new();
    let mut depth = 0;
    // Keys and values alternate in the top-level mapping.
    let mut is_key = false;
    let mut list = None;

    for (event, span) in Parser::new_from_str(text).map_while(Result::ok) {
        let is_invalid = match &event {
            Event::SequenceEnd | Event::MappingEnd => {
                depth -= 1;
                continue;
            }
            Event::MappingStart(..) => true,
            Event::Scalar(value, ScalarStyle::Plain, _, None) => is_boolean_or_integer(value),
            Event::Scalar(..) | Event::SequenceStart(..) | Event::Alias(_) => false,
            _ => continue,
        };

        if depth == 1 {
            is_key = !is_key;
            list = match &event {
                Event::Scalar(key, ..) if is_key => {
                    COMMAND_LISTS.into_iter().find(|name| name == key)
                }
                Event::SequenceStart(..) => list,
                _ => None,
            };
        } else if depth == 2 && is_invalid {
            found.extend(list.take().map(|name| (name, span.start.line())));
        }
        if matches!(event, Event::SequenceStart(..) | Event::MappingStart(..)) {
            depth += 1;
        }
    }
    found
}

fn is_boolean_or_integer(value: &str) -> bool {
    BOOLEANS.iter().any(|word| value.eq_ignore_ascii_case(word)) || value.parse::<i64>().is_ok()
}
