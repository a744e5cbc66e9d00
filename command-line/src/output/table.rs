//! Sorts rows and renders them as an aligned table or as CSV.

use std::cmp::Ordering;
use std::collections::BTreeSet;

use console::measure_text_width;
use sdk_transport::Error;
use sdk_transport::definition::Type;
use serde_json::Value;

use crate::output::columns::{self, Column, Unit};
use crate::output::escape_control_chars;
use crate::output::format::{Format, OutputArgs};
use crate::output::jsonpath::FieldPath;

/// Renders rows with the selected columns, format and sort order.
pub(crate) struct TableWriter {
    format: Format,
    columns: Vec<Column>,
    sort_by: Vec<(FieldPath, IsDescending)>,
    has_headers: bool,
    /// The column widths of earlier output, so that streamed rows stay aligned.
    widths: Vec<usize>,
}

type IsDescending = bool;

impl TableWriter {
    /// Creates a writer for rows of type `row`. Fails if a selected column or sort key does not exist.
    pub(crate) fn new(
        output_args: &OutputArgs,
        defaults: &[Column],
        row: &Type,
    ) -> Result<Self, Error> {
        let format = output_args.format().unwrap_or(Format::Table);
        let chosen = output_args
            .output
            .as_ref()
            .and_then(|choice| choice.columns.as_deref());
        let columns = match chosen {
            Some(chosen) => parse_custom_columns(chosen, defaults, row)?,
            None => defaults.to_vec(),
        };

        let sort_by = output_args
            .sort_by
            .iter()
            .flat_map(|names| names.split(','));
        let sort_by = sort_by.map(|name| {
            let (name, is_descending) = match name.strip_prefix('-') {
                Some(name) => (name, true),
                None => (name, false),
            };
            let known = columns.iter().chain(defaults);
            Ok((find_column(name, known, row)?.path, is_descending))
        });
        let sort_by = sort_by.collect::<Result<_, Error>>()?;

        Ok(Self {
            format,
            columns,
            sort_by,
            has_headers: !output_args.no_headers
                && !output_args
                    .output
                    .as_ref()
                    .is_some_and(|choice| choice.omits_headers),
            widths: Vec::new(),
        })
    }

    /// Returns the top-level fields that are needed to sort and print a row, or `None` if any field may be needed.
    pub(crate) fn fields_needed_to_render(&self) -> Option<BTreeSet<String>> {
        let columns = self.columns.iter();
        let columns = columns.filter(|column| match self.format {
            Format::Name => false,
            Format::Table => !column.is_wide,
            _ => true,
        });
        let paths = columns.map(|column| &column.path);
        let paths = paths.chain(self.sort_by.iter().map(|(path, _)| path));
        let read: Option<BTreeSet<_>> = paths
            .map(|path| Some(path.top_level_field()?.to_owned()))
            .collect();
        let names = NAME_POINTERS
            .iter()
            .filter_map(|place| place.split('/').nth(1))
            .chain(["fabric", "vid", "kind", "path"]);
        Some(read?.into_iter().chain(names.map(str::to_owned)).collect())
    }

    /// Sorts rows as `--sort-by` specifies.
    pub(crate) fn sorts(&self) -> bool {
        !self.sort_by.is_empty()
    }

    pub(crate) fn sort(&self, rows: &mut [Value]) {
        if self.sort_by.is_empty() {
            return;
        }
        rows.sort_by(|a, b| {
            let orders = self.sort_by.iter().map(|(path, is_descending)| {
                match (path.find(a).first(), path.find(b).first()) {
                    // Missing values come last in both directions.
                    (None, None) => Ordering::Equal,
                    (None, _) => Ordering::Greater,
                    (_, None) => Ordering::Less,
                    (Some(a), Some(b)) if *is_descending => compare_in_natural_order(b, a),
                    (Some(a), Some(b)) => compare_in_natural_order(a, b),
                }
            });
            orders.fold(Ordering::Equal, Ordering::then)
        });
    }

