//! Repair of machine pools on the simulator. The state machine itself is verified in `lifecycle-core`.

mod escalation;
mod fixture;
mod interruptions;
mod limits;
mod node_labels;
mod replacement;
mod status;
mod stuck_machines;
