//! Which gateway is one's own: Palette gives each manifest the uid of the gateway that registers when it is applied.

use std::ops::ControlFlow;
use std::path::Path;

use lifecycle_core::Code;
use lifecycle_core::spec::GatewayDocument;
use palette_client::Gateway;
use sdk_transport::{Error, ErrorKind};

use super::install::write_secret;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::without_timeout;
use crate::reconcile::poll::poll_until;
use crate::{Driver, EventKind, Problem};

/// How a manifest begins that was written for a gateway of this name.
const FOR: &str = "# Manifest of the gateway ";

impl Driver {
    /// The gateway of this installation's own manifest: the one of an earlier attempt, or a new one.
    pub(super) async fn registered(
        &self,
        document: &GatewayDocument,
        manifest: &Path,
        report: &Reporter,
    ) -> Result<Gateway, Error> {
        let (gateways, name) = (self.palette.gateways(), &document.name);
        let mut waiting = waiting_for_account(gateways.list().await?.complete()?);
        let earlier = sdk_transport::file::read_to_string(manifest).unwrap_or_default();
        let earlier = Some(earlier).filter(|text| is_for(name, text));
        let mut own: Vec<String> = earlier
            .as_deref()
            .and_then(gateway_of)
            .into_iter()
            .collect();
        if let Some(at) = waiting.iter().position(|it| own.contains(&it.metadata.uid)) {
            return Ok(waiting.remove(at));
        }
        if earlier.is_some() && own.is_empty() && !waiting.is_empty() {
            return Err(which_one(name, &waiting));
        }
        for other in &waiting {
            report.warn(not_ours(name, other));
        }
        report.announce("asking Palette for a pairing code").await;
        let code = gateways.pairing_code().await?;
        let text = gateways.manifest(&code).await?;
        let new = gateway_of(text.expose());
        own.extend(new.clone());
        let text = format!("{FOR}{name}\n{}", text.expose());
        write_secret(manifest, &text.into())?;
        report.emit(EventKind::ApplyManifest {
            file: manifest.display().to_string(),
        });
        report.set_resume_hint(
            "the manifest can still be applied: the same call goes on with the gateway that registers",
        );
        let before: Vec<String> = waiting.into_iter().map(|it| it.metadata.uid).collect();
        let look = async || {
            let all = gateways.list().await?.complete()?;
            let is_new = |it: &&Gateway| Some(&it.metadata.uid) == new.as_ref();
            let taken = all.iter().find(is_new);
            if let Some(taken) = taken.filter(|it| !it.spec.cloud_account_uid.is_empty()) {
                return Err(is_taken(name, taken));
            }
            let mut waiting = waiting_for_account(all);
            if let Some(at) = waiting.iter().position(|it| own.contains(&it.metadata.uid)) {
                return Ok(ControlFlow::Break(Ok(waiting.remove(at))));
            }
            waiting.retain(|it| !before.contains(&it.metadata.uid));
            if new.is_none() && !waiting.is_empty() {
                return Err(which_one(name, &waiting));
            }
            if report.is_timed_out(&self.watch) {
                let message = "no gateway has registered with the manifest";
                let error = Error::new(ErrorKind::Timeout, message).with_hint(format!(
                    "apply {} to a cluster that reaches Palette, and repeat the call",
                    manifest.display()
                ));
                return Ok(ControlFlow::Break(Err(error)));
            }
            Ok(ControlFlow::Continue(String::new()))
        };
        poll_until(&self.clock, &without_timeout(&self.watch), report, look).await?
    }
}

/// Whether a file was written for the gateway of this name, and not for another one that is installed from the same folder.
fn is_for(name: &str, manifest: &str) -> bool {
    let first = manifest.lines().next().unwrap_or_default();
    let named = first.strip_prefix(FOR);
    !manifest.is_empty() && named.is_none_or(|named| named == name)
}

/// The uid of the gateway that registers when this manifest is applied.
fn gateway_of(manifest: &str) -> Option<String> {
    let (_, rest) = manifest.split_once("overlordUid")?;
    let rest = rest.trim_start_matches(['\\', '"', '\'', ':', ' ']);
    let uid = rest.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
    let uid = uid.into_iter().next()?;
    (!uid.is_empty()).then(|| uid.to_owned())
}

/// The gateways that have registered and that nobody has given a name and an account yet.
fn waiting_for_account(mut gateways: Vec<Gateway>) -> Vec<Gateway> {
    gateways.retain(|gateway| {
        let spec = &gateway.spec;
        spec.cloud_account_uid.is_empty() && !spec.is_system && !spec.is_self_hosted
    });
    gateways
}

/// Asks which gateway is meant, where the manifest does not say it.
fn which_one(name: &str, waiting: &[Gateway]) -> Error {
    let uids: Vec<&str> = waiting.iter().map(|it| &*it.metadata.uid).collect();
    let uids = uids.join(", ");
    let message = format!(
        "the manifest does not say which gateway is {name}; without an account are: {uids}"
    );
    let hint = format!(
        "call `rename({name:?})` of the gateway that was installed for it, and repeat the call"
    );
    Error::new(ErrorKind::StateConflict, message).with_hint(hint)
}

fn is_taken(name: &str, gateway: &Gateway) -> Error {
    let (uid, other) = (&gateway.metadata.uid, &gateway.metadata.name);
    let message = format!(
        "the gateway {uid} was installed for {name}, and somebody else has made it {other}"
    );
    Error::new(ErrorKind::StateConflict, message)
        .with_hint("repeat the call to install another one")
}

/// That a gateway is left to whoever installs it.
fn not_ours(name: &str, gateway: &Gateway) -> Problem {
    let uid = &gateway.metadata.uid;
    let message = format!(
        "the gateway {uid} has registered and has no account yet; it is not of this manifest, and stays as it is"
    );
    let hint = format!(
        "if it is of an earlier attempt whose manifest is lost, stop this one, and call `rename({name:?})` of that gateway"
    );
    Problem::new(Code::NameTaken, "/name", message)
        .hint(hint)
        .into_warning()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_manifest_says_which_gateway_registers_and_for_whom_it_was_written() {
        let uid = Some("6942a1b2c3d4e5f6a7b8c9d0".to_owned());
        for written in [
            "data:\n  overlordUid: 6942a1b2c3d4e5f6a7b8c9d0\n  pairingCode: x\n",
            "{\"overlordUid\": \"6942a1b2c3d4e5f6a7b8c9d0\"}",
            "config: '{\\\"overlordUid\\\":\\\"6942a1b2c3d4e5f6a7b8c9d0\\\"}'",
        ] {
            assert_eq!(gateway_of(written), uid, "{written}");
            assert!(is_for("edge", written));
            assert!(is_for("edge", &format!("{FOR}edge\n{written}")));
            assert!(!is_for("edge", &format!("{FOR}other\n{written}")));
        }
        assert_eq!(gateway_of("data: {}"), None);
        assert_eq!(gateway_of("data:\n  overlordUid:\n"), None);
        assert!(!is_for("edge", ""));
    }
}
