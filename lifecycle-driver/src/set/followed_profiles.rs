//! What a change to a profile's document means for the clusters beside it, as far as that is known without a server.

use lifecycle_core::Code;
use lifecycle_core::spec::ProfileDocument;

use crate::Problem;
use crate::any::offline_preview::OfflinePreview;
use crate::any::{AnyDocument, Described};
use crate::palette::ProfileEntry;
use crate::palette::{parse_version, unwritten_version_warning};
use crate::plan::digest::fingerprint_without_line_ends;

/// Palette's network and storage packs have these prefixes. They are not part of the node image.
const IN_PLACE_PACKS: [&str; 2] = ["cni-", "csi-"];

/// The profile documents of a set before and after a change, with the content of their files.
pub(super) struct ProfileDocuments {
    before: Vec<ProfileDocument>,
    after: Vec<ProfileDocument>,
}

/// A profile of a cluster whose document has changed.
pub(super) struct FollowedProfile<'a> {
    entry: ProfileEntry,
    before: &'a ProfileDocument,
    after: &'a ProfileDocument,
}

impl ProfileDocuments {
    /// Skips a document whose files cannot be read, which its own plan reports.
    pub(super) fn new<'a>(
        before: impl Iterator<Item = &'a AnyDocument>,
        after: impl Iterator<Item = &'a AnyDocument>,
    ) -> Self {
        let read = |document: &AnyDocument| document.profile().ok()?.with_inline_files().ok();
        Self {
            before: before.filter_map(read).collect(),
            after: after.filter_map(read).collect(),
        }
    }

    /// Returns the changed profiles that a cluster follows, although its own entry for them is unchanged.
    pub(super) fn followed_by(
        &self,
        before: &AnyDocument,
        after: &AnyDocument,
    ) -> Vec<FollowedProfile<'_>> {
        let (Described::Cluster(before), Described::Cluster(after)) =
            (&before.described, &after.described)
        else {
            return Vec::new();
        };
        let earlier = ProfileEntry::list(before);

        let followed = ProfileEntry::list(after).into_iter().filter_map(|entry| {
            let selection = (&entry.desired.name, &entry.desired.version);
            earlier
                .iter()
                .find(|other| (&other.desired.name, &other.desired.version) == selection)?;
            let [before, after] =
                [&self.before, &self.after].map(|profiles| select(profiles, &entry));
            let (before, after) = before.zip(after)?;
            let differs =
                fingerprint_without_line_ends(before) != fingerprint_without_line_ends(after);
            differs.then_some(FollowedProfile {
                entry,
                before,
                after,
            })
        });
        followed.collect()
    }
}

/// An entry without a version gets the highest one that is no pre-release.
fn select<'a>(
    profiles: &'a [ProfileDocument],
    entry: &ProfileEntry,
) -> Option<&'a ProfileDocument> {
    let is_selectable = |profile: &&ProfileDocument| match &entry.desired.version {
        Some(version) => *version == profile.version,
        None => parse_version(&profile.version).is_none_or(|version| version.pre.is_empty()),
    };
    let named = profiles
        .iter()
        .filter(|profile| entry.desired.name.as_ref() == Some(&profile.name));
    named
        .filter(is_selectable)
        .max_by_key(|profile| parse_version(&profile.version))
}

impl FollowedProfile<'_> {
    fn is_upgrade(&self) -> bool {
        parse_version(&self.before.version) < parse_version(&self.after.version)
    }

    /// Only Palette knows the layer of a pack, so every pack counts that is not known to leave the nodes alone.
    fn may_replace_nodes(&self) -> bool {
        let [before, after] = [self.before, self.after].map(|profile| {
            let packs = profile.packs.iter();
            let packs = packs.filter(|pack| {
                !IN_PLACE_PACKS
                    .iter()
                    .any(|prefix| pack.name.starts_with(prefix))
            });
            fingerprint_without_line_ends(&(packs.collect::<Vec<_>>(), &profile.variables))
        });
        self.is_upgrade() && !self.entry.is_addon() && before != after
    }

    /// Names the two versions in the cluster's documents if the upgrade may replace nodes, so that the engine plans that.
    pub(super) fn pin_versions(&self, before: &mut AnyDocument, after: &mut AnyDocument) {
        if !self.may_replace_nodes() {
            return;
        }
        for (document, profile) in [(before, self.before), (after, self.after)] {
            if let Described::Cluster(cluster) = &mut document.described
                && let Some(entry) = &mut cluster.cluster_profile
            {
                entry.version = Some(profile.version.clone());
            }
        }
    }

    pub(super) fn add_to(&self, preview: &mut OfflinePreview) {
        let name = &self.after.name;
        let path = &self.entry.path;
        let from = &self.before.version;
        let to = &self.after.version;
        if from == to {
            let message = format!(
                "version {to} of profile \"{name}\" is edited, but cannot change while a cluster uses it"
            );
            let problem =
                Problem::new(Code::PackValues, path, message).hint("raise the profile's `version`");
            return preview.warnings.push(problem.into_warning());
        }
        if !self.is_upgrade() {
            return preview
                .warnings
                .push(unwritten_version_warning(path, name, from, to));
        }

        let field = if self.entry.is_addon() {
            format!("addon_profiles/{name}/version")
        } else {
            "cluster_profile/version".to_owned()
        };
        preview.changes.insert(field, format!("{from} → {to}"));
        preview.plan.notes.push(format!(
            "The cluster follows profile \"{name}\". Only a plan against Palette can tell which nodes its change replaces."
        ));
    }
}
