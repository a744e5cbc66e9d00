//! Validates cloud-init user data.

use std::{borrow::Cow, io::Read, path::Path};

use base64::{Engine, engine::general_purpose::STANDARD};
use flate2::read::GzDecoder;

use super::{
    cloud_config::{RootType, find_yaml_error},
    message_parts,
};

/// The lowercase prefixes of valid user data: the formats of cloud-init, Ignition and Windows.
const FORMAT_PREFIXES: [&str; 12] = [
    "#!",
    "#cloud-config",
    "#cloud-boothook",
    "#include",
    "#part-handler",
    "#upstart-job",
    "## template: jinja",
    "{",
    "<",
    "#ps1",
    "rem cmd",
    "\u{1f}\u{8b}",
];
/// The number of leading bytes in which cloud-init searches for the `MIME-Version` header.
const HEAD_BYTES: usize = 4096;
/// Maximum size of decompressed data to inspect.
const MAX_DECOMPRESSED_BYTES: u64 = 16 << 20;

/// Headers that must be at the very start, although cloud-init ignores leading whitespace when it detects the format.
const LEADING_WHITESPACE_ERRORS: [(&str, &str); 5] = [
    (
        "#!",
        "has whitespace before `#!`, so the script will not run; start the file with `#!`",
    ),
    (
        "#cloud-boothook",
        "has whitespace before `#cloud-boothook`, so the script will not run; start the file with that line",
    ),
    (
        "## template: jinja",
        "has whitespace before `## template: jinja`, so cloud-init will ignore it; start the file with that line",
    ),
    ("content-type:", WHITESPACE_BEFORE_MIME),
    ("mime-version:", WHITESPACE_BEFORE_MIME),
];
/// MAAS accepts requests of up to 10 MiB. 4 KiB are left for the other fields of a deployment.
const MAX_ENCODED: usize = (10 << 20) - 4096;
const MISPLACED_HEADER: &str = "has a misplaced `#cloud-config` line, so cloud-init will ignore it; make the first line exactly `#cloud-config`";
const WHITESPACE_BEFORE_MIME: &str = "has whitespace before its first MIME header, so cloud-init will ignore it; start the file with that header";
/// Byte order marks, which Windows editors and shells add and cloud-init does not expect.
const BYTE_ORDER_MARKS: [(&[u8], &str); 3] = [
    (
        b"\xef\xbb\xbf",
        "starts with a byte order mark (BOM), so cloud-init will ignore it; save it as UTF-8 without a BOM",
    ),
    (
        b"\xff\xfe",
        "is encoded as UTF-16, so cloud-init will ignore it; save it as UTF-8 without a BOM",
    ),
    (
        b"\xfe\xff",
        "is encoded as UTF-16, so cloud-init will ignore it; save it as UTF-8 without a BOM",
    ),
];

/// Returns the start of the data in lowercase, for format detection.
fn head(data: &[u8]) -> String {
    let head = data.iter().take(HEAD_BYTES);
    head.map(|byte| char::from(byte.to_ascii_lowercase()))
        .collect()
}

/// Whether the data has a format that is recognized at first boot.
fn has_known_format(data: &[u8]) -> bool {
    let head = head(data);
    let beginning = head.trim_start();
    beginning.is_empty()
        || FORMAT_PREFIXES
            .iter()
            .any(|known| beginning.starts_with(known))
        || head.contains("mime-version:")
}

