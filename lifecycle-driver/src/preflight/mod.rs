//! What can be known before anything is changed.

mod check;
pub(crate) mod maas;
mod planned;
pub(crate) mod vm_hosts;

use lifecycle_core::Code;
use sdk_transport::{Error, ErrorKind};

pub use self::check::{Check, CheckName, CheckOutcome, Preflight};

/// A server that does not let us in: its key if it said so, or else the server itself.
pub(crate) fn access_failure_checks(
    server: CheckName,
    key: CheckName,
    error: &Error,
) -> Vec<Check> {
    match error.kind() {
        ErrorKind::Unauthorized | ErrorKind::Forbidden | ErrorKind::ClockSkew => {
            vec![Check::from_error(key, "not accepted", error)]
        }
        _ => vec![
            Check::from_error(server, "does not answer as it should", error),
            Check::skipped(key, "the server could not be asked"),
        ],
    }
}

pub(crate) fn is_address_code(code: Code) -> bool {
    matches!(
        code,
        Code::IpShort
            | Code::IpPeak
            | Code::IpHeadroom
            | Code::CidrOverlap
            | Code::CidrTooSmall
            | Code::CidrNotCanonical
            | Code::VipInCidr
            | Code::VipOutsideSubnet
            | Code::PodsShared
            | Code::MaasDefaultSubnet
    )
}
