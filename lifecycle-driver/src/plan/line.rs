//! One line of a rendered plan, in parts that a front end can colour and wrap.

use sdk_transport::text::OneLine;

/// The meaning of a line, which selects its mark and its colour.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum LineKind {
    #[default]
    Plain,
    Heading,
    Add,
    Update,
    Replace,
    Remove,
    Error,
    Warning,
}

impl LineKind {
    pub(crate) const fn mark(self) -> &'static str {
        match self {
            Self::Add => "+",
            Self::Update => "~",
            Self::Replace => "-/+",
            Self::Remove => "-",
            _ => "",
        }
    }
}

/// One line of a plan, without control characters. It is printed as `label`, `columns` and `text`, in this order.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Line {
    pub kind: LineKind,
    /// The part to highlight, such as a mark or `warning:`.
    pub label: String,
    /// Aligned columns and padding.
    pub columns: String,
    /// The part that may be wrapped.
    pub text: String,
}

impl Line {
    pub(super) fn new(kind: LineKind, label: &str, columns: &str, text: &str) -> Self {
        let [label, columns, text] = [label, columns, text].map(|text| OneLine(text).to_string());
        Self {
            kind,
            label,
            columns,
            text,
        }
    }

    pub(super) fn plain(text: &str) -> Self {
        Self::new(LineKind::Plain, "", "", text)
    }
}
