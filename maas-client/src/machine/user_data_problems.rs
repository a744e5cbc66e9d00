//! Validates cloud-init user data, which may be compressed.

use std::{borrow::Cow, io::Read, path::Path};

use flate2::read::GzDecoder;
use user_data_checks::Platform;

/// Maximum size of decompressed data to inspect.
const MAX_DECOMPRESSED_BYTES: u64 = 16 << 20;

struct StdPlatform;

impl Platform for StdPlatform {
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

    fn is_file(path: &str) -> bool {
        Path::new(path).is_file()
    }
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
    user_data_checks::problems::<StdPlatform>(data.as_ref())
}

/// Returns why a machine must not be deployed with this user data, or `None` if it can be.
///
/// The data is unusable if it does not fit into a MAAS request, or if it is meant as a cloud-config that cloud-init would skip. Other formats, such
/// as Ignition, are accepted; [`user_data_problems`] lists warnings for them. The returned text continues the phrase "the user data".
pub fn user_data_error(data: &str) -> Option<String> {
    user_data_checks::error::<StdPlatform>(data)
}

/// Returns why MAAS would reject this user data as too large, or `None` if it fits. The returned text continues the phrase "the user data".
///
/// The data is sent as Base64 in a URL-encoded form, where `+`, `/` and `=` take three bytes each.
pub fn user_data_size_error(data: &[u8]) -> Option<String> {
    user_data_checks::size_error(data)
}

#[cfg(test)]
mod tests {
    use base64::{Engine, engine::general_purpose::STANDARD};

    use super::*;

    fn format_problem(data: &[u8]) -> Option<&'static str> {
        user_data_checks::format_problem::<StdPlatform>(data)
    }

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
    fn cloud_config_is_checked_inside_templates_archives_mime_and_gzip() {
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

    #[test]
    fn command_that_is_no_text_is_a_warning() {
        for (commands, expected) in [
            (
                "runcmd:\n  - ls\n  - echo 'role: worker' > /etc/site\n",
                "`runcmd` entry on line 4 ",
            ),
            (
                "packages: [jq]\nbootcmd: [true]\n",
                "`bootcmd` entry on line 3 ",
            ),
        ] {
            let text = format!("#cloud-config\n{commands}");
            let problems = user_data_problems(&text);
            assert!(
                problems.len() == 1 && problems[0].contains(expected),
                "{problems:?}"
            );
            assert_eq!(user_data_error(&text), None);
        }

        for valid in [
            "runcmd:\n  - \"echo 'role: worker'\"\n  - [sleep, 5]\n  -\n  - 'true'\nusers:\n  - name: pat\n",
            "hostname: runcmd\nusers: [{name: pat}]\n",
            "write_files:\n  - runcmd: [{a: b}]\n",
        ] {
            assert_eq!(
                user_data_problems(format!("#cloud-config\n{valid}")),
                [""; 0],
                "{valid}"
            );
        }
    }
}
