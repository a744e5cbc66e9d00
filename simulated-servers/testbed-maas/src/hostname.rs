//! Validates hostnames, which must be DNS labels and unique across all domains.

use super::state::State;

/// Returns why a hostname, with or without a domain, is invalid.
pub(crate) fn hostname_error(name: &str) -> Option<String> {
    let host = name.split('.').next().unwrap_or_default();
    if name.chars().count() > 255 {
        return Some("Hostname is too long.  Maximum allowed is 255 characters.".to_owned());
    }
    if host.contains('_') {
        return Some(format!("Host label cannot contain underscore: '{host}'."));
    }
    name.split('.').find_map(|label| {
        let allowed = |c: char| c.is_ascii_alphanumeric() || "-_".contains(c);
        if label.is_empty() {
            Some("Hostname contains empty name.".to_owned())
        } else if label.chars().count() > 63 {
            Some(format!(
                "Label is too long: '{label}'.  Maximum allowed is 63 characters."
            ))
        } else if label.starts_with('-') || label.ends_with('-') {
            Some(format!("Label cannot start or end with hyphen: '{label}'."))
        } else if !label.chars().all(allowed) {
            Some(format!("Label contains disallowed characters: '{label}'."))
        } else {
            None
        }
    })
}

/// Validates a node's hostname. The node may keep its current hostname.
pub(crate) fn validate_hostname(
    state: &State,
    name: &str,
    own: Option<&str>,
) -> Result<(), String> {
    if let Some(refusal) = hostname_error(name) {
        return Err(refusal);
    }
    let host = name.split('.').next().unwrap_or_default();
    let is_match = |hostname: &str, id: &str| hostname == host && Some(id) != own;
    if state
        .nodes
        .iter()
        .any(|node| is_match(node.hostname(), node.system_id()))
    {
        return Err("Node with this Hostname already exists.".to_owned());
    }
    Ok(())
}

impl State {
    /// Generates a random hostname.
    pub(crate) fn new_hostname(&mut self) -> String {
        let adjective = ["able", "calm", "fair", "keen", "neat", "warm"][self.rng.usize(..6)];
        let animal = ["crab", "duck", "frog", "lynx", "moth", "toad"][self.rng.usize(..6)];
        format!("{adjective}-{animal}-{}", self.rng.u16(100..1000))
    }
}
