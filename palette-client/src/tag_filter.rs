//! Tag filters, which select the resources that resource roles apply to.

use sdk_transport::{
    Error, Pager,
    definition::{calls, model, open_enum, options},
};

use crate::Metadata;

/// The operator that compares a tag with a list of values. Mirrors `v1SearchFilterKeyValueOperator`.
#[open_enum]
pub enum TagOperator {
    /// The tag's value equals one of the listed values.
    Equals = "eq",
}

/// A summary of a tag filter, as returned by list calls. Mirrors `v1FilterSummary`.
#[model(key = "metadata/uid")]
pub struct TagFilterSummary {
    /// The tag filter's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the tag filter.
    pub spec: TagFilterSummarySpec,
}

/// The filter type in a tag filter summary. Mirrors `v1FilterSummarySpec`.
#[model]
pub struct TagFilterSummarySpec {
    /// The type of the filter.
    pub filter_type: String,
}

/// A tag filter, which selects the resources that resource roles apply to. Mirrors `v1TagFilterSummary`.
#[model(key = "metadata/uid", names(TagFilterSummary))]
pub struct TagFilter {
    /// The tag filter's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the tag filter.
    pub spec: TagFilterSpec,
}

/// The conditions of a tag filter. Mirrors `v1TagFilterSpec`.
#[model]
pub struct TagFilterSpec {
    /// The conditions that a resource's tags must satisfy.
    #[wire("filterGroup")]
    pub group: Option<TagConditions>,
}

/// A group of tag conditions, combined with AND or OR. Mirrors `v1TagFilterGroup`.
#[model]
pub struct TagConditions {
    /// Whether all conditions must match (AND) or at least one (OR).
    pub conjunction: Option<Conjunction>,
    /// The conditions that the filter tests a resource's tags against.
    pub filters: Vec<TagCondition>,
}

/// A condition on a tag. Mirrors `v1TagFilterItem`.
#[model]
pub struct TagCondition {
    /// The tag key to test.
    pub key: String,
    /// Whether to negate the condition.
    pub negation: bool,
    /// The operator that compares the tag with the condition's values.
    pub operator: Option<TagOperator>,
    /// The tag values to compare against.
    pub values: Vec<String>,
}

/// The logical operator that combines conditions. Mirrors `v1SearchFilterConjunctionOperator`.
#[open_enum]
pub enum Conjunction {
    /// All conditions must match.
    And = "and",
    /// At least one condition must match.
    Or = "or",
}

/// The desired configuration of a tag filter. Mirrors `v1TagFilter`.
#[options(partial)]
pub struct TagFilterOptions {
    /// The name of the tag filter.
    #[wire("metadata/name")]
    pub name: String,
    /// Whether all conditions must match (AND) or at least one (OR).
    #[wire("spec/filterGroup/conjunction")]
    pub conjunction: Option<Conjunction>,
    /// The conditions that the filter tests a resource's tags against.
    #[wire("spec/filterGroup/filters")]
    pub conditions: Vec<TagConditionOptions>,
}

/// A condition on a tag. Mirrors `v1TagFilterItem`.
#[options]
pub struct TagConditionOptions {
    /// The tag key to test.
    pub key: String,
    /// Whether to negate the condition.
    pub negation: Option<bool>,
    /// The operator that compares the tag with the condition's values.
    pub operator: Option<TagOperator>,
    /// The tag values to compare against. The tag must have one of them.
    pub values: Vec<String>,
}

/// Manages the tenant's tag filters, which select resources for resource roles.
#[calls(tag_filters, noun = "tag_filter")]
impl TagFilters {
    /// Lists the tag filters, one page at a time.
    ///
    /// Calls `GET /v1/filters`.
    #[get("/v1/filters", tenant)]
    pub fn list(&self) -> Pager<TagFilterSummary>;

    /// Gets a tag filter.
    ///
    /// Calls `GET /v1/filters/tag/{uid}`.
    #[get("/v1/filters/tag/{uid}", tenant)]
    pub async fn get(&self, #[of(TagFilterSummary)] uid: &str) -> Result<TagFilter, Error>;

    /// Creates a tag filter and returns its UID.
    ///
    /// Calls `POST /v1/filters/tag`.
    #[post("/v1/filters/tag", tenant, answer = "uid")]
    pub async fn create(&self, options: &TagFilterOptions) -> Result<String, Error>;

    /// Updates a tag filter.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/filters/tag/{uid}`.
    #[put("/v1/filters/tag/{uid}", tenant)]
    pub async fn update(
        &self,
        #[of(TagFilterSummary)] uid: &str,
        options: &TagFilterOptions,
    ) -> Result<(), Error>;

    /// Deletes a tag filter.
    ///
    /// Calls `DELETE /v1/filters/tag/{uid}`.
    #[delete("/v1/filters/tag/{uid}", tenant)]
    pub async fn delete(&self, #[of(TagFilterSummary)] uid: &str) -> Result<(), Error>;
}
