//! Arguments whose values usually come from files, such as scripts, keys, certificates and cloud-config.

use std::path::Path;

use sdk_transport::Error;
use sdk_transport::definition::{Field, Type};

/// Text arguments that accept `@FILE`.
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

/// List arguments that accept `@FILE`.
const LIST_FIELDS: [&str; 1] = ["ssh_keys"];

/// Extensions that identify a file name even if the file does not exist.
const FILE_EXTENSIONS: [&str; 20] = [
    "cer", "cfg", "cloud", "conf", "crt", "gz", "img", "ini", "json", "key", "pem", "ps1", "pub",
    "py", "sh", "tgz", "txt", "xz", "yaml", "yml",
];

/// Whether the value of this argument usually comes from a file.
pub(crate) fn argument_usually_comes_from_file(field: &Field) -> bool {
    match field.kind.required().0 {
        Type::Bytes => true,
        Type::Text => field.of.is_empty() && TEXT_FIELDS.contains(&field.name),
        Type::List(_) => LIST_FIELDS.contains(&field.name),
        _ => false,
    }
}

/// Rejects a file name without `@`, which would be sent in place of the file's content.
pub(crate) fn reject_file_name_without_at_sign(text: &str) -> Result<(), Error> {
    let path = Path::new(text);
    let extension = path.extension().and_then(|extension| extension.to_str());
    let is_known = extension
        .is_some_and(|extension| FILE_EXTENSIONS.contains(&&*extension.to_ascii_lowercase()));
    let is_name = is_known && !text.contains(char::is_whitespace);
    if text.starts_with('@') || !is_name && !path.is_file() {
        return Ok(());
    }
    let message =
        format!("`{text}` looks like a file name, but this argument takes the file's contents");
    Err(Error::invalid_input(message).with_hint(format!("pass `@{text}` to read the file")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_argument_without_at_sign_prefix_is_rejected() {
        for name in [
            "ci.yaml",
            "../Burn-In.SH",
            "~/.ssh/id_ed25519.pub",
            "src/lib.rs",
        ] {
            let error = reject_file_name_without_at_sign(name)
                .unwrap_err()
                .to_string();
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
            reject_file_name_without_at_sign(text).unwrap();
        }
    }
}
