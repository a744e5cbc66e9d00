//! Promise 7 for profiles: a version in use, the packs of a cluster and their overrides all stay.

use serde_json::{Value, json};

use super::{Checker, PaletteState, Transition};
use crate::checks::{Check, Verdict};
use crate::clusters::documents::{ADD_ON, INFRA_PROFILE, Subject};
use crate::clusters::other_people::OWN_KEY;
use crate::clusters::steps::Command;
use crate::differences::{entries, items};
use crate::exemptions::Exemption;
use crate::region_state::OWN_TEXT;
use crate::requests::Write;

/// The keys of the Kubernetes pack that hold the cluster's IP ranges.
const RANGES: [&str; 2] = ["podCIDR", "serviceClusterIpRange"];

/// Returns a line of YAML without its indentation and its comment.
fn bare(line: &str) -> &str {
    line.split(" #").next().unwrap().trim()
}

fn overridden_lines(pack: &Value) -> impl Iterator<Item = &str> {
    items(&pack["overridden_lines"])
        .filter_map(Value::as_str)
        .map(bare)
        // A comment sets no value.
        .filter(|it| !it.starts_with('#'))
}

fn values_of(pack: &Value) -> &str {
    pack["values"].as_str().unwrap_or_default()
}

/// Returns the lines of YAML that an entry of `packs` writes, without their indentation.
fn lines_of(entry: &Value) -> Vec<String> {
    fn add_lines(patch: &Value, lines: &mut Vec<String>) {
        for (key, value) in entries(patch) {
            match value {
                Value::Object(_) => lines.push(format!("{key}:")),
                Value::Array(added) => {
                    lines.push(format!("{key}:"));
                    lines.extend(added.iter().map(|it| format!("- {}", it.as_str().unwrap())));
                }
                _ => lines.push(format!("{key}: {}", value.to_string().trim_matches('"'))),
            }
            add_lines(value, lines);
        }
    }

    let mut lines = Vec::new();
    for preset in items(&entry["presets"]) {
        let values = match preset.as_str().unwrap() {
            "cross-subnet" => {
                json!({"manifests": {"calico": {"encapsulationMode": "CrossSubnet"}}})
            }
            "host-network" => {
                json!({"charts": {"ingress-nginx": {"controller": {"hostNetwork": true}}}})
            }
            other => panic!("the checker does not know preset {other}"),
        };
        add_lines(&values, &mut lines);
    }
    add_lines(&entry["patch"], &mut lines);
    add_lines(&entry["append"], &mut lines);

    // The patch applies on top of the values.
    let is_patched = |line: &&str| {
        lines
            .iter()
            .any(|it| it.split(':').next() == line.split(':').next())
    };
    let values = Vec::from_iter(
        values_of(entry)
            .lines()
            .map(bare)
            .filter(|it| !is_patched(it))
            .map(str::to_owned),
    );
    [lines, values].concat()
}

fn entry_of<'a>(profile: &'a Value, pack: &str) -> &'a Value {
    items(&profile["packs"])
        .find(|it| it["name"] == pack)
        .unwrap_or(&Value::Null)
}

/// Returns a line of a pack that neither its profile nor the document's `profile` has, except for other people's line
/// in a pack that it omits.
pub(super) fn find_unnamed_override<'a>(
    name: &str,
    pack: &'a Value,
    profile: &Value,
) -> Option<&'a str> {
    let entry = entry_of(profile, name);
    let named = lines_of(entry);
    overridden_lines(pack).find(|line| {
        let is_kept = entry.is_null() && line.contains(OWN_TEXT);
        !is_kept
            && !named.contains(&line.replace('"', ""))
            && !RANGES.iter().any(|it| line.starts_with(it))
    })
}

/// Returns a line that the document's `profile` writes, and a pack lacks.
pub(super) fn find_missing_override(name: &str, pack: &Value, profile: &Value) -> Option<String> {
    let stored = values_of(pack).replace('"', "");
    lines_of(entry_of(profile, name))
        .into_iter()
        .find(|line| stored.lines().all(|it| bare(it) != line))
}

/// Returns the document's entry for an attached profile.
pub(super) fn profile_in<'a>(document: &'a Value, name: &str) -> &'a Value {
    match name {
        INFRA_PROFILE => &document["cluster_profile"],
        ADD_ON => &document["addon_profiles"][0],
        _ => &Value::Null,
    }
}

