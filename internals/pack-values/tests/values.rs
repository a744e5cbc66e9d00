//! Patches, merges and displayed changes of pack values.

#![allow(clippy::unwrap_used)]

use pack_values::{
    Baseline, Deviations, Error, HelmScope, Preset, Values, check_syntax, is_respelled_by_json,
};
use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Value, json};

fn parse_values(text: &str) -> Values<'_> {
    Values::parse(text).unwrap()
}

fn apply_patch(text: &str, patch: &Value) -> Result<String, Error> {
    Values::parse(text)?.patched(patch.as_object().unwrap(), HelmScope::Charts)
}

/// The lines of a pack, each with the path of the value that it belongs to.
const SAMPLE_PACK_LINES: [(&str, &str); 28] = [
    ("", "# Größe of the pack"),
    ("a", "a:"),
    ("a", "  # The name of the cluster."),
    ("a/a", "  a: {{ .spectro.system.cluster.name }}-east"),
    ("a", ""),
    ("a/b", "  b: |"),
    ("a/b", "    #!/bin/sh"),
    (
        "a/b",
        "    echo \"{{ .spectro.var.text | default \"hi\" }}\"",
    ),
    ("a/c", "  c:"),
    ("a/c/a", "    a: 0644   # octal"),
    ("a/c/b", "    \"b\": 'single'"),
    ("a/c/z", "    z: ********"),
    ("", ""),
    ("", "# The second part."),
    ("b", "b:"),
    ("b/a", "    a: {a: 1, z: [x, y]}"),
    ("b/b", "    b:"),
    ("b/b", "    - one"),
    ("b/b", "    - name: two"),
    ("b/z", "    z: >-"),
    ("b/z", "      folded"),
    ("b/w", "    w: 1"),
    ("b/c", "    c: {}"),
    ("b", "      # example: 1"),
    ("", ""),
    ("c", "c:"),
    ("z", "z: yes"),
    ("", "# The end."),
];

fn any_patch() -> impl Strategy<Value = Value> {
    let texts = select(&[
        "",
        "yes",
        "1.10",
        "a: b # c",
        "it's \"so\"",
        "{{ .x | quote \"a\" }}",
        "two\n  lines\n",
        "\n x\n\n",
        "- é",
        "a\\b",
    ]);
    let scalar = prop_oneof![
        Just(Value::Null),
        any::<bool>().prop_map(Value::from),
        any::<i16>().prop_map(Value::from),
        texts.prop_map(Value::from),
        "\\PC{0,8}".prop_map(Value::from)
    ];
    let map = |values| {
        proptest::collection::btree_map(select(&["a", "b", "c", "x.y/z"]), values, 1..3)
            .prop_map(Value::from_iter)
    };
    let value = scalar.prop_recursive(3, 12, 3, move |inner| prop_oneof![4 => map(inner.clone()), 1 => proptest::collection::vec(inner, 0..3).prop_map(Value::from)]);
    map(value.boxed())
}

/// Returns the paths that a patch sets or removes, with their values.
fn patch_leaves(parent: &[String], patch: &Value) -> Vec<(Vec<String>, Value)> {
    match patch {
        Value::Object(map) => map
            .iter()
            .flat_map(|(key, it)| patch_leaves(&[parent, std::slice::from_ref(key)].concat(), it))
            .collect(),
        _ => vec![(parent.to_vec(), patch.clone())],
    }
}

proptest! {
    #[test]
    fn patch_changes_only_its_paths_and_is_idempotent(patch in any_patch(), newline in select(&["\n", "\r\n"])) {
        let text = SAMPLE_PACK_LINES.map(|(_, line)| format!("{line}{newline}")).concat();
        let result = apply_patch(&text, &patch)?;
        prop_assert_eq!(&apply_patch(&result, &patch)?, &result);

        let named = patch_leaves(&[], &patch);
        let overlaps = |keys: &[String]| named.iter().any(|(path, _)| path.starts_with(keys) || keys.starts_with(path));
        for change in parse_values(&text).changes_to(&parse_values(&result)) {
            prop_assert!(overlaps(change.path().keys()), "{change}");
        }
        let mut remaining = result.split_inclusive('\n');
        for (path, line) in SAMPLE_PACK_LINES {
            let keys = Vec::from_iter(path.split('/').map(str::to_owned));
            let is_comment = line.trim().is_empty() || line.trim().starts_with("# ");
            let may_change = if is_comment { named.iter().any(|(path, _)| *path == keys) } else { overlaps(&keys) };
            let line = format!("{line}{newline}");
            prop_assert!(may_change || remaining.any(|it| it == line), "{line:?} is missing from\n{result}");
        }
    }

    #[test]
    fn merge_keeps_the_override_and_takes_the_update(profile in any_patch(), own in any_patch(), update in any_patch()) {
        let defaults = "first: {a: 1, z: 1}\nsecond: {b: {c: 2}, z: 1}\n";
        let profile = apply_patch(defaults, &json!({"first": profile, "second": profile}))?;
        let baseline = Baseline::new(parse_values(defaults), Deviations::parse(&Deviations::between(&parse_values(defaults), &parse_values(&profile)).to_string()));
        let own = json!({"first": own});
        let updated = apply_patch(&profile, &json!({"second": update}))?;
        let merged = baseline.merge(&parse_values(&apply_patch(&profile, &own)?), &parse_values(&updated), &[])?;
        let changes = parse_values(&merged).changes_to(&parse_values(&apply_patch(&updated, &own)?));
        prop_assert!(changes.is_empty(), "{}", changes[0]);
    }
}

