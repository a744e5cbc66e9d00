//! Tests that a machine has to pass before its pool installs it. One that fails is marked as broken in MAAS, and another one is taken.

use lifecycle_core::spec::{MachinePool, PoolsDocument};
use lifecycle_core::{Millis, Plan};
use maas_client::{Machine, NodeStatus, TestOptions};
use sdk_transport::Error;

use crate::Problem;
use crate::plan::render::has_action;
use crate::pools::codes::{NOT_SERVICED, TESTED_FIRST, TESTS_FAILED};
use crate::pools::driver::PoolDriver;
use crate::pools::poll::Poll;
use crate::pools::scripts::unknown_tests;
use crate::pools::store::annotations::{STARTED, TESTED, moment};
use crate::pools::store::ownership::is_same_node;
use crate::pools::template::Template;

/// So long another program may take to begin tests that it has announced.
const BEGUN_WITHIN_MS: Millis = 120_000;

/// Whether a machine failed the tests of its pool before it was installed.
fn has_failed(machine: &Machine) -> bool {
    let notes = &machine.workload_annotations;
    machine.status == NodeStatus::FailedTesting
        && notes.contains_key(TESTED)
        && !notes.contains_key(STARTED)
}

/// That new machines of a plan are tested first.
pub(in crate::pools) fn tested_first(document: &PoolsDocument, plan: &Plan) -> Option<Problem> {
    let mut pools = document.pools.iter().enumerate();
    let is_tested =
        |pool: &MachinePool| !pool.tests.is_empty() && has_action(plan, "allocate", &pool.name);
    let (index, pool) = pools.find(|(_, pool)| is_tested(pool))?;
    let tests = pool.tests.join(", ");
    let message = format!("new machines first pass {tests}: the times leave that out");
    Some(Problem::warning(TESTED_FIRST, message).at(format!("/pools/{index}/tests")))
}

impl Template {
    /// The tests that an allocated machine has to pass. One that comes back to its pool has done so before.
    pub(in crate::pools) fn tests_for(&self, machine: &Machine) -> &[String] {
        let is_back = |tag: &String| machine.tag_names.contains(tag);
        if self.member.as_ref().is_some_and(is_back) {
            &[]
        } else {
            &self.tests
        }
    }
}

impl PoolDriver {
    /// Whether the tests of new machines can be run.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) for scripts that there are not, or that would erase disks which are kept; [`Forbidden`](ErrorKind::Forbidden)
    /// where it takes an administrator.
    pub(in crate::pools) async fn check_tests(
        &self,
        document: &PoolsDocument,
    ) -> Result<(), Error> {
        let tests = |pool: &&MachinePool| !pool.tests.is_empty();
        for pool in document.pools.iter().filter(tests) {
            let scripts = self.scripts(&pool.tests).await?;
            if let Some(test) = unknown_tests(&pool.tests, &scripts).next() {
                let message = format!(
                    "MAAS has no testing script {test}, which machines of {} are to pass",
                    pool.name
                );
                return Err(Error::refused(NOT_SERVICED, message)
                    .with_hint("`palette-maas maas scripts list` shows all of them"));
            }
            let erases = scripts.iter().find(|script| script.destructive);
            if let Some(script) = erases.filter(|_| !pool.keep_disks.is_empty()) {
                let message = format!(
                    "{} would erase the disks that {} keeps",
                    script.name, pool.name
                );
                return Err(
                    Error::refused(NOT_SERVICED, message).with_hint("leave one of the two out")
                );
            }
        }
        Ok(())
    }
}

impl Poll<'_> {
    /// Whether an allocated machine may be installed. Otherwise its tests are under way, or begin now.
    pub(in crate::pools) async fn is_tested(
        &mut self,
        machine: &Machine,
        template: &Template,
    ) -> Result<bool, Error> {
        let driver = self.driver;
        let tests = template.tests_for(machine);
        if tests.is_empty() {
            return Ok(true);
        }
        let (id, now_ms) = (&machine.system_id, driver.now_ms());
        if let Some(since_ms) = moment(&machine.workload_annotations, TESTED) {
            if driver.has_passed_since(id, since_ms).await? {
                return Ok(true);
            }
            if now_ms.saturating_sub(since_ms) < BEGUN_WITHIN_MS {
                return Ok(false);
            }
        }
        let words = format!("testing {}: {}", machine.hostname, tests.join(", "));
        self.report.announce(words).await;
        // Somebody else may have taken it meanwhile.
        let now = driver.maas.machine(id).get().await?;
        if now.status != NodeStatus::Allocated || !is_same_node(machine, &now) {
            return Ok(false);
        }
        driver.mark(id, vec![(TESTED, now_ms.to_string())]).await?;
        let options = TestOptions::new().testing_scripts(tests.to_vec());
        driver.gate().test(&now, &options).await?;
        Ok(false)
    }

    /// Marks machines as broken that have failed before they were installed: nobody deploys them until somebody has marked them as fixed.
    pub(in crate::pools) async fn set_failed_aside(&mut self) -> Result<(), Error> {
        let (driver, seen) = (self.driver, self.seen);
        for machine in seen.held_machines().filter(|it| has_failed(it)) {
            let Some(now) = driver.still_ours(seen, machine).await?.filter(has_failed) else {
                continue;
            };
            let why = driver.why_failed(&now).await?;
            driver.gate().mark_broken(&now, &why).await?;
            self.kept.given_back.insert(now.system_id.clone());
            driver.remove_notes(&now).await?;
            let message = format!(
                "{} is marked as broken, and another machine is taken: {why}",
                now.hostname
            );
            let error = Error::refused(TESTS_FAILED, message)
                .with_hint("`palette-maas maas machine mark-fixed` has it taken again");
            self.report.warn(Problem::from_error(&error));
        }
        Ok(())
    }
}