    /// Renders rows. Only the first call includes the headers.
    pub(crate) fn render(&mut self, rows: &[Value]) -> String {
        let has_headers = std::mem::take(&mut self.has_headers);
        let columns = self.columns.iter();
        let columns = columns.filter(|column| !column.is_wide || self.format != Format::Table);
        let cells = rows.iter().map(|row| {
            let cells = columns.clone().map(|column| self.format_cell(column, row));
            cells.collect::<Vec<_>>()
        });
        let titles = columns.clone().map(|column| column.title.clone());
        let titles = has_headers.then(|| titles.collect());
        let lines: Vec<Vec<String>> = titles.into_iter().chain(cells).collect();
        if self.format == Format::Csv {
            let lines = lines.iter().map(|line| {
                let cells = line
                    .iter()
                    .map(|cell| quote_csv(&escape_spreadsheet_formula(cell)));
                cells.collect::<Vec<_>>().join(",")
            });
            return lines.collect::<Vec<_>>().join("\n");
        }
        align_columns(&lines, &mut self.widths)
    }

    /// Renders one object with a line for each column, including wide columns.
    pub(crate) fn render_single_object(&self, row: &Value) -> String {
        let lines = self.columns.iter().map(|column| {
            let cell = self.format_cell(column, row);
            vec![column.title.clone(), cell]
        });
        align_columns(&lines.collect::<Vec<_>>(), &mut Vec::new())
    }

    fn format_cell(&self, column: &Column, row: &Value) -> String {
        let mut found = column.path.find(row);
        if column.is_earliest {
            let times = found
                .into_iter()
                .filter_map(|time| Some((time.as_str()?.parse::<jiff::Timestamp>().ok()?, time)));
            found = Vec::from_iter(times.min_by_key(|(time, _)| *time).map(|(_, time)| time));
        }
        let cells = found.into_iter().map(|value| match column.unit {
            Some(unit) if self.format != Format::Csv => format_byte_size(value, unit),
            _ => format_json_as_cell(value),
        });
        let cell = cells
            .filter(|cell| !cell.is_empty())
            .collect::<Vec<_>>()
            .join(",");
        match self.format {
            Format::Csv => cell,
            _ if !cell.is_empty() => cell,
            // As in kubectl.
            Format::CustomColumns => "<none>".to_owned(),
            _ => "-".to_owned(),
        }
    }
}

/// Parses user-selected columns, each given as a default column's title or as a path.
fn parse_custom_columns(text: &str, defaults: &[Column], row: &Type) -> Result<Vec<Column>, Error> {
    let chosen = columns::split_column_specs(text).into_iter().map(|text| {
        let (title, path) = columns::split_title_and_path(text);
        let Column {
            path, is_earliest, ..
        } = find_column(path, defaults.iter(), row)?;
        Ok(Column {
            title,
            path,
            unit: None,
            is_earliest,
            is_wide: false,
        })
    });
    chosen.collect()
}

/// Returns the column with this title, or else parses `name` as a path.
fn find_column<'a>(
    name: &str,
    mut known: impl Iterator<Item = &'a Column>,
    row: &Type,
) -> Result<Column, Error> {
    if let Some(known) = known.find(|column| column.has_title(name)) {
        return Ok(known.clone());
    }
    let path = FieldPath::parse(name)?.validate_against_type(row)?;
    Ok(Column {
        title: name.to_owned(),
        path,
        unit: None,
        is_earliest: false,
        is_wide: false,
    })
}

/// Formats a value for a table cell. An object is shown by its name, if it has one.
pub(crate) fn format_json_as_cell(value: &Value) -> String {
    let joined = |cells: Vec<String>| cells.join(",");
    match value {
        Value::Null => String::new(),
        Value::String(text) => text.clone(),
        Value::Array(items) => joined(items.iter().map(format_json_as_cell).collect()),
        Value::Object(fields) => match extract_object_name(value) {
            Some(name) => name,
            None if fields
                .values()
                .any(|value| value.is_object() || value.is_array()) =>
            {
                value.to_string()
            }
            None => {
                let pairs = fields.iter();
                let pairs =
                    pairs.map(|(name, value)| format!("{name}={}", format_json_as_cell(value)));
                joined(pairs.collect())
            }
        },
        other => other.to_string(),
    }
}

