//! Features that more than one back end shares.

mod denied_reads;
mod hidden_machines;
mod maas_versions;
mod machine_holders;
mod machine_waits;
mod machines_in_maintenance;
mod missing_images;
mod option_table;
mod preflight;
mod region_load;
mod regions;
mod run_options;
mod stack_size;
mod vm_hosts;
mod waiting;
