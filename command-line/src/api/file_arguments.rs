//! Texts that people keep in files: scripts, keys, certificates, cloud-config. The name of the file alone is none of them.

use std::path::Path;

use sdk_transport::Error;
use sdk_transport::definition::{Field, Type};

/// The arguments of this type text that have them.
const TEXT_FIELDS: [&str; 11] = [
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
const LIST_FIELDS: [&str; 1] = ["ssh_keys"];

/// Endings by which a name is known as that of a file, also of one that is not there.
const FILE_EXTENSIONS: [&str; 20] = [
    "cer", "cfg", "cloud", "conf", "crt", "gz", "img", "ini", "json", "key", "pem", "ps1", "pub",
    "py", "sh", "tgz", "txt", "xz", "yaml", "yml",
];

/// Whether people have files for this argument.
pub(crate) fn accepts_file(field: &Field) -> bool {
    match field.kind.required().0 {
        Type::Bytes => true,
        Type::Text => field.of.is_empty() && TEXT_FIELDS.contains(&field.name),
        Type::List(_) => LIST_FIELDS.contains(&field.name),
        _ => false,
    }
}

/// Refuses the name of a file where its text is wanted.
pub(crate) fn reject_file_name(text: &str) -> Result<(), Error> {
    let path = Path::new(text);
    let extension = path.extension().and_then(|extension| extension.to_str());
    let is_known = extension
        .is_some_and(|extension| FILE_EXTENSIONS.contains(&&*extension.to_ascii_lowercase()));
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
    fn file_name_without_at_sign_is_rejected() {
        for name in [
            "ci.yaml",
            "../Burn-In.SH",
            "~/.ssh/id_ed25519.pub",
            "src/lib.rs",
        ] {
            let error = reject_file_name(name).unwrap_err().to_string();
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
            reject_file_name(text).unwrap();
        }
    }
}
