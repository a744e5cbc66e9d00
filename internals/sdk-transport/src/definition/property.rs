//! The accessors that Python and Node.js offer as properties. They call the Rust methods, so all languages agree.

use super::schema::Type;
use crate::Error;

/// A computed property of a model.
#[doc(hidden)]
#[non_exhaustive]
pub struct Property {
    /// The name of the model.
    pub model: &'static str,
    /// The name of the property.
    pub name: &'static str,
    /// The documentation, in Markdown.
    pub doc: &'static str,
    /// The type of the value.
    pub kind: Type,
    compute: fn(&str) -> serde_json::Result<String>,
}

impl Property {
    /// Creates a property whose function converts the JSON text of the model to that of the value.
    pub const fn new(
        model: &'static str,
        name: &'static str,
        doc: &'static str,
        kind: Type,
        compute: fn(&str) -> serde_json::Result<String>,
    ) -> Self {
        Self {
            model,
            name,
            doc,
            kind,
            compute,
        }
    }

    /// Computes the value as JSON text from the JSON text of the model.
    ///
    /// # Errors
    /// The text is not such a model.
    pub fn read(&self, model: &str) -> Result<String, Error> {
        (self.compute)(model).map_err(|error| {
            let message = format!("cannot read `{}` of an invalid {}", self.name, self.model);
            Error::decode(message).with_source(error)
        })
    }
}

/// Defines `PROPERTIES` from lines of the form `method: Type = Model, OtherModel;`.
#[doc(hidden)]
#[macro_export]
macro_rules! properties {
    ($(#[doc = $doc:literal] $name:ident: $kind:ty = $($model:ident),+;)*) => {
        /// The computed properties of particular models.
        pub static PROPERTIES: &[$crate::definition::Property] = &[$($($crate::definition::Property::new(
            stringify!($model),
            stringify!($name),
            $doc.trim_ascii(),
            <$kind as $crate::definition::Described>::TYPE,
            |json| serde_json::to_string(&serde_json::from_str::<$model>(json)?.$name()),
        ),)+)*];
    };
}
