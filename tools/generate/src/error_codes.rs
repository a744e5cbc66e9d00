//! The page of error codes. The codes come from the crates, and their causes and fixes from `error_codes.txt`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use lifecycle_core::Code;
use lifecycle_driver::pools::CODES;
use lifecycle_driver::{
    APPROVAL_NEEDED, DATA_LOSS, DELETION_PROTECTED, HIDDEN_MACHINE, IN_MAINTENANCE, LEFTOVERS,
    MAAS_NEEDED, NO_DRAIN, NOT_STARTED, OTHER_REGION, PLAN_CHANGED, REPLACEMENT, RESERVED_MACHINE,
    TOO_MANY_LOST, VM_HOST_IN_USE, WARNING_CODES,
};
use sdk_transport::ErrorKind;

use crate::markdown::Page;

const EXPLANATIONS_FILE: &str = "tools/generate/src/error_codes.txt";

fn driver_codes() -> Vec<&'static str> {
    let mut codes = vec![
        APPROVAL_NEEDED,
        DATA_LOSS,
        DELETION_PROTECTED,
        HIDDEN_MACHINE,
        LEFTOVERS,
        NO_DRAIN,
        REPLACEMENT,
        IN_MAINTENANCE,
        MAAS_NEEDED,
        NOT_STARTED,
        OTHER_REGION,
        PLAN_CHANGED,
        RESERVED_MACHINE,
        TOO_MANY_LOST,
        VM_HOST_IN_USE,
    ];
    codes.extend(WARNING_CODES);
    codes.extend(CODES.iter().map(|(code, _)| code));
    codes
}

pub(crate) fn all_codes() -> BTreeSet<&'static str> {
    let clients = ErrorKind::ALL.iter().map(|kind| kind.code());
    let rules = Code::ALL.iter().map(|code| code.as_str());
    clients.chain(rules).chain(driver_codes()).collect()
}

pub(crate) fn render_page(root: &Path) -> Result<String, String> {
    render_page_from(
        &fs::read_to_string(root.join(EXPLANATIONS_FILE))
            .map_err(|error| format!("{EXPLANATIONS_FILE}: {error}"))?,
    )
}

fn render_page_from(texts: &str) -> Result<String, String> {
    let mut rows = BTreeMap::new();
    for line in texts.lines() {
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let [code, cause, fix] = line.split(" | ").collect::<Vec<_>>()[..] else {
            return Err(format!(
                "{EXPLANATIONS_FILE}: expected `CODE | cause | fix`: {line}"
            ));
        };
        if rows.insert(code, (cause, fix)).is_some() {
            return Err(format!("{EXPLANATIONS_FILE} lists {code} twice"));
        }
    }

    let clients = ErrorKind::ALL.iter().map(|kind| kind.code()).collect();
    let driver = driver_codes();
    let rules = Code::ALL
        .iter()
        .map(|code| code.as_str())
        .filter(|code| !driver.contains(code))
        .collect();
    let sections: [(&str, &str, Vec<&str>); 3] = [
        (
            "Clients",
            "The MAAS and Palette API clients return the codes in this section. The CLI and the driver (the library that applies YAML \
             documents) report client errors with the same codes.",
            clients,
        ),
        (
            "Driver",
            "The driver is the library behind CLI commands such as `apply`, `delete` and `repair`. The driver reports the codes in this \
             section while it changes clusters or machine pools.",
            driver,
        ),
        (
            "Lifecycle rules",
            "palette-maas reports the codes in this section when it validates a document or plans a change. If a validation or safety \
             rule rejects a change, the error's kind is `REFUSED`, and the error's code identifies the rule.",
            rules,
        ),
    ];

    let mut page = Page::new("Error codes", EXPLANATIONS_FILE);
    page.add_paragraph(
        "Every palette-maas error has a code that is the same in the CLI, Python (`error.code`), Node.js (`error.code`) and Rust \
         (`Error::code()`). A code never changes its meaning, so make your scripts check the code instead of the message text. \
         Codes that start with `W_` are warnings. A warning that predicts an error has that error's code, but only in JSON. To diagnose a problem by its symptoms, see the page [Troubleshooting](../troubleshooting.md).",
    );
    for (title, introduction, mut codes) in sections {
        page.add_heading(2, title);
        page.add_paragraph(introduction);
        codes.sort_unstable();
        let mut table = "| Code | Cause | Fix |\n|---|---|---|".to_owned();
        for code in codes {
            let missing = || format!("add the cause and the fix for {code} to {EXPLANATIONS_FILE}");
            let (cause, fix) = rows.remove(code).ok_or_else(missing)?;
            table += &format!("\n| `{code}` | {cause} | {fix} |");
        }
        page.add_raw_block(&table);
    }
    match rows.keys().next() {
        Some(code) => Err(format!(
            "{EXPLANATIONS_FILE} lists {code}, which is not an error code"
        )),
        None => Ok(page.finish()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn code_without_a_fix_fails_generation() {
        let texts = include_str!("error_codes.txt");
        let error =
            render_page_from(&texts.replace("\nE_CAPACITY |", "\n# E_CAPACITY |")).unwrap_err();
        assert!(error.contains("the fix for E_CAPACITY"), "{error}");
    }
}
