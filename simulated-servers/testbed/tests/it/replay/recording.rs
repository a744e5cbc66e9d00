//! The recorded exchanges, and the requests that they describe.

use std::fmt::Write as _;
use std::path::PathBuf;

use jiff::Timestamp;
use serde_json::Value;
use testbed::Testbed;
use testbed::maas::USER2_KEY;
pub(crate) struct Recording {
    pub(crate) number: u32,
    pub(crate) name: String,
    pub(crate) request: Value,
    pub(crate) response: Value,
}

impl Recording {
    pub(crate) fn request_field(&self, field: &str) -> &str {
        self.request[field].as_str().unwrap_or_default()
    }

    pub(crate) fn request_time_seconds(&self) -> f64 {
        self.request["at"]
            .as_f64()
            .expect("every exchange has its time")
    }
}

pub(crate) fn load_recordings(folder: &str) -> Vec<Recording> {
    let folder = PathBuf::from(env!("CARGO_MANIFEST_DIR"))
        .join("../../tests/recordings")
        .join(folder);
    let mut files: Vec<PathBuf> = std::fs::read_dir(&folder)
        .expect("the recordings are there")
        .map(|entry| entry.expect("entry").path())
        .collect();
    files.sort();
    files
        .iter()
        .map(|file| {
            let json: Value =
                serde_json::from_slice(&std::fs::read(file).expect("file")).expect("JSON");
            let stem = file
                .file_stem()
                .and_then(|stem| stem.to_str())
                .expect("name");
            Recording {
                number: stem[..3].parse().expect("number"),
                name: stem[4..].to_owned(),
                request: json["request"].clone(),
                response: json["response"].clone(),
            }
        })
        .collect()
}

pub(crate) fn oauth_header(key: &str, nonce: &str, age: i64) -> String {
    let parts: Vec<&str> = key.split(':').collect();
    let timestamp = Timestamp::now().as_second() - age;
    format!(
        "OAuth oauth_version=\"1.0\", oauth_signature_method=\"PLAINTEXT\", oauth_consumer_key=\"{}\", oauth_token=\"{}\", \
         oauth_signature=\"%26{}\", oauth_nonce=\"{nonce}\", oauth_timestamp=\"{timestamp}\"",
        parts[0], parts[1], parts[2]
    )
}

/// Builds a recording's `Authorization` header. For signature recordings, the recording's name selects the header.
pub(crate) fn authorization_header(recording: &Recording, testbed: &Testbed) -> Option<String> {
    let admin = testbed.maas_api_key();
    let nonce = format!("nonce-{}", recording.number);
    let good = || oauth_header(admin, &nonce, 0);
    let secret = admin.rsplit(':').next().unwrap_or_default();
    Some(match recording.name.as_str() {
        "err-bad-consumer" => good().replace("adminConsumerKey00", "nope"),
        "err-bad-token" => good().replace("adminTokenKey00000", "nope"),
        "err-bad-secret" => good().replace(secret, "nope"),
        "err-old-timestamp" => oauth_header(admin, &nonce, 400),
        "err-timestamp-250s-old" => oauth_header(admin, &nonce, 250),
        "err-future-timestamp" => oauth_header(admin, &nonce, -100_000),
        "err-timestamp-float" => good().replace("oauth_timestamp=\"", "oauth_timestamp=\"1."),
        "nonce-first" | "err-nonce-reused" => oauth_header(admin, "used-twice", 0),
        "err-no-nonce" => good().replace("oauth_nonce", "nope"),
        "err-no-timestamp" => good().replace("oauth_timestamp", "nope"),
        "err-no-version" => good().replace("oauth_version=\"1.0\", ", ""),
        "err-hmac-sha1-garbage" => oauth_header(admin, "b1c98a80ddb44e96a45ace818ca8364c", 0)
            .replace("PLAINTEXT", "HMAC-SHA1"),
        "err-sigmethod-unknown" => good().replace("PLAINTEXT", "RSA-SHA1"),
        "sig-unescaped-ampersand" => good().replace("%26", "&"),
        "auth-realm-first" => good().replace("OAuth ", "OAuth realm=\"\", "),
        "auth-lowercase-scheme" => good().replace("OAuth ", "oauth "),
        "auth-no-spaces" => good().replace(", ", ","),
        "err-empty-consumer-secret-missing-amp" => good().replace("%26", ""),
        "err-basic-auth" => "Basic YWRtaW46YWRtaW4=".to_owned(),
        "err-bearer" => "Bearer abc".to_owned(),
        _ => match recording.request["user"].as_str()? {
            "user1" => oauth_header(testbed.maas_user_api_key(), &nonce, 0),
            "user2" => oauth_header(USER2_KEY, &nonce, 0),
            _ => good(),
        },
    })
}

