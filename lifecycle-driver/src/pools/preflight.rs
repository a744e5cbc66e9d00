//! What a document needs of the region as a whole: an administrator's key, and settings that keep its promises about disks.

use lifecycle_core::Erase;
use lifecycle_core::spec::{MachinePool, PoolsDocument};
use sdk_transport::{Error, ErrorKind};

use super::driver::PoolDriver;
use super::fields::needs_administrator;
use crate::deletion::ERASE_ON_RELEASE_SETTING;
use crate::{Problem, inventory};

/// How the region erases disks where it erases those of every released machine, whatever a request asks for: the setting, and what it has to be
/// for a secure erasure.
const WAYS_TO_ERASE: [(&str, bool); 2] = [
    ("disk_erase_with_secure_erase", true),
    ("disk_erase_with_quick_erase", false),
];

impl PoolDriver {
    /// What of the region stands in the way of a document, for previews.
    pub(super) async fn unmet_by_region(
        &self,
        document: &PoolsDocument,
    ) -> Result<Option<Problem>, Error> {
        match self.check_region(document).await {
            Err(error) if matches!(error.kind(), ErrorKind::Refused | ErrorKind::Forbidden) => {
                Ok(Some(Problem::from_error(&error)))
            }
            checked => checked.map(|()| None),
        }
    }

    /// Whether machines can run from memory, if a document wants that.
    pub(super) async fn check_in_memory(&self, document: &PoolsDocument) -> Result<(), Error> {
        let Some(pool) = document.pools.iter().find(|pool| pool.in_memory) else {
            return Ok(());
        };
        inventory::check_in_memory_support(&self.maas.version().await?.version, &pool.name)
    }

    /// Whether the region erases disks as a document promises.
    pub(super) async fn check_disks(&self, document: &PoolsDocument) -> Result<(), Error> {
        let pools = || document.pools.iter();
        let keeps = pools().find(|pool| !pool.keep_disks.is_empty());
        let promises = pools().find(|pool| pool.erase == Erase::Secure);
        if keeps.or(promises).is_none() || !self.erases_disks().await? {
            return Ok(());
        }
        // The region erases the disks of every released machine.
        if let Some(pool) = keeps {
            return Err(erases_kept_disks(&pool.name));
        }
        let version = self.maas.version().await?.major_minor();
        // Before 3.5 a request had its own way, also there.
        let Some(pool) = promises.filter(|_| version.is_none_or(|it| it >= (3, 5))) else {
            return Ok(());
        };
        for (setting, needed) in WAYS_TO_ERASE {
            if self.maas.configuration().get(setting).await? != needed {
                let message = format!(
                    "`erase: secure` of {}: MAAS erases the disks of every released machine in its own way, and that is less, because {setting} is not {needed}",
                    pool.name
                );
                return Err(Error::refused("E_UNSUPPORTED", message).with_hint(format!(
                    "set MAAS's setting {setting} to {needed}, or switch {ERASE_ON_RELEASE_SETTING} off"
                )));
            }
        }
        Ok(())
    }

    /// Whether the key is an administrator's, if a document needs one.
    pub(super) async fn check_rights(&self, document: &PoolsDocument) -> Result<(), Error> {
        let needs = |pool: &MachinePool| Some((pool.name.clone(), needs_administrator(pool)?));
        let Some((pool, field)) = document.pools.iter().find_map(needs) else {
            return Ok(());
        };
        if !self.maas.whoami().await?.is_no_administrator() {
            return Ok(());
        }
        let message = format!("`{field}` of {pool} needs an administrator of MAAS");
        Err(Error::new(ErrorKind::Forbidden, message)
            .with_hint("use the API key of an administrator, or leave it out"))
    }

    /// Whether the region erases the disks of every released machine, whatever a request asks for.
    pub(super) async fn erases_disks(&self) -> Result<bool, Error> {
        Ok(self
            .maas
            .configuration()
            .get(ERASE_ON_RELEASE_SETTING)
            .await?
            != false)
    }
}

/// No machine of this pool is given back then.
pub(super) fn erases_kept_disks(pool: &str) -> Error {
    let message =
        format!("MAAS erases the disks of every released machine, also those that {pool} keeps");
    Error::refused("E_UNSUPPORTED", message).with_hint(format!(
        "switch MAAS's setting {ERASE_ON_RELEASE_SETTING} off, or leave `keep_disks` out"
    ))
}
