//! Texts that people keep in files: scripts, keys, certificates, cloud-config. The name of the file alone is none of them.

use std::path::Path;

use sdk_transport::Error;
use sdk_transport::definition::{Field, Type};

/// The arguments of this type text that have them.
const NAMES: [&str; 11] = [
    "ca",
    "ca_cert",
    "cert",
    "certificate",
    "content",
    "key",
    "manifest",
    "override_kubeadm_configuration",
    "public_key",
    "script",
    "values",
];

/// The names of lists of them.
const LISTS: [&str; 1] = ["ssh_keys"];

/// Endings by which a name is known as that of a file, also of one that is not there.
const ENDINGS: [&str; 20] = [
    "cer", "cfg", "cloud", "conf", "crt", "gz", "img", "ini", "json", "key", "pem", "ps1", "pub",
    "py", "sh", "tgz", "txt", "xz", "yaml", "yml",
];

/// Whether people have files for this argument.
pub(crate) fn has_files(field: &Field) -> bool {
    match field.kind.required().0 {
        Type::Bytes => true,
        Type::Text => field.of.is_empty() && NAMES.contains(&field.name),
        Type::List(_) => LISTS.contains(&field.name),
        _ => false,
    }
}

/// Refuses the name of a file where its text is wanted.
pub(crate) fn check(text: &str) -> Result<(), Error> {
    let path = Path::new(text);
    let ending = path.extension().and_then(|ending| ending.to_str());
    let is_known = ending.is_some_and(|it| ENDINGS.contains(&&*it.to_ascii_lowercase()));
    let is_name = is_known && !text.contains(char::is_whitespace);
    if text.starts_with('@') || !is_name && !path.is_file() {
        return Ok(());
    }
    let message = format!("`{text}` is the name of a file, and its text is wanted");
    Err(Error::invalid_input(message).with_hint(format!("write `@{text}`")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_of_a_file_is_not_its_text() {
        for name in [
            "ci.yaml",
            "../Burn-In.SH",
            "~/.ssh/id_ed25519.pub",
            "src/lib.rs",
        ] {
            let error = check(name).unwrap_err().to_string();
            assert!(error.contains(&format!("`@{name}`")), "{error}");
        }
        for text in [
            "@ci.yaml",
            "#cloud-config",
            "#!/bin/sh\n./test.sh",
            "#include https://lab.test/ci.yaml",
            "ssh-ed25519 AAAAC3Nz ops@lab.pub",
            "I2Nsb3VkLWNvbmZpZw==",
            "",
        ] {
            check(text).unwrap();
        }
    }
}
