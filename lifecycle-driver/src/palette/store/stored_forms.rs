//! The settings that Palette drops, defaults or extends, and the annotation that remembers them.
//!
//! Only the run that sends a setting can tell such a difference from an edit of the document or another client's change.
//! Without a record, every later plan would send the setting again, and some settings replace nodes.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use lifecycle_core::spec::fingerprint;
use palette_client::ClusterHandle;
use sdk_transport::Error;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::Problem;
use crate::palette::optional_routes::not_reported;
use crate::plan::diff::FieldDiff;
use crate::plan::pointer::unescape_pointer;

pub(crate) const STORED_FORMS_ANNOTATION: &str = "palette-maas/stored-as";

/// If Palette drops the annotation, one label with this prefix stands for each form.
pub(crate) const STORED_FORM_LABEL_PREFIX: &str = "palette-maas-stored-";

/// Plans rely on these fields to predict which nodes stay, so a Palette that drops them must fail the run.
const INDISPENSABLE_FIELDS: [&str; 2] = ["/skip_update", "/on_vm_hosts"];

/// The value of a field that a request had, and the value that Palette stored for it.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct StoredForm {
    pub(crate) sent: Value,
    pub(crate) stored: Value,
}

fn is_unset(value: &Value) -> bool {
    value.is_null() || *value == false || *value == "" || *value == Value::Array(Vec::new())
}

/// Returns the items of one list that another list lacks.
fn extra_items<'a>(list: &'a Value, other: &Value) -> Vec<&'a Value> {
    let is_shared = |item: &Value| other.as_array().is_some_and(|items| items.contains(item));
    let items = list.as_array().into_iter().flatten();
    items.filter(|item| !is_shared(item)).collect()
}

impl StoredForm {
    /// Returns the form if Palette may have made this difference. It drops and adds values, but replaces none.
    pub(crate) fn of(field: &FieldDiff) -> Option<Self> {
        let FieldDiff {
            path,
            current,
            desired,
        } = field;
        let is_subset = |one: &Value, other| one.is_array() && extra_items(one, other).is_empty();
        let is_plausible = is_unset(current)
            || is_unset(desired)
            || is_subset(desired, current)
            || is_subset(current, desired);
        let is_indispensable = INDISPENSABLE_FIELDS.iter().any(|name| path.ends_with(name));

        (is_plausible && !is_indispensable).then(|| Self {
            sent: desired.clone(),
            stored: current.clone(),
        })
    }

    fn explains(&self, field: &FieldDiff) -> bool {
        let FieldDiff {
            current, desired, ..
        } = field;
        if !current.is_array() && !desired.is_array() {
            return (desired, current) == (&self.sent, &self.stored);
        }

        let added = extra_items(&self.stored, &self.sent);
        let dropped = extra_items(&self.sent, &self.stored);
        extra_items(current, desired)
            .iter()
            .all(|item| added.contains(item))
            && extra_items(desired, current)
                .iter()
                .all(|item| dropped.contains(item))
    }

    fn label(&self, setting: &str) -> String {
        format!(
            "{STORED_FORM_LABEL_PREFIX}{}",
            fingerprint(&(setting, self))
        )
    }

    /// Returns the form that a label records for exactly this difference.
    pub(crate) fn from_labels(
        labels: &BTreeMap<String, String>,
        setting: &str,
        field: &FieldDiff,
    ) -> Option<Self> {
        Self::of(field).filter(|form| labels.contains_key(&form.label(setting)))
    }

    /// Returns whether a part of what the document asks for has no effect.
    pub(crate) fn is_dropped(&self) -> bool {
        let is_added = is_unset(&self.sent)
            || self.sent.is_array() && extra_items(&self.sent, &self.stored).is_empty();
        !is_added
    }

    /// `setting` is the key in [`StoredForms`].
    pub(crate) fn warning(&self, setting: &str) -> Problem {
        let setting = unescape_pointer(setting);
        if self.is_dropped() {
            let message = format!("Palette does not store `{setting}`, so it may have no effect");
            return not_reported(
                message,
                "remove it from the document, or ignore this warning",
            );
        }
        let message = format!("Palette adds its own value to `{setting}`, which plans will ignore");
        not_reported(message, "no action is needed").with_evidence("value", self.stored.to_string())
    }
}

/// The annotation's value, keyed by the setting's path in a saved plan.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct StoredForms(pub(crate) BTreeMap<String, StoredForm>);

