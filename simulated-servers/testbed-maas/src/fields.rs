//! Validates form fields and collects the errors by field name.

use serde_json::{Map, Value, json};

use super::form::Form;
use super::reply::Reply;
use super::storage::size;

/// A form and the validation errors found so far.
pub(crate) struct FormValidator<'a> {
    pub(crate) form: &'a Form,
    errors: Map<String, Value>,
}

impl<'a> FormValidator<'a> {
    pub(crate) fn new(form: &'a Form) -> Result<Self, Reply> {
        form.check_content_type()?;
        Ok(Self {
            form,
            errors: Map::new(),
        })
    }

    /// Adds a message to a field; `__all__` is the form as a whole.
    pub(crate) fn reject(&mut self, field: &str, message: impl Into<String>) {
        let messages = self.errors.entry(field).or_insert_with(|| json!([]));
        if let Value::Array(messages) = messages {
            messages.push(message.into().into());
        }
    }

    pub(crate) fn has_errors(&self) -> bool {
        !self.errors.is_empty()
    }

    /// Whether this field has a validation error.
    pub(crate) fn has_field_error(&self, field: &str) -> bool {
        self.errors.contains_key(field)
    }

    /// Returns the trimmed value, or `None` if it is missing or empty.
    pub(crate) fn trimmed_text(&self, field: &str) -> Option<&'a str> {
        self.form
            .get(field)
            .map(str::trim)
            .filter(|text| !text.is_empty())
    }

    /// Returns the value, and records an error if it is missing.
    pub(crate) fn required_text(&mut self, field: &str) -> Option<&'a str> {
        let text = self.trimmed_text(field);
        if text.is_none() {
            self.reject(field, "This field is required.");
        }
        text
    }

    /// Records an invalid choice. Only the first invalid value of a field is reported.
    pub(crate) fn reject_invalid_choice(&mut self, field: &str, value: &str) {
        if self.has_field_error(field) {
            return;
        }
        self.reject(
            field,
            format!("Select a valid choice. {value} is not one of the available choices."),
        );
    }

    /// Reads an optional field whose value must be in `known`.
    pub(crate) fn read_choice(
        &mut self,
        field: &str,
        known: &[&'static str],
    ) -> Option<&'static str> {
        let value = self.trimmed_text(field)?;
        let found = known.iter().find(|known| **known == value).copied();
        if found.is_none() {
            self.reject_invalid_choice(field, value);
        }
        found
    }

    /// Reads an optional text field and checks its maximum length.
    pub(crate) fn text_with_max_length(&mut self, field: &str, most: usize) -> Option<&'a str> {
        let text = self.trimmed_text(field)?;
        let length = text.chars().count();
        if length > most {
            let message =
                format!("Ensure this value has at most {most} characters (it has {length}).");
            self.reject(field, message);
        }
        Some(text)
    }

    /// Reads an optional version 4 UUID, with or without dashes.
    pub(crate) fn read_uuid(&mut self, field: &str) -> Option<String> {
        let text = self.trimmed_text(field)?;
        let length = text.chars().count();
        for (is_invalid, bound) in [(length < 32, "least 32"), (length > 36, "most 36")] {
            if is_invalid {
                let message =
                    format!("Ensure this value has at {bound} characters (it has {length}).");
                self.reject(field, message);
            }
        }
        let digits = text.replace('-', "");
        let is_uuid = digits.len() == 32
            && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
            && digits.as_bytes()[12] == b'4'
            && b"89abAB".contains(&digits.as_bytes()[16]);
        if !is_uuid {
            self.reject(field, "Enter a valid value.");
        }
        is_uuid.then(|| text.to_owned())
    }

    /// Reads an optional size in bytes, and checks that it is between `least` and `most`.
    pub(crate) fn read_byte_size(&mut self, field: &str, least: u64, most: u64) -> Option<u64> {
        let text = self.trimmed_text(field)?;
        let is_negative = text
            .strip_prefix('-')
            .is_some_and(|text| size::parse(text).is_some());
        let message = match size::parse(text) {
            None if is_negative => {
                format!("Ensure this value is greater than or equal to {least}.")
            }
            None => "Enter a valid value.".to_owned(),
            Some(size) if size < least => {
                format!("Ensure this value is greater than or equal to {least}.")
            }
            Some(size) if size > most => {
                format!("Ensure this value is less than or equal to {most}.")
            }
            Some(size) => return Some(size),
        };
        self.reject(field, message);
        None
    }

    /// Ends validation, and fails with the collected errors if there are any.
    pub(crate) fn finish(self) -> Result<(), Reply> {
        if self.errors.is_empty() {
            Ok(())
        } else {
            Err(Reply::form_errors(&Value::Object(self.errors)))
        }
    }
}
