//! Registers a new gateway with Palette, through a manifest that the user or the driver applies.

use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::path::Path;

use lifecycle_core::Code;
use palette_client::Gateway;
use sdk_transport::suggestion::shell_words;
use sdk_transport::{Error, ErrorKind, Secret, Suggestion, Suggestion::Retry, message};

use super::bootstrap::{BootstrapCluster, Pairing};
use crate::palette::context::Context;
use crate::palette::store::cluster::build_warning;
use crate::reconcile::{Awaited, Reporter, Wait, poll_until, without_timeout};
use crate::stored_file::Readers;
use crate::{EventKind, Problem, stored_file};

const MANIFEST_HEADER: &str = "# Manifest of the gateway ";

pub(super) struct Registration<'a> {
    pub(super) context: &'a Context,
    pub(super) name: &'a str,
    /// The path of the manifest for the user, unless there is a `bootstrap` cluster.
    pub(super) file: &'a Path,
    pub(super) bootstrap: Option<&'a BootstrapCluster>,
    pub(super) report: &'a Reporter,
}

impl Registration<'_> {
    /// Returns the gateway that registered with this installation's manifest, in this run or an earlier one.
    pub(super) async fn run(&self) -> Result<Gateway, Error> {
        let name = self.name;
        let report = self.report;
        let all = self.context.palette.gateways().list().await?.complete()?;
        let stored = self.stored_pairing(&all).await?;
        let mut waiting = gateways_without_cloud_account(all);

        let earlier = sdk_transport::file::read_to_string(self.file).unwrap_or_default();
        let earlier = Some(earlier).filter(|text| is_manifest_for_gateway(name, text));
        let mut own: Vec<_> = earlier
            .as_deref()
            .and_then(parse_gateway_uid)
            .into_iter()
            .collect();
        if let Some(at) = waiting
            .iter()
            .position(|gateway| own.contains(&gateway.metadata.uid))
        {
            return Ok(waiting.remove(at));
        }
        let has_manifest_without_uid = earlier.is_some() && own.is_empty();
        if has_manifest_without_uid && !waiting.is_empty() {
            return Err(ambiguous_gateway_error(name, &waiting));
        }

        let registered = waiting.iter().position(|gateway| {
            stored
                .as_ref()
                .is_some_and(|own| own.uid == gateway.metadata.uid)
        });
        let registered = registered.map(|at| waiting.remove(at));
        for other in &waiting {
            report.warn(other_unconfigured_gateway_warning(name, other));
        }

        // A gateway can register before all of its objects are applied, so the stored manifest is applied again.
        let (pairing, manifest) = match (self.download_again(stored).await?, registered) {
            (Some(resumed), _) => resumed,
            (None, Some(gateway)) => return Ok(gateway),
            (None, None) => self.request_manifest().await?,
        };
        let namespaces = self.deliver(&pairing, &manifest).await?;

        own.push(pairing.uid.clone());
        let check = async || {
            let found = self.find_registered(&pairing.uid, &own, &waiting).await?;
            Ok(match found {
                Some(gateway) => ControlFlow::Break(Ok(gateway)),
                None => self.keep_waiting(&namespaces).await.map_break(Err),
            })
        };
        poll_until(
            &self.context.clock,
            &without_timeout(&self.context.watch),
            report,
            check,
        )
        .await?
    }

    /// Returns the pairing that an interrupted installation of this gateway has left in the bootstrap cluster.
    async fn stored_pairing(&self, gateways: &[Gateway]) -> Result<Option<Pairing>, Error> {
        let Some(bootstrap) = self.bootstrap else {
            return Ok(None);
        };
        let is_configured = |uid: &str| {
            gateways.iter().any(|gateway| {
                gateway.metadata.uid == uid && !gateway.spec.cloud_account_uid.is_empty()
            })
        };
        Ok(bootstrap
            .read_pairing()
            .await?
            .filter(|pairing| pairing.gateway == self.name && !is_configured(&pairing.uid)))
    }

    /// Returns `None` if Palette no longer has the same manifest for the code.
    async fn download_again(
        &self,
        stored: Option<Pairing>,
    ) -> Result<Option<(Pairing, Secret)>, Error> {
        let Some(pairing) = stored else {
            return Ok(None);
        };
        self.context.palette.redact(&pairing.code);
        match self
            .context
            .palette
            .gateways()
            .manifest(&pairing.code)
            .await
        {
            Ok(text) => Ok(
                (parse_gateway_uid(text.expose()).unwrap_or_default() == pairing.uid)
                    .then_some((pairing, text)),
            ),
            Err(error) if error.status().is_some() && !error.is_retryable() => Ok(None),
            Err(error) => Err(error),
        }
    }

    async fn request_manifest(&self) -> Result<(Pairing, Secret), Error> {
        let gateways = self.context.palette.gateways();
        self.report
            .announce_step(format!(
                "{} (gateway): requesting a pairing code",
                self.name
            ))
            .await;
        let code = gateways.pairing_code().await?;
        let text = gateways.manifest(&code).await?;

        let uid = parse_gateway_uid(text.expose()).unwrap_or_default();
        Ok((
            Pairing {
                gateway: self.name.to_owned(),
                uid,
                code,
            },
            text,
        ))
    }

    /// Applies the manifest and returns its namespaces, or else asks the user to apply it.
    async fn deliver(
        &self,
        pairing: &Pairing,
        manifest: &Secret,
    ) -> Result<BTreeSet<String>, Error> {
        let name = self.name;
        let report = self.report;
        if let Some(bootstrap) = self.bootstrap {
            report
                .announce_step(format!(
                    "{name} (gateway): applying its manifest to {}",
                    bootstrap.label
                ))
                .await;
            report.set_resume_hint(format!(
                "keep the bootstrap cluster, and repeat {Retry} to resume"
            ));
            return bootstrap
                .apply(pairing, manifest, &self.context.clock)
                .await;
        }

        let text = format!("{MANIFEST_HEADER}{name}\n{}", manifest.expose());
        write_gateway_manifest(self.file, &text.into())?;
        report.emit(EventKind::ApplyManifest {
            file: self.file.display().to_string(),
        });
        report.set_resume_hint(format!(
            "the gateway manifest is still valid; apply it, then repeat {Retry} to resume"
        ));
        Ok(BTreeSet::new())
    }

    /// `new` is the UID in this run's manifest, `own` adds that of an earlier one, and `others` had registered before.
    async fn find_registered(
        &self,
        new: &str,
        own: &[String],
        others: &[Gateway],
    ) -> Result<Option<Gateway>, Error> {
        let all = self.context.palette.gateways().list().await?.complete()?;
        match all.iter().find(|gateway| {
            gateway.metadata.uid == new && !gateway.spec.cloud_account_uid.is_empty()
        }) {
            // Concurrent runs with one bootstrap cluster share a manifest.
            Some(same) if same.metadata.name == self.name => return Ok(Some(same.clone())),
            Some(taken) => return Err(gateway_taken_by_other_install_error(self.name, taken)),
            None => {}
        }

        let mut own = own.to_vec();
        if let Some(bootstrap) = self.bootstrap.filter(|_| new.is_empty()) {
            own.extend(
                bootstrap
                    .read_agent_settings()
                    .await?
                    .as_deref()
                    .and_then(parse_gateway_uid),
            );
        }
        let mut waiting = gateways_without_cloud_account(all);
        if let Some(at) = waiting
            .iter()
            .position(|gateway| own.contains(&gateway.metadata.uid))
        {
            return Ok(Some(waiting.remove(at)));
        }

        waiting.retain(|gateway| {
            others
                .iter()
                .all(|other| other.metadata.uid != gateway.metadata.uid)
        });
        if new.is_empty() && !waiting.is_empty() {
            return Err(ambiguous_gateway_error(self.name, &waiting));
        }
        Ok(None)
    }

    /// Returns the reason for waiting, or the error if the time is up.
    async fn keep_waiting(&self, namespaces: &BTreeSet<String>) -> ControlFlow<Error, Wait> {
        let name = self.name;
        let error = Error::new(
            ErrorKind::Timeout,
            format!("timed out waiting for gateway \"{name}\" to register with Palette"),
        );
        let (line, error, advice) = match self.bootstrap {
            Some(bootstrap) => {
                let pods = bootstrap.describe_pods(namespaces).await;
                let error = error
                    .with_evidence("bootstrap cluster", &bootstrap.label)
                    .with_evidence("pods", &pods);
                let line = format!("{name} (gateway): waiting for its registration; pods: {pods}");
                (
                    line,
                    error,
                    "check that these pods can pull their images and reach Palette".to_owned(),
                )
            }
            None => {
                let file = shell_words(&[self.file.to_string_lossy()]);
                let advice =
                    format!("run `kubectl apply -f {file}` on a cluster that can reach Palette");
                (String::new(), error, advice)
            }
        };

        if self.report.is_timed_out(&self.context.watch) {
            return ControlFlow::Break(error.with_hint(message![advice, ", then repeat ", Retry]));
        }
        let goal = format!("include the new gateway \"{name}\"");
        let awaited = Awaited::new("items", "Palette's list of gateways", &goal, advice);
        ControlFlow::Continue(Wait::new(line, awaited))
    }
}

