//! The file format of region snapshots.

use serde_json::Value;
use testbed::TestbedError;
use testbed::maas::SavedRegion;

#[test]
fn snapshot_round_trips_and_newer_format_is_rejected() {
    let text = br#"{"tags/": [], "zones/": [{"name": "a\"b"}, {"name": "c"}]}"#;
    let first = SavedRegion::read(text).unwrap();
    let region = SavedRegion::read(first.write().as_bytes()).unwrap();
    let names = region.list("zones/").unwrap().iter();
    let names: Vec<Value> = names.map(|zone| zone.fields()["name"].clone()).collect();
    assert_eq!(names, ["a\"b", "c"]);
    assert!(region.list("tags/").unwrap().is_empty() && region.list("pools/").is_none());
    let newer = SavedRegion::read(br#"{"machines": 7, "version": 2}"#).unwrap_err();
    assert!(matches!(newer, TestbedError::NewerRegion(2)), "{newer}");
    assert!(SavedRegion::read(b"[]").is_err());
}
