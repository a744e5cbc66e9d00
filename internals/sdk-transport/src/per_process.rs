//! State that a forked child process must not share with its parent.
//!
//! A child has none of its parent's threads. Inherited connections never answer, and a lock that was held across a request
//! is never released.

use std::{fmt, sync::OnceLock};

/// A value that each process creates on first use.
///
/// A child appends its entry to a linked list, which needs no lock that the parent could hold.
pub struct PerProcess<T> {
    process_id: u32,
    value: OnceLock<T>,
    child: OnceLock<Box<Self>>,
}

impl<T> PerProcess<T> {
    /// Starts with the value of the current process.
    pub fn new(value: T) -> Self {
        let entry = Self::default();
        entry.value.get_or_init(|| value);
        entry
    }

    /// Returns the value of the current process, which `create` makes if it has none yet.
    pub fn get_or_init(&self, create: impl FnOnce() -> T) -> &T {
        let process_id = std::process::id();
        let mut entry = self;
        while entry.process_id != process_id {
            entry = entry.child.get_or_init(Box::default);
        }
        entry.value.get_or_init(create)
    }

    /// Returns the value of the current process, which starts as the default.
    pub fn get(&self) -> &T
    where
        T: Default,
    {
        self.get_or_init(T::default)
    }
}

impl<T> Default for PerProcess<T> {
    fn default() -> Self {
        Self {
            process_id: std::process::id(),
            value: OnceLock::new(),
            child: OnceLock::new(),
        }
    }
}

impl<T> Drop for PerProcess<T> {
    /// Leaks an inherited value, because closing its connections would disturb the parent.
    fn drop(&mut self) {
        if self.process_id != std::process::id() {
            std::mem::forget(self.value.take());
        }
    }
}

impl<T> fmt::Debug for PerProcess<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PerProcess").finish_non_exhaustive()
    }
}
