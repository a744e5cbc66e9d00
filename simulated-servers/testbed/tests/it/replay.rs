//! Replays every exchange recorded from a real MAAS 3.7.3, in order, against a fresh region.
//!
//! The simulated clock follows the recorded times. Requests without a recorded response are still sent for their side
//! effects. Differences are written to `target/replay/`.

#![allow(clippy::expect_used)]

mod comparison;
mod ids;
mod recording;
mod setting;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::path::PathBuf;
use std::time::Duration;

use jiff::Timestamp;
use reqwest::{Client, Method};
use testbed::Testbed;

use self::comparison::{ActualResponse, compare};
use self::ids::IdMap;
use self::recording::{
    Recording, authorization_header, load_recordings, request_body, request_path,
};
use self::setting::{
    additional_objects, prepare_region, send_unrecorded_requests, timings_for_folder,
};

/// Each folder of recordings, and the number of responses that must match. Never lower these numbers.
const MIN_MATCHES_BY_FOLDER: [(&str, usize); 3] = [
    ("maas-3.7.3", 547),
    ("maas-3.7.3-more", 286),
    ("maas-3.7.3-rules", 169),
];

/// Returns the resource type in a recording's path.
fn resource_type(recording: &Recording) -> String {
    let path = recording.request_field("path");
    let rest = path.split("/api/2.0/").nth(1).unwrap_or(path);
    let mut parts = rest.split(['/', '?']);
    let first = parts.next().unwrap_or_default();
    match first {
        "nodes" => match (parts.next(), parts.next()) {
            (Some(id), Some(noun)) if id.len() == 6 && !noun.is_empty() => {
                format!("nodes/*/{noun}")
            }
            _ => "nodes".to_owned(),
        },
        _ => first.to_owned(),
    }
}

#[tokio::test]
async fn responses_match_the_base_recordings() {
    replay_folder(MIN_MATCHES_BY_FOLDER[0]).await;
}

#[tokio::test]
async fn responses_match_the_additional_recordings() {
    replay_folder(MIN_MATCHES_BY_FOLDER[1]).await;
}

#[tokio::test]
async fn responses_match_the_rules_recordings() {
    replay_folder(MIN_MATCHES_BY_FOLDER[2]).await;
}

async fn replay_folder((folder, reached): (&str, usize)) {
    let recordings = load_recordings(folder);
    assert!(recordings.len() > 200, "the recordings are complete");
    let start = recordings[0].request_time_seconds();
    #[allow(clippy::cast_possible_truncation)]
    let start_time = Timestamp::from_millisecond((start * 1000.0) as i64).expect("time");
    let testbed = Testbed::builder()
        .paused(true)
        .start_time(start_time)
        .timings(timings_for_folder(folder))
        .objects(additional_objects(folder, &recordings))
        .start()
        .await
        .expect("testbed starts");
    let _installed = rustls::crypto::ring::default_provider().install_default();
    let client = Client::builder()
        .no_proxy()
        .redirect(reqwest::redirect::Policy::none())
        .build()
        .expect("client");
    // The recorded region had no gateway, which changes its machine's swap size.
    testbed.region().reset();
    prepare_region(folder, &testbed.region());
    let mut ids = IdMap::new(&recordings);
    if let Some((_, port)) = testbed.palette_url().rsplit_once(':') {
        ids.pairs
            .push((format!("%3A{port}"), "%3A15240".to_owned()));
    }

    let mut answers = String::new();
    let mut not_served: BTreeMap<String, usize> = BTreeMap::new();
    let mut different: BTreeMap<String, Vec<String>> = BTreeMap::new();
    let mut same = 0;
    let mut passed = Duration::ZERO;
    for recording in &recordings {
        send_unrecorded_requests(folder, recording.number, &client, &testbed).await;
        let at = Duration::from_secs_f64((recording.request_time_seconds() - start).max(0.0));
        testbed.clock().advance(at.saturating_sub(passed)).await;
        passed = passed.max(at);

        let url = format!(
            "{}{}",
            testbed.palette_url(),
            ids.to_simulated(&request_path(recording))
        );
        let method: Method = recording.request_field("method").parse().expect("method");
        let mut request = client.request(method.clone(), url);
        if let Some(header) = authorization_header(recording, &testbed) {
            request = request.header("Authorization", header);
        }
        for (name, value) in recording.request["headers"]
            .as_object()
            .into_iter()
            .flatten()
        {
            request = request.header(name, value.as_str().expect("header"));
        }
        if let Some(content_type) = recording.request["content_type"].as_str() {
            request = request.header("Content-Type", content_type);
        }
        if ["POST", "PUT", "PATCH"].contains(&method.as_str()) {
            let body = request_body(recording);
            let body = match String::from_utf8(body) {
                Ok(text) if recording.request_field("path").contains("/interfaces/") => {
                    ids.to_simulated_link(&text).into_bytes()
                }
                Ok(text) => ids.to_simulated(&text).into_bytes(),
                Err(error) => error.into_bytes(),
            };
            request = request.body(body);
        }
        let response = request.send().await.expect("an answer");
        let answer = ActualResponse {
            status: response.status().as_u16(),
            headers: response
                .headers()
                .iter()
                .map(|(name, value)| {
                    (
                        name.to_string(),
                        value.to_str().unwrap_or_default().to_owned(),
                    )
                })
                .collect(),
            body: response.bytes().await.expect("a body").to_vec(),
        };
        ids.map_ids_from_response(recording, &answer);
        let (number, name) = (recording.number, &recording.name);
        let text = ids.to_recorded(&String::from_utf8_lossy(&answer.body));
        let line = serde_json::json!([number, name, answer.status, answer.headers, text]);
        writeln!(answers, "{line}").expect("text");
        if recording.response.is_null() {
            continue;
        }
        let unknown = answer.status == 404
            && answer.body.starts_with(b"Unknown API endpoint")
            && recording.response["status"] != 404;
        if answer.status == 501 || unknown {
            *not_served.entry(resource_type(recording)).or_default() += 1;
            continue;
        }
        let found = compare(recording, &answer, &ids);
        if found.is_empty() {
            same += 1;
        } else {
            different.insert(format!("{:03}-{}", recording.number, recording.name), found);
        }
    }

    let mut report = String::new();
    for (name, found) in &different {
        let more = found.len().saturating_sub(6);
        let first: Vec<_> = found.iter().take(6).cloned().collect();
        writeln!(report, "{name}:\n  {}", first.join("\n  ")).expect("text");
        if more > 0 {
            writeln!(report, "  and {more} more").expect("text");
        }
    }
    writeln!(report, "not served: {not_served:#?}").expect("text");
    let answered = recordings
        .iter()
        .filter(|recording| !recording.response.is_null())
        .count();
    let summary = format!("{folder}: {same} of {answered} as recorded");
    let target = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("../replay");
    std::fs::create_dir_all(&target).expect("a folder");
    std::fs::write(target.join(format!("{folder}.answers.jsonl")), answers)
        .expect("the answers are written");
    std::fs::write(
        target.join(format!("{folder}.txt")),
        format!("{summary}\n{report}"),
    )
    .expect("the report is written");
    assert!(same >= reached, "{summary}, once {reached}\n{report}");
}
