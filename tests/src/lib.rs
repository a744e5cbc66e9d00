//! Cross-crate tests: workspace conventions, recordings, API contracts and shared cases.
