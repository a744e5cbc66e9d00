//! Reads the stored files, and adapts their saved plans to a test's simulator.

use lifecycle_core::spec::fingerprint;
use lifecycle_driver::SavedPlan;
use serde::de::DeserializeOwned;
use serde_json::Value;
use testbed::Testbed;

use crate::support::stored_data::read_data_stored_by;
use crate::support::workers_fixture::WorkersFixture;

/// Reads `COMMIT/NAME`, or `NAME` of commit 795c9fb8.
pub(super) fn read<T: DeserializeOwned>(name: &str) -> T {
    let (commit, name) = name.split_once('/').unwrap_or(("795c9fb8", name));
    read_data_stored_by(commit, name)
}

/// Reads the value at a JSON pointer.
pub(super) fn read_field<T: DeserializeOwned>(name: &str, pointer: &str) -> T {
    T::deserialize(read::<Value>(name).pointer(pointer).unwrap()).unwrap()
}

pub(super) async fn load_workers(name: &str) -> WorkersFixture {
    WorkersFixture::load(&read(name), read_field(name, "/nodes")).await
}

/// Reads a saved plan, and replaces the simulator's port in its URLs.
pub(super) fn read_plan(name: &str, testbed: &Testbed) -> SavedPlan {
    move_plan(read_field(name, "/plan/agreement"), testbed)
}

pub(super) fn move_plan(plan: SavedPlan, testbed: &Testbed) -> SavedPlan {
    edit_plan(plan, |plan| {
        let place = &mut plan.place;
        let url = url::Url::parse(&place.maas).unwrap();
        let recorded_origin = url.origin().ascii_serialization();
        for url in place.palette.iter_mut().chain([&mut place.maas]) {
            *url = url.replace(&recorded_origin, &testbed.palette_url());
        }
    })
}

/// Verifies the plan's checksum, edits the plan and updates the checksum.
pub(super) fn edit_plan(mut plan: SavedPlan, edit: impl FnOnce(&mut SavedPlan)) -> SavedPlan {
    let checksum = std::mem::take(&mut plan.id);
    assert_eq!(
        fingerprint(&plan),
        checksum,
        "the checksum of a saved plan has changed"
    );

    edit(&mut plan);
    plan.id = fingerprint(&plan);
    plan
}
