//! How the region checks the signature of a request.

use std::sync::atomic::{AtomicU64, Ordering};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ring::hmac;
use serde_json::Value;

use crate::common::{http_client, start_paused_testbed};
use testbed::Testbed;

/// Calls `whoami` with this `Authorization` header, and returns the status and body.
async fn whoami(testbed: &Testbed, header: &str) -> (u16, String) {
    let url = format!("{}/api/2.0/users/?op=whoami", testbed.maas_url());
    let request = http_client().get(url).header("Authorization", header);
    let answer = request.send().await.expect("answer");
    (answer.status().as_u16(), answer.text().await.expect("text"))
}

/// Builds the admin's PLAINTEXT OAuth header, with `%26` or `&` before the secret.
fn plaintext_oauth_header(ampersand: &str, timestamp: i64, nonce: &str) -> String {
    let key: Vec<&str> = testbed::maas::ADMIN_KEY.split(':').collect();
    format!(
        "OAuth realm=\"\", oauth_consumer_key=\"{}\", oauth_token=\"{}\",oauth_signature_method=\"PLAINTEXT\", \
         oauth_signature=\"{ampersand}{}\", oauth_timestamp=\"{timestamp}\", oauth_nonce=\"{nonce}\"",
        key[0], key[1], key[2]
    )
}

fn new_nonce() -> String {
    static NONCE: AtomicU64 = AtomicU64::new(0);
    format!("signature{}", NONCE.fetch_add(1, Ordering::Relaxed))
}

fn unix_now() -> i64 {
    jiff::Timestamp::now().as_second()
}

#[tokio::test]
async fn signature_accepts_a_literal_or_percent_encoded_ampersand() {
    let testbed = start_paused_testbed().await;
    for ampersand in ["%26", "&"] {
        let (status, text) = whoami(
            &testbed,
            &plaintext_oauth_header(ampersand, unix_now(), &new_nonce()),
        )
        .await;
        assert_eq!(status, 200, "{ampersand}: {text}");
    }
}

#[tokio::test]
async fn timestamp_expires_after_300_seconds_but_may_be_in_the_future() {
    let testbed = start_paused_testbed().await;
    for seconds in [-290, 8000] {
        let (status, text) = whoami(
            &testbed,
            &plaintext_oauth_header("%26", unix_now() + seconds, &new_nonce()),
        )
        .await;
        assert_eq!(status, 200, "{seconds}: {text}");
    }
    let given = unix_now() - 301;
    let (status, text) = whoami(
        &testbed,
        &plaintext_oauth_header("%26", given, &new_nonce()),
    )
    .await;
    assert_eq!(status, 401);
    let wrong = format!("Authorization Error: 'Expired timestamp: given {given} and now ");
    assert!(text.starts_with(&wrong), "{text}");
    assert!(
        text.ends_with(" has a greater difference than threshold 300'"),
        "{text}"
    );
}

#[tokio::test]
async fn nonce_is_consumed_even_with_a_wrong_signature() {
    let testbed = start_paused_testbed().await;
    let (nonce, now) = (new_nonce(), unix_now());
    assert_eq!(
        whoami(&testbed, &plaintext_oauth_header("%26wrong", now, &nonce))
            .await
            .0,
        401
    );
    let (status, text) = whoami(&testbed, &plaintext_oauth_header("%26", now, &nonce)).await;
    assert_eq!(status, 401);
    assert!(text.contains("Nonce already used"), "{text}");
}

#[tokio::test]
async fn incomplete_header_is_treated_as_missing() {
    let testbed = start_paused_testbed().await;
    let without = http_client().get(format!("{}/api/2.0/users/?op=whoami", testbed.maas_url()));
    let without = without.send().await.expect("answer");
    let without = (
        without.status().as_u16(),
        without.text().await.expect("text"),
    );
    assert_eq!(without.0, 401);
    for header in ["Basic YWJj", "OAuth oauth_token=\"tk\""] {
        assert_eq!(whoami(&testbed, header).await, without, "{header}");
    }
}

