//! Text from outside stays on one line.

use std::fmt::Write;

use untrusted_text::{one_line, write_line};

#[test]
fn line_breaks_and_terminal_controls_are_escaped_once() {
    let escaped = one_line("a\r\nb\u{1b}[2K\u{85}\u{9b}\u{2028}\u{202e}\tgrößer\\");
    assert_eq!(
        escaped,
        "a\\r\\nb\\u{1b}[2K\\u{85}\\u{9b}\\u{2028}\\u{202e}\tgrößer\\"
    );
    assert_eq!(one_line(&escaped), escaped);
}

#[test]
fn write_line_writes_one_line() {
    let (mut text, name) = (String::new(), "a\nb");
    write_line!(text, "pool {name}").unwrap();
    assert_eq!(text, "pool a\\nb\n");
}
