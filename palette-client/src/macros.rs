//! Macros: named values that cluster profiles can reference.

use sdk_transport::{
    Error,
    definition::{calls, model, options},
};

use crate::Project;

/// A macro: a named value that cluster profiles can reference. Mirrors `v1Macro`.
#[model(key = "name")]
pub struct Macro {
    /// The name of the macro.
    pub name: String,
    /// The value of the macro.
    #[sensitive]
    pub value: String,
}

/// A macro: a named value that cluster profiles can reference. Mirrors `v1Macro`.
#[options]
pub struct MacroOptions {
    /// The name of the macro.
    pub name: String,
    /// The value of the macro.
    #[sensitive]
    pub value: Option<String>,
}

/// Manages the macros of one project.
#[calls(project_macros(#[of(Project)] project_uid), noun = "project_macro")]
impl ProjectMacros {
    /// Lists all project macros.
    ///
    /// Calls `GET /v1/projects/{uid}/macros`.
    #[get("/v1/projects/{project_uid}/macros", tenant, answer = "macros")]
    pub async fn list(&self) -> Result<Vec<Macro>, Error>;

    /// Adds macros.
    ///
    /// Calls `POST /v1/projects/{uid}/macros`.
    #[post("/v1/projects/{project_uid}/macros", tenant)]
    pub async fn create(&self, macros: &[MacroOptions]) -> Result<(), Error>;

    /// Updates the given macros. Other macros are kept.
    ///
    /// Calls `PATCH /v1/projects/{uid}/macros`.
    #[patch("/v1/projects/{project_uid}/macros", tenant)]
    pub async fn update(&self, macros: &[MacroOptions]) -> Result<(), Error>;

    /// Replaces all macros with the given list.
    ///
    /// To keep a value, read it with [`ProjectMacros::list`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/projects/{uid}/macros`.
    #[replaces]
    #[put("/v1/projects/{project_uid}/macros", tenant)]
    pub async fn replace(&self, macros: &[MacroOptions]) -> Result<(), Error>;

    /// Removes macros.
    ///
    /// Calls `DELETE /v1/projects/{uid}/macros`.
    #[delete("/v1/projects/{project_uid}/macros", tenant, body = "")]
    pub async fn delete(&self, macros: &[MacroOptions]) -> Result<(), Error>;
}

/// Manages the macros of the tenant.
#[calls(tenant_macros(tenant_uid), noun = "tenant_macro")]
impl TenantMacros {
    /// Lists all tenant macros.
    ///
    /// Calls `GET /v1/tenants/{tenantUid}/macros`.
    #[get("/v1/tenants/{tenant_uid}/macros", tenant, answer = "macros")]
    pub async fn list(&self) -> Result<Vec<Macro>, Error>;

    /// Adds macros.
    ///
    /// Calls `POST /v1/tenants/{tenantUid}/macros`.
    #[post("/v1/tenants/{tenant_uid}/macros", tenant)]
    pub async fn create(&self, macros: &[MacroOptions]) -> Result<(), Error>;

    /// Updates the given macros. Other macros are kept.
    ///
    /// Calls `PATCH /v1/tenants/{tenantUid}/macros`.
    #[patch("/v1/tenants/{tenant_uid}/macros", tenant)]
    pub async fn update(&self, macros: &[MacroOptions]) -> Result<(), Error>;

    /// Replaces all macros with the given list.
    ///
    /// To keep a value, read it with [`TenantMacros::list`], and pass it back with your edits.
    ///
    /// Calls `PUT /v1/tenants/{tenantUid}/macros`.
    #[replaces]
    #[put("/v1/tenants/{tenant_uid}/macros", tenant)]
    pub async fn replace(&self, macros: &[MacroOptions]) -> Result<(), Error>;

    /// Removes macros.
    ///
    /// Calls `DELETE /v1/tenants/{tenantUid}/macros`.
    #[delete("/v1/tenants/{tenant_uid}/macros", tenant, body = "")]
    pub async fn delete(&self, macros: &[MacroOptions]) -> Result<(), Error>;
}
