//! The rule for an effect that was planned without MAAS, so that its machines' protections are unknown.

use sdk_transport::{Error, message};

use super::effect::Effect;
use crate::maas_access::{MAAS_NEEDED, WITHOUT_MAAS};

impl Effect {
    /// Fails if machines would be allocated or released unchecked, and the caller has not accepted that.
    pub(crate) fn check_unknown_maas(&self, is_accepted: bool) -> Result<(), Error> {
        if is_accepted || !self.base.place.lacks_maas() || !self.moves_machines() {
            return Ok(());
        }

        let name = &self.base.name;
        let message = format!(
            "adding or removing the nodes of \"{name}\" needs MAAS, which is not configured"
        );
        let risk = "Palette may release a machine that is in maintenance, or wipe the kept disks of a reserved machine";
        let hint = message![
            "provide the MAAS URL and API key, or accept the risk with ",
            WITHOUT_MAAS
        ];
        Err(Error::refused(MAAS_NEEDED, message)
            .with_evidence("risk", risk)
            .with_hint(hint))
    }
}