#[test]
fn maps_merge_lists_replace_and_null_removes() {
    let text = "a:\n  keep: 1\n  drop: 2\n  size: 1 # nodes\nlist:\n  - x\n  - z\n";
    let result = apply_patch(
        text,
        &json!({"a": {"drop": null, "size": 3, "new": "1.10"}, "list": ["w"]}),
    );
    assert_eq!(
        result.unwrap(),
        "a:\n  keep: 1\n  size: 3 # nodes\n  new: \"1.10\"\nlist:\n  - w\n"
    );
}

#[test]
fn patch_handles_empty_values_and_the_last_key_of_a_map() {
    assert_eq!(apply_patch("", &json!({"a": 1})).unwrap(), "a: 1\n");
    assert!(
        apply_patch("# only\n", &json!({"a": 1}))
            .unwrap()
            .starts_with("# only\n")
    );
    assert_eq!(
        apply_patch("a:\n  b: 1\nc: 2\n", &json!({"a": {"b": null}})).unwrap(),
        "a: {}\nc: 2\n"
    );
    assert_eq!(
        apply_patch("\u{feff}---\na: 1", &json!({"a": 2}))
            .unwrap()
            .trim_end(),
        "\u{feff}---\na: 2"
    );
}

#[test]
fn patch_that_would_change_an_alias_is_refused_with_its_path() {
    let text = "base: &shared\n  size: 1\ncopy: *shared\nother: 1\n";
    let error = apply_patch(text, &json!({"base": {"size": 2}, "other": 2})).unwrap_err();
    assert!(
        error
            .to_string()
            .starts_with("`base.size` cannot be edited"),
        "{error}"
    );
    assert_eq!(
        apply_patch(text, &json!({"copy": {"size": 2}})).unwrap(),
        "base: &shared\n  size: 1\ncopy:\n  size: 2\nother: 1\n"
    );
}

#[test]
fn conditional_templates_and_alias_bombs_fail_to_parse() {
    let levels = (1..40).map(|it| format!("a{it}: &a{it} [*a{0}, *a{0}]\n", it - 1));
    let bomb = format!(
        "a0: &a0 {}\n{}",
        "x".repeat(10_000),
        String::from_iter(levels)
    );
    for text in [
        "a: 1\n{{- if .x }}\nb: 2\n{{- end }}\n",
        "- a\n",
        "a: 1\n---\nb: 2\n",
        &bomb,
    ] {
        assert!(matches!(Values::parse(text), Err(Error::Unreadable { .. })));
    }
}

#[test]
fn unknown_patch_path_suggests_the_nearest_existing_path() {
    let pack = parse_values("charts:\n  cilium:\n    hubble: {enabled: false}\n    labels: {}\n");
    let nearest = |patch: Value| {
        Vec::from_iter(
            pack.review(patch.as_object().unwrap())
                .unknown_paths
                .into_iter()
                .map(|it| it.nearest.unwrap().to_string()),
        )
    };
    for patch in [
        json!({"charts": {"cilium": {"huble": 1}}}),
        json!({"hubble": 1}),
        json!({"charts.cilium.hubble": 1}),
    ] {
        assert_eq!(nearest(patch), ["charts.cilium.hubble"]);
    }
    assert!(nearest(json!({"charts": {"cilium": {"labels": {"team": "a"}}}})).is_empty());
}

