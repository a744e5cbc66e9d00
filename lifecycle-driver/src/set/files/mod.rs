//! Finds and reads the documents in files and directories.

mod classification;
mod listing;
mod named_files;
mod other_files;
mod reader;

pub use self::listing::ReadOptions;
pub(crate) use self::named_files::names_relative_file;
pub use self::reader::{ReadNote, SetReader};
