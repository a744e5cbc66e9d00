//! The former names of methods, which existing code may still call. They are hidden from the reference.

use crate::Client;

impl Client {
    #[doc(hidden)]
    pub fn cleaned(&self, text: &str) -> String {
        self.redact(text)
    }
}