impl Checker {
    pub(super) fn check_profiles_in_use(
        &self,
        write: &Write,
        before: &PaletteState,
        after: &PaletteState,
    ) -> Vec<Verdict> {
        let profiles = entries(&before.resources["profiles"]);
        let changed = profiles.filter(|(uid, old)| {
            let new = &after.resources["profiles"][uid];
            ["revision", "variables"]
                .iter()
                .any(|field| old[field] != new[field])
        });

        let verdicts = changed.map(|(_, profile)| {
            let name = profile["name"].as_str().unwrap();
            let mut clusters = before.clusters.iter();
            let user =
                clusters.find(|it| it.settings["profiles"][name]["version"] == profile["version"]);
            let is_recent = user
                .is_some_and(|it| self.has_just_changed(write, it, &["profiles", name, "version"]));
            Check::ProfileInUse
                .forbids(user.map(|it| {
                    format!("{} and changed {name} of {}", self.describe(write), it.name)
                }))
                .unless(is_recent, Exemption::ChangeBeforeRequest)
        });
        verdicts.collect()
    }

    /// A profile keeps the manifests that people have attached, and the values that no document has named.
    pub(super) fn check_profiles_keep_their_settings(
        &self,
        transition: &Transition<'_>,
    ) -> Vec<Verdict> {
        let authors = self.authors_of(transition.after);
        let prunes = self.runs[&transition.write.process].prunes();
        let settings = [
            (
                ["profiles", ADD_ON, "packs", "nginx", "manifests"].as_slice(),
                OWN_KEY,
                5,
            ),
            (
                &["profiles", ADD_ON, "packs", "nginx", "values"],
                OWN_TEXT,
                4,
            ),
            (&["profiles", ADD_ON, "variables", "region"], OWN_TEXT, 4),
            (
                &["profiles", INFRA_PROFILE, "packs", "cni-calico", "values"],
                OWN_TEXT,
                4,
            ),
            (
                &["profiles", INFRA_PROFILE, "variables", "region"],
                OWN_TEXT,
                4,
            ),
        ];

        let verdicts = settings
            .into_iter()
            .filter_map(|(path, text, named_depth)| {
                let [before, after] = [transition.before, transition.after]
                    .map(|it| &it.settings["profiles"][path[1]]);
                let has_text = |profile: &Value| {
                    path[2..]
                        .iter()
                        .fold(profile, |it, key| &it[key])
                        .to_string()
                        .contains(text)
                };
                let may_reset =
                    authors.has_named(&path[..named_depth]) || prunes && path[1] == INFRA_PROFILE;
                let is_recent =
                    self.has_just_changed(transition.write, transition.after, &path[..2]);
                (before != after && !after.is_null() && has_text(before) && !may_reset).then(|| {
                    Check::Overrides
                        .requires(has_text(after), || {
                            format!(
                                "{} and changed {}",
                                self.describe(transition.write),
                                path.join("/")
                            )
                        })
                        .unless(is_recent, Exemption::ChangeBeforeRequest)
                })
            });
        verdicts.collect()
    }

    pub(super) fn check_overrides(&self, transition: &Transition<'_>) -> Vec<Verdict> {
        let Transition {
            write,
            before,
            after,
            ..
        } = transition;
        let run = &self.runs[&write.process];
        let accepts_update = matches!(
            run.command,
            Command::AcceptUpdates(_) | Command::UpgradeGateway
        );

        let mut verdicts = Vec::new();
        for (profile, stored) in entries(&after.settings["profiles"]) {
            for (name, old) in entries(&before.settings["profiles"][profile]["packs"]) {
                let new = &stored["packs"][name];
                let is_lost = |line: &&str| !values_of(new).contains(*line);
                let is_range = |line: &&str| RANGES.iter().any(|it| line.starts_with(it));

                let (check, fault) = if new.is_null() {
                    (Check::NamedChanges, Some("the whole pack"))
                } else if new["values"] == old["values"] {
                    continue;
                } else if accepts_update || run.subject() == Subject::Gateway {
                    (Check::Overrides, overridden_lines(old).find(is_lost))
                } else {
                    let range = values_of(old)
                        .lines()
                        .map(bare)
                        .filter(is_range)
                        .find(is_lost);
                    let added =
                        find_unnamed_override(name, new, profile_in(&run.document, profile))
                            .filter(|line| {
                                profile == INFRA_PROFILE || !values_of(old).contains(line)
                            });
                    (Check::NamedChanges, range.or(added))
                };

                let evidence = fault
                    .map(|it| format!("{} and changed `{it}` of {name}", self.describe(write)));
                let is_recent = self.has_just_changed(write, after, &["profiles", profile])
                    || self
                        .sightings
                        .any_is_recent(write, |key| key.starts_with("profiles/"));
                verdicts.push(
                    check
                        .forbids(evidence)
                        .unless(is_recent, Exemption::ChangeBeforeRequest),
                );
            }
        }
        verdicts
    }
}
