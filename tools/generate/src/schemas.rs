//! Generates JSON Schemas for the inputs and results of the engine and the driver.

use lifecycle_core::{
    Admission, CapacityReport, Decision, Eligibility, Finding, Memory, NetworkInput, NetworkPlan,
    Plan, PreviewOptions, Refusal, Request, World,
    spec::{ClusterDocument, GatewayDocument, PoolsDocument, ProfileDocument, Rebuild},
};
use lifecycle_driver::gateway::{GatewayStep, InstalledGateway};
use lifecycle_driver::manifests::Manifests;
use lifecycle_driver::pools::{
    AdoptedMachines, AdoptionPreview, AppliedPools, DisownPreview, DisownedMachines, PoolsPreview,
    ReleasedPools, RepairPreview, RepairedMachines, ServicePreview, ServicedPools,
};
use lifecycle_driver::{
    AppliedCluster, AppliedProfile, ClusterPreview, DeletedCluster, DeletedProfile,
    DeletionPreview, Event, MachineHolders, Preflight, ProfilePreview, SetCheck, SetOutcome,
    SetPreview,
};
use schemars::{Schema, schema_for};

use crate::GeneratedFile;

macro_rules! schemas {
    ($($name:literal $kind:ty),*) => {
        vec![$(($name, schema_for!($kind))),*]
    };
}

/// Returns the engine's schemas, each with its file name.
pub(crate) fn engine_schemas() -> Vec<(&'static str, Schema)> {
    schemas![
        "admission" Admission,
        "capacity-report" CapacityReport,
        "cluster-document" ClusterDocument,
        "decision" Decision,
        "eligibility" Eligibility,
        "finding" Finding,
        "gateway-document" GatewayDocument,
        "memory" Memory,
        "network-input" NetworkInput,
        "network-plan" NetworkPlan,
        "plan" Plan,
        "pools-document" PoolsDocument,
        "preview-options" PreviewOptions,
        "profile-document" ProfileDocument,
        "rebuild" Rebuild,
        "refusal" Refusal,
        "request" Request,
        "world" World
    ]
}

/// Returns the schemas of the driver's results and events.
pub(crate) fn driver_schemas() -> Vec<(&'static str, Schema)> {
    schemas![
        "adopted-machines" AdoptedMachines,
        "adoption-preview" AdoptionPreview,
        "applied-cluster" AppliedCluster,
        "applied-pools" AppliedPools,
        "applied-profile" AppliedProfile,
        "cluster-preview" ClusterPreview,
        "deleted-cluster" DeletedCluster,
        "deleted-profile" DeletedProfile,
        "deletion-preview" DeletionPreview,
        "disown-preview" DisownPreview,
        "disowned-machines" DisownedMachines,
        "event" Event,
        "gateway-step" GatewayStep,
        "installed-gateway" InstalledGateway,
        "machine-holders" MachineHolders,
        "manifests" Manifests,
        "pools-preview" PoolsPreview,
        "preflight" Preflight,
        "profile-preview" ProfilePreview,
        "released-pools" ReleasedPools,
        "repair-preview" RepairPreview,
        "repaired-servers" RepairedMachines,
        "replaced-nodes" lifecycle_driver::ReplacedNodes,
        "service-preview" ServicePreview,
        "serviced-pools" ServicedPools,
        "set-check" SetCheck,
        "set-outcome" SetOutcome,
        "set-preview" SetPreview
    ]
}

/// Returns the schema files that are published for third-party tools.
pub(crate) fn generate_files(schemas: &[(&str, Schema)]) -> serde_json::Result<Vec<GeneratedFile>> {
    let file = |(name, schema): &(&str, Schema)| {
        let path = format!("lifecycle-core/schemas/{name}.json");
        Ok(GeneratedFile::new(path, render_schema(name, schema)?))
    };
    schemas.iter().map(file).collect()
}

/// Returns copies of the document schemas for the Python and Node packages, where editors can load them.
pub(crate) fn generate_package_copies(
    schemas: &[(&str, Schema)],
) -> serde_json::Result<Vec<GeneratedFile>> {
    let mut shipped = Vec::new();
    for (name, schema) in schemas
        .iter()
        .filter(|(name, _)| name.ends_with("-document"))
    {
        for package in ["bindings-node", "bindings-python/python/palette_maas"] {
            let path = format!("{package}/schemas/{name}.json");
            shipped.push(GeneratedFile::new(path, render_schema(name, schema)?));
        }
    }
    Ok(shipped)
}

fn render_schema(name: &str, schema: &Schema) -> serde_json::Result<String> {
    let mut schema = schema.clone();
    if name.ends_with("-document")
        && let Some(properties) = schema.get_mut("properties")
    {
        // The document types have no such field, because only the bindings add it.
        properties[lifecycle_core::spec::SOURCE_FILE_FIELD] = serde_json::json!({
            "description": "Path of the file that the Python or Node.js SDK has read. It has no effect in a file.",
            "type": "string",
            "doNotSuggest": true,
        });
    }

    let comment = r#"{"$comment": "Made by `make generate` from the types of lifecycle-core.","#;
    let text = serde_json::to_string_pretty(&schema)?;
    Ok(text.replacen('{', comment, 1) + "\n")
}
