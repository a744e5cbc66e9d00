//! The page that lists each MAAS call with its request, required permission and supported versions.

use sdk_transport::definition::{Block, Definition, Operation, Right};

use crate::clients::translate_doc;

const PAGE_HEADER: &str = "\
<!-- Written by `make generate` from the definitions of the calls. -->
# MAAS API coverage

The client has a method for every call that MAAS 2.9 to 3.8 offers to API clients. The table gives the Rust and Python
names. JavaScript uses camel case, such as `listAllocated` for `list_allocated`. If your MAAS version does not support a
call, the client fails without sending the request.

The *Permission* column says who can make the call:

- **public:** no API key is required.
- **user:** any MAAS user.
- **owner:** the object's owner, or an administrator.
- **administrator:** only an administrator.

Two API paths have no methods. `pods/` is an alias of `vm-hosts/`, and MAAS rejects every change to `networks/` with
HTTP 410.

| Method | Request | Permission | MAAS versions |
|---|---|---|---|
";

const COMPOSED_CALLS_HEADER: &str = "
## Calls that combine requests

These calls look up an object, change one of its settings, or wait for it. They send the requests above.

| Method | Purpose |
|---|---|
";

const BINDING_CALLS: &[(&str, &str)] = &[
    ("call", "Sends a raw request to any endpoint."),
    (
        "machines.borrow",
        "Allocates a machine for a block of code, and releases it afterwards.",
    ),
];

fn required_permission(operation: &Operation) -> &'static str {
    match operation.right {
        Right::Anybody => "public",
        Right::User => "user",
        Right::Owner => "owner",
        _ => "administrator",
    }
}

fn supported_versions(operation: &Operation) -> String {
    match (operation.since, operation.until) {
        (None, None) => String::new(),
        (Some(since), None) => format!("{since} or later"),
        (None, Some(until)) => format!("up to {until}"),
        (Some(since), Some(until)) => format!("{since} to {until}"),
    }
}

/// The call as it is written in Rust and Python, e.g. `machine(system_id).deploy`.
pub(crate) fn call_syntax<C>(blocks: &[&Block<C>], block: &Block<C>, call: &Definition) -> String {
    let accessor = blocks
        .iter()
        .filter(|other| other.class == block.class)
        .find_map(|other| Some((other.accessor?, other.keys)));
    let of = match accessor {
        Some((accessor, [])) => format!("{accessor}."),
        Some((accessor, keys)) => {
            let keys: Vec<_> = keys.iter().map(|key| key.name).collect();
            format!("{accessor}({}).", keys.join(", "))
        }
        None => String::new(),
    };
    // A private request belongs to the call that sends it, which either precedes it or shares its name.
    let upwards = block.calls.iter().rev().map(|entry| &entry.definition);
    let public_call = upwards
        .skip_while(|other| !std::ptr::eq(*other, call))
        .find(|other| other.public && (other.operation.is_none() || std::ptr::eq(*other, call)));
    let named = || call.name.split('.').nth(1).unwrap_or(call.function);
    format!(
        "{of}{}",
        public_call.map_or_else(named, |public_call| public_call.function)
    )
}

fn render_table_row(
    block: &Block<maas_client::Client>,
    call: &Definition,
    operation: &Operation,
) -> String {
    let path = operation
        .path
        .split('?')
        .next()
        .unwrap_or_default()
        .replace("{+", "{");
    let op = operation
        .op
        .map(|op| format!("?op={op}"))
        .unwrap_or_default();
    format!(
        "| `{}` | `{} {path}{op}` | {} | {} |\n",
        call_syntax(maas_client::CALLS, block, call),
        operation.method,
        required_permission(operation),
        supported_versions(operation)
    )
}

pub(crate) fn render_page() -> String {
    let mut lines: Vec<String> = maas_client::CALLS
        .iter()
        .flat_map(|block| {
            block
                .calls
                .iter()
                .map(move |entry| (block, &entry.definition))
        })
        .filter_map(|(block, call)| Some(render_table_row(block, call, call.operation.as_ref()?)))
        .collect();
    lines.sort();
    lines.dedup();
    PAGE_HEADER.to_owned()
        + &lines.concat()
        + &render_composed_calls(maas_client::CALLS, &lines, BINDING_CALLS)
}

/// Lists the calls that the rows of requests do not name, and `others`, which the bindings implement themselves.
pub(crate) fn render_composed_calls<C>(
    blocks: &[&Block<C>],
    rows: &[String],
    others: &[(&str, &str)],
) -> String {
    let mut lines: Vec<String> = others
        .iter()
        .map(|(call, summary)| format!("| `{call}` | {summary} |\n"))
        .collect();
    for block in blocks {
        for call in block.calls.iter().map(|entry| &entry.definition) {
            let start = format!("| `{}` |", call_syntax(blocks, block, call));
            let is_listed = rows.iter().any(|row| row.starts_with(&start));
            if call.public && !is_listed {
                lines.push(format!("{start} {} |\n", first_sentence(call.doc)));
            }
        }
    }
    lines.sort();
    COMPOSED_CALLS_HEADER.to_owned() + &lines.concat()
}

fn first_sentence(doc: &str) -> String {
    let plain = |target: &str| {
        Some(format!(
            "`{}`",
            target.rsplit("::").next().unwrap_or(target)
        ))
    };
    let text = translate_doc(doc, &plain).map_or_else(|_| doc.to_owned(), |doc| doc.text);
    let paragraph = text
        .split("\n\n")
        .next()
        .unwrap_or_default()
        .replace('\n', " ");
    match paragraph.split_once(". ") {
        Some((sentence, _)) => format!("{sentence}."),
        None => paragraph,
    }
}
