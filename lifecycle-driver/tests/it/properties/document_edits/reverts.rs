//! Applies an edit, completely or halfway, and then applies the earlier document.

use lifecycle_driver::any::{AnyDocument, AnyDriver};
use lifecycle_driver::{ApplyOptions, EventKind, OfflinePreview};
use serde_json::{Value, json};

use super::saved_plans::{Target, apply};
use super::test_case::Edit;

/// Returns the JSON pointers at which two states differ.
fn differences(pointer: &str, before: &Value, after: &Value) -> Vec<String> {
    let keys: Vec<String> = match (before, after) {
        _ if before == after => return Vec::new(),
        (Value::Object(one), Value::Object(other)) => one
            .keys()
            .chain(other.keys().filter(|key| !one.contains_key(*key)))
            .cloned()
            .collect(),
        (Value::Array(one), Value::Array(other)) if one.len() == other.len() => {
            (0..one.len()).map(|index| index.to_string()).collect()
        }
        _ => return vec![pointer.to_owned()],
    };
    let nested = keys.iter().flat_map(|key| {
        let [before, after] = [before, after].map(|state| {
            state
                .pointer(&format!("/{}", key.replace('/', "~1")))
                .unwrap_or(&Value::Null)
        });
        differences(&format!("{pointer}/{key}"), before, after)
    });
    nested.collect()
}

/// Whether one of the problems is about this field, and says what to do.
fn explains(problems: &Value, pointer: &str) -> bool {
    problems.as_array().into_iter().flatten().any(|problem| {
        let path = problem["path"].as_str().unwrap_or_default();
        let is_about_field =
            path.starts_with(pointer) || !path.is_empty() && pointer.starts_with(path);
        is_about_field
            && problem["hint"]
                .as_str()
                .is_some_and(|hint| !hint.is_empty())
    })
}

impl Target<'_> {
    async fn state(&self, name: &str) -> Value {
        if !matches!(self.driver, AnyDriver::Pools(_)) {
            let mut document = self.driver.describe(name).await.unwrap();
            document.workers.sort_by_key(|pool| pool.name.clone());
            // Palette cannot unset a time zone, and uses UTC without one.
            document.time_zone.get_or_insert_with(|| "UTC".to_owned());
            return json!(document);
        }
        let nodes = self.driver.status(name).await.unwrap().nodes;
        let mut members: Vec<_> = nodes.iter().map(|node| (&node.pool, node.ready)).collect();
        members.sort();
        json!({"pools": members})
    }

    /// Halfway is the first change of a node after the first write.
    async fn apply_edit(
        &self,
        edited: &AnyDocument,
        options: &ApplyOptions,
        is_halfway: bool,
    ) -> Result<(), String> {
        let writes = (self.count_writes)();
        let mut operation = self.driver.apply(edited, options).unwrap();
        while let Some(event) = operation.next().await {
            if is_halfway
                && matches!(event.kind, EventKind::Node { .. })
                && (self.count_writes)() > writes
            {
                return Ok(());
            }
        }
        operation
            .await
            .map(drop)
            .map_err(|error| format!("the edit: {error}"))
    }

    /// Returns `false` if the edit changes nothing in this resource, or is refused.
    pub(crate) async fn verify_revert(
        &self,
        edit: &Edit,
        is_halfway: bool,
    ) -> Result<bool, String> {
        let earlier = AnyDocument::parse(&self.document.to_string(), &self.file).unwrap();
        let Some(edited) = self
            .to_work(&edit.change)
            .await
            .filter(|edited| edited.name() == earlier.name())
        else {
            return Ok(false);
        };
        let before = self.state(earlier.name()).await;
        let approved = ApplyOptions::new().approve_repave(edited.pools().is_err());
        self.apply_edit(&edited, &approved, is_halfway).await?;

        let preview = self
            .driver
            .preview(&earlier)
            .await
            .map_err(|error| error.to_string())?;
        let plan = json!(preview);
        if !preview.feasible() {
            return explains(&plan["blockers"], "")
                .then_some(true)
                .ok_or_else(|| format!("no remedy: {preview}"));
        }
        apply(&self.driver, &earlier, &approved)
            .await
            .map_err(|error| format!("the revert: {error}"))?;
        if self.to_work(&json!({})).await.is_some() {
            return Err("the earlier document still has changes".to_owned());
        }

        let after = self.state(earlier.name()).await;
        let offline = json!(
            OfflinePreview::compute(edited, earlier, None)
                .await
                .unwrap()
        );
        for pointer in differences("", &before, &after) {
            // One warning is about both bounds of a pool.
            let pointer = pointer.replace("/min_size", "/max_size");
            let is_explained = [&plan, &offline].map(|plan| explains(&plan["warnings"], &pointer));
            if is_explained != [true; 2] {
                return Err(format!(
                    "{pointer} stays; the live and the offline plan say so: {is_explained:?}"
                ));
            }
        }
        Ok(true)
    }
}