/// JSON pointers to the fields that can name an object, in order of preference.
const NAME_POINTERS: [&str; 13] = [
    "/hostname",
    "/name",
    "/fqdn",
    "/metadata/name",
    "/username",
    "/title",
    "/uid",
    "/metadata/uid",
    // The system ID of an object with a numeric ID is that of its machine.
    "/id",
    "/system_id",
    "/ip",
    "/mac_address",
    "/filename",
];

/// Returns the name of an object, which other commands accept as an argument.
pub(crate) fn extract_object_name(value: &Value) -> Option<String> {
    if value["kind"] == "partition"
        && let Some(name) = sdk_transport::definition::name_of(value)
    {
        return Some(name.to_owned());
    }

    // Some calls take a VLAN's ID and others its tag. With its fabric, the tag works in both.
    if let (Some(fabric), Some(vid)) = (value["fabric"].as_str(), value["vid"].as_i64())
        && value["name"].as_str().is_none_or(str::is_empty)
    {
        return Some(format!("{fabric}/{vid}"));
    }

    let found = NAME_POINTERS
        .iter()
        .filter_map(|place| value.pointer(place));
    found.map(format_json_as_cell).find(|name| !name.is_empty())
}

fn format_byte_size(value: &Value, unit: Unit) -> String {
    let Some(number) = value.as_f64() else {
        return format_json_as_cell(value);
    };
    let (number, step, units) = match unit {
        Unit::Bytes => (number, 1000.0, ["B", "kB", "MB", "GB", "TB", "PB"]),
        Unit::Megabytes => (number * 1e6, 1000.0, ["B", "kB", "MB", "GB", "TB", "PB"]),
        Unit::Mebibytes => (
            number * f64::from(1 << 20),
            1024.0,
            ["B", "KiB", "MiB", "GiB", "TiB", "PiB"],
        ),
    };
    let mut number = number;
    let mut units = units.iter().peekable();
    while number >= step && units.len() > 1 {
        number /= step;
        units.next();
    }
    let unit = units.next().copied().unwrap_or_default();
    let text = format!("{number:.1}");
    format!("{} {unit}", text.strip_suffix(".0").unwrap_or(&text))
}

/// Prefixes a cell with `'` if a spreadsheet could evaluate it. Numbers such as `-1.5` are not changed.
fn escape_spreadsheet_formula(cell: &str) -> String {
    const FORMULA_STARTS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
    let is_number = cell.parse::<f64>().is_ok_and(f64::is_finite);
    // Some spreadsheets skip leading whitespace.
    let is_formula =
        cell.trim_start().starts_with(FORMULA_STARTS) || cell.starts_with(['\t', '\r']);
    if is_formula && !is_number {
        format!("'{cell}")
    } else {
        cell.to_owned()
    }
}

/// Quotes a CSV cell as specified in RFC 4180.
fn quote_csv(cell: &str) -> String {
    if cell.contains([',', '"', '\n', '\r']) {
        format!("\"{}\"", cell.replace('"', "\"\""))
    } else {
        cell.to_owned()
    }
}

