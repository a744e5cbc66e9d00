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
                        let hint = "write `{env: NAME}` or `{file: PATH}`";
                        reader.wrong_value(node, path, "needs one of env and file", hint)
                    }
                }
            }
            // The text is not repeated: most probably it is the secret.
            _ => {
                let hint = "say where it is read from: `{env: NAME}`, `{file: PATH}` or `prompt`";
                let what = "does not belong into a document in the clear";
                reader.wrong_value(node, path, what, hint)
            }
        }
    }
}
