//! The output options: `-o`, `--sort-by` and `--no-headers`.

use std::ffi::OsStr;

use clap::builder::{EnumValueParser, PossibleValue, TypedValueParser};
use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{Arg, Args, Command, ValueEnum};

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Format {
    /// Human-readable text or table (default)
    Table,
    /// Like table, with more columns or details
    Wide,
    /// Comma-separated values; select columns with `csv=COLUMNS`
    Csv,
    /// Selected fields, such as `custom-columns=NAME:.hostname,MAC:.interface_set[*].mac_address`
    CustomColumns,
    /// JSON with all fields
    Json,
    /// YAML with all fields
    Yaml,
    /// Names only, one per line
    Name,
    /// A plan as Markdown, for a pull request comment
    Markdown,
    /// A plan as a web page with a timeline
    Html,
}

impl Format {
    /// Whether the format contains all fields and not selected columns.
    pub(crate) fn includes_all_fields(self) -> bool {
        matches!(self, Self::Json | Self::Yaml | Self::Html)
    }
}

/// The value of `-o`: a format and optional columns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FormatChoice {
    pub(crate) format: Format,
    pub(crate) columns: Option<String>,
    pub(crate) omits_headers: bool,
}

/// Converts a kubectl template such as `jsonpath={.items[*].hostname}` to columns. Each item becomes one line.
fn jsonpath_to_columns(template: &str) -> String {
    let paths = template
        .split('{')
        .filter_map(|part| part.split('}').next());
    let paths = paths.map(|path| path.trim().trim_start_matches(".items[*]"));
    let paths = paths.filter(|path| path.starts_with('.'));
    let columns = paths
        .enumerate()
        .map(|(index, path)| format!("{}:{path}", index + 1));
    columns.collect::<Vec<_>>().join(",")
}

/// Options that control how results are printed.
#[derive(Args, Clone, Debug, Default)]
pub(crate) struct OutputArgs {
    /// Output format: table (default), wide, json, yaml, name, csv or custom-columns=NAME:.FIELD,...
    #[arg(short, long = "output", global = true, value_name = "FORMAT", value_parser = FormatParser, hide_possible_values = true)]
    pub(crate) output: Option<FormatChoice>,
    /// Sort by this column or field; prefix it with `-` for descending order
    #[arg(long, global = true, value_name = "COLUMN", allow_hyphen_values = true)]
    pub(crate) sort_by: Option<String>,
    /// Omit the header row of tables
    #[arg(long, global = true)]
    pub(crate) no_headers: bool,
    /// Whether secrets in responses are shown. Only API commands have this option.
    #[arg(skip)]
    pub(crate) show_secrets: bool,
}

impl OutputArgs {
    pub(crate) fn format(&self) -> Option<Format> {
        self.output.as_ref().map(|chosen| chosen.format)
    }
}

#[derive(Clone)]
struct FormatParser;

impl TypedValueParser for FormatParser {
    type Value = FormatChoice;

    fn parse_ref(
        &self,
        command: &Command,
        argument: Option<&Arg>,
        value: &OsStr,
    ) -> Result<FormatChoice, clap::Error> {
        let text = value.to_string_lossy();
        let (name, columns) = match text.split_once('=') {
            Some((name, columns)) => (name, Some(columns.to_owned())),
            None => (&*text, None),
        };

        if let ("jsonpath", Some(template)) = (name, &columns) {
            return Ok(FormatChoice {
                format: Format::CustomColumns,
                columns: Some(jsonpath_to_columns(template)),
                omits_headers: true,
            });
        }

        let parser = EnumValueParser::<Format>::new();
        let format = parser.parse_ref(command, argument, OsStr::new(name))?;
        let takes_columns = matches!(format, Format::Csv | Format::CustomColumns);
        let is_missing = format == Format::CustomColumns && columns.is_none();
        if is_missing || columns.is_some() && !takes_columns {
            let mut error = clap::Error::new(ErrorKind::InvalidValue).with_cmd(command);
            let name = argument.map(ToString::to_string).unwrap_or_default();
            error.insert(ContextKind::InvalidArg, ContextValue::String(name));
            error.insert(ContextKind::InvalidValue, ContextValue::String(text.into()));
            let example = "custom-columns=NAME:.hostname,MAC:.interface_set[*].mac_address";
            let examples = vec![example.to_owned(), "csv=hostname,cpu_count".to_owned()];
            error.insert(ContextKind::ValidValue, ContextValue::Strings(examples));
            return Err(error);
        }

        Ok(FormatChoice {
            format,
            columns,
            omits_headers: false,
        })
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        let formats = Format::value_variants().iter();
        Some(Box::new(formats.filter_map(Format::to_possible_value)))
    }
}
