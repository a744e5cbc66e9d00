//! Fuzzes the engine's JSON input: a `World` and a `Request`, separated by the first zero byte.
#![no_main]

#[path = "../../../lifecycle-core/tests/it/json_entry.rs"]
mod json_entry;

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    let at = data.iter().position(|b| *b == 0).unwrap_or(data.len());
    let (world, request) = data.split_at(at);
    json_entry::call_all_entry_points(world, request.get(1..).unwrap_or_default());
});