/// Builds a header with the HMAC signature of `text`, after substituting `{now}` and `{nonce}`.
fn hmac_header(text: &str) -> String {
    let (now, nonce) = (unix_now().to_string(), new_nonce());
    let text = text.replace("{now}", &now).replace("{nonce}", &nonce);
    let key: Vec<&str> = testbed::maas::ADMIN_KEY.split(':').collect();
    let secrets = format!("&{}", key[2]);
    let secrets = hmac::Key::new(hmac::HMAC_SHA1_FOR_LEGACY_USE_ONLY, secrets.as_bytes());
    let signature = STANDARD.encode(hmac::sign(&secrets, text.as_bytes()));
    let signature = signature.replace('+', "%2B").replace('=', "%3D");
    format!(
        "OAuth oauth_consumer_key=\"{}\", oauth_nonce=\"{nonce}\", oauth_signature=\"{}\", oauth_signature_method=\"HMAC-SHA1\", \
         oauth_timestamp=\"{now}\", oauth_token=\"{}\", oauth_version=\"1.0\"",
        key[0],
        signature.replace('/', "%2F"),
        key[1]
    )
}

/// Returns the signature base string from a real region, adapted to the testbed's port.
fn recorded_base_string(testbed: &Testbed) -> String {
    let recording =
        include_str!("../../../../tests/recordings/maas-3.7.3/731-err-hmac-sha1-garbage.json");
    let recording: Value = serde_json::from_str(recording).expect("JSON");
    let answer = recording["response"]["text"].as_str().expect("text");
    let text = answer.split("base string: ").nth(1).expect("a base string");
    let port = testbed.maas_url().replace("http://127.0.0.1:", "");
    text.trim_end_matches('\'')
        .replace("15240", port.trim_end_matches("/MAAS"))
        .replace("b1c98a80ddb44e96a45ace818ca8364c", "{nonce}")
        .replace("1795341310", "{now}")
}

#[tokio::test]
async fn hmac_signature_of_the_recorded_base_string_is_accepted() {
    let testbed = start_paused_testbed().await;
    let zones = format!("{}/api/2.0/zones/", testbed.maas_url());
    let text = recorded_base_string(&testbed);
    let ask = |header: String| {
        http_client()
            .get(&zones)
            .header("Authorization", header)
            .send()
    };
    assert_eq!(ask(hmac_header(&text)).await.expect("answer").status(), 200);
    // A signature for another path is rejected, and the response shows the expected base string.
    let wrong = ask(hmac_header(&text.replace("zones", "users"))).await;
    let wrong = wrong.expect("answer");
    assert_eq!(wrong.status(), 401);
    let wrong = wrong.text().await.expect("text");
    assert!(wrong.contains("%2Fapi%2F2.0%2Fzones%2F&oauth_"), "{wrong}");
}

#[tokio::test]
async fn hmac_signature_covers_post_fields_but_not_put_fields() {
    let testbed = start_paused_testbed().await;
    let text = recorded_base_string(&testbed);
    let url = format!("{}/api/2.0/zones/", testbed.maas_url());
    let fields = "name=zone-9&description=a+b";
    let form = |request: reqwest::RequestBuilder| {
        let request = request.header("Content-Type", "application/x-www-form-urlencoded");
        request.body(fields)
    };
    let post = text.replace("GET&", "POST&").replace(
        "&oauth_consumer",
        "&description%3Da%2520b%26name%3Dzone-9%26oauth_consumer",
    );
    let made = form(http_client().post(&url));
    let made = made.header("Authorization", hmac_header(&post));
    assert_eq!(made.send().await.expect("answer").status(), 200);
    let put = text
        .replace("GET&", "PUT&")
        .replace("zones%2F", "zones%2Fzone-9%2F");
    let changed = form(http_client().put(format!("{url}zone-9/")));
    let changed = changed.header("Authorization", hmac_header(&put));
    assert_eq!(changed.send().await.expect("answer").status(), 200);
}
