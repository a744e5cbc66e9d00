//! Per-user file storage in MAAS.

use bytes::Bytes;
use sdk_transport::{
    Error, List,
    definition::{calls, model},
};

use crate::UserData;

/// A file that a user has stored in MAAS. Each user has a separate set of files.
#[model(key = "filename")]
pub struct File {
    /// The file name. May contain slashes.
    pub filename: String,
    /// A URI from which anyone can download the file without an API key.
    #[sensitive]
    pub anon_resource_uri: String,
    /// The file content, base64-encoded. Not included in list results.
    #[sensitive]
    pub content: Option<String>,
    /// The API path of the file.
    pub resource_uri: String,
}

/// Manages the files that the current user has stored in MAAS.
#[calls(files, noun = "file")]
impl Files {
    /// Lists your files, optionally only those whose names start with `prefix`.
    #[get("files/")]
    pub async fn list(&self, prefix: Option<&str>) -> Result<List<File>, Error>;

    /// Gets a file with its base64-encoded content. Use [`Files::read`] to get the raw bytes.
    #[get("files/{+filename}/")]
    pub async fn get(&self, #[of(File)] filename: &str) -> Result<File, Error>;

    /// Downloads the content of a file.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the file does not exist.
    #[get("files/", op = "get")]
    pub async fn read(&self, #[of(File)] filename: &str) -> Result<Bytes, Error>;

    /// Downloads a file without credentials, using the secret key in its `anon_resource_uri`.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if the file does not exist.
    #[get("files/", op = "get_by_key", anonymous)]
    pub async fn read_by_key(&self, key: &str) -> Result<Bytes, Error>;

    /// Uploads a file of at most 10 MiB. Replaces an existing file with the same name.
    #[post("files/", files, idempotent)]
    pub async fn create(
        &self,
        filename: &str,
        #[wire("file")] content: UserData,
    ) -> Result<(), Error>;

    /// Deletes a file. Returns whether it existed.
    pub async fn delete(&self, #[of(File)] filename: &str) -> Result<bool, Error> {
        // `a//b` and `..` cannot appear in a URL path.
        if filename
            .split('/')
            .any(|part| matches!(part, "" | "." | ".."))
        {
            self.delete_by_query(filename).await
        } else {
            self.delete_by_path(filename).await
        }
    }

    #[delete("files/{+filename}/", called = "delete")]
    async fn delete_by_path(&self, filename: &str) -> Result<bool, Error>;

    #[delete("files/", called = "delete")]
    async fn delete_by_query(&self, filename: &str) -> Result<bool, Error>;
}
