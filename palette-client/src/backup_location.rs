//! Backup locations: the object stores that hold backups.

use sdk_transport::{
    Error, List,
    definition::{calls, model, open_enum, options},
};

use crate::{AwsAccount, AwsCredentials, Metadata, Reference};

/// The storage provider of a backup location. Mirrors `v1LocationType`.
#[open_enum]
pub enum StorageKind {
    /// AWS S3 or an S3-compatible store.
    S3 = "s3",
    /// Google Cloud Storage.
    Gcp = "gcp",
    /// A MinIO object store.
    Minio = "minio",
}

/// A summary of a backup location, as returned by list calls. Mirrors `v1UserAssetsLocation`.
#[model(key = "metadata/uid")]
pub struct BackupLocation {
    /// The backup location's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the backup location.
    pub spec: BackupLocationSpec,
}

/// The provider and default flag of a backup location. Mirrors `v1UserAssetsLocationSpec`.
#[model]
pub struct BackupLocationSpec {
    /// Whether this is the default backup location.
    pub is_default: bool,
    /// The storage provider: S3, Google Cloud Storage or MinIO.
    pub storage: Option<StorageKind>,
    /// The type of the backup location, as a free-form string.
    #[wire("type")]
    pub kind: String,
}

/// A backup location in an S3 or MinIO bucket. Mirrors `v1UserAssetsLocationS3`.
#[model]
pub struct BucketLocation {
    /// The backup location's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The bucket settings of the backup location.
    pub spec: BucketLocationSpec,
}

/// The settings of a backup location in an S3 or MinIO bucket. Mirrors `v1UserAssetsLocationS3Spec`.
#[model]
pub struct BucketLocationSpec {
    /// The bucket and its connection settings.
    #[wire("config")]
    pub bucket: Option<Bucket>,
    /// Whether this is the default backup location.
    pub is_default: bool,
    /// The type of the backup location, as a free-form string.
    #[wire("type")]
    pub kind: String,
}

/// An AWS S3 or S3-compatible bucket. Mirrors `v1S3StorageConfig`.
#[model]
pub struct Bucket {
    /// The name of the bucket that stores the backups.
    #[wire("bucketName")]
    pub name: String,
    /// The PEM-encoded CA certificate of the object store.
    pub ca_cert: String,
    /// The AWS credentials for accessing the bucket.
    pub credentials: Option<AwsAccount>,
    /// The AWS region of the bucket.
    pub region: String,
    /// Whether to use path-style S3 URLs, which put the bucket name in the path.
    pub s3_force_path_style: bool,
    /// The endpoint URL of an S3-compatible store. Not needed for AWS.
    pub s3_url: String,
    /// Whether to back up volumes file by file with restic.
    pub use_restic: bool,
}

/// The desired configuration of a backup location in an S3 or MinIO bucket. Mirrors `v1UserAssetsLocationS3`.
#[options]
pub struct BucketLocationOptions {
    /// The name of the backup location.
    #[wire("metadata/name")]
    pub name: String,
    /// The name of the bucket that stores the backups.
    #[wire("spec/config/bucketName")]
    pub bucket: String,
    /// The PEM-encoded CA certificate of the object store.
    #[wire("spec/config/caCert")]
    pub ca_cert: Option<String>,
    /// The AWS credentials for accessing the bucket.
    #[wire("spec/config/credentials")]
    pub credentials: AwsCredentials,
    /// The AWS region of the bucket.
    #[wire("spec/config/region")]
    pub region: String,
    /// Whether to use path-style S3 URLs, which put the bucket name in the path.
    #[wire("spec/config/s3ForcePathStyle")]
    pub s3_force_path_style: Option<bool>,
    /// The endpoint URL of an S3-compatible store. Not needed for AWS.
    #[wire("spec/config/s3Url")]
    pub s3_url: Option<String>,
    /// Whether to back up volumes file by file with restic.
    #[wire("spec/config/useRestic")]
    pub use_restic: Option<bool>,
    /// Whether this is the default backup location.
    #[wire("spec/isDefault")]
    pub is_default: Option<bool>,
    /// The type of the backup location, as a free-form string.
    #[wire("spec/type")]
    pub kind: Option<String>,
}

