//! Encodes `multipart/form-data` request bodies.

/// Encodes text fields and files as a multipart form (RFC 7578). Returns the content type and the body.
pub fn multipart(texts: &[(String, String)], files: &[(&str, Vec<u8>)]) -> (String, Vec<u8>) {
    let is_within = |boundary: &str, content: &[u8]| {
        content
            .windows(boundary.len())
            .any(|part| part == boundary.as_bytes())
    };
    let boundary = (0..)
        .map(|number| format!("palette-maas-{number}"))
        .find(|boundary| {
            let mut contents = texts
                .iter()
                .map(|(_, text)| text.as_bytes())
                .chain(files.iter().map(|(_, content)| content.as_slice()));
            !contents.any(|content| is_within(boundary, content))
        })
        .unwrap_or_default();

    let mut body = Vec::new();
    let mut part = |name: &str, file: &str, content: &[u8]| {
        let head = format!(
            "--{boundary}\r\nContent-Disposition: form-data; name=\"{name}\"{file}\r\n\r\n"
        );
        body.extend_from_slice(head.as_bytes());
        body.extend_from_slice(content);
        body.extend_from_slice(b"\r\n");
    };
    for (name, text) in texts {
        part(name, "", text.as_bytes());
    }
    for (name, content) in files {
        part(name, &format!("; filename=\"{name}\""), content);
    }
    body.extend_from_slice(format!("--{boundary}--\r\n").as_bytes());
    (format!("multipart/form-data; boundary={boundary}"), body)
}
