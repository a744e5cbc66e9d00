//! Saves the plan of an edit, lets somebody else change the same field, and then applies the plan.

use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::{ApplyOptions, PLAN_CHANGED};
use sdk_transport::Error;
use serde_json::Value;

use super::test_case::{Edit, apply_patch};

/// A resource that is up to date with its document.
pub(crate) struct Target<'a> {
    pub(crate) driver: AnyDriver,
    pub(crate) document: &'a Value,
    /// The file that the document's own files are relative to.
    pub(crate) file: String,
    pub(crate) count_writes: Box<dyn Fn() -> usize + 'a>,
}

/// Returns a value of the same shape that differs in every number and text.
fn vary(value: &Value) -> Value {
    match value {
        Value::Number(number) => (number.as_u64().unwrap_or(0) + 2).into(),
        Value::String(text) => match &**text {
            "ubuntu/noble" => "custom/golden".into(),
            "quick" => "secure".into(),
            "secure" => "quick".into(),
            _ => format!("{text}2").into(),
        },
        Value::Array(items) => items.iter().map(vary).collect(),
        Value::Object(fields) => fields
            .iter()
            .map(|(name, field)| (name.clone(), vary(field)))
            .collect(),
        Value::Null | Value::Bool(_) => value.clone(),
    }
}

pub(super) async fn apply(
    driver: &AnyDriver,
    document: &AnyDocument,
    options: &ApplyOptions,
) -> Result<(), Error> {
    // Machine pools have no approvals, and reject the option.
    let mut options = options.clone();
    options.approve_repave = options.approve_repave.filter(|_| document.pools().is_err());
    driver.apply(document, &options)?.await.map(drop)
}

impl Target<'_> {
    /// Returns the changed document, if it is valid and `apply` has something to do.
    pub(super) async fn to_work(&self, changes: &Value) -> Option<AnyDocument> {
        let mut document = self.document.clone();
        apply_patch(&mut document, changes);
        let document = AnyDocument::parse(&document.to_string(), &self.file).ok()?;
        let preview = self.driver.preview(&document).await.ok()?;
        let lacks_secret = preview.to_string().contains("`apply` fails without it");
        (preview.feasible() && preview.has_work() && !lacks_secret).then_some(document)
    }

    /// Returns changes that give each field of `edit` neither its present value nor its new one.
    fn third_values(&self, edit: &Edit) -> Value {
        let changes = edit.change.as_object().unwrap().iter();
        let varied = changes.map(|(pointer, value)| {
            let present = self.document.pointer(pointer).unwrap_or(&Value::Null);
            // A size between the two would be a step of the same change.
            let is_smaller = value.is_number() && value.as_u64() < present.as_u64();
            let base = if value.is_null() || is_smaller {
                present
            } else {
                value
            };
            (pointer.clone(), vary(base))
        });
        varied.collect()
    }

    /// Checks that a third value is refused, and that the same change by hand is not. Returns false if the edit has no
    /// third value.
    pub(crate) async fn verify_saved_plan(&self, edit: &Edit) -> Result<bool, String> {
        // A third name is another object, which the run does not write.
        if ["/name", "/namespaces/*/name"].contains(&edit.field) {
            return Ok(false);
        }

        let edited = self.to_work(&edit.change).await;
        let Some((edited, rival)) = edited.zip(self.to_work(&self.third_values(edit)).await) else {
            return Ok(false);
        };
        let preview = self.driver.preview(&edited).await.unwrap();
        let limited = self.driver.clone().with_limits(preview.agreement(), None);
        let approved = ApplyOptions::new().approve_repave(true);
        let failed = |what: &str, error: Error| format!("{what}: {}", error.report());

        apply(&self.driver, &rival, &approved)
            .await
            .map_err(|error| failed("the third value", error))?;
        if self.to_work(&edit.change).await.is_none() {
            return Ok(false);
        }
        let writes = (self.count_writes)();
        match apply(&limited, &edited, &ApplyOptions::new()).await {
            Err(error) if error.code() == PLAN_CHANGED && (self.count_writes)() == writes => {}
            outcome => {
                return Err(format!("expected PLAN_CHANGED and no write: {outcome:?}"));
            }
        }

        apply(&self.driver, &edited, &approved)
            .await
            .map_err(|error| failed("by hand", error))?;
        let repeated = apply(&limited, &edited, &ApplyOptions::new()).await;
        repeated.map_err(|error| failed("after the same change by hand", error))?;
        Ok(true)
    }
}