/// Replaces the manifest file with one that only its owner can read.
fn write_gateway_manifest(path: &Path, text: &Secret) -> Result<(), Error> {
    let result = stored_file::replace(path, text.expose().as_bytes(), Readers::Owner);
    let message = format!("cannot write the gateway manifest to {}", path.display());
    result.map_err(|error| Error::invalid_input(message).with_evidence("cause", error.to_string()))
}

fn is_manifest_for_gateway(name: &str, manifest: &str) -> bool {
    let first = manifest.lines().next().unwrap_or_default();
    let named = first.strip_prefix(MANIFEST_HEADER);
    !manifest.is_empty() && named.is_none_or(|named| named == name)
}

fn parse_gateway_uid(manifest: &str) -> Option<String> {
    let (_, rest) = manifest.split_once("overlordUid")?;
    let rest = rest.trim_start_matches(['\\', '"', '\'', ':', ' ']);
    let uid = rest.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
    let uid = uid.into_iter().next()?;
    (!uid.is_empty()).then(|| uid.to_owned())
}

fn gateways_without_cloud_account(mut gateways: Vec<Gateway>) -> Vec<Gateway> {
    gateways.retain(|gateway| {
        let spec = &gateway.spec;
        spec.cloud_account_uid.is_empty() && !spec.is_system && !spec.is_self_hosted
    });
    gateways
}

