//! The table of guesses names only calls and options that exist, and guesses that do not.

use palette_client::guesses::{GUESSES, Subject, render_advice};
use palette_client::{CALLS, Client};
use sdk_transport::Suggestion;
use sdk_transport::definition::method_hints::{is_disruptive_name, noun_of_class};
use sdk_transport::definition::{Definition, Type};

fn all_calls() -> impl Iterator<Item = (&'static str, &'static Definition)> {
    let calls = CALLS.iter().flat_map(|block| {
        block
            .calls
            .iter()
            .map(|entry| (block.class, &entry.definition))
    });
    calls.filter(|(_, call)| call.public)
}

fn has_option(call: &Definition, name: &str) -> bool {
    let nested = call
        .fields()
        .flat_map(|field| match field.kind.required().0 {
            Type::List(Type::Record(record)) => record().fields,
            _ => &[],
        });
    call.fields().chain(nested).any(|field| field.name == name)
}

#[test]
fn advice_names_current_calls_and_options() {
    for (subject, _, advice) in GUESSES {
        for suggestion in render_advice(advice).suggestions() {
            let exists = match (suggestion, subject) {
                (
                    Suggestion::Call {
                        resource: Some(resource),
                        method,
                    },
                    _,
                ) if resource != "driver" => {
                    let accessor = resource.trim_end_matches("(…)");
                    let block = CALLS
                        .iter()
                        .find(|block| block.accessor == Some(accessor))
                        .unwrap();
                    all_calls()
                        .any(|(class, call)| class == block.class && call.function == *method)
                        && block.keys.is_empty() == (accessor == resource)
                }
                (Suggestion::Option(name), Subject::Option(operations))
                    if !operations[0].starts_with("driver") =>
                {
                    all_calls()
                        .any(|(_, call)| operations.contains(&call.name) && has_option(call, name))
                }
                // The bindings test the advice about drivers.
                _ => true,
            };
            assert!(exists, "{suggestion:?} in {advice}");
        }
    }
}

#[test]
fn no_guess_is_a_valid_option_and_each_subject_exists() {
    for (subject, names, _) in GUESSES {
        match subject {
            Subject::Option(operations) => {
                for operation in operations.iter().filter(|name| !name.starts_with("driver")) {
                    let mut calls = all_calls()
                        .filter(|(_, call)| call.name == *operation)
                        .peekable();
                    assert!(calls.peek().is_some(), "{operation}");
                    for field in calls.flat_map(|(_, call)| call.fields()) {
                        assert!(
                            names.split(' ').all(|name| name != field.name),
                            "{operation} has {}",
                            field.name
                        );
                    }
                }
            }
            Subject::Member("client" | "driver" | "NodePool") => {}
            Subject::Member(noun) => assert!(
                all_calls().any(|(class, _)| noun_of_class::<Client>(class) == Some(noun)),
                "{noun}"
            ),
        }
    }
}

#[test]
fn spelling_never_suggests_a_deleting_or_guarded_call() {
    let guarded = include_str!("../../../../command-line/clippy.toml").lines();
    let guarded = guarded.filter_map(|line| line.trim().strip_prefix('"')?.strip_suffix("\","));
    let guarded = guarded
        .filter(|path| path.starts_with("maas_client::") || path.starts_with("palette_client::"));
    let deleting = all_calls().filter(|(_, call)| {
        call.operation
            .as_ref()
            .is_some_and(|it| it.method == "DELETE")
    });

    let names = guarded
        .filter_map(|path| path.rsplit("::").next())
        .chain(deleting.map(|(_, call)| call.function));
    let (disruptive, harmless): (Vec<_>, Vec<_>) = names.partition(|name| is_disruptive_name(name));
    assert_eq!(harmless, [""; 0]);
    assert!(disruptive.len() > 100);
}
