//! How previews say much in a few lines: counts and the first names, and one line for what many machines have in common.

use std::fmt::{self, Formatter};

use lifecycle_core::{Finding, Plan, duration_text};
use sdk_transport::write_line;

use crate::Problem;

/// So many names are written out; of more, the first ones.
const MAX_LISTED_NAMES: usize = 10;
/// So many machines have a line each if the same is said of them.
const MAX_SIMILAR_NOTICES: usize = 3;

const HOUR_S: u32 = 3600;

/// `node01, node02`. Of many names only the first ones, unless the text is to have everything.
pub(crate) fn format_names(names: &[String], is_whole: bool) -> String {
    match names.get(..MAX_LISTED_NAMES) {
        Some(first) if names.len() > MAX_LISTED_NAMES && !is_whole => {
            let more = names.len() - MAX_LISTED_NAMES;
            format!("{} and {more} more", first.join(", "))
        }
        _ => names.join(", "),
    }
}

/// `3 of 5 nodes`; without the second number if it is not known.
pub(crate) fn format_share(count: usize, all: u32, noun: &str) -> String {
    let all = usize::try_from(all).unwrap_or(usize::MAX);
    match all {
        _ if all < count => format_count(count, noun),
        _ => format!("{count} of {}", format_count(all, noun)),
    }
}

/// `1 node`, `2 nodes`
pub(crate) fn format_count(count: usize, noun: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} {noun}{plural}")
}

/// `; it takes about 16 min, rarely more than 34 min`; empty if nothing takes any time.
pub(crate) fn format_estimate(plan: &Plan) -> String {
    match (plan.duration_p50_s, plan.duration_p90_s) {
        (_, 0) => String::new(),
        (usual, most) => {
            let (usual, most) = (
                format_rounded_duration(usual),
                format_rounded_duration(most),
            );
            format!("; it takes about {usual}, rarely more than {most}")
        }
    }
}

/// A duration without minutes where they do not count any more.
pub(crate) fn format_rounded_duration(seconds: u32) -> String {
    match seconds {
        ..86_400 => duration_text(seconds),
        _ => format!("{} h", seconds.saturating_add(HOUR_S / 2) / HOUR_S),
    }
}

/// Something to know before, in the parts by which two of them are compared.
pub(crate) struct Notice<'a> {
    code: &'a str,
    path: &'a str,
    /// The first word of the message: the machine's name, if it is about one.
    machine: &'a str,
    rest_of_message: &'a str,
    text: String,
}

impl<'a> Notice<'a> {
    fn new(code: &'a str, path: &'a str, message: &'a str, text: String) -> Self {
        let (machine, about) = message.split_once(' ').unwrap_or((message, ""));
        Self {
            code,
            path,
            machine,
            rest_of_message: about,
            text,
        }
    }

    /// Whether both say the same, of whichever machine.
    fn is_similar(&self, other: &Self) -> bool {
        (self.code, self.path, self.rest_of_message)
            == (other.code, other.path, other.rest_of_message)
    }
}

impl<'a> From<&'a Problem> for Notice<'a> {
    fn from(problem: &'a Problem) -> Self {
        let text = problem.to_string();
        Self::new(&problem.code, &problem.path, &problem.message, text)
    }
}

impl<'a> From<&'a Finding> for Notice<'a> {
    fn from(finding: &'a Finding) -> Self {
        let text = finding.to_string();
        Self::new(finding.code.as_str(), &finding.path, &finding.message, text)
    }
}

/// A sentence with the first of the names that it lists.
fn shorten_name_lists(text: &str) -> String {
    let parts: Vec<&str> = text.split(", ").collect();
    let lists = parts.chunk_by(|one, next| !one.contains(' ') && !next.contains(' '));
    let lists = lists.map(|names| match names.len().checked_sub(MAX_LISTED_NAMES) {
        Some(more @ 1..) => format!("{}, {more} more", names[..MAX_LISTED_NAMES].join(", ")),
        _ => names.join(", "),
    });
    lists.collect::<Vec<_>>().join(", ")
}

/// Writes what should be known, behind a sign. Of what is said of many machines alike the first is written out, and the others are named.
pub(crate) fn write_notices<'a>(
    f: &mut Formatter<'_>,
    sign: char,
    notes: impl Iterator<Item = Notice<'a>>,
) -> fmt::Result {
    let mut groups: Vec<Vec<Notice<'_>>> = Vec::new();
    for note in notes {
        match groups.iter_mut().find(|group| group[0].is_similar(&note)) {
            Some(group) => group.push(note),
            None => groups.push(vec![note]),
        }
    }
    for group in groups {
        if group.len() > MAX_SIMILAR_NOTICES && !f.alternate() {
            let others = group[1..].iter().map(|note| note.machine.to_owned());
            let others: Vec<String> = others.collect();
            let (first, count) = (shorten_name_lists(&group[0].text), others.len());
            let others = format_names(&others, false);
            write_line!(f, "  {sign} {first}; the same for {count} others: {others}")?;
            continue;
        }
        for note in group {
            match f.alternate() {
                true => write_line!(f, "  {sign} {}", note.text)?,
                false => write_line!(f, "  {sign} {}", shorten_name_lists(&note.text))?,
            }
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn counts_name_what_they_count() {
        assert_eq!(format_share(3, 5, "node"), "3 of 5 nodes");
        assert_eq!(format_share(1, 1, "machine"), "1 of 1 machine");
        // Previews of earlier releases do not have the number of all.
        assert_eq!(format_share(2, 0, "machine"), "2 machines");
    }

    #[test]
    fn a_sentence_lists_the_first_names() {
        let list = |count: u32| {
            let names: Vec<String> = (1..=count).map(|it| format!("n{it}")).collect();
            format!("MAAS cuts the power of {}: no, really", names.join(", "))
        };
        assert_eq!(shorten_name_lists(&list(12)), list(12));
        let expected = "MAAS cuts the power of n1, n2, n3, n4, n5, n6, n7, n8, n9, n10, n11, 288 more, n300: no, really";
        assert_eq!(shorten_name_lists(&list(300)), expected);
    }
}
