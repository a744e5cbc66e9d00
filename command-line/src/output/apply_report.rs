//! The HTML report of `apply --report`. It is written at the start, and again when the run ends for any reason.

use std::path::{Path, PathBuf};

use lifecycle_driver::stored_file::{self, Readers};
use lifecycle_driver::{Event, Status};
use sdk_transport::Error;

use crate::output::html_report::{Section, Timeline, render_page};

pub(crate) struct RunReport {
    file: Option<PathBuf>,
    runs: Vec<DocumentRun>,
}

/// The events and result of applying one document.
struct DocumentRun {
    /// The position of the document in its set.
    index: usize,
    name: String,
    before: Option<Status>,
    events: Vec<Event>,
    summary: Option<String>,
}

impl RunReport {
    /// Creates the report. Without a file, the report is disabled.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the file cannot be written, so that the run does not
    /// start.
    pub(crate) fn create(file: Option<PathBuf>) -> Result<Self, Error> {
        let runs = Vec::new();
        // Fail before `Self` exists, or `drop` would retry the write. A pipe gets only the final page.
        if let Some(file) = file
            .as_ref()
            .filter(|path| stored_file::is_regular(path) || !path.exists())
        {
            write_html_report(file, &runs)?;
        }
        Ok(Self { file, runs })
    }

    pub(crate) fn is_enabled(&self) -> bool {
        self.file.is_some()
    }

    pub(crate) fn record_document_start(
        &mut self,
        index: usize,
        name: &str,
        before: Option<Status>,
    ) {
        self.runs.push(DocumentRun {
            index,
            name: name.to_owned(),
            before,
            events: Vec::new(),
            summary: None,
        });
    }

    fn find_run(&mut self, index: usize) -> Option<&mut DocumentRun> {
        let mut runs = self.runs.iter_mut();
        runs.rfind(|run| run.index == index && run.summary.is_none())
    }

    pub(crate) fn record_event(&mut self, index: usize, event: Event) {
        if self.is_enabled()
            && let Some(run) = self.find_run(index)
        {
            run.events.push(event);
        }
    }

    pub(crate) fn record_document_result(&mut self, index: usize, summary: String) {
        if let Some(run) = self.find_run(index) {
            run.summary = Some(summary);
        }
    }
}

fn write_html_report(file: &Path, runs: &[DocumentRun]) -> Result<(), Error> {
    let sections = runs.iter().map(|run| Section {
        title: run.name.clone(),
        summary: match &run.summary {
            Some(summary) => summary.clone(),
            None => "The run was interrupted before it finished.".to_owned(),
        },
        timeline: Timeline::from_events(&run.events, run.before.as_ref()),
    });
    let page = render_page(&sections.collect::<Vec<_>>(), "");
    stored_file::replace(file, page.as_bytes(), Readers::Usual).map_err(|error| {
        let message = format!("cannot write the report to {}: {error}", file.display());
        Error::invalid_input(message).with_hint("pass a writable path to `--report`")
    })
}

/// Writes the final page. This also happens after an error or a signal.
impl Drop for RunReport {
    fn drop(&mut self) {
        if let Some(file) = &self.file
            && let Err(error) = write_html_report(file, &self.runs)
        {
            log_lines!("{}", error.report());
        }
    }
}
