//! The tenant's password policy.

use jiff::Timestamp;
use sdk_transport::{
    Error,
    definition::{Problem, calls, model, options},
};
use serde_json::{Map, Value};

use crate::TenantSettings;

/// The complexity and expiry rules for user passwords. Mirrors `v1TenantPasswordPolicyEntity`.
#[model]
pub struct PasswordPolicy {
    /// The number of days after which a password expires.
    #[wire("expiryDurationInDays")]
    pub expiry_days: i64,
    /// The number of days before expiry at which the user gets the first reminder.
    #[wire("firstReminderInDays")]
    pub reminder_days: i64,
    /// Whether `regex` is used instead of the length and character rules.
    pub is_regex: bool,
    /// The regular expression that passwords must match.
    pub regex: String,
    /// Minimum password length.
    pub min_length: i64,
    /// Maximum password length.
    pub max_length: i64,
    /// Minimum number of uppercase letters in a password.
    #[wire("minNumOfBlockLetters")]
    pub min_uppercase: i64,
    /// Minimum number of lowercase letters in a password.
    #[wire("minNumOfSmallLetters")]
    pub min_lowercase: i64,
    /// Minimum number of digits in a password.
    #[wire("minNumOfDigits")]
    pub min_digits: i64,
    /// Minimum number of special characters in a password.
    #[wire("minNumOfSpecialCharacters")]
    pub min_special: i64,
    /// When the password policy was created.
    pub creation_timestamp: Option<Timestamp>,
    /// When the password policy was last modified.
    pub update_timestamp: Option<Timestamp>,
}

/// The desired password policy. Set either a regular expression or the length and character rules. Mirrors
/// `v1TenantPasswordPolicyEntity`.
#[options(finish = set_is_regex)]
pub struct PasswordPolicyOptions {
    /// The number of days after which a password expires.
    #[wire("expiryDurationInDays")]
    pub expiry_days: Option<u32>,
    /// The number of days before expiry at which the user gets the first reminder.
    #[wire("firstReminderInDays")]
    pub reminder_days: Option<u32>,
    /// A regular expression that passwords must match. If set, the length and character rules do not apply.
    pub regex: Option<String>,
    /// Minimum password length.
    #[wire("minLength")]
    pub min_length: Option<u32>,
    /// Maximum password length.
    #[wire("maxLength")]
    pub max_length: Option<u32>,
    /// Minimum number of uppercase letters in a password.
    #[wire("minNumOfBlockLetters")]
    pub min_uppercase: Option<u32>,
    /// Minimum number of lowercase letters in a password.
    #[wire("minNumOfSmallLetters")]
    pub min_lowercase: Option<u32>,
    /// Minimum number of digits in a password.
    #[wire("minNumOfDigits")]
    pub min_digits: Option<u32>,
    /// Minimum number of special characters in a password.
    #[wire("minNumOfSpecialCharacters")]
    pub min_special: Option<u32>,
}

/// Palette requires a flag that selects between the regular expression and the numeric rules.
fn set_is_regex(_: &Map<String, Value>, body: &mut Map<String, Value>) -> Result<(), Problem> {
    let is_regex = body.get("regex").is_some_and(|regex| regex != "");
    body.insert("isRegex".to_owned(), is_regex.into());
    Ok(())
}

#[calls(noun = "tenant", part = "password_policy")]
impl TenantSettings {
    /// Gets the tenant's password policy.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/password/policy`.
    #[get("/v1/tenants/{tenant_uid}/password/policy", tenant)]
    pub async fn password_policy(&self) -> Result<PasswordPolicy, Error>;

    /// Updates the password policy.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `POST /v1/tenants/{tenantUid}/password/policy`.
    #[post("/v1/tenants/{tenant_uid}/password/policy", tenant, idempotent)]
    pub async fn set_password_policy(&self, options: &PasswordPolicyOptions) -> Result<(), Error>;
}
