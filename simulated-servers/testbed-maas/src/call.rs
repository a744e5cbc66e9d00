//! A parsed request for a handler: path segments, operation, query, form and authenticated user.

use super::form::Form;
use super::oauth::User;
use super::reply::Reply;

/// The last value of a parameter.
pub(crate) fn last_value<'a>(pairs: &'a [(String, String)], name: &str) -> Option<&'a str> {
    pairs
        .iter()
        .rev()
        .find(|(key, _)| key == name)
        .map(|(_, value)| value.as_str())
}

/// All values of a parameter.
pub(crate) fn all_values<'a>(pairs: &'a [(String, String)], name: &str) -> Vec<&'a str> {
    pairs
        .iter()
        .filter(|(key, _)| key == name)
        .map(|(_, value)| value.as_str())
        .collect()
}

/// A request that reached a handler.
#[derive(Clone, Debug)]
pub(crate) struct Call {
    /// The values of the path's placeholders, in order.
    pub(crate) arguments: Vec<String>,
    pub(crate) query: Vec<(String, String)>,
    pub(crate) form: Form,
    /// `None` only for endpoints that allow anonymous access.
    pub(crate) user: Option<User>,
}

impl Call {
    /// The first placeholder's value.
    pub(crate) fn path_id(&self) -> &str {
        self.arguments.first().map_or("", String::as_str)
    }

    /// The value of the placeholder at this index.
    pub(crate) fn path_argument(&self, place: usize) -> &str {
        self.arguments.get(place).map_or("", String::as_str)
    }

    /// Returns a required form field, or 400 if it is missing or empty.
    pub(crate) fn required_field(&self, name: &str) -> Result<&str, Reply> {
        let value = self.form.get(name).filter(|value| !value.is_empty());
        value.ok_or_else(|| Reply::error(400, &format!("No provided {name}!")))
    }

    /// Returns the authenticated user, or 401.
    pub(crate) fn user(&self) -> Result<&User, Reply> {
        self.user.as_ref().ok_or_else(Reply::login_needed)
    }

    /// Returns the authenticated user, or 403 if the user is not an admin.
    pub(crate) fn require_admin(&self) -> Result<&User, Reply> {
        self.user().and_then(|user| {
            if user.admin {
                Ok(user)
            } else {
                Err(Reply::admin_only())
            }
        })
    }

    /// Parses a boolean form field in any spelling that MAAS accepts.
    pub(crate) fn form_flag(&self, name: &str) -> Result<bool, Reply> {
        parse_flag(name, self.form.get(name))
    }

    /// Parses a boolean query parameter.
    pub(crate) fn query_flag(&self, name: &str) -> Result<bool, Reply> {
        parse_flag(name, last_value(&self.query, name))
    }
}

fn parse_flag(name: &str, text: Option<&str>) -> Result<bool, Reply> {
    let Some(text) = text else {
        return Ok(false);
    };
    match text.to_ascii_lowercase().as_str() {
        "true" | "t" | "yes" | "y" | "on" | "1" => Ok(true),
        "" | "false" | "f" | "no" | "n" | "off" | "0" => Ok(false),
        _ => Err(Reply::error(
            400,
            &format!("Invalid {name}: Value should be 'true' or 'false'"),
        )),
    }
}

/// Parses a checkbox value: any non-empty text except "false" is true, including "0".
pub(crate) fn parse_checkbox(text: &str) -> bool {
    !text.is_empty() && !text.eq_ignore_ascii_case("false")
}