/// Returns the path, with any `oauth_timestamp` set to the current time.
pub(crate) fn request_path(recording: &Recording) -> String {
    let path = recording.request_field("path");
    match path.split_once("oauth_timestamp=") {
        Some((before, _)) => format!("{before}oauth_timestamp={}", Timestamp::now().as_second()),
        None => path.to_owned(),
    }
}

/// Returns a substitute image chunk. The recording has only the hash of the original.
pub(crate) fn fake_image_chunk() -> String {
    "sixteen letters ".repeat(50)
}

/// Returns the content for an upload of this size. It matches the recording wherever a response shows it.
pub(crate) fn upload_content(size: &str) -> String {
    let text = match size.trim_end_matches(" bytes>") {
        "6" => "hello\n",
        "28" => "#!/bin/sh\necho commissioned\n",
        "33" => "#!/bin/sh\necho commissioned anew\n",
        "100" => return "image".repeat(20),
        "201" => {
            "#!/bin/bash\n# --- Start MAAS 1.0 script metadata ---\n# name: rec-script\n# script_type: testing\n# hardware_type: node\n# tags: rec, slow\n\
             # timeout: 00:05:00\n# --- End MAAS 1.0 script metadata ---\nexit 0\n"
        }
        "800" => return fake_image_chunk(),
        _ => "file content",
    };
    text.to_owned()
}

/// Pairs the hashes of one and two [`fake_image_chunk`]s with the recorded hashes. Includes their prefixes, which appear in file
/// names.
pub(crate) fn chunk_hash_pairs() -> Vec<(String, String)> {
    let sha256 = rustls::crypto::ring::cipher_suite::TLS13_AES_128_GCM_SHA256;
    let sha256 = sha256.tls13().expect("TLS 1.3").common.hash_provider;
    let mut pairs = Vec::new();
    for (count, recorded) in [
        (
            1,
            "0fd8a2ee2d53b832d8b47d5e23615e5b667495ed7ce32b082a4b6e17de62cc05",
        ),
        (
            2,
            "b754b3f506b1faa322e6e7b2124babc26f4864688cdfe8e738d2abdc70e9f569",
        ),
    ] {
        let hash = sha256.hash(fake_image_chunk().repeat(count).as_bytes());
        let own = hash
            .as_ref()
            .iter()
            .fold(String::new(), |own, byte| format!("{own}{byte:02x}"));
        pairs.push((own[..7].to_owned(), recorded[..7].to_owned()));
        pairs.insert(0, (own, recorded.to_owned()));
    }
    pairs
}

/// Builds the request body from the recorded fields and content type.
pub(crate) fn request_body(recording: &Recording) -> Vec<u8> {
    let content_type = recording.request_field("content_type");
    let fields: Vec<(&str, String)> = recording.request["fields"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(|pair| {
            let value = &pair[1];
            Some((
                pair[0].as_str()?,
                value
                    .as_str()
                    .map_or_else(|| value.to_string(), str::to_owned),
            ))
        })
        .collect();
    match recording.name.as_str() {
        "err-json-invalid" => return b"{not json".to_vec(),
        "err-too-large-body" => return vec![b'x'; 11 * 1024 * 1024],
        "err-no-content-type" => return b"name=rec-noct".to_vec(),
        _ => {}
    }
    if content_type == "application/octet-stream" {
        return fake_image_chunk().into_bytes();
    }
    if content_type.starts_with("application/json") {
        let object: serde_json::Map<String, Value> = recording.request["fields"]
            .as_array()
            .into_iter()
            .flatten()
            .map(|pair| {
                (
                    pair[0].as_str().unwrap_or_default().to_owned(),
                    pair[1].clone(),
                )
            })
            .collect();
        return serde_json::to_vec(&object).expect("JSON");
    }
    if let Some((_, boundary)) = content_type.split_once("boundary=") {
        let mut body = String::new();
        for (name, value) in fields {
            let file = value
                .strip_prefix("<file ")
                .and_then(|rest| rest.split_once(", "));
            let file_name = file
                .map(|(name, _)| format!("; filename=\"{name}\""))
                .unwrap_or_default();
            let value = file.map_or(value.clone(), |(_, size)| upload_content(size));
            write!(body, "--{boundary}\r\nContent-Disposition: form-data; name=\"{name}\"{file_name}\r\n\r\n{value}\r\n")
                .expect("text");
        }
        write!(body, "--{boundary}--\r\n").expect("text");
        return body.into_bytes();
    }
    let mut form = url::form_urlencoded::Serializer::new(String::new());
    form.extend_pairs(fields);
    form.finish().into_bytes()
}
