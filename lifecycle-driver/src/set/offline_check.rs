//! Validates documents and the files that they name, without servers, credentials or secrets.

use sdk_transport::Error;

use super::documents::DocumentSet;
use super::results::{DocumentCheck, SetCheck};
use crate::any::offline_preview::OfflinePreview;
use crate::any::{AnyDocument, Described};
use crate::document::empty_value_errors;
use crate::problem::{locate_findings, problems_from_error};
use crate::{Check, CheckName, Preflight, Problem};

impl DocumentSet {
    /// Validates each document and the files that it names, as `palette-maas check --offline` does. Needs no server,
    /// credential or secret.
    #[must_use]
    pub fn check_offline(&self) -> SetCheck {
        let documents = self.documents().iter().map(|document| DocumentCheck {
            name: document.name().to_owned(),
            kind: document.kind(),
            file: document.file.clone(),
            preflight: check_offline(document),
        });
        let documents: Vec<_> = documents.collect();
        let ok = documents.iter().all(|document| document.preflight.ok);
        SetCheck { ok, documents }
    }
}

/// Validates one document of [`DocumentSet::check_offline`].
#[must_use]
pub fn check_offline(document: &AnyDocument) -> Preflight {
    let mut problems = find_problems(document).unwrap_or_else(|error| problems_from_error(&error));
    for warning in &document.warnings {
        if problems
            .iter()
            .all(|known| known.message != warning.message)
        {
            problems.push(warning.clone());
        }
    }
    let is_valid = !problems.iter().any(Problem::is_error);
    let summary = format!(
        "{} is {}",
        document.name(),
        if is_valid { "valid" } else { "invalid" }
    );
    let check = Check::new(CheckName::Document, summary, problems);
    Preflight::from_checks(vec![check], None).in_file(&document.file)
}

fn find_problems(document: &AnyDocument) -> Result<Vec<Problem>, Error> {
    let positions = &document.positions;
    let mut problems = match &document.described {
        Described::Cluster(cluster) => empty_value_errors(&**cluster, positions),
        Described::Pools(pools) => empty_value_errors(&**pools, positions),
        Described::Gateway(gateway) => [
            locate_findings(gateway.check(), positions),
            empty_value_errors(&**gateway, positions),
        ]
        .concat(),
        Described::Profile(profile) => {
            document.profile()?.with_inline_files()?;
            [
                locate_findings(profile.check(), positions),
                empty_value_errors(&**profile, positions),
            ]
            .concat()
        }
    };

    // Only a server knows whether the resource exists, so the rules for a creation must not apply.
    let unchanged = OfflinePreview::new(Some(document), document, None, &|| false)?;
    problems.extend(unchanged.blockers);
    Ok(problems)
}
