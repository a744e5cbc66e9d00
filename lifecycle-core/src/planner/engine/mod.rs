//! The engine's own rules, in evaluation order.
//!
//! | Rules | File |
//! |---|---|
//! | 3.5.2a to 3.5.2c: stale or incomplete observations, and mass failures | `guards` |
//! | CP-2 to CP-13 | `control_plane` |
//! | W-a to W-g | `workers` |
//! | 3.5.5: allocating and reclaiming machines | `allocation`, `reclaim` |
//! | Explanations for waits that no rule has explained | `unexplained` |
pub(crate) mod allocation;
pub(crate) mod control_plane;
pub(crate) mod guards;
pub(crate) mod reclaim;
pub(crate) mod unexplained;
pub(crate) mod workers;
