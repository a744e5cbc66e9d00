//! Parses the command line that a shell passes for completion, and quotes candidates for that shell.

use clap_complete::Shell;
use sdk_transport::text::needs_escape;

/// The command line up to the cursor.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ShellLine {
    /// The unquoted words. The last word is being completed and may be empty.
    pub(crate) words: Vec<String>,
    /// The length of the last word's prefix that bash keeps. It replaces only the text after `=`, `:` or `@`.
    prefix_len: usize,
    /// The quote that is open at the cursor.
    quote: Option<char>,
}

impl ShellLine {
    /// Parses the arguments of a completion script. Bash passes the line and the text to replace; other shells pass
    /// words.
    pub(crate) fn new(shell: Shell, mut typed: Vec<String>) -> Self {
        if shell != Shell::Bash {
            // Other shells split the line, and leave the quotes in the last word.
            if let Some(last) = typed.last_mut() {
                *last = split_into_shell_words(last).0.join(" ");
            }
            return Self {
                words: typed,
                prefix_len: 0,
                quote: None,
            };
        }
        let replaced = typed.drain(1..).next().unwrap_or_default();
        let (words, quote) = split_into_shell_words(&typed.remove(0));
        let replaced = split_into_shell_words(&replaced).0.join(" ");
        let last = words.last().map_or("", String::as_str);
        Self {
            prefix_len: last.strip_suffix(&*replaced).map_or(0, str::len),
            words,
            quote,
        }
    }

    /// Formats a candidate so that the shell inserts it as literal text. Returns `None` if that is not possible.
    pub(crate) fn format_candidate(&self, shell: Shell, value: &str, help: &str) -> Option<String> {
        // A tab separates a candidate from its description.
        if value.contains(needs_escape) || value.contains('\t') {
            return None;
        }
        // Shells expand a leading `~`, and one such candidate turns off zsh's quoting for all others.
        let is_home_path = self.words.last().is_some_and(|word| word.starts_with('~'));
        if value.starts_with('~') && !is_home_path {
            return None;
        }
        let tab = if help.is_empty() { "" } else { "\t" };
        Some(match shell {
            Shell::Bash => {
                let value = value.get(self.prefix_len..).unwrap_or(value);
                let is_whole = !value.ends_with(['/', '=']) && self.quote.is_none();
                let value = match self.quote {
                    Some(quote) => escape_inside_open_quote(quote, value)?,
                    None => escape_shell_metacharacters(value),
                };
                value + if is_whole { " " } else { "" }
            }
            // zsh normally quotes candidates itself, but it would also quote the `~`.
            Shell::Zsh if value.starts_with('~') => escape_shell_metacharacters(value),
            _ => format!("{value}{tab}{help}"),
        })
    }
}

/// Escapes a value for bash after an open quote.
///
/// `'` in single quotes and `!` in double quotes have no escape. Closing the quote around them is not safe, because
/// readline drops a quote at the start of a completion.
fn escape_inside_open_quote(quote: char, value: &str) -> Option<String> {
    let mut escaped = String::new();
    for character in value.chars() {
        match (quote, character) {
            ('\'', '\'') | ('"', '!') => return None,
            ('"', '$' | '`' | '\\' | '"') => escaped.push('\\'),
            _ => {}
        }
        escaped.push(character);
    }
    Some(escaped)
}

/// Splits a line into words without expanding them. Also returns the quote that is still open.
fn split_into_shell_words(line: &str) -> (Vec<String>, Option<char>) {
    let mut words = vec![String::new()];
    let mut quote = None;
    let mut is_between = true;
    let mut letters = line.chars();
    while let Some(character) = letters.next() {
        let word = words.last_mut();
        match (character, quote) {
            (' ' | '\t' | '\n', None) => {
                if !std::mem::replace(&mut is_between, true) {
                    words.push(String::new());
                }
                continue;
            }
            ('\'' | '"', None) => quote = Some(character),
            (character, Some(open)) if character == open => quote = None,
            ('\\', None | Some('"')) => {
                if let (Some(word), Some(next)) = (word, letters.next()) {
                    word.push(next);
                }
            }
            (character, _) => {
                if let Some(word) = word {
                    word.push(character);
                }
            }
        }
        is_between = false;
    }
    (words, quote)
}

/// Escapes shell metacharacters with backslashes. A leading `~` keeps its meaning.
fn escape_shell_metacharacters(value: &str) -> String {
    let mut escaped = String::new();
    for character in value.chars() {
        let is_plain = character.is_alphanumeric() || "-_./:=@%+,~^".contains(character);
        if !is_plain {
            escaped.push('\\');
        }
        escaped.push(character);
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bash_completion_candidates_are_escaped_to_fit_the_typed_word() {
        let line = |line: &str, replaced: &str| {
            ShellLine::new(Shell::Bash, vec![line.to_owned(), replaced.to_owned()])
        };
        for (typed, replaced, value, expected) in [
            ("x get no", "no", "node01", "node01 "),
            ("x get --zone=zo", "zo", "--zone=zone-a", "zone-a "),
            ("x get my\\ zo", "my\\ zo", "my zone", "my\\ zone "),
            ("x get 'my zo", "my zo", "my zone", "my zone"),
            ("x get --data @fi", "fi", "@files/", "files/"),
            ("x get ", "", "a$b", "a\\$b "),
            ("x get \"a", "a", r#"a$(b)`c`"\"#, r#"a\$(b)\`c\`\"\\"#),
        ] {
            let line = line(typed, replaced);
            assert_eq!(
                line.format_candidate(Shell::Bash, value, "help").unwrap(),
                expected,
                "{typed}"
            );
        }
        assert_eq!(line("x  get ", "").words, ["x", "get", ""]);
        assert_eq!(line("x \"\" g", "g").words, ["x", "", "g"]);
    }

    #[test]
    fn candidates_that_cannot_be_quoted_safely_are_omitted() {
        for shell in [Shell::Bash, Shell::Zsh, Shell::Fish] {
            let line = ShellLine::new(shell, vec!["x get ".to_owned(), String::new()]);
            for name in ["a\nb", "a\tb", "a\u{1b}[31m", "a\u{9b}", "~root"] {
                assert_eq!(
                    line.format_candidate(shell, name, ""),
                    None,
                    "{shell}: {name:?}"
                );
            }
        }
        for (typed, name) in [("x get 'a", "a';b'"), ("x get \"a", "a!!")] {
            let line = ShellLine::new(Shell::Bash, vec![typed.to_owned(), "a".to_owned()]);
            assert_eq!(line.format_candidate(Shell::Bash, name, ""), None, "{name}");
        }
    }
}
