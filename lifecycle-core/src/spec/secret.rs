//! References to secrets, which documents never contain directly.

use super::reader::{Read, Reader};
use super::tree::{Node, Value};
use crate::prelude::*;

/// Where to read a secret from: `{env: MAAS_API_KEY}`, `{file: /run/secrets/maas}` or `prompt`.
#[data(Eq)]
pub enum SecretSource {
    /// Read the secret from the environment variable with this name.
    Env(String),
    /// Read the secret from the file at this path, ignoring leading and trailing whitespace.
    File(String),
    /// Supply the secret when you apply the document. The CLI prompts for `maas.api_key`. For `palette.api_key`, the
    /// CLI uses the Palette API key that it is already configured with.
    Prompt,
}

impl Read for SecretSource {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        match &node.value {
            Value::String(word) if word == "prompt" => Some(Self::Prompt),
            Value::Map(_) => {
                let mut f = reader.fields(node, path)?;
                let env = f.optional("env", String::read);
                let file = f.optional("file", String::read);
                f.finish();

                match (env, file) {
                    (Some(name), None) => Some(Self::Env(name)),
                    (None, Some(path)) => Some(Self::File(path)),
                    _ => {
                        let hint = "use `{env: NAME}` or `{file: PATH}`";
                        reader.report_invalid_value(
                            node,
                            path,
                            "must have exactly one of `env` and `file`",
                            hint,
                        )
                    }
                }
            }
            // The message omits the value, which is probably the secret itself.
            _ => {
                let hint = "refer to the secret with `{env: NAME}`, `{file: PATH}` or `prompt`";
                let what = "must not contain a secret in plain text";
                reader.report_invalid_value(node, path, what, hint)
            }
        }
    }
}
