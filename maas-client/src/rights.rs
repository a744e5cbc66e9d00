//! What the user of an API key may do, as far as MAAS reveals it without a change.
//!
//! Before 3.8, a local user is an administrator or is not. From 3.8 on, groups grant entitlements, which users cannot read.

use std::collections::BTreeMap;

use http::Method;
use sdk_transport::{Error, ErrorKind};

use crate::compatibility::Feature;
use crate::{Body, Client, Fields, Machine, User};

/// No machine has a system ID of this length.
const NO_SYSTEM_ID: &str = "none";
/// No tag has a dot in its name.
const NO_TAG_PATH: &str = "tags/palette-maas.permission-check/";

/// A right that not every MAAS user has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Right {
    /// To test machines, mark them fixed and change their disks.
    EditMachines,
    /// To change tags and DNS records.
    EditGlobalEntities,
}

impl Right {
    /// Returns the name of the entitlement that grants the right.
    #[must_use]
    pub const fn entitlement(self) -> &'static str {
        match self {
            Self::EditMachines => "can_edit_machines",
            Self::EditGlobalEntities => "can_edit_global_entities",
        }
    }
}

/// The rights of one user. Each is probed when it is first needed.
#[derive(Debug)]
#[non_exhaustive]
pub struct Rights {
    client: Client,
    user: User,
    has_entitlements: bool,
    /// The results of the probes, by resource pool. The key `None` is the whole region.
    probed: BTreeMap<Option<String>, bool>,
}

impl Rights {
    /// Reads the user and the version.
    ///
    /// # Errors
    /// The error of a request.
    pub async fn read(client: &Client) -> Result<Self, Error> {
        Self::of(client, client.whoami().await?).await
    }

    /// Like [`Self::read`], for a caller that has already read the user.
    ///
    /// # Errors
    /// The error of a request.
    pub async fn of(client: &Client, user: User) -> Result<Self, Error> {
        Ok(Self {
            has_entitlements: client.has_feature(Feature::Entitlements).await?,
            client: client.clone(),
            user,
            probed: BTreeMap::new(),
        })
    }

    /// Returns whether the user has a right in the whole region, or `None` if no GET request shows that.
    ///
    /// # Errors
    /// The error of a probe that MAAS has neither answered nor denied.
    pub async fn has(&mut self, right: Right) -> Result<Option<bool>, Error> {
        if !self.has_entitlements {
            // An external authorization service can grant rights to a user who is no administrator.
            return Ok(
                (self.user.is_local || self.user.is_superuser).then_some(self.user.is_superuser)
            );
        }
        match right {
            Right::EditMachines => self.probe(None).await,
            Right::EditGlobalEntities => Ok(None),
        }
    }

    /// Returns whether MAAS is certain to deny a right for a machine, or else for the whole region.
    ///
    /// # Errors
    /// The same errors as [`Self::has`].
    pub async fn lacks(&mut self, right: Right, machine: Option<&Machine>) -> Result<bool, Error> {
        if self.has_entitlements && right == Right::EditGlobalEntities {
            // The plans of an administrator need no POST request.
            return Ok(self.probe(None).await? == Some(false) && self.is_tag_update_denied().await?);
        }

        let lacks_globally = self.has(right).await? == Some(false);
        if lacks_globally && self.has_entitlements {
            return Ok(self.probe(machine).await? == Some(false));
        }
        Ok(lacks_globally)
    }

    /// Returns the error for a right that `subject` needs for these machines, if it is known to be missing.
    ///
    /// # Errors
    /// The same errors as [`Self::has`].
    pub async fn find_denial(
        &mut self,
        right: Right,
        subject: &str,
        machines: &[&Machine],
    ) -> Result<Option<Error>, Error> {
        if !self.lacks(right, None).await? {
            return Ok(None);
        }

        let user = self.user.username.clone();
        if !self.has_entitlements {
            let error = Error::new(
                ErrorKind::Forbidden,
                format!("{subject} requires a MAAS administrator"),
            );
            // Another user's API key could not manage this user's machines.
            return Ok(Some(
                error.with_hint(format!("make {user} an administrator in MAAS")),
            ));
        }

        let message = format!(
            "{subject} requires the MAAS entitlement `{}`",
            right.entitlement()
        );
        let denial = |message: String| {
            Error::new(ErrorKind::Forbidden, message)
                .with_hint(format!("grant the entitlement to a group of {user}"))
        };
        if right == Right::EditGlobalEntities {
            return Ok(Some(denial(message)));
        }

        for machine in machines {
            if self.lacks(right, Some(machine)).await? {
                let pool = resource_pool_name(machine);
                return Ok(Some(denial(format!(
                    "{message} for resource pool \"{pool}\""
                ))));
            }
        }
        Ok(None)
    }

    /// Adds no machines to a tag that cannot exist. MAAS checks the entitlement before it looks for the tag.
    async fn is_tag_update_denied(&self) -> Result<bool, Error> {
        let client = self.client.without_change_logs();
        let query = Fields::new().with("op", "update_nodes");
        let body = Some(Body::Form(Fields::new()));
        match Box::pin(client.call(Method::POST, NO_TAG_PATH, &query, body)).await {
            Err(error) if error.is_retryable() => Err(error),
            // A proxy that allows only reads does not name the entitlement.
            Err(error) => Ok(error
                .message()
                .contains(Right::EditGlobalEntities.entitlement())),
            Ok(_) => Ok(false),
        }
    }

    /// Requests power parameters, which requires `can_edit_machines`, once for each resource pool.
    async fn probe(&mut self, machine: Option<&Machine>) -> Result<Option<bool>, Error> {
        let scope = machine.map(resource_pool_name);
        if let Some(known) = self.probed.get(&scope) {
            return Ok(Some(*known));
        }

        let query = Fields::new().with("op", "power_parameters");
        let (path, query) = match machine {
            Some(machine) => (format!("machines/{}/", machine.system_id), query),
            None => ("machines/".to_owned(), query.with("id", NO_SYSTEM_ID)),
        };
        // The response for a machine has the credentials of its BMC, so only the status is used.
        let is_granted = match Box::pin(self.client.call(Method::GET, &path, &query, None)).await {
            Ok(_) => true,
            Err(error) if error.kind() == ErrorKind::Forbidden => false,
            Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
            Err(error) => return Err(error),
        };
        self.probed.insert(scope, is_granted);
        Ok(Some(is_granted))
    }
}

fn resource_pool_name(machine: &Machine) -> String {
    machine
        .pool
        .as_ref()
        .map(|pool| pool.name.clone())
        .unwrap_or_default()
}
