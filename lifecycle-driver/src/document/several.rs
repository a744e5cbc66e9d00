//! Several documents in one text, with `---` between them.

use std::borrow::Cow;

use sdk_transport::file::size_text;

use super::DocumentError;
use super::fault::syntax_error;
use super::mistakes::strip_markdown_fence;

/// Maximum number of documents in one file.
const MAX_DOCUMENTS: usize = 1_000;

/// Maximum size of a file with several documents.
const MAX_BYTES: usize = 8 << 20;

/// Maximum number of lines in a file with several documents. Each document is padded with the lines before it.
const MAX_LINES: usize = 100_000;

/// The text of each document. What stands before it is left out but for the line breaks, so that its mistakes have their places in the whole text.
pub(crate) fn split_documents(text: &str) -> Result<Vec<Cow<'_, str>>, DocumentError> {
    let whole = strip_markdown_fence(text.strip_prefix('\u{feff}').unwrap_or(text));
    let (mut parts, mut begin, mut end) = (Vec::new(), 0, 0);
    // What stands before the first mark, such as a directive, belongs to the document behind it.
    let mut has_begun = false;
    for line in whole.split_inclusive('\n') {
        let begins = is_document_marker(line, "---");
        if begins && has_begun {
            parts.push(begin..end);
            begin = end;
        }
        end += line.len();
        has_begun = begins || has_begun || has_content(line);
        if is_document_marker(line, "...") {
            parts.push(begin..end);
            (begin, has_begun) = (end, false);
        }
    }
    parts.push(begin..end);
    parts.retain(|part| whole[part.clone()].lines().any(has_content));
    if parts.is_empty() {
        return Ok(vec![Cow::Borrowed(text)]);
    }
    check_file_size(&whole, parts.len())?;
    let (mut lines_before, mut counted_to) = (0, 0);
    let alone = parts.into_iter().map(|part| {
        lines_before += whole[counted_to..part.start].matches('\n').count();
        counted_to = part.start;
        Cow::Owned("\n".repeat(lines_before) + &whole[part])
    });
    Ok(alone.collect())
}

fn check_file_size(text: &str, documents: usize) -> Result<(), DocumentError> {
    let limit = match documents {
        // The parser has the limits for a single document.
        1 => return Ok(()),
        _ if documents > MAX_DOCUMENTS => format!("{MAX_DOCUMENTS} documents"),
        _ if text.len() > MAX_BYTES => size_text(MAX_BYTES),
        _ if text.lines().count() > MAX_LINES => format!("{MAX_LINES} lines"),
        _ => return Ok(()),
    };
    let message = format!("the file exceeds the limit of {limit}");
    let fault = syntax_error(None, message, "split it into several files");
    Err(DocumentError::new(vec![fault]))
}

/// YAML takes these three letters at the beginning of a line for a mark wherever they stand, also within a text.
fn is_document_marker(line: &str, mark: &str) -> bool {
    let rest = line.strip_prefix(mark);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(char::is_whitespace))
}

/// Whether a line is more than a mark, a directive or a comment.
fn has_content(line: &str) -> bool {
    let marks = ["---", "..."];
    let rest = marks.iter().find(|mark| is_document_marker(line, mark));
    let rest = rest.map_or(line, |_| &line[3..]).trim_start();
    !rest.is_empty() && !rest.starts_with('#') && !line.starts_with('%')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_document_has_its_lines() {
        let text =
            "\u{feff}# two\n---\na: 1\n--- # empty\n---\r\nb: |\n  ---\n  c\n...\n--- {d: 2}\n";
        let texts = split_documents(text).unwrap();
        let lines = |text: &str| text.lines().take_while(|line| line.is_empty()).count();
        let begins: Vec<usize> = texts.iter().map(|text| lines(text)).collect();
        assert_eq!(begins, [0, 4, 9], "{texts:?}");
        assert!(texts[1].ends_with("  ---\n  c\n...\n"), "{texts:?}");
    }

    #[test]
    fn oversized_file_is_rejected_with_its_limit() {
        let documents = |count: usize| "---\na: 1\n".repeat(count);
        assert_eq!(split_documents(&documents(1_000)).unwrap().len(), 1_000);
        for (text, limit) in [
            (documents(20_000), "1000 documents"),
            ("\n".repeat(MAX_LINES) + &documents(2), "100000 lines"),
            (documents(2) + &"#".repeat(MAX_BYTES), "8 MiB"),
        ] {
            let error = split_documents(&text).unwrap_err().to_string();
            assert!(error.contains(limit), "{error}");
        }
    }

    #[test]
    fn one_document_is_the_whole_text() {
        let directive = "%YAML 1.2\n# one\n---\na: 1\n  # more\n";
        for text in ["", "# nothing", "a: 1", directive] {
            assert_eq!(split_documents(text).unwrap(), [text]);
        }
        assert_eq!(
            split_documents("a: 1\n---\n# nothing\n").unwrap(),
            ["a: 1\n"]
        );
        assert_eq!(split_documents("---\n---\na: 1").unwrap(), ["\n---\na: 1"]);
        assert_eq!(split_documents("```yaml\na: 1\n```").unwrap(), ["\na: 1\n"]);
    }
}