fn rename_suggestion(uid: &str, name: &str) -> Suggestion {
    Suggestion::call_on("gateway", "rename")
        .for_object(uid)
        .for_object(name)
}

fn ambiguous_gateway_error(name: &str, waiting: &[Gateway]) -> Error {
    let uids: Vec<&str> = waiting
        .iter()
        .map(|gateway| &*gateway.metadata.uid)
        .collect();
    let message = format!(
        "cannot tell which registered gateway is \"{name}\": the manifest has no gateway UID"
    );
    Error::new(ErrorKind::StateConflict, message)
        .with_evidence("unconfigured gateways", uids.join(", "))
        .with_hint(message![
            format!("rename the correct gateway to \"{name}\", as in "),
            rename_suggestion(uids.first().copied().unwrap_or_default(), name),
            ", then repeat ",
            Retry
        ])
}

fn gateway_taken_by_other_install_error(name: &str, gateway: &Gateway) -> Error {
    let uid = &gateway.metadata.uid;
    let other = &gateway.metadata.name;
    let message = format!(
        "another user or process configured the new gateway as \"{other}\" instead of \"{name}\""
    );
    Error::new(ErrorKind::StateConflict, message)
        .with_evidence("gateway UID", uid)
        .with_hint(message!["repeat ", Retry, " to install a new gateway"])
}

fn other_unconfigured_gateway_warning(name: &str, gateway: &Gateway) -> Problem {
    let uid = &gateway.metadata.uid;
    let message =
        format!("ignoring unconfigured gateway {uid}, which registered with a different manifest");
    let hint = message![
        format!("to reuse it, stop this installation and rename that gateway to \"{name}\" with "),
        rename_suggestion(uid, name)
    ];
    build_warning(Code::NameTaken, "/name", message, hint)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gateway_uid_and_name_are_parsed_from_the_manifest() {
        let uid = Some("6942a1b2c3d4e5f6a7b8c9d0".to_owned());
        for yaml in [
            "data:\n  overlordUid: 6942a1b2c3d4e5f6a7b8c9d0\n  pairingCode: x\n",
            "{\"overlordUid\": \"6942a1b2c3d4e5f6a7b8c9d0\"}",
            "config: '{\\\"overlordUid\\\":\\\"6942a1b2c3d4e5f6a7b8c9d0\\\"}'",
        ] {
            assert_eq!(parse_gateway_uid(yaml), uid, "{yaml}");
            assert!(is_manifest_for_gateway("edge", yaml));
            assert!(is_manifest_for_gateway(
                "edge",
                &format!("{MANIFEST_HEADER}edge\n{yaml}")
            ));
            assert!(!is_manifest_for_gateway(
                "edge",
                &format!("{MANIFEST_HEADER}other\n{yaml}")
            ));
        }
        assert_eq!(parse_gateway_uid("data: {}"), None);
        assert_eq!(parse_gateway_uid("data:\n  overlordUid:\n"), None);
        assert!(!is_manifest_for_gateway("edge", ""));
    }
}
