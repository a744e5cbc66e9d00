//! Maps IDs between the recorded region and the simulated region.

use std::collections::HashMap;

use serde_json::Value;

use super::comparison::ActualResponse;
use super::recording::{Recording, chunk_hash_pairs};
/// Nodes that were added during recording get different IDs and generated names in the simulator.
pub(crate) struct IdMap {
    /// If the response to a creation was not recorded, a later response shows the ID with the hostname.
    by_name: HashMap<String, String>,
    /// Pairs of simulated and recorded values.
    pub(crate) pairs: Vec<(String, String)>,
    /// Pairs of simulated and recorded link IDs.
    links: Vec<(u64, u64)>,
    /// The newest event ID that the client fetched before it started following events.
    newest_event: Option<u64>,
}

impl IdMap {
    pub(crate) fn new(recordings: &[Recording]) -> Self {
        let mut by_name = HashMap::new();
        for recording in recordings {
            collect_ids(&recording.response["json"], &mut by_name);
        }
        Self {
            by_name,
            pairs: chunk_hash_pairs(),
            links: Vec::new(),
            newest_event: None,
        }
    }

    /// Extracts the simulated IDs of new objects from a response.
    pub(crate) fn map_ids_from_response(&mut self, recording: &Recording, answer: &ActualResponse) {
        let path = recording.request_field("path");
        if path.ends_with("/events/?op=query&level=DEBUG&limit=1") {
            let events: Value = serde_json::from_slice(&answer.body).unwrap_or_default();
            self.newest_event = events["events"][0]["id"].as_u64();
        }
        let own: Value = serde_json::from_slice(&answer.body).unwrap_or_default();
        self.map_random_values(&recording.response["json"], &own);
        if path.contains("/interfaces/") {
            self.map_link_ids(&recording.response["json"], &own);
        }
        let adds = ["/machines/", "/devices/"]
            .iter()
            .any(|end| path.ends_with(end));
        if recording.request_field("method") != "POST" || !adds || answer.status != 200 {
            return;
        }
        let recorded = &recording.response["json"];
        for field in ["system_id", "hostname"] {
            let own = own[field].as_str().unwrap_or_default();
            let recorded = match recorded[field].as_str() {
                Some(recorded) => recorded,
                None if field == "system_id" => {
                    let name = recording.request["fields"]
                        .as_array()
                        .into_iter()
                        .flatten()
                        .find(|pair| pair[0] == "hostname");
                    let name = name.and_then(|pair| pair[1].as_str()).unwrap_or_default();
                    self.by_name.get(name).map_or(own, String::as_str)
                }
                None => own,
            };
            if own != recorded {
                self.pairs.push((own.to_owned(), recorded.to_owned()));
            }
        }
    }

    pub(crate) fn map_link_ids(&mut self, recorded: &Value, own: &Value) {
        let links = |interface: &Value| interface["links"].as_array().cloned().unwrap_or_default();
        for (recorded, own) in links(recorded).iter().zip(links(own)) {
            if let (Some(own), Some(recorded)) = (own["id"].as_u64(), recorded["id"].as_u64()) {
                self.links.push((own, recorded));
            }
        }
    }

    /// Maps random values: keys, and the generated name of a VM host.
    pub(crate) fn map_random_values(&mut self, recorded: &Value, own: &Value) {
        const RANDOM_FIELDS: [&str; 6] = [
            "token_key",
            "token_secret",
            "consumer_key",
            "token",
            "anon_resource_uri",
            "name",
        ];
        match (recorded, own) {
            (Value::Object(recorded), Value::Object(own)) => {
                let is_host = recorded.get("type").is_some_and(|kind| kind == "virsh");
                for (key, recorded) in recorded {
                    let Some(own) = own.get(key) else { continue };
                    let is_secret =
                        RANDOM_FIELDS.contains(&key.as_str()) && (key != "name" || is_host);
                    match (recorded.as_str(), own.as_str()) {
                        (Some(recorded), Some(own))
                            if is_secret && own != recorded && !recorded.starts_with("third-") =>
                        {
                            self.pairs.push((own.to_owned(), recorded.to_owned()));
                        }
                        _ => self.map_random_values(recorded, own),
                    }
                }
            }
            (Value::Array(recorded), Value::Array(own)) => {
                for (recorded, own) in recorded.iter().zip(own) {
                    self.map_random_values(recorded, own);
                }
            }
            _ => {}
        }
    }

    /// Replaces simulated IDs with recorded IDs.
    pub(crate) fn to_recorded(&self, text: &str) -> String {
        let mut text = text.to_owned();
        if text.contains("is not a valid id.") {
            // Recorded link IDs are higher than simulated link IDs, so no ID is replaced twice.
            for (own, recorded) in &self.links {
                text = text.replace(&format!("'{own}'"), &format!("'{recorded}'"));
            }
        }
        let pairs = self.pairs.iter();
        pairs.fold(text, |text, (own, recorded)| text.replace(own, recorded))
    }

    /// Replaces a recorded link ID in a form with the simulated link ID.
    pub(crate) fn to_simulated_link(&self, form: &str) -> String {
        let name = if form.starts_with("link_id=") {
            "link_id"
        } else {
            "id"
        };
        let recorded = form
            .strip_prefix(name)
            .and_then(|rest| rest.strip_prefix('='));
        let number = recorded.and_then(|number| number.parse::<u64>().ok());
        let known = self
            .links
            .iter()
            .rev()
            .find(|(_, recorded)| Some(*recorded) == number);
        known.map_or_else(|| form.to_owned(), |(own, _)| format!("{name}={own}"))
    }

    /// Replaces recorded IDs with simulated IDs.
    pub(crate) fn to_simulated(&self, text: &str) -> String {
        let pairs = self.pairs.iter();
        let text = pairs.fold(text.to_owned(), |text, (own, recorded)| {
            text.replace(recorded, own)
        });
        match (text.split_once("&limit=1000&after="), self.newest_event) {
            (Some((before, _)), Some(newest)) => format!("{before}&limit=1000&after={newest}"),
            _ => text,
        }
    }
}

pub(crate) fn collect_ids(value: &Value, ids: &mut HashMap<String, String>) {
    match value {
        Value::Object(object) => {
            if let (Some(name), Some(id)) = (object.get("hostname"), object.get("system_id"))
                && let (Some(name), Some(id)) = (name.as_str(), id.as_str())
            {
                ids.insert(name.to_owned(), id.to_owned());
            }
            object.values().for_each(|inner| collect_ids(inner, ids));
        }
        Value::Array(list) => list.iter().for_each(|inner| collect_ids(inner, ids)),
        _ => {}
    }
}
