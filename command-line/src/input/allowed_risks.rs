//! `--allow`.

use clap::Args;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use lifecycle_driver::Risk;

use crate::help::APPROVAL_OPTIONS;

#[derive(Args, Clone, Debug, Default)]
pub(crate) struct AllowArgs {
    /// Accept a harm that is refused by default (repeatable); a saved plan remembers this, and `--yes` allows none
    #[arg(long, value_name = "RISK", value_delimiter = ',', value_parser = risk_parser(), help_heading = APPROVAL_OPTIONS)]
    allow: Vec<Risk>,
}

impl AllowArgs {
    pub(crate) fn risks(&self) -> Vec<Risk> {
        self.allow.clone()
    }
}

/// Also accepts the names of the SDKs and of saved plans.
fn risk_parser() -> impl TypedValueParser<Value = Risk> {
    let values = [
        PossibleValue::new("data-loss").alias("data_loss"),
        PossibleValue::new("no-drain").alias("no_drain"),
        PossibleValue::new("replacement"),
    ];
    PossibleValuesParser::new(values).try_map(|name| name.parse::<Risk>())
}
