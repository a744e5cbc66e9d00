//! The output of a run of several documents: a log, a progress bar for each running document, and what Ctrl-C reports.

use std::collections::BTreeSet;

use lifecycle_driver::any::AnyOutcome;
use lifecycle_driver::stepwise::{RunState, ScheduleOptions};
use lifecycle_driver::{Event, EventKind};
use sdk_transport::Error;
use sdk_transport::text::into_one_line;

use crate::invocation::Invocation;
use crate::output::progress::{Progress, Screen, describe_leftover_resources};

pub(crate) struct RunLog<'a> {
    invocation: &'a Invocation,
    screen: Screen,
    state: Option<RunState>,
    /// The name of each document in the log.
    labels: Vec<String>,
    documents: Vec<Progress>,
    has_started: BTreeSet<usize>,
    running: usize,
    /// Whether each line names its document. Otherwise the documents follow one another, each under its heading.
    names_documents: bool,
}

impl<'a> RunLog<'a> {
    pub(crate) fn new(invocation: &'a Invocation, options: ScheduleOptions) -> Self {
        Self {
            invocation,
            screen: Screen::new(),
            state: None,
            labels: Vec::new(),
            documents: Vec::new(),
            has_started: BTreeSet::new(),
            running: 0,
            names_documents: options != ScheduleOptions::default(),
        }
    }

    /// `resume_options` are the options that the command needs in addition when it is repeated.
    pub(crate) fn begin(&mut self, state: RunState, resume_options: &[&str]) {
        self.labels = state.labels().to_vec();
        self.state = Some(state.clone());
        self.names_documents &= self.labels.len() > 1;

        let command = self.invocation.format_own_command(resume_options);
        self.invocation
            .set_interrupt_message_callback(move || describe_interrupted_run(&state, &command));
    }

    fn progress(&mut self, index: usize) -> &mut Progress {
        let count = self.documents.len().max(index + 1);
        self.documents
            .resize_with(count, || Progress::new(self.invocation, 0));
        &mut self.documents[index]
    }

    /// `heading` introduces the lines of the document, unless they name it.
    pub(crate) fn start_document(
        &mut self,
        index: usize,
        heading: Option<&str>,
        replacements: u32,
    ) {
        self.names_documents |= self.running > 0;
        self.running += 1;
        self.has_started.insert(index);
        match heading {
            _ if self.labels.len() == 1 => {}
            _ if self.names_documents => self.log_step(index, "started".to_owned()),
            Some(heading) => log_lines!("\n{heading}"),
            None => {}
        }

        let mut progress = Progress::new(self.invocation, replacements);
        progress.add_bar(&self.screen);
        *self.progress(index) = progress;
        if self.names_documents {
            let width = sdk_transport::text::column_width(
                self.labels.iter().map(|label| label.chars().count()),
            );
            for (progress, label) in self.documents.iter().zip(&self.labels) {
                progress.label_bar(label, width);
            }
        }
    }

    fn log_step(&mut self, index: usize, message: String) {
        if let Some(state) = &self.state {
            self.show(index, &state.new_event(index, EventKind::Step { message }));
        }
    }

    pub(crate) fn show(&mut self, index: usize, event: &Event) {
        // An event of a document that has not started can only come while others run.
        self.names_documents |= self.running > 0 && !self.has_started.contains(&index);
        self.progress(index);
        let label = event.document.as_deref().filter(|_| self.names_documents);
        self.documents[index].show(self.invocation, &self.screen, event, label);
    }

    /// The results report an error in full.
    pub(crate) fn end_document(&mut self, index: usize, result: &Result<AnyOutcome, Error>) {
        self.running -= 1;
        self.progress(index);
        self.documents[index].remove_bar(&self.screen);

        match result {
            Ok(_) if self.names_documents => self.log_step(index, "finished".to_owned()),
            Err(error) if self.names_documents => {
                self.log_step(index, format!("failed [{}]", error.code()));
            }
            Err(error) if self.labels.len() > 1 => {
                log!("{}: failed [{}]", self.labels[index], error.code());
            }
            _ => {}
        }
    }
}

fn describe_interrupted_run(state: &RunState, command: &str) -> Option<String> {
    let mut lines: Vec<String> = state.summary().into_iter().map(into_one_line).collect();
    let has_several_documents = !lines.is_empty();
    lines.extend(
        state
            .remainders()
            .iter()
            .filter_map(describe_leftover_resources),
    );
    if has_several_documents {
        lines.push(into_one_line(format!("To resume, run `{command}`")));
    }
    (!lines.is_empty()).then(|| lines.join("\n"))
}
