//! The versions of a profile, and their order.

use crate::Problem;
use lifecycle_core::Code;
use std::cmp::Reverse;

use lifecycle_core::spec::ProfileScope;
use palette_client::ClusterProfileSummary;
use semver::Version;

use crate::palette::store::profiles::scope_of;

pub(crate) struct ProfileVersion<'a> {
    pub(crate) scope: ProfileScope,
    pub(crate) text: &'a str,
    pub(crate) parsed: Option<Version>,
    pub(crate) uid: &'a str,
}

impl ProfileVersion<'_> {
    pub(crate) fn is_prerelease(&self) -> bool {
        self.parsed
            .as_ref()
            .is_some_and(|version| !version.pre.is_empty())
    }
}

/// Lists the versions of all profiles with this name: the narrowest scope first, and in it the highest version first.
pub(crate) fn list_versions<'a>(
    all: &'a [ClusterProfileSummary],
    name: &str,
) -> Vec<ProfileVersion<'a>> {
    let mut versions = Vec::new();
    for profile in all.iter().filter(|profile| profile.metadata.name == name) {
        // Palette lists one version of each profile, which names the others.
        let others = profile
            .spec
            .versions
            .iter()
            .map(|version| (&version.version, &version.uid));
        let own = others.chain([(&profile.spec.version, &profile.metadata.uid)]);
        versions.extend(
            own.filter(|(_, uid)| !uid.is_empty())
                .map(|(text, uid)| ProfileVersion {
                    scope: scope_of(&profile.metadata),
                    parsed: parse_version(text),
                    text,
                    uid,
                }),
        );
    }

    versions.sort_by_key(|version| (version.scope, Reverse(version.parsed.clone()), version.uid));
    versions.dedup_by_key(|version| version.uid);
    versions
}

/// Parses a semantic version. Palette before 4.10 also accepts forms such as `v1.2` and `1.2.3.develop`.
pub(crate) fn parse_version(text: &str) -> Option<Version> {
    let text = text.trim_start_matches('v');
    let (numbers, suffix) = text.split_at(text.find(['-', '+']).unwrap_or(text.len()));
    let mut numbers = numbers.split('.').chain(["0", "0"]);
    let mut next = || numbers.next()?.parse::<u64>().ok();
    Version::parse(&format!("{}.{}.{}{suffix}", next()?, next()?, next()?)).ok()
}

/// Warns that a cluster has or gets `version` of a profile, although the documents have only up to `written`.
pub(crate) fn unwritten_version_warning(
    path: &str,
    name: &str,
    version: &str,
    written: &str,
) -> Problem {
    let message = format!(
        "the cluster stays on version {version} of profile \"{name}\", which the documents no longer have"
    );
    let pin = format!("set `version: {written}` in the cluster's document");
    let hint = if path == crate::palette::store::profiles::CLUSTER_PROFILE {
        format!(
            "Kubernetes cannot be downgraded, so repair the cause or publish a version above {version}; if both versions have the same Kubernetes, {pin}"
        )
    } else {
        format!("to go back, {pin}, or publish the old content under a version above {version}")
    };
    Problem::new(Code::LeftOut, path, message)
        .hint(hint)
        .into_warning()
}