#[test]
fn derived_overrides_reproduce_the_target_or_are_absent() {
    let derive = |target: &str, helm| {
        let overrides =
            parse_values("a: {b: [1], c: 2}\n").overrides_to(&parse_values(target), helm)?;
        Some(json!([overrides.patch, overrides.append]))
    };
    assert_eq!(
        derive("a: {b: [1, 3]}", HelmScope::Charts),
        Some(json!([{"a": {"c": null}}, {"a": {"b": [3]}}]))
    );
    assert_eq!(
        derive("a: {b: [1, 1], c: null}", HelmScope::WholePack),
        Some(json!([{"a": {"b": [1, 1], "c": null}}, {}]))
    );

    assert_eq!(derive("a: {b: [1]}", HelmScope::WholePack), None);
    for target in [
        "a: null\n",
        "a: 0644\n",
        "a: 1.10",
        "a: {{ .spectro.var.count }}\n",
    ] {
        assert_eq!(derive(target, HelmScope::Charts), None);
    }
}

#[test]
fn displayed_changes_hide_possible_secrets() {
    let shown = |text: &str| Values::default().changes_to(&parse_values(text))[0].to_string();
    let secrets = [
        "adminPassword: hunter2",
        "s3: {accessKey: hunter2}",
        "url: https://u:hunter2@host",
        "bindpw: hunter2",
        "dbpass: hunter2",
        "masterauth: hunter2",
        "authkey: hunter2",
        "authorization: hunter2",
        "flags: --requirepass hunter2",
        "flags: -phunter2",
        "tokens: [hunter2]",
        "config: \"a\\nhunter2\"",
        "id: hunter2hunter2hunter2",
        "tls.key: hunter2",
        "password: 123",
    ];
    for secret in secrets {
        assert!(shown(secret).ends_with("→ (hidden)"), "{secret}");
    }
    assert_eq!(
        shown("auth: {enabled: true}"),
        "auth.enabled: (not set) → true"
    );
    assert_eq!(
        shown("podCIDR: 10.0.0.0/8"),
        "podCIDR: (not set) → \"10.0.0.0/8\""
    );
}

#[test]
fn merge_names_each_conflict_and_keeps_fixed_keys() {
    let baseline = Baseline::new(
        parse_values("a: 1\nb: 1\nrange: x\n"),
        Deviations::default(),
    );
    let update = parse_values("# new\na: 2\nb: 1\nrange: z\n");
    assert_eq!(
        baseline
            .merge(
                &parse_values("a: 1\nb: 0644\nrange: x\n"),
                &update,
                &["range"]
            )
            .unwrap(),
        "# new\na: 2\nb: 0644\nrange: x\n"
    );
    let conflict = baseline
        .merge(&parse_values("a: 3\nb: 1\nrange: x\n"), &update, &[])
        .unwrap_err();
    assert_eq!(
        conflict.to_string(),
        "an override and the update both change `a`"
    );
}

#[test]
fn stored_deviations_keep_their_format() {
    // FNV-1a of "a\n" and of "2".
    assert_eq!(
        Deviations::between(&parse_values("a: 1"), &parse_values("a: 2")).to_string(),
        "2524c6d2370cabd5"
    );
}

#[test]
fn null_is_written_only_where_helm_reads_the_values() {
    let text = "pack: {a: 1}\ntop: 1\ncharts:\n  old: {}\n  web:\n    a: 1\n";
    let patch = json!({"pack": {"a": null}, "top": null, "charts": {"old": null, "web": {"a": null, "b": {"c": null}}}});
    let charts = "charts:\n  web:\n    a: null\n    b:\n      c: null\n";
    for (helm, top) in [
        (HelmScope::Charts, ""),
        (HelmScope::WholePack, "top: null\n"),
    ] {
        let patched = parse_values(text).patched(patch.as_object().unwrap(), helm);
        assert_eq!(patched.unwrap(), format!("pack: {{}}\n{top}{charts}"));
    }
}

#[test]
fn patch_keeps_keys_numbers_and_macros_as_typed() {
    for (text, patch, expected) in [
        (
            "5432: a\ntrue: a\n80: a\n",
            json!({"5432": "b", "true": "b", "80": null}),
            "5432: b\ntrue: b\n",
        ),
        ("53: a\n\"53\": b\n", json!({"53": "c"}), "\"53\": c\n"),
        ("a: 1\n", json!({"a": {"$number": "0x1F"}}), "a: 0x1F\n"),
        (
            "a: {b: 1}\n",
            json!({"a": {"b": "{{.x}}"}, "c": ["it's {{.x}}"]}),
            "a: {b: '{{.x}}'}\nc:\n  - 'it''s {{.x}}'\n",
        ),
        (
            "a: |\n  x\nb: 1\n  # note\n",
            json!({"b": null}),
            "a: |\n  x\n#\n  # note\n",
        ),
        (
            "{a: 1, b: 2, c: 3,}",
            json!({"a": null, "c": null, "d": 4}),
            "{b: 2, d: 4,}",
        ),
        ("a: 1\n", json!({"a": null}), "{}\n"),
    ] {
        assert_eq!(apply_patch(text, &patch).unwrap(), expected);
    }

    for number in [
        "0x1F",
        "1e3",
        ".5",
        "+1",
        "-1.10",
        "1_000",
        "-.inf",
        "123456789012345678901234567890",
    ] {
        assert!(is_respelled_by_json(number), "{number}");
    }
    for other in [
        "1",
        "-1.5",
        "1.0",
        "1.2.3",
        "infinity",
        "10Gi",
        "0xcoffee shop",
    ] {
        assert!(!is_respelled_by_json(other), "{other}");
    }
}