/// Compares numbers by value, including numbers in text: `node9` comes before `node10`.
fn compare_in_natural_order(a: &Value, b: &Value) -> Ordering {
    if let (Some(a), Some(b)) = (a.as_f64(), b.as_f64()) {
        return a.total_cmp(&b);
    }
    let a = format_json_as_cell(a);
    let b = format_json_as_cell(b);
    split_into_natural_sort_tokens(&a)
        .cmp(split_into_natural_sort_tokens(&b))
        .then_with(|| a.cmp(&b))
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum SortToken {
    /// The digit count and the digits, without leading zeros.
    Number(usize, String),
    Letter(char),
}

fn split_into_natural_sort_tokens(text: &str) -> impl Iterator<Item = SortToken> + '_ {
    let mut rest = text;
    std::iter::from_fn(move || {
        let character = rest.chars().next()?;
        let digits = rest.len()
            - rest
                .trim_start_matches(|character: char| character.is_ascii_digit())
                .len();
        let (part, after) = rest.split_at(digits.max(character.len_utf8()));
        rest = after;
        Some(if digits == 0 {
            SortToken::Letter(character.to_lowercase().next().unwrap_or(character))
        } else {
            let number = part.trim_start_matches('0');
            SortToken::Number(number.len(), number.to_owned())
        })
    })
}

/// Pads cells to form columns. `widths` carries the column widths over to later calls.
pub(crate) fn align_columns(lines: &[Vec<String>], widths: &mut Vec<usize>) -> String {
    let lines: Vec<Vec<String>> = lines
        .iter()
        .map(|line| line.iter().map(|cell| escape_cell(cell)).collect())
        .collect();
    for line in &lines {
        widths.resize(widths.len().max(line.len()), 0);
        for (width, cell) in widths.iter_mut().zip(line) {
            *width = sdk_transport::text::column_width([*width, measure_text_width(cell)]);
        }
    }
    let text = lines.iter().map(|line| {
        let cells = line.iter().zip(&*widths).map(|(cell, width)| {
            let gap = width.saturating_sub(measure_text_width(cell));
            format!("{cell}{}", " ".repeat(gap))
        });
        cells.collect::<Vec<_>>().join("  ").trim_end().to_owned()
    });
    text.collect::<Vec<_>>().join("\n")
}

fn escape_cell(text: &str) -> String {
    escape_control_chars(&text.replace(['\n', '\t'], " "))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn numbers_in_names_are_sorted_numerically() {
        let mut names = [
            "node10",
            "Node9",
            "node09",
            "node1.x",
            "10.0.0.9",
            "10.0.0.10",
        ];
        names.sort_by(|a, b| compare_in_natural_order(&json!(a), &json!(b)));
        assert_eq!(
            names,
            [
                "10.0.0.9",
                "10.0.0.10",
                "node1.x",
                "Node9",
                "node09",
                "node10"
            ]
        );
    }

    #[test]
    fn sizes_are_formatted_with_units() {
        assert_eq!(
            format_byte_size(&json!(480_103_981_056_i64), Unit::Bytes),
            "480.1 GB"
        );
        assert_eq!(format_byte_size(&json!(8192), Unit::Mebibytes), "8 GiB");
        assert_eq!(format_byte_size(&json!(0), Unit::Bytes), "0 B");
    }

    #[test]
    fn spreadsheet_formulas_are_escaped_but_numbers_are_not() {
        for cell in [
            "=1+1", "+1+1", "-2+3", "@SUM(1)", "\tx", "\rx", " =1", "\n=1", "-inf", "＝1",
        ] {
            assert_eq!(escape_spreadsheet_formula(cell), format!("'{cell}"));
        }
        for cell in ["-1", "+1.5", "-1e3", "a=1", ""] {
            assert_eq!(escape_spreadsheet_formula(cell), cell);
        }
    }

    #[test]
    fn csv_cells_with_commas_or_quotes_are_quoted() {
        assert_eq!(quote_csv("a \"b\", c"), "\"a \"\"b\"\", c\"");
        assert_eq!(quote_csv("größer"), "größer");
    }

    #[test]
    fn columns_stay_aligned_when_cells_contain_control_characters() {
        let lines = [
            ["NAME", "STATE"],
            ["node09", "größer"],
            ["\u{1b}[31mred", "-"],
        ];
        let lines = lines.map(|line| line.map(str::to_owned).to_vec());
        let text = "NAME           STATE\nnode09         größer\n\\u{1b}[31mred  -";
        assert_eq!(align_columns(&lines, &mut Vec::new()), text);
    }
}
