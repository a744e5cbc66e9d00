//! The SMBIOS system UUID, which MAAS shows as `hardware_uuid` and Kubernetes as `systemUUID`.

/// Firmware defaults that many unrelated boards report.
const PLACEHOLDERS: [u128; 4] = [
    0x03000200_0400_0500_0006_000700080009,
    0x12345678_1234_5678_90ab_cddeefaabbcc,
    0x00010203_0405_0607_0809_0a0b0c0d0e0f,
    // A Dell board without a service tag.
    0x4c4c4544_0000_2010_8020_80c04f202020,
];

/// A UUID that is equal in both byte orders.
///
/// Since SMBIOS 2.6, the first three fields are little-endian. Tools disagree about the order for older firmware.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct SystemUuid(u128);

impl SystemUuid {
    /// Returns `None` for a placeholder, and for text such as `Not Settable`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let digits = text.trim().replace('-', "");
        if digits.len() != 32 || !digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
            return None;
        }
        let value = u128::from_str_radix(&digits, 16).ok()?;
        let uuid = Self::from_either_order(value);
        let bytes = value.to_be_bytes();
        let is_filler = bytes.iter().all(|byte| *byte == bytes[0]);
        let is_placeholder = PLACEHOLDERS.map(Self::from_either_order).contains(&uuid);
        (!is_filler && !is_placeholder).then_some(uuid)
    }

    fn from_either_order(value: u128) -> Self {
        let mut swapped = value.to_be_bytes();
        for field in [0..4, 4..6, 6..8] {
            swapped[field].reverse();
        }
        Self(value.min(u128::from_be_bytes(swapped)))
    }
}
