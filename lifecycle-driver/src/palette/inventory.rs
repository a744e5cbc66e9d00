//! The Palette resources that a document refers to: gateways, cloud accounts, profiles and backup locations.

use std::cmp::Reverse;

use lifecycle_core::Code;
use lifecycle_core::spec::{BackupPolicy, ClusterDocument, ClusterProfile as ProfileDocument};
use maas_client::Method;
use palette_client::{
    Client, CloudAccount, CloudAccountFilter, ClusterProfile, ClusterProfileFilter,
    ClusterProfileSummary, Gateway, User,
};
use sdk_transport::Error;

use super::stored_cluster::{ClusterMatch, find_cluster, string_or_empty};
use crate::problem::{Problem, did_you_mean_hint, none_if_not_found};

/// The Palette resources for one document. Each has its own result, so one failure does not hide the others.
#[derive(Debug)]
pub(crate) struct PaletteInventory {
    pub(crate) user: User,
    pub(crate) gateways: Result<Vec<Gateway>, Error>,
    pub(crate) accounts: Result<Vec<CloudAccount>, Error>,
    pub(crate) profile: Result<ProfileLookup, Error>,
    /// Empty if the document has no backup policy.
    pub(crate) locations: Result<Vec<BackupLocation>, Error>,
    /// The existing cluster with the document's name.
    pub(crate) cluster: Result<Option<ClusterMatch>, Error>,
}

pub(crate) fn format_palette_user(user: &User) -> String {
    match user.org_name.as_str() {
        "" => format!("valid for user {}", user.user_uid),
        org => format!("valid for user {} in organization {org}", user.user_uid),
    }
}

#[derive(Clone, Debug)]
pub(crate) struct BackupLocation {
    pub(crate) uid: String,
    pub(crate) name: String,
    /// The storage type, such as `s3` or `minio`.
    pub(crate) kind: String,
}

#[derive(Debug)]
pub(crate) enum ProfileLookup {
    Profile(Box<ClusterProfile>),
    /// Contains the profile names that do exist.
    UnknownName(Vec<String>),
    /// Contains the versions that do exist.
    UnknownVersion(Vec<String>),
    Unspecified,
}

impl PaletteInventory {
    /// Fails only if Palette is unreachable or rejects the API key. Other errors are stored in their fields.
    pub(crate) async fn fetch(palette: &Client, document: &ClusterDocument) -> Result<Self, Error> {
        let user = palette.whoami().await?;
        let (gateways, accounts, profile, locations, cluster) = tokio::join!(
            list_gateways(palette),
            list_cloud_accounts(palette),
            find_profile(palette, document.cluster_profile.as_ref()),
            list_backup_locations(palette, document),
            check_name_is_free(palette, &document.name),
        );
        Ok(Self {
            user,
            gateways,
            accounts,
            profile,
            locations,
            cluster,
        })
    }

    pub(crate) fn find_gateway(&self, name: &str) -> Option<&Gateway> {
        let mut gateways = self.gateways.iter().flatten();
        gateways.find(|gateway| gateway.metadata.name == name)
    }

    pub(crate) fn find_backup_location(&self, name: &str) -> Option<&BackupLocation> {
        let mut locations = self.locations.iter().flatten();
        locations.find(|location| location.name == name)
    }

    pub(crate) fn find_cloud_account(&self, name: &str) -> Option<&CloudAccount> {
        let mut accounts = self.accounts.iter().flatten();
        accounts.find(|account| account.metadata.name == name)
    }
}

async fn check_name_is_free(palette: &Client, name: &str) -> Result<Option<ClusterMatch>, Error> {
    let found = find_cluster(palette, name).await?;
    if found.is_none() {
        palette.clusters().validate_name(name).await?;
    }
    Ok(found)
}

pub(crate) async fn list_gateways(palette: &Client) -> Result<Vec<Gateway>, Error> {
    palette.gateways().list().await?.complete()
}

pub(crate) async fn list_cloud_accounts(palette: &Client) -> Result<Vec<CloudAccount>, Error> {
    let filter = CloudAccountFilter::default();
    let accounts = palette.cloud_accounts().list(&filter);
    accounts.collect_all().await?.complete()
}

/// Uses a raw request, because the client has no typed call for backup locations.
pub(crate) async fn list_backup_locations(
    palette: &Client,
    document: &ClusterDocument,
) -> Result<Vec<BackupLocation>, Error> {
    if document.features.backup_policy.is_none() {
        return Ok(Vec::new());
    }
    let response = palette
        .call(Method::GET, "/v1/users/assets/locations", &[], None)
        .await?;
    let items = response["items"].as_array().cloned().unwrap_or_default();
    let locations = items.iter().map(|item| BackupLocation {
        uid: string_or_empty(&item["metadata"]["uid"]),
        name: string_or_empty(&item["metadata"]["name"]),
        kind: string_or_empty(&item["spec"]["type"]),
    });
    Ok(locations.collect())
}

