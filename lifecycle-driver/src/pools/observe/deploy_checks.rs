//! Checks whether MAAS would deploy a machine, and remembers the result until the machine is read again.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use lifecycle_core::Millis;
use maas_client::{DeployFacts, DeployOptions, DeployProblem};

use crate::pools::store::member::Member;

/// The fatal problems of each machine as it was observed, by system ID.
type Results = BTreeMap<String, (Member, Vec<DeployProblem>)>;

pub(crate) struct DeployChecks {
    /// When the images and free addresses were read.
    pub(crate) read_ms: Millis,
    facts: DeployFacts,
    results: Mutex<Vec<(DeployOptions, Results)>>,
}

impl DeployChecks {
    pub(crate) fn new(read_ms: Millis, facts: DeployFacts) -> Self {
        Self {
            read_ms,
            facts,
            results: Mutex::default(),
        }
    }

    pub(crate) fn has_image(&self, image: &str) -> bool {
        self.facts.has_image(image)
    }

    pub(crate) fn fatal_problems(
        &self,
        machine: &Member,
        options: &DeployOptions,
    ) -> Vec<DeployProblem> {
        let mut all = self.results.lock().unwrap_or_else(PoisonError::into_inner);
        let position = all.iter().position(|(known, _)| known == options);
        let position = position.unwrap_or_else(|| {
            all.push((options.clone(), Results::new()));
            all.len() - 1
        });
        let (_, results) = &mut all[position];

        if let Some((checked, problems)) = results.get(&machine.system_id)
            && checked.is_same_observation(machine)
        {
            return problems.clone();
        }
        let mut problems = self.facts.check(machine, options).problems;
        problems.retain(|problem| problem.fatal);
        results.insert(
            machine.system_id.clone(),
            (machine.clone(), problems.clone()),
        );
        problems
    }
}