impl StoredForms {
    /// An unreadable annotation counts as empty, so that it hides no difference.
    pub(crate) fn from_annotations(annotations: &BTreeMap<String, String>) -> Self {
        let text = annotations.get(STORED_FORMS_ANNOTATION);
        text.and_then(|text| serde_json::from_str(text).ok())
            .unwrap_or_default()
    }

    /// Returns the form that explains a difference.
    pub(crate) fn find(&self, setting: &str, field: &FieldDiff) -> Option<&StoredForm> {
        self.0.get(setting).filter(|form| form.explains(field))
    }

    pub(crate) async fn store(&self, cluster: &ClusterHandle) -> Result<(), Error> {
        let text = serde_json::to_string(self)
            .ok()
            .filter(|_| !self.0.is_empty());
        cluster
            .set_own_annotation(STORED_FORMS_ANNOTATION, text.as_deref())
            .await?;

        let mut metadata = cluster.get().await?.metadata;
        let before = metadata.labels.clone();
        metadata
            .labels
            .retain(|key, _| !key.starts_with(STORED_FORM_LABEL_PREFIX));
        if !metadata.annotations.contains_key(STORED_FORMS_ANNOTATION) {
            let labels = self
                .0
                .iter()
                .map(|(setting, form)| (form.label(setting), "1".to_owned()));
            metadata.labels.extend(labels);
        }
        if metadata.labels != before {
            cluster.set_tags(&metadata.tags()).await?;
        }
        Ok(())
    }
}

/// The forms that one operation has found. They apply even if Palette drops the annotation too.
#[derive(Clone, Debug, Default)]
pub(crate) struct FoundForms(Arc<Mutex<Option<StoredForms>>>);

impl FoundForms {
    fn lock(&self) -> MutexGuard<'_, Option<StoredForms>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn set(&self, forms: StoredForms) {
        *self.lock() = Some(forms);
    }

    pub(crate) fn is_set(&self) -> bool {
        self.lock().is_some()
    }

    pub(crate) fn get_or_read(&self, annotations: &BTreeMap<String, String>) -> StoredForms {
        let found = self.lock().clone();
        found.unwrap_or_else(|| StoredForms::from_annotations(annotations))
    }
}

/// What to do about the fields that still differ after their requests.
pub(crate) enum Verdict {
    /// Wait, or treat them as another client's change.
    Undecided,
    /// Send the requests again. Another client that happened to revert them at once will not do so twice.
    Repeat,
    Accept(StoredForms),
}

/// Follows the fields that have differed in every read since an operation's last request.
#[derive(Default)]
pub(crate) struct ReadBack {
    /// `None` until the first read.
    suspects: Option<StoredForms>,
    is_repeated: bool,
    /// The prefixes of the settings of new objects, which no other client knows yet.
    new_objects: BTreeSet<String>,
}

impl ReadBack {
    pub(crate) fn for_new_cluster() -> Self {
        Self {
            new_objects: BTreeSet::from([String::new()]),
            ..Self::default()
        }
    }

    pub(crate) fn record_new_pool(&mut self, pool: &str) {
        self.new_objects.insert(format!("pools/{pool}/"));
    }

    pub(crate) fn record_request(&mut self) {
        self.suspects = None;
        self.is_repeated = false;
    }

    /// `is_overdue` is true if the differences have lasted longer than Palette needs to show a change.
    pub(crate) fn judge(
        &mut self,
        fields: &BTreeMap<String, FieldDiff>,
        is_overdue: bool,
    ) -> Verdict {
        let forms = fields.iter();
        let forms =
            forms.filter_map(|(setting, field)| Some((setting.clone(), StoredForm::of(field)?)));
        let mut suspects = StoredForms(forms.collect());
        if let Some(earlier) = &self.suspects {
            suspects
                .0
                .retain(|setting, form| earlier.0.get(setting) == Some(form));
        }
        self.suspects = Some(suspects.clone());

        let new_objects = std::mem::take(&mut self.new_objects);
        let mut of_new_objects = suspects.clone();
        of_new_objects
            .0
            .retain(|setting, _| new_objects.iter().any(|prefix| setting.starts_with(prefix)));
        if !of_new_objects.0.is_empty() {
            return Verdict::Accept(of_new_objects);
        }

        let explains_all = !fields.is_empty() && suspects.0.len() == fields.len();
        if !is_overdue || !explains_all {
            return Verdict::Undecided;
        }
        if self.is_repeated {
            return Verdict::Accept(suspects);
        }
        self.suspects = None;
        self.is_repeated = true;
        Verdict::Repeat
    }
}
