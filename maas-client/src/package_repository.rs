//! APT package repositories.

use sdk_transport::{
    Error, List, Patch,
    definition::{calls, model, options},
};

use crate::form::CommaList;

/// An APT repository that deployed machines install packages from.
#[model(key = "id")]
pub struct PackageRepository {
    /// The ID of the package repository.
    pub id: i64,
    /// The name of the package repository.
    pub name: String,
    /// The URL of the repository.
    #[sensitive]
    pub url: String,
    /// The distributions (releases) to use. Empty means the machine's own release.
    pub distributions: Vec<String>,
    /// The pockets to disable, such as `updates`. Ubuntu archives only.
    pub disabled_pockets: Vec<String>,
    /// The components to disable, such as `multiverse`. Ubuntu archives only.
    pub disabled_components: Vec<String>,
    /// Whether source packages (`deb-src`) are disabled.
    pub disable_sources: bool,
    /// The components to enable. Does not apply to Ubuntu archives.
    pub components: Vec<String>,
    /// The architectures that the repository supports.
    pub arches: Vec<String>,
    /// The GPG public key that verifies the repository.
    pub key: String,
    /// Whether the package repository is enabled.
    pub enabled: bool,
    /// The API path of the package repository.
    pub resource_uri: String,
}

/// Optional settings for a new package repository.
#[options]
pub struct CreatePackageRepository {
    /// The distributions (releases) to use. Default: the machine's own release.
    pub distributions: Option<CommaList>,
    /// The pockets to disable, such as `updates`.
    pub disabled_pockets: Option<CommaList>,
    /// The components to disable, such as `multiverse`.
    pub disabled_components: Option<CommaList>,
    /// Whether source packages (`deb-src`) are disabled.
    pub disable_sources: Option<bool>,
    /// The components to enable, such as `main`.
    pub components: Option<CommaList>,
    /// The architectures that the repository supports.
    pub arches: Option<CommaList>,
    /// The GPG public key that verifies the repository.
    pub key: Option<String>,
    /// Whether the package repository is enabled. Default: true.
    pub enabled: Option<bool>,
}

/// The fields to update on a package repository.
#[options]
pub struct UpdatePackageRepository {
    /// The new name of the package repository.
    pub name: Option<String>,
    /// The URL of the repository.
    #[sensitive]
    pub url: Option<String>,
    /// The distributions (releases) to use from the repository.
    pub distributions: Patch<CommaList>,
    /// The pockets to disable, such as `updates`.
    pub disabled_pockets: Patch<CommaList>,
    /// The components to disable, such as `multiverse`.
    pub disabled_components: Patch<CommaList>,
    /// Whether source packages (`deb-src`) are disabled.
    pub disable_sources: Option<bool>,
    /// The components to enable, such as `main`.
    pub components: Patch<CommaList>,
    /// The architectures that the repository supports.
    pub arches: Patch<CommaList>,
    /// The GPG public key that verifies the repository.
    pub key: Patch<String>,
    /// Whether the package repository is enabled.
    pub enabled: Option<bool>,
}

/// Manages the APT repositories that machines install packages from.
#[calls(package_repositories, noun = "package_repository")]
impl PackageRepositories {
    /// Lists all package repositories.
    #[get("package-repositories/")]
    pub async fn list(&self) -> Result<List<PackageRepository>, Error>;

    /// Gets a package repository.
    #[get("package-repositories/{repository}/")]
    pub async fn get(
        &self,
        #[of(PackageRepository)] repository: i64,
    ) -> Result<PackageRepository, Error>;

    /// Adds a package repository.
    #[post("package-repositories/", administrator)]
    pub async fn create(
        &self,
        name: &str,
        url: &str,
        options: &CreatePackageRepository,
    ) -> Result<PackageRepository, Error>;

    /// Updates a package repository.
    #[put("package-repositories/{repository}/", administrator)]
    pub async fn update(
        &self,
        #[of(PackageRepository)] repository: i64,
        options: &UpdatePackageRepository,
    ) -> Result<PackageRepository, Error>;

    /// Deletes a package repository. Returns whether it existed.
    #[delete("package-repositories/{repository}/", administrator)]
    pub async fn delete(&self, #[of(PackageRepository)] repository: i64) -> Result<bool, Error>;
}
