//! Members and their data are protected in the same way, whatever their history.

mod consent;
mod departures;
mod first_update;
mod fixture;
mod membership;
mod missing_os;
mod other_holders;
mod updates;
mod virtual_machines;
