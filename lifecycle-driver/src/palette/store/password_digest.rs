//! Shows whether the pack values that were last sent are still the document's, although Palette masks their passwords.
//!
//! Every viewer of the cluster can read the digest. It is salted and slow, and so short that countless passwords share
//! it. The price is that one change in 65,536 goes unnoticed.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZero;

use lifecycle_core::spec::{ClusterProfile as ProfileReference, pack_values};
use palette_client::{ClusterProfileTemplate, has_masked_value};
use ring::pbkdf2;

/// Digests are stored, so this must not change between releases.
const ITERATIONS: NonZero<u32> = NonZero::new(100_000).unwrap();

/// Returns the name under which a profile's record has the digest among its secrets. No variable has such a name.
pub(crate) fn password_key(pack: &str) -> String {
    format!("packs/{pack}")
}

pub(crate) fn is_password_key(name: &str) -> bool {
    name.starts_with("packs/")
}

fn password_digest(cluster_uid: &str, pack: &str, values: &str) -> u32 {
    let mut digest = [0; 2];
    pbkdf2::derive(
        pbkdf2::PBKDF2_HMAC_SHA256,
        ITERATIONS,
        format!("{cluster_uid}/{pack}").as_bytes(),
        pack_values(values).as_bytes(),
        &mut digest,
    );
    u16::from_be_bytes(digest).into()
}

/// Returns the digest of each `named` pack whose passwords are in the entry, and masked in the cluster's `copy`.
pub(crate) fn digest_masked_packs(
    entry: &ProfileReference,
    named: &BTreeSet<String>,
    cluster_uid: &str,
    copy: &ClusterProfileTemplate,
) -> BTreeMap<String, u32> {
    let digests = entry.packs.iter().filter_map(|own| {
        let values = own
            .values
            .as_ref()
            .filter(|values| !has_masked_value(values))?;
        let current = copy.packs.iter().find(|pack| pack.name == own.name)?;
        (named.contains(&own.name) && has_masked_value(&current.values)).then(|| {
            (
                own.name.clone(),
                password_digest(cluster_uid, &own.name, values),
            )
        })
    });
    digests.collect()
}