/// Returns the problem with data that cloud-init recognizes but cannot use.
fn known_format_problem(data: &[u8]) -> Option<&'static str> {
    let head = head(data);
    let beginning = head.trim_start();
    let before = &head[..head.len() - beginning.len()];
    if !before.is_empty()
        && let Some((_, fault)) = LEADING_WHITESPACE_ERRORS
            .iter()
            .find(|(kind, _)| beginning.starts_with(kind))
    {
        return Some(fault);
    }
    if beginning.starts_with("#include") && !before.is_empty() && !before.ends_with('\n') {
        return Some(
            "has spaces before `#include`, so cloud-init will misread the URL; remove the spaces",
        );
    }
    // cloud-init removes the template header, then detects the format of the remainder.
    if let Some((_, script)) = beginning
        .strip_prefix("## template: jinja")
        .and_then(|rest| rest.split_once('\n'))
        && script.trim_start().starts_with("#!")
        && !script.starts_with("#!")
    {
        return Some(
            "has whitespace between `## template: jinja` and `#!`, so the script will not run; start the second line with `#!`",
        );
    }
    if let Some((_, template)) = beginning
        .strip_prefix("## template: jinja")
        .and_then(|rest| rest.split_once('\n'))
        && !template.trim_start().starts_with("#cloud-config")
        && !template.trim_start().starts_with("#!")
        && !template.trim_start().starts_with('{')
        && has_cloud_config_line(template)
    {
        return Some(MISPLACED_HEADER);
    }
    if beginning.starts_with("---") && has_cloud_config_line(beginning) {
        return Some(MISPLACED_HEADER);
    }
    let is_text = beginning.starts_with('#') && !beginning.starts_with("#ps1");
    if is_text && std::str::from_utf8(data).is_err() {
        return Some("is not valid UTF-8, so cloud-init cannot read it; save it as UTF-8");
    }
    None
}

/// Finds mistakes that would make cloud-init silently ignore all or part of the user data.
///
/// Accepts `#cloud-config`, scripts and MIME multipart messages, including compressed data. Each message is a sentence
/// without its subject, such as "has an error on line 5, …". Messages never quote the data, which may contain secrets.
///
/// Templates (`{{ … }}`), `#include` URLs and the meaning of individual settings are not checked.
///
/// ```
/// # mod palette_maas { pub use maas_client as maas; }
/// let problems = palette_maas::maas::user_data_problems("#cloud-config\nhostname: web\npackages:[jq]\n");
/// assert!(problems[0].starts_with("has an error on line 3"));
/// ```
pub fn user_data_problems(data: impl AsRef<[u8]>) -> Vec<String> {
    if let Some(error) = user_data_size_error(data.as_ref()) {
        return vec![error];
    }
    let data = decompress(data.as_ref());
    match format_problem(&data) {
        Some(doubt) => vec![doubt.to_owned()],
        None => yaml_errors(&data),
    }
}

/// Decompresses gzip data as cloud-init does. Other data is returned unchanged.
fn decompress(data: &[u8]) -> Cow<'_, [u8]> {
    let mut inner = Vec::new();
    let read = GzDecoder::new(data)
        .take(MAX_DECOMPRESSED_BYTES)
        .read_to_end(&mut inner);
    match read {
        Ok(length) if length > 0 => inner.into(),
        _ => data.into(),
    }
}

/// Returns the YAML errors in a cloud-config, or in each part of a multipart message.
fn yaml_errors(data: &[u8]) -> Vec<String> {
    let Ok(text) = std::str::from_utf8(data) else {
        return vec![];
    };
    if !head(data).contains("mime-version:") {
        let mistake = expected_root_type(text, "").and_then(|top| find_yaml_error(text, top));
        let mistake = mistake.map(|mistake| {
            format!(
                "has an error on line {}, so cloud-init will ignore all of it, including users and SSH keys: {}",
                mistake.line, mistake.what
            )
        });
        return mistake.into_iter().collect();
    }
    let parts = message_parts::parts(text).into_iter().zip(1..);
    parts
        .filter_map(|(part, number)| {
            let content = decompress(part.content.as_deref()?);
            let text = std::str::from_utf8(&content).ok()?;
            let mistake = find_yaml_error(text, expected_root_type(text, &part.content_type)?)?;
            Some(format!(
                "has an error on line {} of part {number}, so cloud-init will ignore that part: {}",
                mistake.line, mistake.what
            ))
        })
        .collect()
}

/// Returns the required top-level YAML type, or `None` if the text is not YAML or is a template.
fn expected_root_type(text: &str, content_type: &str) -> Option<RootType> {
    let head = head(text.as_bytes());
    let mut beginning = head.trim_start();
    if let Some(template) = beginning.strip_prefix("## template: jinja") {
        if ["{{", "{%", "{#"].iter().any(|mark| text.contains(mark)) {
            return None;
        }
        beginning = template.trim_start();
    }
    let is = |kind: &str| {
        beginning.starts_with(&format!("#{kind}")) || content_type == format!("text/{kind}")
    };
    if is("cloud-config-jsonp") {
        return None;
    }
    if is("cloud-config-archive") {
        return Some(RootType::List);
    }
    is("cloud-config").then_some(RootType::Mapping)
}

