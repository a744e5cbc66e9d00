//! The page of a run: written when it begins, and again at its end, also if it fails or is stopped.

use std::path::{Path, PathBuf};

use lifecycle_driver::stored_file::{self, Readers};
use lifecycle_driver::{Event, Look};
use sdk_transport::Error;

use crate::output::html::{Chapter, Timeline, page};

pub(crate) struct Report {
    file: Option<PathBuf>,
    parts: Vec<Part>,
}

/// What happened to one document.
struct Part {
    name: String,
    before: Option<Look>,
    events: Vec<Event>,
    summary: Option<String>,
}

impl Report {
    /// Begins the page, if one is wanted.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if it cannot be written: nothing should begin then.
    pub(crate) fn begin(file: Option<PathBuf>) -> Result<Self, Error> {
        let parts = Vec::new();
        // What cannot be written now is not tried again at the end. A pipe gets one page.
        if let Some(file) = file
            .as_ref()
            .filter(|it| stored_file::is_regular(it) || !it.exists())
        {
            write(file, &parts)?;
        }
        Ok(Self { file, parts })
    }

    pub(crate) fn is_wanted(&self) -> bool {
        self.file.is_some()
    }

    /// Begins with the next document.
    pub(crate) fn next(&mut self, name: &str, before: Option<Look>) {
        self.parts.push(Part {
            name: name.to_owned(),
            before,
            events: Vec::new(),
            summary: None,
        });
    }

    pub(crate) fn heard(&mut self, event: Event) {
        if let (Some(_), Some(part)) = (&self.file, self.parts.last_mut()) {
            part.events.push(event);
        }
    }

    pub(crate) fn ended(&mut self, summary: String) {
        if let Some(part) = self.parts.last_mut() {
            part.summary = Some(summary);
        }
    }
}

fn write(file: &Path, parts: &[Part]) -> Result<(), Error> {
    let chapters = parts.iter().map(|part| Chapter {
        title: part.name.clone(),
        summary: match &part.summary {
            Some(summary) => summary.clone(),
            None => "Stopped before its end".to_owned(),
        },
        timeline: Timeline::of_events(&part.events, part.before.as_ref()),
    });
    let page = page(&chapters.collect::<Vec<_>>());
    stored_file::replace(file, page.as_bytes(), Readers::Usual).map_err(|error| {
        let message = format!(
            "the report cannot be written to {}: {error}",
            file.display()
        );
        Error::invalid_input(message).with_hint("name another file with --report")
    })
}

/// Whatever ends the run, also a signal, drops it.
impl Drop for Report {
    fn drop(&mut self) {
        if let Some(file) = &self.file
            && let Err(error) = write(file, &self.parts)
        {
            say!("palette-maas: {error}");
        }
    }
}
