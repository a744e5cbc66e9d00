//! Builds a `#[non_exhaustive]` struct with the syntax of a struct literal.

/// Assigns the listed fields to the base value after `..`, or else to the default value.
macro_rules! literal {
    ($kind:path { $($field:ident $(: $value:expr)?,)* ..$base:expr }) => {{
        // As in a literal, the values are computed before the base is moved.
        let ($($field,)* mut built) = ($(literal!(@value $field $($value)?),)* $base);
        let _: &$kind = &built;
        $(built.$field = $field;)*
        built
    }};
    ($kind:path { $($field:ident $(: $value:expr)?),* $(,)? }) => {
        literal!($kind { $($field $(: $value)?,)* ..<$kind>::default() })
    };
    (@value $field:ident $value:expr) => {
        $value
    };
    (@value $field:ident) => {
        $field
    };
}
