//! Normalizes MAC addresses to the format that MAAS uses.

/// Normalizes a MAC address to six lowercase, colon-separated octets.
pub(crate) fn normalize(text: &str) -> Option<String> {
    let text = text.trim().to_ascii_lowercase();
    let separator = [':', '-', '.']
        .into_iter()
        .find(|separator| text.contains(*separator));
    let digits: String = match separator {
        None if text.len() == 12 => text,
        None => return None,
        Some(separator) => {
            let parts: Vec<&str> = text.split(separator).collect();
            let width = match parts.len() {
                6 => 2,
                3 => 4,
                _ => return None,
            };
            if parts
                .iter()
                .any(|part| part.is_empty() || part.len() > width)
            {
                return None;
            }
            parts
                .iter()
                .map(|part| format!("{part:0>width$}"))
                .collect()
        }
    };

    if !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return None;
    }
    let pairs: Vec<&str> = (0..6).map(|at| &digits[at * 2..at * 2 + 2]).collect();
    Some(pairs.join(":"))
}

/// MAAS's error message for an invalid MAC address.
pub(crate) fn invalid_mac_message(text: &str) -> String {
    format!("'{text}' is not a valid MAC address.")
}
