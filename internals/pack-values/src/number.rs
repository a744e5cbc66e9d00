//! Numbers whose spelling JSON would change, such as `0x1F`, `1e3` and `.5`.

use serde_json::Value as Json;

use crate::value::Value;

/// In a patch, `{"$number": "0x1F"}` stands for the number with exactly that spelling.
pub const NUMBER_KEY: &str = "$number";

/// Returns whether an unquoted scalar is a number that JSON cannot hold as it is written.
#[must_use]
pub fn is_respelled_by_json(text: &str) -> bool {
    is_number(text)
        && !serde_json::from_str::<serde_json::Number>(text)
            .is_ok_and(|number| number.to_string() == text)
}

fn is_number(text: &str) -> bool {
    text.trim_start_matches(['-', '+'])
        .starts_with(|letter: char| letter.is_ascii_digit() || letter == '.')
        && text
            .chars()
            .all(|letter| letter.is_ascii_hexdigit() || "+-._xoinIN".contains(letter))
        && matches!(Value::from_unquoted(text.to_owned()), Value::Literal(_))
}

/// Returns the spelling, if the object stands for a number.
pub(crate) fn spelling(fields: &serde_json::Map<String, Json>) -> Option<&str> {
    let text = fields.get(NUMBER_KEY)?.as_str()?;
    (fields.len() == 1 && is_number(text)).then_some(text)
}

/// Returns whether two spellings are the same integer, or the same decimal number.
pub(crate) fn is_same_number(one: &str, other: &str) -> bool {
    let integer = |text: &str| match text.split_at_checked(2) {
        Some(("0x", digits)) => i128::from_str_radix(digits, 16).ok(),
        Some(("0o", digits)) => i128::from_str_radix(digits, 8).ok(),
        // YAML parsers disagree on a leading zero.
        Some(_) if text.trim_start_matches(['-', '+']).starts_with('0') => None,
        _ => text.parse().ok(),
    };
    let decimal = |text: &str| {
        text.contains(['.', 'e', 'E'])
            .then(|| text.parse().ok().map(f64::to_bits))?
    };

    integer(one).is_some_and(|number| Some(number) == integer(other))
        || decimal(one).is_some_and(|number| Some(number) == decimal(other))
}
