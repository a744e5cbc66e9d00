//! Everything that can be known before a cluster is created through Palette, in one go.

mod checks;

pub(crate) use self::checks::{
    missing_location, missing_profile, packs, profile_misfits, runs_image,
};

use futures_util::future::BoxFuture;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::Error;

use super::Driver;
use super::facts::PaletteFacts;
use super::part::metadata::not_for_palette;
use super::part::pools::unheld;
use crate::Problem;
use crate::inventory::MaasInventory;
use crate::preflight::{Check, CheckName, Preflight, access_failure_checks, is_address_code, maas};

impl Driver {
    /// Looks at everything that a creation needs, changes nothing, and says everything that it found at once.
    ///
    /// It never fails: what cannot be read is a finding. `positions` are those of the document's text, so that findings have a line; pass
    /// the default for a document that never was text.
    pub fn preflight<'a>(
        &'a self,
        document: &'a ClusterDocument,
        positions: &'a Positions,
    ) -> BoxFuture<'a, Preflight> {
        Box::pin(async move {
            let driver = self.for_check(&document.name).await;
            let (maas, palette) = driver.gather(document).await;
            driver.judge(document, positions, &maas, &palette).await
        })
    }

    pub(crate) async fn gather(
        &self,
        document: &ClusterDocument,
    ) -> (Result<MaasInventory, Error>, Result<PaletteFacts, Error>) {
        let (maas, mut palette) = tokio::join!(
            MaasInventory::fetch(&self.maas, document),
            PaletteFacts::gather(&self.palette, document),
        );
        if let (Ok(facts), Some(refusal)) = (&mut palette, self.project.refusal()) {
            facts.accounts = Err(refusal);
        }
        (maas, palette)
    }

    pub(crate) async fn judge(
        &self,
        document: &ClusterDocument,
        positions: &Positions,
        maas: &Result<MaasInventory, Error>,
        palette: &Result<PaletteFacts, Error>,
    ) -> Preflight {
        let mut checks = vec![of_document(document)];
        match maas {
            Ok(facts) => checks.push(Check::passed(CheckName::MaasKey, facts.describe_user())),
            Err(error) => {
                checks.extend(access_failure_checks(
                    CheckName::MaasServer,
                    CheckName::MaasKey,
                    error,
                ));
            }
        }
        match palette {
            Ok(facts) => checks.extend(self.palette_checks(document, facts).await),
            Err(error) => {
                checks.extend(access_failure_checks(
                    CheckName::PaletteServer,
                    CheckName::PaletteKey,
                    error,
                ));
                let because = "Palette could not be asked";
                checks.extend(
                    [
                        CheckName::Project,
                        CheckName::Gateway,
                        CheckName::CloudAccount,
                        CheckName::ClusterProfile,
                        CheckName::Name,
                        CheckName::Backups,
                    ]
                    .map(|name| Check::skipped(name, because)),
                );
            }
        }
        if let Ok(facts) = maas {
            checks.extend(maas::check_named_resources(document, facts));
            let machines = maas::check_machines(document, facts, &self.policy, self.now_ms());
            let known = facts.machines.as_deref().unwrap_or_default();
            let problems = [machines.problems, self.may_be_taken(document, known)].concat();
            checks.push(Check::new(machines.name, machines.summary, problems));
        } else {
            checks.extend(maas::skipped_maas_checks());
        }
        let (check, addresses) = maas::check_network(document, maas.as_ref().ok(), &self.policy);
        checks.push(check);
        Preflight::from_checks(checks, addresses).located(positions)
    }
}

fn of_document(document: &ClusterDocument) -> Check {
    let problems: Vec<Problem> = document
        .check()
        .into_iter()
        // The address plan is made again below, with MAAS's subnets.
        .filter(|finding| !is_address_code(finding.code))
        .map(Problem::from)
        .chain(unheld(document))
        .chain(not_for_palette(document.managed_by))
        .collect();
    let nodes: u32 = document.plan().pools().map(|pool| pool.size).sum();
    let summary = format!(
        "{}: {nodes} nodes in {} pools",
        document.name,
        1 + document.workers.len()
    );
    Check::new(CheckName::Document, summary, problems)
}