#[test]
fn append_adds_only_missing_entries_and_keeps_the_text_of_the_others() {
    let append =
        |text: &str, additions: &Value| parse_values(text).appended(additions.as_object().unwrap());
    let additions = json!({"a": ["x", "w", "w"], "b": [2], "c": [{"d": 1}], "e": {"f": []}});
    let expected = "a:\n# first\n- 'x' # why\n- w\nb: [0644, 2]\nc:\n  - d: 1\n";
    for text in ["a:\n# first\n- 'x' # why\nb: [0644]\nc:\n", expected] {
        assert_eq!(append(text, &additions).unwrap(), expected);
    }
    assert!(matches!(
        append("a: text", &additions),
        Err(Error::NotAList(_))
    ));
}

#[test]
fn dropped_entries_are_named_without_secrets() {
    let pack = parse_values(
        "files: [{path: /a, token: hunter2}, {token: hunter2}, x]\ncommands: [sysctl --system, login hunter2]",
    );
    let review = pack.review(json!({"files": ["x"], "commands": []}).as_object().unwrap());
    let names = Vec::from_iter(review.dropped_entries.iter().map(|it| it.names.join(", ")));
    assert_eq!(
        names,
        [r#""sysctl --system", "login (hidden)""#, "/a, entry 2"]
    );
}

#[test]
fn only_the_secret_parts_of_lists_and_keys_are_hidden() {
    for (text, shown) in [
        (
            "args: [--requirepass, hunter2, --port, 6379]",
            r#"["--requirepass", (hidden), "--port", 6379]"#,
        ),
        (
            "args: [--password=hunter2, fast, -p, hunter2]",
            "[(hidden), fast,",
        ),
        (
            "vars: [{name: DB_PASS, value: hunter2}, {name: A, value: b}]",
            "[{name: DB_PASS, (hidden)}, {name: A, value: b}]",
        ),
        (
            "preKubeadmCommands: [login hunter2, PW=hunter2 login]",
            r#"["login (hidden)", (hidden)]"#,
        ),
        ("command: [login, hunter2]", "[login, (hidden)]"),
        ("a: {password:hunter2}", "a.password:***"),
        ("a: {password hunter2}", "a.password ***"),
        ("a: {password: x,hunter2}", "a.***"),
        ("password: {hunter2}", "password.***"),
    ] {
        let changes = Values::default().changes_to(&parse_values(text));
        let lines = String::from_iter(changes.iter().map(ToString::to_string));
        assert!(
            lines.contains(shown) && !lines.contains("hunter2"),
            "{lines}"
        );
    }
}

#[test]
fn preset_removes_then_adds_and_replaces_the_selection_of_its_group() {
    let remove = ["a.b".to_owned(), "a.x.y".to_owned(), "c[0]".to_owned()];
    let preset = Preset {
        name: "fast",
        group: "Mode",
        remove: &remove,
        add: "a: {b: {new: 0644}}",
    };
    let text =
        "# spectrocloud.com/enabled-presets: Mode:slow,Log:on\na: {b: {old: 1}, x.y: 2}\nc: [1]\n";
    let selected = preset.apply_to(text).unwrap();
    assert_eq!(
        selected,
        "# spectrocloud.com/enabled-presets: Mode:fast,Log:on\na: {b: {new: 0644}}\nc: []\n"
    );
    assert!(preset.is_selected_in(&selected) && !preset.is_selected_in(text));
}

#[test]
fn only_mappings_empty_text_and_templates_are_valid() {
    for text in [
        "",
        "# none",
        "{}",
        "a: 1\n---\nb: 2\n",
        "{{- if .x }}\na: 1\n{{- end }}\n",
    ] {
        assert_eq!(check_syntax(text), Ok(()), "{text}");
    }
    for text in ["prod.yaml", "a=1", "- a\n", "a: [1\nb: {{ .x }}\n"] {
        assert!(check_syntax(text).is_err(), "{text}");
    }
}
