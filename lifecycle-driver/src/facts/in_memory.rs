//! Which releases of MAAS run machines from memory.

use sdk_transport::Error;

/// The first releases of MAAS whose machines run from memory as they should, one of each line: the MAAS provider of Cluster API names them.
const MIN_IN_MEMORY_VERSIONS: [[u32; 3]; 3] = [[3, 5, 10], [3, 6, 3], [3, 7, 1]];

/// Whether machines of this version of MAAS can run from memory. A text that is no version is not judged.
fn supports_in_memory(version: &str) -> bool {
    let mut numbers = version.split(|c: char| !c.is_ascii_digit());
    let mut number = || numbers.next()?.parse::<u32>().ok();
    let (Some(major), Some(minor)) = (number(), number()) else {
        return true;
    };
    let version = [major, minor, number().unwrap_or(0)];
    let of_line = MIN_IN_MEMORY_VERSIONS
        .iter()
        .find(|it| it[..2] == version[..2]);
    version >= *of_line.unwrap_or(&MIN_IN_MEMORY_VERSIONS[2])
}

/// Whether the machines of this pool can run from memory.
///
/// # Errors
/// [`Refused`](sdk_transport::ErrorKind::Refused) for a version of MAAS that is too old.
pub(crate) fn check_in_memory_support(version: &str, pool: &str) -> Result<(), Error> {
    if supports_in_memory(version) {
        return Ok(());
    }
    let message = format!(
        "`in_memory` of {pool}: machines of MAAS {version} do not run from memory as they should"
    );
    Err(Error::refused("E_UNSUPPORTED", message)
        .with_hint("update MAAS to 3.5.10, 3.6.3, 3.7.1 or a later one, or leave it out"))
}

#[cfg(test)]
mod tests {
    use super::supports_in_memory;

    #[test]
    fn machines_run_from_memory_since_the_releases_that_the_provider_names() {
        for version in [
            "3.5.10",
            "3.6.3",
            "3.7.1",
            "3.7.3",
            "3.8.0",
            "4.0.0~beta1",
            "unknown",
        ] {
            assert!(supports_in_memory(version), "{version}");
        }
        for version in ["2.9.2", "3.4.9", "3.5.9", "3.6.2", "3.7.0"] {
            assert!(!supports_in_memory(version), "{version}");
        }
    }
}
