//! Finds mistakes that make cloud-init ignore user data. The MAAS client and the `no_std` engine share these checks.
#![cfg_attr(not(test), no_std)]

extern crate alloc;

mod cloud_config;
mod command_lists;
mod message_parts;

use alloc::borrow::Cow;
use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use base64::{Engine, engine::general_purpose::STANDARD};

use self::cloud_config::{RootType, find_yaml_error};

/// The parts of the checks that need the standard library.
pub trait Platform {
    /// Decompresses gzip data, and returns other data unchanged.
    fn decompress(data: &[u8]) -> Cow<'_, [u8]>;
    /// Whether a file has this path.
    fn is_file(path: &str) -> bool;
}

/// Skips compressed data, and knows no files.
pub struct NoStd;

impl Platform for NoStd {
    fn decompress(data: &[u8]) -> Cow<'_, [u8]> {
        data.into()
    }

    fn is_file(_: &str) -> bool {
        false
    }
}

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
const FORMAT_DETECTION_BYTES: usize = 4096;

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
const MAX_ENCODED_BYTES: usize = (10 << 20) - 4096;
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
fn lowercase_prefix(data: &[u8]) -> String {
    let head = data.iter().take(FORMAT_DETECTION_BYTES);
    head.map(|byte| char::from(byte.to_ascii_lowercase()))
        .collect()
}

/// Whether the data has a format that is recognized at first boot.
fn has_known_format(data: &[u8]) -> bool {
    let head = lowercase_prefix(data);
    let beginning = head.trim_start();
    beginning.is_empty()
        || FORMAT_PREFIXES
            .iter()
            .any(|known| beginning.starts_with(known))
        || head.contains("mime-version:")
}

/// Returns the problem with data that cloud-init recognizes but cannot use.
fn known_format_problem(data: &[u8]) -> Option<&'static str> {
    let head = lowercase_prefix(data);
    let beginning = head.trim_start();
    let before = &head[..head.len() - beginning.len()];

    if !before.is_empty()
        && let Some((_, fault)) = LEADING_WHITESPACE_ERRORS
            .iter()
            .find(|(kind, _)| beginning.starts_with(kind))
    {
        return Some(fault);
    }
    let is_indented = !before.is_empty() && !before.ends_with('\n');
    if beginning.starts_with("#include") && is_indented {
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

    let starts_with_header = |text: &str| {
        let text = text.trim_start();
        text.starts_with("#cloud-config") || text.starts_with("#!") || text.starts_with('{')
    };
    if let Some((_, template)) = beginning
        .strip_prefix("## template: jinja")
        .and_then(|rest| rest.split_once('\n'))
        && !starts_with_header(template)
        && has_cloud_config_line(template)
    {
        return Some(MISPLACED_HEADER);
    }

    if beginning.starts_with("---") && has_cloud_config_line(beginning) {
        return Some(MISPLACED_HEADER);
    }

    let is_text = beginning.starts_with('#') && !beginning.starts_with("#ps1");
    if is_text && core::str::from_utf8(data).is_err() {
        return Some("is not valid UTF-8, so cloud-init cannot read it; save it as UTF-8");
    }
    None
}

/// Lists the mistakes in the data. Each continues the phrase "the user data", and quotes none of it.
pub fn problems<P: Platform>(data: &[u8]) -> Vec<String> {
    let mut problems = ignored_data_problems::<P>(data);
    if problems.is_empty() {
        problems = skipped_command_problems::<P>(&P::decompress(data));
    }
    problems
}

/// Lists the mistakes for which MAAS or cloud-init ignores all of the data, or a whole part.
fn ignored_data_problems<P: Platform>(data: &[u8]) -> Vec<String> {
    if let Some(error) = size_error(data) {
        return vec![error];
    }
    let data = P::decompress(data);
    match format_problem::<P>(&data) {
        Some(doubt) => vec![doubt.to_owned()],
        None => yaml_errors::<P>(&data),
    }
}

fn skipped_command_problems<P: Platform>(data: &[u8]) -> Vec<String> {
    let describe = |data: &[u8], content_type: &str, part: &str| {
        let text = core::str::from_utf8(data).unwrap_or_default();
        if expected_root_type(text, content_type) != Some(RootType::Mapping) {
            return Vec::new();
        }
        let entries = command_lists::find_invalid_entries(text).into_iter();
        Vec::from_iter(entries.map(|(list, line)| {
            format!(
                "has a `{list}` entry on line {line}{part} that YAML does not read as text, so cloud-init will run \
                 none of those commands; quote the whole entry, especially if it contains a colon"
            )
        }))
    };

    if !lowercase_prefix(data).contains("mime-version:") {
        return describe(data, "", "");
    }
    let text = core::str::from_utf8(data).unwrap_or_default();
    let parts = message_parts::split_mime_parts(text).into_iter().zip(1..);
    let problems = parts.flat_map(|(part, number)| {
        let content = P::decompress(part.content.as_deref().unwrap_or_default());
        describe(&content, &part.content_type, &format!(" of part {number}"))
    });
    problems.collect()
}