/// Why cloud-init would skip all of the data.
fn format_problem(data: &[u8]) -> Option<&'static str> {
    let text = data.trim_ascii();
    if let Some((_, doubt)) = BYTE_ORDER_MARKS
        .iter()
        .find(|(mark, _)| text.starts_with(mark))
    {
        return Some(doubt);
    }
    if has_known_format(data) {
        return known_format_problem(data);
    }
    if head(text).starts_with("content-type:") {
        return Some(
            "has no `MIME-Version: 1.0` header, so cloud-init will ignore the multipart message; add that header",
        );
    }
    if has_cloud_config_line(&String::from_utf8_lossy(text)) {
        return Some(MISPLACED_HEADER);
    }
    if looks_like_path(text) {
        return Some("looks like a file name; pass the contents of the file instead");
    }
    // The `base64` command wraps its output.
    let unwrapped = text.iter().copied().filter(|it| !it.is_ascii_whitespace());
    Some(match STANDARD.decode(Vec::from_iter(unwrapped)) {
        Ok(inner) if has_known_format(&inner) => {
            "is already base64-encoded, so cloud-init will ignore it; pass the decoded text"
        }
        _ => {
            "has no recognized header, so cloud-init will ignore it; start it with `#cloud-config` or a `#!` line"
        }
    })
}

/// Whether any line is the `#cloud-config` header, including the misspellings `# cloud-config` and `--- #cloud-config`.
fn has_cloud_config_line(text: &str) -> bool {
    // An indented line is part of a value, such as a file that is embedded in another format.
    text.lines().any(|line| {
        let line = line.trim_start_matches('\u{feff}');
        let line = line.strip_prefix("---").map_or(line, str::trim_start);
        let word = line.strip_prefix('#').and_then(|it| it.split('#').next());
        let word = word.map(|word| word.trim().to_ascii_lowercase());
        word.is_some_and(|word| ["cloud-config", "cloud-config-archive"].contains(&&*word))
    })
}

/// Returns why a machine must not be deployed with this user data, or `None` if it can be.
///
/// The data is unusable if it does not fit into a MAAS request, or if it is meant as a cloud-config that cloud-init would skip. Other formats, such
/// as Ignition, are accepted; [`user_data_problems`] lists warnings for them. The returned text continues the phrase "the user data".
pub fn user_data_error(data: &str) -> Option<String> {
    if let Some(error) = user_data_size_error(data.as_bytes()) {
        return Some(error);
    }
    let is_cloud_config =
        data.trim_start().starts_with("#cloud-config") || has_cloud_config_line(data);
    let problem = user_data_problems(data).into_iter().next();
    problem.filter(|_| is_cloud_config)
}

/// Returns why MAAS would reject this user data as too large, or `None` if it fits. The returned text continues the phrase "the user data".
///
/// The data is sent as Base64 in a URL-encoded form, where `+`, `/` and `=` take three bytes each.
pub fn user_data_size_error(data: &[u8]) -> Option<String> {
    // Even the worst case fits.
    if data.len() < MAX_ENCODED / 4 - 3 {
        return None;
    }
    let encoded = STANDARD.encode(data);
    let escaped = encoded.bytes().filter(|byte| !byte.is_ascii_alphanumeric());
    let size = encoded.len() + 2 * escaped.count();
    (size > MAX_ENCODED).then(|| {
        format!(
            "is {size} bytes after base64 encoding, but the 10 MiB request limit of MAAS allows {MAX_ENCODED}; make it smaller, or download large files at boot"
        )
    })
}

