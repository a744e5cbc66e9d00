//! `plan`, `apply` and `delete` for several documents: one plan, one verdict, and a result for each.

use serde_json::Value;
use testbed::{Fault, FaultKind};

use crate::support::{Shell, run};

const POOLS: [&str; 3] = ["one", "two", "three"];

impl Shell {
    fn write_three_pools(&self, size: u32, release: &str) {
        for name in POOLS {
            let pool = format!("{{name: web, size: {size}, image: ubuntu/{release}}}");
            self.write(
                &format!("{name}.yaml"),
                &format!("name: {name}\npools: [{pool}]\n"),
            );
        }
    }

    fn count_members(&self) -> usize {
        let machines = self.testbed.region().machines().into_iter();
        machines
            .filter(|it| it.annotations.contains_key("palette-maas.node"))
            .count()
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn clusters_that_fit_only_one_at_a_time_are_both_refused() {
    let shell = Shell::start().await;
    for name in ["lab", "lib"] {
        let file = format!("{name}.yaml");
        shell
            .succeed(&format!("init cluster {name} --write {file}"))
            .await;
        let workers = "  - name: workers\n    size: 1";
        shell.write(
            &file,
            &shell
                .read(&file)
                .replace(workers, &workers.replace('1', "3")),
        );
        shell.succeed(&format!("plan {file}")).await;
    }

    let plan = shell.fail("plan -f .").await;
    assert!(plan.contains("[E_CAPACITY]\n  at: ./lib.yaml:"), "{plan}");
    let (code, out, err) = run(shell.command("apply lib.yaml -f lab.yaml --yes")).await;
    assert_eq!((code, &*out), (1, ""), "{err}");
    assert!(err.contains("Nothing was changed"), "{err}");
    assert!(
        shell
            .testbed
            .palette()
            .clusters()
            .iter()
            .all(|it| !it.name.starts_with('l'))
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_document_does_not_hide_the_results_of_others() {
    let shell = Shell::start().await;
    shell.succeed("init cluster shop --write shop.yaml").await;
    shell.write_pools(1, "jammy");
    let refusal = Fault::new(
        "POST",
        "/v1/spectroclusters/maas",
        FaultKind::Status {
            status: 403,
            retry_after: None,
            body: None,
        },
    );
    shell.testbed.faults().inject(refusal);

    let (code, out, err) =
        run(shell.command("apply shop.yaml pools.yaml --yes --report run.html")).await;

    assert_eq!(code, 1, "{out}\n{err}");
    assert!(out.contains("shop.yaml: cluster shop\nerror: "), "{out}");
    assert_eq!(shell.count_members(), 1, "{out}");
    let page = shell.read("run.html");
    assert!(
        page.contains("<h1>shop</h1>") && page.contains("<h1>lab</h1>"),
        "{page}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn max_lost_limits_the_whole_directory() {
    let shell = Shell::start().await;
    shell.write_three_pools(1, "jammy");
    shell.succeed("apply -f . --yes").await;
    shell.write_three_pools(0, "jammy");

    let (code, out, _) = run(shell.command("apply -f . --yes --max-lost 2 -o json")).await;
    let results: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(
        (code, results.as_array().map(Vec::len)),
        (1, Some(3)),
        "{out}"
    );
    assert_eq!(results[0]["error"]["code"], "TOO_MANY_LOST");
    assert_eq!(shell.count_members(), 3);

    shell.succeed("apply -f . --yes --max-lost 3").await;
    assert_eq!(shell.count_members(), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_plans_of_a_directory_are_accepted_and_a_blocker_stops_every_deletion() {
    let shell = Shell::start().await;
    shell.succeed("init cluster shop --write shop.yaml").await;
    shell.write_pools(1, "jammy");
    shell.succeed("plan -f . --out plan.json").await;
    shell.succeed("apply -f . --plan plan.json").await;

    let cluster = shell
        .testbed
        .palette()
        .clusters()
        .into_iter()
        .find(|it| it.name == "shop");
    let node = shell
        .testbed
        .region()
        .machine(&cluster.unwrap().nodes[0].system_id)
        .unwrap()
        .hostname;
    shell.succeed(&format!("pools maintenance {node}")).await;
    shell.fail("delete -f . --dry-run").await;
    assert!(
        shell
            .fail("delete -f . --yes")
            .await
            .contains("E_IN_MAINTENANCE")
    );
    assert_eq!(shell.count_members(), 1);

    shell
        .succeed(&format!("pools maintenance {node} --end"))
        .await;
    let (_, plan, _) = run(shell.command("delete -f . --dry-run -o json")).await;
    shell.write("plan.json", &plan);
    shell.succeed("delete -f . --plan plan.json").await;
    assert_eq!(shell.count_members(), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn concurrent_run_names_the_document_of_each_line() {
    let shell = Shell::start().await;
    shell.write_three_pools(1, "jammy");

    let plan = shell.succeed("plan -f . --concurrency 2").await;
    assert!(plan.contains("with up to 2 documents at once"), "{plan}");

    let (code, _, log) = run(shell.command("apply -f . --yes --concurrency 2")).await;
    assert_eq!(code, 0, "{log}");
    let position = |text: &str| log.find(text).unwrap();
    assert!(
        position("[three] started") < position("] finished"),
        "{log}"
    );
    assert!(position("] finished") < position("[two] started"), "{log}");

    let mut lines = log.lines().skip_while(|line| !line.contains("] started"));
    let is_named = |line: &str| {
        POOLS
            .iter()
            .any(|name| line.contains(&format!("[{name}] ")))
    };
    assert!(lines.all(is_named), "{log}");
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn interrupted_run_lists_its_documents_and_how_to_resume() {
    let shell = Shell::start().await;
    shell.write_three_pools(1, "jammy");
    shell.succeed("apply one.yaml --yes").await;
    shell.testbed.clock().pause();

    let command = shell.command("apply -f . --yes --fail-fast");
    let signal = rustix::process::Signal::INT;
    let (code, log) =
        crate::support::send_signal_after_log_line(command, "[three] started", signal).await;
    assert_eq!(code, Some(130));
    assert!(
        log.contains("finished: one\nrunning: three\nnot started: two\n"),
        "{log}"
    );
    assert!(
        log.ends_with("To resume, run `palette-maas apply -f . --yes --fail-fast`"),
        "{log}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn excluded_document_is_not_deleted_however_its_path_is_spelled() {
    let shell = Shell::start().await;
    shell.write_three_pools(1, "jammy");
    shell.succeed("apply -f . --yes --concurrency 3").await;

    let error = shell.fail("delete -f . --exclude one.yml --yes").await;
    assert!(
        error.contains("`--exclude one.yml` matches no file"),
        "{error}"
    );
    assert_eq!(shell.count_members(), 3);

    let absolute = shell.folder.path().join("one.yaml");
    shell
        .succeed(&format!(
            "delete -f . --exclude {} --yes",
            absolute.display()
        ))
        .await;
    assert_eq!(shell.count_members(), 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_plan_keeps_fail_fast() {
    let shell = Shell::start().await;
    shell.write_three_pools(1, "jammy");
    shell.succeed("plan -f . --fail-fast --out plan.out").await;
    let refusal = FaultKind::Status {
        status: 401,
        retry_after: None,
        body: None,
    };
    shell
        .testbed
        .faults()
        .inject(Fault::new("POST", "/MAAS/api/2.0/machines/", refusal));

    let log = shell.fail("apply -f . --plan plan.out").await;
    assert_eq!(log.matches("was not applied, because").count(), 2, "{log}");
}
