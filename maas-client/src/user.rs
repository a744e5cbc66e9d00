//! MAAS user accounts.

use sdk_transport::{
    Error, ErrorKind, List, Secret,
    definition::{Problem, calls, model, options},
};
use serde_json::{Map, Value};

use crate::Client;
use crate::compatibility::Feature;

/// A MAAS user account.
#[model(key = "username")]
pub struct User {
    /// The user's unique login name.
    pub username: String,
    /// The user's email address.
    pub email: String,
    /// Whether the user is an administrator.
    pub is_superuser: bool,
    /// Whether this is a local MAAS account rather than one from an external identity provider.
    pub is_local: bool,
    /// The API path of the user.
    pub resource_uri: String,
}

impl User {
    /// Returns whether this is a local account without the administrator flag. In MAAS 3.8 and newer, the groups of such
    /// a user can still grant any permission.
    #[must_use]
    pub fn is_no_administrator(&self) -> bool {
        self.is_local && !self.is_superuser
    }
}

impl Client {
    /// Returns whether MAAS is certain to refuse this user an administrator's action. Otherwise, MAAS must decide.
    #[doc(hidden)]
    pub async fn refuses_admin_actions(&self, user: &User) -> bool {
        user.is_no_administrator()
            && !self
                .has_feature(Feature::Entitlements)
                .await
                .unwrap_or(false)
    }
}

/// Optional settings for a new user.
#[options(finish = encode_superuser_as_number)]
pub struct CreateUser {
    /// Whether the user is an administrator.
    pub is_superuser: bool,
}

/// Sends `is_superuser` as 0 or 1. This is the only endpoint that requires numeric booleans.
fn encode_superuser_as_number(
    _: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    if let Some(flag) = body.get_mut("is_superuser") {
        *flag = u8::from(*flag == true).into();
    }
    Ok(())
}

/// Manages MAAS user accounts.
#[calls(users, noun = "user")]
impl Users {
    /// Lists all users.
    #[get("users/")]
    pub async fn list(&self) -> Result<List<User>, Error>;

    /// Gets a user by username.
    #[get("users/{username}/")]
    pub async fn get(&self, #[of(User)] username: &str) -> Result<User, Error>;

    /// Creates a user.
    ///
    /// # Errors
    /// [`AlreadyExists`](ErrorKind::AlreadyExists) if the username is in use. [`Forbidden`](ErrorKind::Forbidden) if
    /// you are not an admin.
    pub async fn create(
        &self,
        username: &str,
        email: &str,
        password: &Secret,
        options: &CreateUser,
    ) -> Result<User, Error> {
        // MAAS reports a duplicate username as a transient conflict, which would be retried pointlessly.
        if self.get(username).await.is_ok() {
            let message = format!("user \"{username}\" already exists");
            return Err(Error::new(ErrorKind::AlreadyExists, message).with_operation("user.create"));
        }
        self.add(username, email, password, options).await
    }

    #[post("users/", administrator, called = "create")]
    async fn add(
        &self,
        username: &str,
        email: &str,
        password: &Secret,
        options: &CreateUser,
    ) -> Result<User, Error>;

    /// Deletes a user. Succeeds even if the user does not exist. Set `transfer_resources_to` to transfer the user's
    /// resources to another user.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if the user still owns machines or other resources, or if you try
    /// to delete yourself.
    #[delete("users/{username}/", administrator)]
    pub async fn delete(
        &self,
        #[of(User)] username: &str,
        #[of(User)] transfer_resources_to: Option<&str>,
    ) -> Result<(), Error>;
}

#[calls(noun = "user")]
impl Client {
    /// Gets the user that the API key belongs to.
    ///
    /// # Errors
    /// [`Unauthorized`](crate::ErrorKind::Unauthorized) if MAAS rejects the API key.
    #[get("users/", op = "whoami")]
    pub async fn whoami(&self) -> Result<User, Error>;
}
