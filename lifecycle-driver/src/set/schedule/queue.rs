//! [`Queue`]: the state of each document of a run, and the order of their turns.

use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum State {
    Pending,
    Running,
    /// It is running, but has nothing to send and only waits.
    Watching,
    Finished,
}

/// No method visits a document that it does not return, so that a large set takes linear time.
#[derive(Clone, Debug)]
pub(super) struct Queue {
    /// The turn and the state of each document, by its position in the set.
    documents: Vec<(usize, State)>,
    /// The positions by turn. `active` has those that are running or watching.
    pending: BTreeMap<usize, usize>,
    active: BTreeMap<usize, usize>,
    running_count: usize,
}

impl Queue {
    /// Takes the positions in the order of their turns.
    pub(super) fn new(order: &[usize]) -> Self {
        let mut documents = vec![(0, State::Pending); order.len()];
        for (turn, index) in order.iter().enumerate() {
            documents[*index].0 = turn;
        }
        Self {
            documents,
            pending: order.iter().copied().enumerate().collect(),
            active: BTreeMap::new(),
            running_count: 0,
        }
    }

    pub(super) fn state(&self, index: usize) -> State {
        self.documents[index].1
    }

    pub(super) fn set_state(&mut self, index: usize, state: State) {
        let (turn, old) = self.documents[index];
        self.documents[index].1 = state;
        self.running_count += usize::from(state == State::Running);
        self.running_count -= usize::from(old == State::Running);

        self.pending.remove(&turn);
        self.active.remove(&turn);
        match state {
            State::Pending => self.pending.insert(turn, index),
            State::Running | State::Watching => self.active.insert(turn, index),
            State::Finished => None,
        };
    }

    /// Returns the pending documents whose turn follows that of `index`, or all of them.
    pub(super) fn pending_after(&self, index: Option<usize>) -> impl Iterator<Item = usize> {
        let first_turn = index.map_or(0, |index| self.documents[index].0 + 1);
        self.pending.range(first_turn..).map(|(_, index)| *index)
    }

    pub(super) fn active(&self) -> impl Iterator<Item = usize> {
        self.active.values().copied()
    }

    pub(super) const fn running_count(&self) -> usize {
        self.running_count
    }
}
