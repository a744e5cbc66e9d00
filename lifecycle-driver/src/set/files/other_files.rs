//! Recognizes files that users pass in place of a document, and names the command that takes them.

use lifecycle_core::spec::tree::Node;
use sdk_transport::{Error, Suggestion};
use serde_json::Value;

use crate::document::{ForeignFile, read_trees};
use crate::set::saved_plans::text_is_saved_plan;

fn describe_hint() -> String {
    format!(
        "run `{}` to generate a document from a running cluster, or `{}` to start a new one",
        Suggestion::command(["describe", "NAME"]),
        Suggestion::command(["init", "cluster"])
    )
}

/// A file that is not a document.
pub(super) struct OtherFile {
    /// What the file is, such as `a saved plan`.
    pub(super) description: &'static str,
    hint: String,
}

impl OtherFile {
    /// Identifies a file that could not be parsed as a document. Returns `None` if it is probably an invalid document.
    pub(super) fn identify(text: &str, file: &str) -> Option<Self> {
        let objects = read_trees(text).unwrap_or_default();
        let objects: Vec<Value> = objects
            .iter()
            .map(Node::to_json)
            .filter(|object| !object.is_null())
            .collect();

        let is_object =
            |object: &Value| object["apiVersion"].is_string() && object["kind"].is_string();
        let has_terraform_name = [".tf", ".tf.json", ".tfvars", ".tfvars.json"]
            .iter()
            .any(|extension| file.ends_with(extension));
        let foreign =
            ForeignFile::detect(text).or(has_terraform_name.then_some(ForeignFile::Terraform));

        let file = path_for_command(file);
        let (description, hint) = match foreign {
            Some(kind @ ForeignFile::PaletteProfile) => {
                let content = format!("@{file}");
                let mut words = vec!["palette", "cluster-profiles", "import-file", &content];
                if !text.trim_start().starts_with('{') {
                    words.extend(["--format", "yaml"]);
                }
                let command = Suggestion::command(words.into_iter().chain(["--publish"]));
                (kind.description(), format!("import it with `{command}`"))
            }
            Some(kind) => (kind.description(), describe_hint()),
            None if objects.first().is_some_and(|object| {
                object["kind"] == "Config" && object["clusters"].is_array()
            }) =>
            {
                (
                    "a kubeconfig",
                    format!(
                        "pass a document, and select the management cluster with `--management {file}`"
                    ),
                )
            }
            None if !objects.is_empty() && objects.iter().all(is_object) => {
                let hint = if objects.iter().any(|object| object["kind"] == "Cluster") {
                    format!(
                        "convert it to a document with `{}`",
                        Suggestion::command(["manifests", "--read", file])
                    )
                } else {
                    format!(
                        "apply it with `{}`",
                        Suggestion::kubectl(["apply", "-f", file])
                    )
                };
                ("a Kubernetes manifest", hint)
            }
            None if text_is_saved_plan(text) => (
                "a saved plan",
                format!(
                    "pass it together with its document: `{}`",
                    Suggestion::command(["apply", "FILE", "--plan", file])
                ),
            ),
            None if text.starts_with("#cloud-config") || text.starts_with("## template: jinja") => {
                (
                    "cloud-init user data",
                    "refer to it in the `user_data` field of a machine pool".to_owned(),
                )
            }
            None => return None,
        };

        Some(Self { description, hint })
    }

    pub(super) fn into_error(self, file: &str) -> Error {
        let message = format!(
            "{file} is {}, not a palette-maas document",
            self.description
        );
        Error::invalid_input(message).with_hint(self.hint)
    }
}

/// Returns the path as a shell argument, or a placeholder if it would need quoting or is standard input.
fn path_for_command(file: &str) -> &str {
    let is_plain = |character: char| character.is_alphanumeric() || "._-/".contains(character);
    if file.chars().all(is_plain) {
        file
    } else {
        "PATH"
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_of_other_tools_are_identified() {
        for (text, description, hint) in [
            (
                "# a\nresource \"a\" \"b\" {\n  name = \"x\"\n}\n",
                "a Terraform configuration",
                "describe",
            ),
            (
                "terraform {\n  tags = [\"a: b\"]\n}\n",
                "a Terraform configuration",
                "describe",
            ),
            (
                r#"{"resource": {"a": {}}}"#,
                "a Terraform configuration",
                "describe",
            ),
            (
                r#"{"version": 4, "terraform_version": "1.9.0"}"#,
                "a Terraform state or plan",
                "describe",
            ),
            (
                r#"{"spec": {"template": {"packs": []}}}"#,
                "an exported Palette cluster profile",
                "import-file @f --publish",
            ),
            (
                "spec: {template: {packs: []}}",
                "an exported Palette cluster profile",
                "@f --format yaml",
            ),
            (
                "apiVersion: v1\nkind: Config\nclusters: []",
                "a kubeconfig",
                "--management f",
            ),
            (
                "apiVersion: v1\nkind: Pod",
                "a Kubernetes manifest",
                "kubectl apply -f f",
            ),
            (
                "apiVersion: a/v1\nkind: Cluster",
                "a Kubernetes manifest",
                "manifests --read f",
            ),
            (
                "#cloud-config\npackages: []",
                "cloud-init user data",
                "user_data",
            ),
        ] {
            let found = OtherFile::identify(text, "f").expect(text);
            assert_eq!(found.description, description, "{text}");
            assert!(found.hint.contains(hint), "{}", found.hint);
        }
    }

    #[test]
    fn invalid_documents_are_not_mistaken_for_other_files() {
        for text in [
            "",
            "{}",
            "name: [",
            "name: a\ndata: {}",
            "pools:\n- user_data: |\n    resource \"a\" {\n",
        ] {
            assert!(OtherFile::identify(text, "f").is_none(), "{text}");
        }
    }
}