/// An AWS S3 bucket and the credentials to validate against it. Mirrors `v1AwsS3BucketCredentials`.
#[options]
pub struct BucketCheckOptions {
    /// The name of the bucket to check.
    pub bucket: String,
    /// The AWS credentials for accessing the bucket.
    pub credentials: AwsCredentials,
    /// The folder to check in the bucket.
    pub folder: Option<String>,
    /// The AWS region of the bucket.
    pub region: String,
}

/// Filter and sort options for listing backup locations.
#[options(filter)]
pub struct BackupLocationFilter {
    /// A Palette filter expression, such as `metadata.name=lab`. Join conditions with `AND` or `OR`, without spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.name=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
}

/// Manages backup locations, the object stores that hold backups.
#[calls(backup_locations, noun = "backup_location")]
impl BackupLocations {
    /// Lists all backup locations.
    ///
    /// Calls `GET /v1/users/assets/locations`.
    #[get("/v1/users/assets/locations")]
    pub async fn list(&self, filter: &BackupLocationFilter) -> Result<List<BackupLocation>, Error>;

    /// Gets an AWS S3 backup location.
    ///
    /// Calls `GET /v1/users/assets/locations/s3/{uid}`.
    #[get("/v1/users/assets/locations/s3/{uid}")]
    pub async fn s3(&self, #[of(BackupLocation)] uid: &str) -> Result<BucketLocation, Error>;

    /// Gets a MinIO backup location.
    ///
    /// Calls `GET /v1/users/assets/locations/minio/{uid}`.
    #[get("/v1/users/assets/locations/minio/{uid}")]
    pub async fn minio(&self, #[of(BackupLocation)] uid: &str) -> Result<BucketLocation, Error>;

    /// Creates an AWS S3 backup location and returns its UID.
    ///
    /// Calls `POST /v1/users/assets/locations/s3`.
    #[post("/v1/users/assets/locations/s3", answer = "uid")]
    pub async fn create_s3(&self, options: &BucketLocationOptions) -> Result<String, Error>;

    /// Checks whether Palette can write to an AWS S3 bucket.
    ///
    /// Calls `POST /v1/clouds/aws/s3/validate`.
    #[post("/v1/clouds/aws/s3/validate", reading)]
    pub async fn validate_s3(&self, options: &BucketCheckOptions) -> Result<(), Error>;

    /// Creates a MinIO backup location and returns its UID.
    ///
    /// Calls `POST /v1/users/assets/locations/minio`.
    #[post("/v1/users/assets/locations/minio", answer = "uid")]
    pub async fn create_minio(&self, options: &BucketLocationOptions) -> Result<String, Error>;

    /// Updates the settings of an AWS S3 backup location.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/users/assets/locations/s3/{uid}`.
    #[put("/v1/users/assets/locations/s3/{uid}")]
    pub async fn update_s3(
        &self,
        #[of(BackupLocation)] uid: &str,
        options: &BucketLocationOptions,
    ) -> Result<(), Error>;

    /// Updates the settings of a MinIO backup location.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/users/assets/locations/minio/{uid}`.
    #[put("/v1/users/assets/locations/minio/{uid}")]
    pub async fn update_minio(
        &self,
        #[of(BackupLocation)] uid: &str,
        options: &BucketLocationOptions,
    ) -> Result<(), Error>;

    /// Sets the default backup location.
    ///
    /// Calls `PATCH /v1/users/assets/locations/{type}/{uid}/default`.
    #[patch("/v1/users/assets/locations/{kind}/{uid}/default")]
    pub async fn set_default(
        &self,
        kind: StorageKind,
        #[of(BackupLocation)] uid: &str,
    ) -> Result<(), Error>;

    /// Deletes a backup location of any type. The backups stored in it are kept.
    ///
    /// Calls `DELETE /v1/users/assets/locations/{uid}`.
    #[delete("/v1/users/assets/locations/{uid}")]
    pub async fn delete(&self, #[of(BackupLocation)] uid: &str) -> Result<(), Error>;

    /// Lists the clusters that use a backup location.
    ///
    /// Calls `GET /v1/spectroclusters/features/backup/locations/{uid}`.
    #[get(
        "/v1/spectroclusters/features/backup/locations/{uid}",
        answer = "clusters"
    )]
    pub async fn clusters(&self, #[of(BackupLocation)] uid: &str) -> Result<Vec<Reference>, Error>;
}
