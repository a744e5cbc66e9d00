//! Lists the clients' types by family, for the test of their traits.

use crate::GeneratedFile;
use crate::clients::all_clients;

pub(crate) fn generate_file() -> GeneratedFile {
    let mut families = ["models", "call_options", "enums"].map(|name| format!("{name}! {{\n"));
    let [models, options, enums] = &mut families;
    for client in all_clients() {
        let line = |name: &str| format!("    {}::{name},\n", client.module);
        for record in client.records.values() {
            let family = if record.input.is_some() {
                &mut *options
            } else {
                &mut *models
            };
            family.push_str(&line(record.name));
        }
        enums.extend(client.choices.keys().map(|name| line(name)));
    }

    let text = format!(
        "// Made by `make generate` from the definitions of the clients.\n\n{}}}\n",
        families.join("}\n\n")
    );
    GeneratedFile::new("examples/tests/it/library/client_types.rs", text)
}
