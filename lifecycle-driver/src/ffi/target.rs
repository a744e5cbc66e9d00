//! Resolves the argument of a call on an existing resource, or refuses it before any request.

use sdk_transport::Error;
use serde::Deserialize;
use serde_json::Value;

use super::argument::Argument;
use super::documents::{DocumentArg, default_kind};
use crate::ProfileSelector;
use crate::any::{AnyDocument, AnyDriver, DocumentKind};
use crate::pools::ServiceTargets;

/// A name, a document, a listed object or a result.
#[derive(Deserialize)]
#[serde(untagged)]
pub(super) enum Target {
    Name(String),
    Object(DocumentArg),
}

/// The name of a resource, with the driver that finds the right resource by that name.
pub(super) struct Resolved {
    pub(super) name: String,
    pub(super) driver: AnyDriver,
}

impl Target {
    fn classify(&self) -> Result<Argument, Error> {
        let argument = match self {
            Self::Name(name) => Argument {
                name: name.clone(),
                ..Argument::default()
            },
            Self::Object(object) => object.classify()?,
        };
        if argument.name.is_empty() {
            return Err(Error::invalid_input(
                "expected a name, or a document that has a `name`",
            ));
        }
        Ok(argument)
    }

    /// Returns the kind for a call that supports several.
    pub(super) fn kind(&self, driver: &AnyDriver) -> Result<DocumentKind, Error> {
        Ok(self.classify()?.kind_or(default_kind(driver)))
    }

    /// Returns the document, if the target is one.
    pub(super) fn document(&self, kind: DocumentKind) -> Result<Option<AnyDocument>, Error> {
        match self {
            Self::Object(object) if self.classify()?.is_document => {
                object.parse_as_kind(kind).map(Some)
            }
            _ => Ok(None),
        }
    }

    /// Resolves a cluster for a cluster driver, and machine pools for a pool driver.
    pub(super) fn resolve(&self, driver: &AnyDriver) -> Result<Resolved, Error> {
        self.resolve_as(default_kind(driver), driver)
    }

    pub(super) fn resolve_as(
        &self,
        kind: DocumentKind,
        driver: &AnyDriver,
    ) -> Result<Resolved, Error> {
        let argument = self.classify()?;
        if let Some(subject) = argument.subject {
            subject.check_managed_by(driver.back_end(), &argument.name)?;
        }
        argument.check_kind(kind)?;

        let project = match self {
            Self::Object(object) if argument.is_document => object.fields["project"].as_str(),
            _ => None,
        };
        let mut driver = driver.clone().in_project(project);
        if kind == DocumentKind::Gateway && self.has_field("palette") {
            driver = driver.for_document(self.document(kind)?.as_ref())?;
        }
        if let AnyDriver::Clusters(palette) = &mut driver {
            palette.context.listed_uid = argument.uid;
        }
        Ok(Resolved {
            name: argument.name,
            driver,
        })
    }

    /// An empty list counts as absent.
    pub(super) fn has_field(&self, name: &str) -> bool {
        let is_absent =
            |value: &Value| value.is_null() || value.as_array().is_some_and(Vec::is_empty);
        matches!(self, Self::Object(object) if !is_absent(&object.fields[name]))
    }

    /// Returns the document of machine pools, which has their ready checks and their kubeconfig.
    pub(super) fn pools_document(&self, driver: &AnyDriver) -> Result<Option<AnyDocument>, Error> {
        match default_kind(driver) {
            kind @ DocumentKind::Pools => self.document(kind),
            _ => Ok(None),
        }
    }

    pub(super) fn profile(&self) -> Result<ProfileSelector, Error> {
        let argument = self.classify()?;
        Ok(match self {
            Self::Object(object) if argument.subject.is_some() || !argument.is_document => {
                (&object.parse_as_kind(DocumentKind::Profile)?.profile()?).into()
            }
            _ => argument.name.as_str().into(),
        })
    }

    pub(super) fn machines(&self, driver: &AnyDriver) -> Result<ServiceTargets, Error> {
        let Resolved { name, driver } = self.resolve(driver)?;
        driver.servers(&name, self.pools_document(&driver)?.as_ref())
    }
}