/// Returns the YAML errors in a cloud-config, or in each part of a multipart message.
fn yaml_errors<P: Platform>(data: &[u8]) -> Vec<String> {
    let Ok(text) = core::str::from_utf8(data) else {
        return vec![];
    };
    if !lowercase_prefix(data).contains("mime-version:") {
        let mistake = expected_root_type(text, "").and_then(|top| find_yaml_error(text, top));
        let mistake = mistake.map(|mistake| {
            format!(
                "has an error on line {}, so cloud-init will ignore all of it, including users and SSH keys: {}",
                mistake.line, mistake.what
            )
        });
        return mistake.into_iter().collect();
    }
    let parts = message_parts::split_mime_parts(text).into_iter().zip(1..);
    parts
        .filter_map(|(part, number)| {
            let content = P::decompress(part.content.as_deref()?);
            let text = core::str::from_utf8(&content).ok()?;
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
    let head = lowercase_prefix(text.as_bytes());
    let mut beginning = head.trim_start();
    if let Some(template) = beginning.strip_prefix("## template: jinja") {
        if ["{{", "{%", "{#"].iter().any(|mark| text.contains(mark)) {
            return None;
        }
        beginning = template.trim_start();
    }
    let has_type = |kind: &str| {
        beginning.starts_with(&format!("#{kind}")) || content_type == format!("text/{kind}")
    };
    if has_type("cloud-config-jsonp") {
        return None;
    }
    if has_type("cloud-config-archive") {
        return Some(RootType::List);
    }
    has_type("cloud-config").then_some(RootType::Mapping)
}

/// Why cloud-init would skip all of the data.
pub fn format_problem<P: Platform>(data: &[u8]) -> Option<&'static str> {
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

    if lowercase_prefix(text).starts_with("content-type:") {
        return Some(
            "has no `MIME-Version: 1.0` header, so cloud-init will ignore the multipart message; add that header",
        );
    }
    if has_cloud_config_line(&String::from_utf8_lossy(text)) {
        return Some(MISPLACED_HEADER);
    }
    if looks_like_path::<P>(text) {
        return Some("looks like a file name; pass the contents of the file instead");
    }

    // The `base64` command wraps its output.
    let unwrapped = text
        .iter()
        .copied()
        .filter(|byte| !byte.is_ascii_whitespace());
    Some(match STANDARD.decode(unwrapped.collect::<Vec<_>>()) {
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
        let word = line
            .strip_prefix('#')
            .and_then(|rest| rest.split('#').next());
        let word = word.map(|word| word.trim().to_ascii_lowercase());
        word.is_some_and(|word| ["cloud-config", "cloud-config-archive"].contains(&&*word))
    })
}

/// Returns why a machine must not be deployed with the data: it is too large, or is a cloud-config that is ignored.
pub fn error<P: Platform>(data: &str) -> Option<String> {
    if let Some(error) = size_error(data.as_bytes()) {
        return Some(error);
    }
    let is_cloud_config =
        data.trim_start().starts_with("#cloud-config") || has_cloud_config_line(data);
    if !is_cloud_config {
        return None;
    }
    ignored_data_problems::<P>(data.as_bytes())
        .into_iter()
        .next()
}

/// Returns why MAAS would reject this user data as too large, or `None` if it fits. The returned text continues the phrase "the user data".
///
/// The data is sent as Base64 in a URL-encoded form, where `+`, `/` and `=` take three bytes each.
pub fn size_error(data: &[u8]) -> Option<String> {
    // Data this short fits the limit even with the worst-case encoding overhead.
    if data.len() < MAX_ENCODED_BYTES / 4 - 3 {
        return None;
    }
    let encoded = STANDARD.encode(data);
    let escaped = encoded.bytes().filter(|byte| !byte.is_ascii_alphanumeric());
    let size = encoded.len() + 2 * escaped.count();
    (size > MAX_ENCODED_BYTES).then(|| {
        format!(
            "is {size} bytes after base64 encoding, but the 10 MiB request limit of MAAS allows {MAX_ENCODED_BYTES}; make it smaller, or download large files at boot"
        )
    })
}

/// Whether the text looks like a path: the file exists, or the text has a known file extension.
fn looks_like_path<P: Platform>(text: &[u8]) -> bool {
    const EXTENSIONS: [&str; 10] = [
        "yaml", "yml", "cfg", "conf", "txt", "sh", "py", "ps1", "json", "gz",
    ];
    let Some(name) = core::str::from_utf8(text)
        .ok()
        .filter(|name| name.len() < FORMAT_DETECTION_BYTES && !name.contains(char::is_control))
    else {
        return false;
    };
    let path = name.strip_prefix('@').unwrap_or(name);
    let ending = path.rsplit_once('.').map(|(_, ending)| ending);
    let is_ending = |ending: &str| {
        EXTENSIONS
            .iter()
            .any(|known| ending.eq_ignore_ascii_case(known))
    };
    ending.is_some_and(is_ending) || P::is_file(path)
}
