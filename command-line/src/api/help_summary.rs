//! Derives the one-line help of an API command from its rustdoc, such as `List machines`.

use super::ApiCommand;

const IRREGULAR_VERBS: [(&str, &str); 3] = [("Has", "Have"), ("Goes", "Go"), ("Does", "Do")];

/// Words that end in `s` but are not verbs.
const NOUNS: [&str; 5] = ["Its", "Neighbours", "Profiles", "This", "Users"];

const QUESTION_WORDS: [&str; 7] = ["How", "What", "Where", "Whether", "Which", "Who", "Why"];

/// Turns the first sentence of a call's rustdoc into an imperative summary. `resource` is the name of its command
/// group.
pub(super) fn summarize_api_call(known: &ApiCommand, resource: &str, sentence: &str) -> String {
    match known.call.function {
        "list" if !resource.is_empty() => format!("List {}", resource.replace('_', " ")),
        "get" if sentence.starts_with(['T', 'O']) => {
            let noun = known.noun.replace('_', " ");
            let article = match noun.starts_with(['a', 'e', 'i', 'o']) {
                true => "an",
                false => "a",
            };
            format!("Show {article} {noun}")
        }
        _ => to_imperative_sentence(sentence),
    }
}

fn to_imperative_sentence(sentence: &str) -> String {
    let (first, rest) = sentence.split_once(' ').unwrap_or((sentence, ""));
    let verb = match first {
        "" => return String::new(),
        "All" => Some("List all".to_owned()),
        "Any" => Some("Make any".to_owned()),
        _ if QUESTION_WORDS.contains(&first) => Some(format!("Say {}", first.to_lowercase())),
        _ if NOUNS.contains(&first) => None,
        _ => to_imperative_verb(first),
    };
    match verb {
        Some(verb) => format!("{verb} {}", make_verbs_after_conjunctions_imperative(rest))
            .trim_end()
            .to_owned(),
        None => {
            let mut letters = first.chars();
            let lowercase: String = letters
                .next()
                .into_iter()
                .flat_map(char::to_lowercase)
                .collect();
            format!("Show {lowercase}{} {rest}", letters.as_str())
                .trim_end()
                .to_owned()
        }
    }
}

/// Verbs that can follow another verb, as in `Switches it off, waits, and switches it on`.
const COORDINATED_VERBS: [&str; 6] = [
    "answers", "releases", "returns", "switches", "tests", "waits",
];

/// Makes the verbs after `and` or a comma imperative.
fn make_verbs_after_conjunctions_imperative(rest: &str) -> String {
    let mut is_next = false;
    let words = rest.split(' ').map(|word| {
        let is_verb = std::mem::replace(&mut is_next, word == "and" || word.ends_with(','));
        match to_imperative_verb(word).filter(|_| is_verb && COORDINATED_VERBS.contains(&word)) {
            Some(verb) => verb,
            None => word.to_owned(),
        }
    });
    words.collect::<Vec<_>>().join(" ")
}

/// Turns `Switches` into `Switch`. Returns `None` if the word is not a third-person verb.
fn to_imperative_verb(word: &str) -> Option<String> {
    if let Some((_, other)) = IRREGULAR_VERBS.iter().find(|(verb, _)| *verb == word) {
        return Some((*other).to_owned());
    }
    if let Some(stem) = word.strip_suffix("ies") {
        return Some(format!("{stem}y"));
    }
    let stem = word.strip_suffix('s')?;
    let ends_in_es = ["che", "she", "sse", "xe"]
        .iter()
        .any(|end| stem.ends_with(end));
    Some(
        stem.strip_suffix('e')
            .filter(|_| ends_in_es)
            .unwrap_or(stem)
            .to_owned(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn doc_sentences_become_imperative_summaries() {
        for (sentence, expected) in [
            ("Switches the machine off", "Switch the machine off"),
            ("Releases machines", "Release machines"),
            ("Carries a plan out", "Carry a plan out"),
            ("Why the machine failed", "Say why the machine failed"),
            ("Its network interfaces", "Show its network interfaces"),
            ("The text of a script", "Show the text of a script"),
            ("Has a machine leave", "Have a machine leave"),
            ("Attaches a profile", "Attach a profile"),
            (
                "Marks it as broken, and releases it with its tests",
                "Mark it as broken, and release it with its tests",
            ),
        ] {
            assert_eq!(to_imperative_sentence(sentence), expected);
        }
    }
}
