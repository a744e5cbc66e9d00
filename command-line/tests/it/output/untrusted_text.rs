//! Text that other MAAS users control stays text in every kind of output.

use testbed::Testbed;

use crate::support::{cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn annotation_cannot_inject_an_output_line_or_a_csv_formula() {
    let testbed = Testbed::builder().healthy(true).start().await.unwrap();
    let region = testbed.region();
    let forged = "\n```\nFORGED\u{1b}[2K";
    let mut machines = region
        .machines()
        .into_iter()
        .filter(|machine| machine.status == "Ready");
    for name in ["lab".to_owned(), format!("=1+1{forged}")] {
        let system_id = machines.next().unwrap().system_id;
        region
            .allocate(&system_id, "admin", &format!("palette-maas.{name}"))
            .unwrap();
        let node = format!("{name}/old{forged}/1{forged}");
        region
            .annotate(&system_id, [("palette-maas.node", &*node)])
            .unwrap();
        region.deploy(&system_id, "jammy").unwrap();
    }
    let folder = tempfile::tempdir().unwrap();
    let pools = "{name: lab, pools: [{name: web, size: 1, image: ubuntu/jammy}]}";
    std::fs::write(folder.path().join("pools.yaml"), pools).unwrap();
    let cli = |words: &str| {
        run(cli_for(
            &testbed,
            folder.path(),
            &words.split(' ').collect::<Vec<_>>(),
        ))
    };

    for arguments in [
        "pools list",
        "pools list -o name",
        "status pools.yaml",
        "plan pools.yaml -o wide",
        &format!("maas zones get {forged}"),
    ] {
        let (_, out, err) = cli(arguments).await;
        let text = format!("{out}\n{err}");
        assert!(text.contains("FORGED"), "{arguments}: {text}");
        let is_forged =
            |line: &str| line.trim_start().starts_with("FORGED") || line.contains('\u{1b}');
        assert!(!text.lines().any(is_forged), "{arguments}: {text}");
    }

    // In Markdown, the annotation stays inside a code block.
    let (_, markdown, _) = cli("plan pools.yaml -o markdown").await;
    let mut open_fence = None;
    for line in markdown.lines() {
        let fence = line.len() - line.trim_start_matches('`').len();
        match open_fence {
            None if fence >= 3 => open_fence = Some(fence),
            Some(open) if fence >= open => open_fence = None,
            _ => {}
        }
        assert!(
            open_fence.is_some() || !line.contains("FORGED"),
            "{markdown}"
        );
    }
    assert!(
        markdown.contains("FORGED") && !markdown.contains('\u{1b}'),
        "{markdown}"
    );

    let (_, csv, _) = cli("pools list -o csv=@title:.name").await;
    assert!(
        csv.starts_with("'@title\n") && csv.contains("\"'=1+1"),
        "{csv}"
    );
}
