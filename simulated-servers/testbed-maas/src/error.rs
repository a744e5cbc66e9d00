//! Errors from starting or configuring the simulator.

/// An error from starting or configuring a testbed.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum TestbedError {
    /// The speed of a clock must be a positive finite number.
    #[error(
        "the speed {0} is not a positive number: give simulated seconds per second, such as 1 or 500"
    )]
    InvalidSpeed(f64),
    /// The simulator could not listen on the requested port.
    #[error(
        "cannot listen on 127.0.0.1:{port}: {source}; choose another port, or 0 for any free one"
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
    #[error("this is no saved region: {0}")]
    Region(serde_json::Error),
    /// The region snapshot was written by a newer release, in a format that this release cannot read.
    #[error(
        "the region was saved by a later release, in version {0} of such files, and this one reads up to version {known}: update palette-maas",
        known = crate::SavedRegion::VERSION
    )]
    NewerRegion(u64),
    /// The number of machines exceeds [`MOST_MACHINES`](crate::MOST_MACHINES), the limit that bounds memory use.
    #[error("{0} machines are too many: the simulated region has up to {most}", most = crate::MOST_MACHINES)]
    TooManyMachines(usize),
    /// The clock or certificate file for other processes could not be written.
    #[error(
        "cannot write the files for programs in other processes: {0}; is the folder for temporary files writable?"
    )]
    Files(std::io::Error),
    /// The self-signed certificate could not be generated.
    #[error("cannot make a certificate: {0}")]
    Tls(String),
}
