//! The two annotations that keep the controllers from powering on or replacing a machine, and who has asked for them.

use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use super::context::Context;
use super::object::{MAAS_MACHINE, MACHINE, Object};

/// The provider ignores a MaasMachine with this annotation, whatever its value.
pub(super) const PAUSED: &str = "cluster.x-k8s.io/paused";
/// Health checks ignore a Machine with this annotation.
pub(super) const SKIP_REMEDIATION: &str = "cluster.x-k8s.io/skip-remediation";

/// The hold of maintenance mode. It comes first in a stored value.
const MAINTENANCE: &str = "palette-maas/maintenance";
const RUN_PREFIX: &str = "palette-maas ";

/// The reasons for which this driver has set an annotation. It stays until both have ended.
#[derive(Clone, Debug, Default)]
pub(super) struct Holds {
    pub(super) is_in_maintenance: bool,
    /// The service or repair run that has the machine out of service.
    pub(super) run: Option<String>,
}

impl Holds {
    /// Returns `None` if another tool has set the annotation.
    fn read(object: &Object, key: &str) -> Option<Self> {
        let Some(value) = object.annotation(key) else {
            return Some(Self::default());
        };

        let rest = value.strip_prefix(MAINTENANCE).map(str::trim_start);
        let run = rest.unwrap_or(value).strip_prefix(RUN_PREFIX);
        (rest.is_some() || run.is_some()).then(|| Self {
            is_in_maintenance: rest.is_some(),
            run: run.map(str::to_owned),
        })
    }

    fn to_annotation(&self) -> Option<String> {
        match (self.is_in_maintenance, &self.run) {
            (true, Some(run)) => Some(format!("{MAINTENANCE} {RUN_PREFIX}{run}")),
            (true, None) => Some(MAINTENANCE.to_owned()),
            (false, Some(run)) => Some(format!("{RUN_PREFIX}{run}")),
            (false, None) => None,
        }
    }
}

pub(super) fn is_held_by_run(maas_machine: &Object) -> bool {
    Holds::read(maas_machine, PAUSED).is_some_and(|holds| holds.run.is_some())
}

pub(super) fn is_held_for_maintenance(maas_machine: &Object) -> bool {
    Holds::read(maas_machine, PAUSED).is_some_and(|holds| holds.is_in_maintenance)
}

/// Edits the holds of a machine. An annotation of another tool stays as it is.
pub(super) async fn update_holds(
    ctx: &Context,
    machine: &Object,
    maas_machine: &Object,
    edit: impl Fn(&mut Holds),
) -> Result<(), Error> {
    // Pause first, because that annotation prevents the release.
    for (kind, object, key) in [
        (&MAAS_MACHINE, maas_machine, PAUSED),
        (&MACHINE, machine, SKIP_REMEDIATION),
    ] {
        let Some(mut holds) = Holds::read(object, key) else {
            continue;
        };
        edit(&mut holds);
        let value = holds.to_annotation();
        if value.as_deref() == object.annotation(key) {
            continue;
        }

        match ctx
            .set_annotations(
                "kubernetes.annotate",
                kind,
                object.name(),
                json!({key: value}),
            )
            .await
        {
            Err(error) if error.kind() == ErrorKind::NotFound && value.is_none() => {}
            outcome => outcome?,
        }
    }
    Ok(())
}
