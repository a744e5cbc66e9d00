//! Generates database-style IDs. Each object type has its own sequence, and IDs are never reused.

use std::collections::HashMap;

/// The ID sequences of all object types, and the generator of random identifiers.
#[derive(Clone, Debug)]
pub(crate) struct Sequences {
    last: HashMap<&'static str, u64>,
    rng: fastrand::Rng,
}

impl Sequences {
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            last: HashMap::new(),
            rng: fastrand::Rng::with_seed(seed),
        }
    }

    /// Returns sequences whose values these reach only after a million IDs, or never.
    pub(crate) fn far_ahead(&self) -> Self {
        let last = self.last.iter();
        Self {
            last: last.map(|(noun, last)| (*noun, last + 1_000_000)).collect(),
            rng: self.rng.clone().fork(),
        }
    }

    /// Makes a sequence continue after this number.
    pub(crate) fn continue_after(&mut self, noun: &'static str, number: u64) {
        let last = self.last.entry(noun).or_insert(0);
        *last = number.max(*last);
    }

    /// Returns the next ID in a sequence.
    pub(crate) fn next(&mut self, noun: &'static str) -> u64 {
        let last = self.last.entry(noun).or_insert(0);
        *last += 1;
        *last
    }

    /// A random UUID of version 4.
    pub(crate) fn uuid(&mut self) -> String {
        let number =
            self.rng.u128(..) & !(0xf000 << 64) & !(0xc000 << 48) | (0x4000 << 64) | (0x8000 << 48);
        let hex = format!("{number:032x}");
        [
            &hex[..8],
            &hex[8..12],
            &hex[12..16],
            &hex[16..20],
            &hex[20..],
        ]
        .join("-")
    }

    /// A random MAC address of this manufacturer.
    pub(crate) fn random_mac(&mut self, manufacturer: &str) -> String {
        let [a, b, c, _] = self.rng.u32(..).to_be_bytes();
        format!("{manufacturer}:{a:02x}:{b:02x}:{c:02x}")
    }

    /// Generates a random string from these characters.
    pub(crate) fn random_string(&mut self, letters: &[u8], length: usize) -> String {
        (0..length)
            .map(|_| char::from(letters[self.rng.usize(..letters.len())]))
            .collect()
    }
}
