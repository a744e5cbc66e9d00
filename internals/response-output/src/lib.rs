//! Prepares API responses for the CLI's output.
//!
//! These functions visit every value of a long list. They have their own crate so that a source build can optimise them
//! for speed, which would make the whole CLI compile five times as long.

mod json_list;
mod json_tree;
mod secret_masking;
mod text_masking;

pub use json_list::{parse_row, to_json_list_item};
pub use json_tree::JsonTree;
pub use secret_masking::{
    SECRECY_FIELDS, mask_document_secrets, mask_secrets, mask_url_passwords, reject_masked_urls,
};