pub(crate) async fn find_profile(
    palette: &Client,
    desired: Option<&ProfileDocument>,
) -> Result<ProfileLookup, Error> {
    let Some(desired) = desired else {
        return Ok(ProfileLookup::Unspecified);
    };
    let got = |profile| ProfileLookup::Profile(Box::new(profile));
    if let Some(uid) = &desired.uid {
        let found = none_if_not_found(palette.cluster_profile(uid).get().await)?;
        return Ok(found.map_or(ProfileLookup::UnknownName(Vec::new()), got));
    }
    let name = desired.name.as_deref().unwrap_or_default();
    let filter = ClusterProfileFilter::default();
    let profiles = palette.cluster_profiles().list(&filter);
    let all = profiles.collect_all().await?.complete()?;
    match select_profile_version(&all, name, desired.version.as_deref()) {
        Ok(uid) => Ok(got(palette.cluster_profile(uid).get().await?)),
        Err(found) => Ok(found),
    }
}

fn select_profile_version(
    all: &[ClusterProfileSummary],
    name: &str,
    version: Option<&str>,
) -> Result<String, ProfileLookup> {
    if all.iter().all(|profile| profile.metadata.name != name) {
        let names = all.iter().map(|profile| profile.metadata.name.clone());
        return Err(ProfileLookup::UnknownName(names.collect()));
    }
    // The list has one entry per profile, which names the other versions.
    let mut versions: Vec<(&str, &str)> = Vec::new();
    for profile in all.iter().filter(|profile| profile.metadata.name == name) {
        versions.push((&profile.spec.version, &profile.metadata.uid));
        let others = profile.spec.versions.iter();
        versions.extend(others.map(|other| (other.version.as_str(), other.uid.as_str())));
    }
    versions.retain(|(_, uid)| !uid.is_empty());
    versions.sort_by_key(|(version, _)| Reverse(version_sort_key(version)));
    versions.dedup_by_key(|(version, _)| *version);
    let found = match version {
        Some(version) => versions.iter().find(|(other, _)| *other == version),
        None => versions.first(),
    };
    let known = || versions.iter().map(|(it, _)| (*it).to_owned()).collect();
    let (_, uid) = found.ok_or_else(|| ProfileLookup::UnknownVersion(known()))?;
    Ok((*uid).to_owned())
}

/// Compares versions numerically, so that 1.10 sorts after 1.9.
fn version_sort_key(version: &str) -> (Vec<u64>, String) {
    let numbers = version
        .split(|c: char| !c.is_ascii_digit())
        .filter_map(|part| part.parse().ok());
    (numbers.collect(), version.to_owned())
}

pub(crate) fn missing_profile_problem(desired: &ProfileDocument, found: &ProfileLookup) -> Problem {
    let name = desired.name.as_ref().or(desired.uid.as_ref());
    let name = name.cloned().unwrap_or_default();
    let (path, message, wrong, known) = match found {
        ProfileLookup::UnknownVersion(known) => {
            let version = desired.version.clone().unwrap_or_default();
            let message = format!("cluster profile \"{name}\" has no version {version}");
            ("/cluster_profile/version", message, version, &**known)
        }
        found => {
            let path = match desired.uid {
                Some(_) => "/cluster_profile/uid",
                None => "/cluster_profile/name",
            };
            let known = match found {
                ProfileLookup::UnknownName(known) => &**known,
                _ => &[],
            };
            let message = format!("cluster profile \"{name}\" not found");
            (path, message, name, known)
        }
    };
    let known = known.iter().map(String::as_str);
    Problem::new(Code::NotFound, path, message).hint(did_you_mean_hint(&wrong, known))
}

pub(crate) fn unknown_backup_location(policy: &BackupPolicy, known: &[BackupLocation]) -> Problem {
    let message = format!("backup location \"{}\" not found", policy.location);
    let known = known.iter().map(|location| location.name.as_str());
    Problem::new(Code::NotFound, "/features/backup_policy/location", message)
        .hint(did_you_mean_hint(&policy.location, known))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn profile_versions_sort_numerically() {
        let mut versions = ["1.9.0", "1.10.0", "1.2.0"];
        versions.sort_by_key(|version| Reverse(version_sort_key(version)));
        assert_eq!(versions, ["1.10.0", "1.9.0", "1.2.0"]);
    }
}
