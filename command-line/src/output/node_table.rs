//! The table of a cluster's nodes, or of the machines in machine pools.

use lifecycle_driver::Status;
use sdk_transport::Error;
use sdk_transport::definition::Type;

use crate::output::columns;
use crate::output::format::OutputArgs;
use crate::output::table::TableWriter;

pub(crate) fn column_specs(status: &Status) -> String {
    let columns = status.columns().iter();
    let specs = columns.map(|(title, field)| format!("{title}:.{field}"));
    specs.collect::<Vec<_>>().join(",")
}

/// Renders a status with a sorted table. `--no-headers` leaves only the rows.
pub(crate) fn render(status: &Status, output_args: &OutputArgs) -> Result<String, Error> {
    let columns = columns::parse_column_specs(&column_specs(status))?;
    let mut writer = TableWriter::new(output_args, &columns, &Type::Json)?;
    let mut rows = status.rows();
    writer.sort(&mut rows);
    let table = (!rows.is_empty()).then(|| writer.render(&rows));
    Ok(if output_args.no_headers {
        table.unwrap_or_default()
    } else {
        status.text_around(table)
    })
}
