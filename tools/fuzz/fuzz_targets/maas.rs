//! Fuzzes MAAS response parsing. The first two bytes select the call, the third selects the status, and the rest is the
//! body.
#![no_main]

#[path = "../../../maas-client/tests/it/any_answer.rs"]
mod any_answer;

libfuzzer_sys::fuzz_target!(|data: &[u8]| {
    if let [high, low, refused, body @ ..] = data {
        let status = if refused % 2 == 0 { 200 } else { 400 };
        any_answer::receive(
            usize::from(u16::from_be_bytes([*high, *low])),
            status,
            body.to_vec(),
        );
    }
});