/// Whether the text looks like a path: the file exists, or the text has a known file extension.
fn looks_like_path(text: &[u8]) -> bool {
    const EXTENSIONS: [&str; 10] = [
        "yaml", "yml", "cfg", "conf", "txt", "sh", "py", "ps1", "json", "gz",
    ];
    let Some(name) = std::str::from_utf8(text)
        .ok()
        .filter(|name| name.len() < HEAD_BYTES && !name.contains(char::is_control))
    else {
        return false;
    };
    let path = Path::new(name.strip_prefix('@').unwrap_or(name));
    let ending = path.extension().and_then(|ending| ending.to_str());
    let is_ending = |ending: &str| {
        EXTENSIONS
            .iter()
            .any(|known| ending.eq_ignore_ascii_case(known))
    };
    ending.is_some_and(is_ending) || path.is_file()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unrecognized_user_data_format_is_reported() {
        for known in [
            "#cloud-config\npackages: [htop]",
            "\n#cloud-config\npackages: [htop]",
            "#!/bin/sh",
            "#!/bin/bash\r\ntrue\r\n",
            "## template: jinja\n#cloud-config",
            "## template: jinja\n\n#cloud-config",
            "## template: jinja\n#!/bin/sh",
            "\n#include\nhttps://example.com/first",
            "From nobody\nMIME-Version: 1.0",
            "{\"ignition\": {}}",
            "#ps1_sysnative",
            "",
        ] {
            assert_eq!(format_problem(known.as_bytes()), None, "{known}");
        }
        assert_eq!(format_problem(&[0x1f, 0x8b, 8, 0]), None);
        let encoded = STANDARD.encode("#cloud-config\npackages: [htop]\n");
        assert!(
            format_problem(encoded.as_bytes())
                .unwrap()
                .contains("base64")
        );
        assert!(
            format_problem(b"packages: [htop]")
                .unwrap()
                .contains("no recognized header")
        );
        assert!(
            format_problem(b"#cloud-init\npackages: [htop]")
                .unwrap()
                .contains("no recognized header")
        );
        let parts = b"Content-Type: multipart/mixed; boundary=x\n\n--x\n";
        assert!(format_problem(parts).unwrap().contains("MIME-Version"));
    }

    /// cloud-init strips whitespace to detect the format, but passes on the original text. See `type_from_starts_with`,
    /// `ShellScriptPartHandler`, `BootHookPartHandler`, `detect_template` and `_do_include` in its source.
    #[test]
    fn header_and_encoding_errors_are_reported() {
        for (wrong, part) in [
            ("\n#!/bin/bash\ntrue\n", "before `#!`"),
            ("    #!/bin/bash\n    true\n", "before `#!`"),
            ("\r\n#!/bin/bash\r\ntrue\r\n", "before `#!`"),
            ("\n#cloud-boothook\n#!/bin/sh\n", "`#cloud-boothook`"),
            ("\n## template: jinja\n#cloud-config\n", "`## template"),
            ("## template: jinja\n\n#!/bin/sh\n", "second line"),
            ("  #include https://example.com/first\n", "`#include`"),
            (
                "\nContent-Type: multipart/mixed\nMIME-Version: 1.0\n",
                "first MIME header",
            ),
            ("\u{feff}#cloud-config\npackages: [htop]\n", "BOM"),
            ("\u{feff}#!/bin/bash\ntrue\n", "byte order mark"),
            ("ci.yaml", "file name"),
            ("@./first boot.SH\n", "file name"),
            ("Cargo.toml", "file name"),
        ] {
            let doubt = format_problem(wrong.as_bytes()).unwrap_or_else(|| panic!("{wrong:?}"));
            assert!(doubt.contains(part), "{wrong:?}: {doubt}");
        }
        assert!(
            format_problem(b"\xff\xfe#\0c\0")
                .unwrap()
                .contains("UTF-16")
        );
        let latin1 = b"#cloud-config\nhostname: m\xfcller\n";
        assert!(format_problem(latin1).unwrap().contains("UTF-8"));
    }

    #[test]
    fn invalid_cloud_config_is_reported_with_line_number() {
        for (wrong, line, part) in [
            (
                "users:\n  - name: ops\n    passwd:$6$abc\n    shell: /bin/sh\n",
                4,
                "after a colon",
            ),
            ("packages:htop\n", 2, "after a colon"),
            ("packages:\n\t- jq\n", 3, "tabs"),
            ("hostname: web\t# the first\n", 2, "tabs"),
            ("hostname: 'web\npackages: [jq]\n", 2, "unterminated quote"),
            ("hostname: \"web\npackages: [jq]\n", 2, "unterminated quote"),
            ("runcmd:\n  - \"echo\" ok\n", 3, "closing quote"),
            ("runcmd: [\"a\\d\"]\n", 2, "escape sequence"),
            ("- packages: [jq]\n- runcmd: [ls]\n", 2, "a list"),
            ("packages\n", 2, "a string"),
            ("hostname: {{ name }}\n", 2, "template placeholder"),
            (
                "a: 1\n{% if b %}\nb: 2\n{% endif %}\n",
                3,
                "template placeholder",
            ),
            (
                "<<<<<<< HEAD\npackages: [jq]\n=======\npackages: [curl]\n>>>>>>> main\n",
                2,
                "merge conflict",
            ),
            ("runcmd:\n  - [ls\n", 3, "brackets"),
            ("packages: [jq]\n runcmd: [ls]\n", 3, "indentation"),
            ("users:\n - name: a\n  shell: b\n", 4, "indentation"),
            ("hostname: @web\n", 2, "reserved character"),
            ("hostname: *web\n", 2, "`*`"),
            ("hostname: !vault web\n", 2, "YAML tag"),
            ("hostname: a\n---\nhostname: b\n", 3, "one YAML document"),
            ("hostname: a\u{1b}[0m\n", 2, "control character"),
            ("users: &a\n  b: 1\nc:\n  <<: a\n", 5, "`<<`"),
        ] {
            let problems = user_data_problems(format!("#cloud-config\n{wrong}"));
            let [problem] = &problems[..] else {
                panic!("{wrong:?}: {problems:?}");
            };
            let place = format!("has an error on line {line}, ");
            assert!(
                problem.starts_with(&place) && problem.contains(part),
                "{wrong:?}: {problem}"
            );
            assert!(!problem.contains("$6$"), "{problem}");
        }
    }

    /// PyYAML accepts all of these inputs, although some are not valid YAML 1.2.
    #[test]
    fn cloud_config_accepted_by_cloud_init_passes_validation() {
        for right in [
            "",
            "---\nhostname: web\n...\n",
            "# a\tb\nwrite_files:\n- path: /a\n  content: |\n    a:\tb\n    \t{{ c }}\n    <<<<<<< d\n- {path: \"/b\t\", content: '{{ c }}'}\n",
            "hostname: \"web\nserver\"\nnote: 'it''s\n\tfine'\n",
            "packages: [\njq,\ncurl\n]\nrandom_seed: {command: [sh, -, x]}#y\n",
            "runcmd:\n- echo a:b \"c\" 'd' {e}\n- [sh, -c, 'x: y']\nhostname: web\nhostname: twice\n",
            "base: &base {a: 1}\nuser: {<<: *base, b: 2}\nz: !!binary YQ==\nt: 12:30\nu: http://a/b\n",
            "packages: [jq]\r\nruncmd:\r\n  - ls\r\n",
        ] {
            let text = format!("#cloud-config\n{right}");
            assert_eq!(user_data_problems(&text), [""; 0], "{right:?}");
        }
        for right in [
            "## template: jinja\n#cloud-config\nhostname: {{ v1.local_hostname }}\n",
            "#cloud-config-archive\n- type: text/cloud-config\n  content: |\n    packages: [jq]\n",
            "#cloud-config-jsonp\n[{\"op\": \"add\"}]\n",
            "    #cloud-config\n    packages: [jq]\n    runcmd: [ls]\n",
        ] {
            assert_eq!(user_data_problems(right), [""; 0], "{right:?}");
        }
    }

    #[test]
    fn a_cloud_config_is_found_in_templates_archives_messages_and_compressed_data() {
        let config = "#cloud-config\npackages:[jq]\nruncmd: [ls]\n";
        let message = format!(
            "Content-Type: multipart/mixed; boundary=x\nMIME-Version: 1.0\n\n--x\n\n#!/bin/sh\n--x\n\
            Content-Type: text/cloud-config\nContent-Transfer-Encoding: base64\n\n{}\n--x--\n",
            STANDARD.encode(config)
        );
        let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
        std::io::Write::write_all(&mut packed, message.as_bytes()).unwrap();
        for (wrong, part) in [
            (
                format!("## template: jinja\n{config}").into_bytes(),
                "on line 3,",
            ),
            (
                b"#cloud-config-archive\ncontent: a\n".to_vec(),
                "archive must be",
            ),
            (message.into_bytes(), "on line 2 of part 2,"),
            (packed.finish().unwrap(), "on line 2 of part 2,"),
        ] {
            let problems = user_data_problems(wrong);
            assert!(
                problems.len() == 1 && problems[0].contains(part),
                "{problems:?}"
            );
        }
    }
}
