//! Errors from starting or configuring the simulator.

/// An error from starting or configuring a testbed.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum TestbedError {
    /// The speed of a clock must be a positive finite number.
    #[error(
        "invalid speed {0}: use a positive number of simulated seconds per second, such as 1 or 500"
    )]
    InvalidSpeed(f64),
    /// The clock was given both a speed and virtual time.
    #[error(
        "virtual time has no speed, but the speed is set to {0}; remove one of the two options"
    )]
    SpeedInVirtualTime(f64),
    /// The simulator could not listen on the requested port.
    #[error(
        "cannot listen on 127.0.0.1:{port}: {source}; choose another port, or 0 for any free port"
    )]
    Listen {
        /// The TCP port that the simulator tried to listen on.
        port: u16,
        /// The operating system error that caused the failure.
        source: std::io::Error,
    },
    /// The simulator's built-in machine inventory could not be parsed.
    #[error("the embedded inventory cannot be read: {0}")]
    Inventory(#[from] serde_json::Error),
    /// The input is not a valid region snapshot.
    #[error("invalid region snapshot: {0}")]
    Region(serde_json::Error),
    /// The region snapshot was written by a newer release, in a format that this release cannot read.
    #[error(
        "the region snapshot has format version {0}, but this release reads only up to version {known}; upgrade palette-maas",
        known = crate::SavedRegion::VERSION
    )]
    NewerRegion(u64),
    /// The number of machines exceeds [`MOST_MACHINES`](crate::MOST_MACHINES), the limit that bounds memory use.
    #[error("cannot simulate {0} machines: the maximum is {most}", most = crate::MOST_MACHINES)]
    TooManyMachines(usize),
    /// The clock or certificate file for other processes could not be written.
    #[error(
        "cannot write the simulator's temporary files: {0}; check that the temporary folder is writable"
    )]
    Files(std::io::Error),
    /// The simulator cannot act as this MAAS version.
    #[error("cannot simulate MAAS \"{0}\": choose 2.9, 3.2, 3.4 to 3.8, or 4.0")]
    UnknownVersion(String),
    /// The variable that selects the strict rules has an unknown value.
    #[error("PALETTE_MAAS_SIMULATE_STRICT must be 1, true, 0, false or empty")]
    StrictVariable,
    /// The self-signed certificate could not be generated.
    #[error("cannot generate a certificate: {0}")]
    Tls(String),
}
