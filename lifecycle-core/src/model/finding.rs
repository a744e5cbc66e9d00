//! Validation findings, request rejections and their stable codes.
use core::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use untrusted_text::OneLine;

use super::json_name;
use crate::prelude::*;
use crate::{Args, Desired};

macro_rules! codes {
    ($($variant:ident $text:literal $meaning:literal)*) => {
        /// Stable code of an error (`E_…`) or warning (`W_…`). The codes are the same in every language binding.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Code {
            $(#[doc = $meaning] $variant,)*
        }

        impl Code {
            /// All error and warning codes, in declaration order.
            pub const ALL: &'static [Self] = &[$(Self::$variant),*];

            /// Returns the code as a string, such as `E_CAPACITY`.
            #[must_use]
            pub const fn as_str(self) -> &'static str {
                match self { $(Self::$variant => $text),* }
            }

            /// Returns a one-line description of the code's cause.
            #[must_use]
            pub const fn meaning(self) -> &'static str {
                match self { $(Self::$variant => $meaning),* }
            }
        }
    };
}

codes! {
    CpSizeEven "E_CP_SIZE_EVEN" "The control plane has an even number of nodes. Valid sizes are 1, 3, 5 and 7."
    CpSizeZero "E_CP_SIZE_ZERO" "The control plane has a size of 0. Valid sizes are 1, 3, 5 and 7."
    CpSizeTooLarge "E_CP_SIZE_TOO_LARGE" "The control plane has more than 7 nodes, or has 7 nodes on Palette without `allow_large_control_plane`."
    CpContractSingle "E_CP_CONTRACT_SINGLE" "The control plane uses Contract First but has fewer than 3 nodes."
    CpStrategy "E_CP_STRATEGY" "The control plane has a custom rolling update, or a `max_parallel` other than 1. It supports only Expand First and Contract First."
    CpMultiStepLoss "E_CP_MULTI_STEP_LOSS" "The request scales down a control plane that has an unhealthy node or etcd member."
    NoSpareSingleNode "E_NO_SPARE_SINGLE_NODE" "Replacing a single-node control plane requires a spare machine, and no free machine matches the pool."
    SurgeAndUnavailableZero "E_SURGE_AND_UNAVAILABLE_ZERO" "`max_surge` and `max_unavailable` are both 0, so no node could be replaced."
    ContractWouldLoseCapacity "E_CONTRACT_WOULD_LOSE_CAPACITY" "A node could not be recreated after removal: neither its own machine nor a free machine meets the pool's new constraints."
    Capacity "E_CAPACITY" "Too few free machines match the pool's constraints, or maintenance would leave a pool with no available node."
    DeleteNotProvisioned "E_DELETE_NOT_PROVISIONED" "The cluster is still being provisioned, so it can be aborted but not deleted."
    AbortAlreadyProvisioned "E_ABORT_ALREADY_PROVISIONED" "The cluster is already provisioned, so it cannot be aborted. It can be deleted, and an update can be paused or rolled back."
    ForceNotDeleting "E_FORCE_NOT_DELETING" "A force delete was requested for a cluster that is neither Deleting nor Aborting."
    ForceTooEarly "E_FORCE_TOO_EARLY" "A force delete was requested less than 15 minutes after the deletion or abort began."
    ForbiddenRole "E_FORBIDDEN_ROLE" "The operation requires an administrator. A force delete requires a tenant admin or project admin."
    UpdateWhileProvisioning "E_UPDATE_WHILE_PROVISIONING" "The cluster or gateway is still being provisioned, so it cannot be changed yet."
    Terminating "E_TERMINATING" "The cluster or gateway is being deleted or aborted, so it cannot be changed."
    Deleted "E_DELETED" "The cluster has already been deleted."
    RepaveNotApproved "E_REPAVE_NOT_APPROVED" "There is no pending repave to approve or revert. In a preview, a repave is still waiting for approval."
    PcgInUse "E_PCG_IN_USE" "The gateway cannot be deleted because clusters still use it."
    PcgShrink "E_PCG_SHRINK" "The request reduces the number of gateway nodes, which is not supported."
    PcgSize "E_PCG_SIZE" "The gateway size is neither 1 nor 3."
    PcgResizeBusy "E_PCG_RESIZE_BUSY" "An upgrade or resize of the gateway is already in progress."
    PcgUnhealthy "E_PCG_UNHEALTHY" "The gateway is not ready, or its etcd has lost quorum."
    PcgMissing "E_PCG_MISSING" "The gateway does not exist or has been deleted."
    VersionSkew "E_VERSION_SKEW" "Workers would run a newer Kubernetes version than the control plane, or be more than 3 minor versions behind it."
    VersionSkip "E_VERSION_SKIP" "The upgrade skips a Kubernetes minor version."
    Downgrade "E_DOWNGRADE" "The request downgrades the control plane to an earlier Kubernetes minor version."
    IpShort "E_IP_SHORT" "The subnet has too few free IP addresses."
    CidrOverlap "E_CIDR_OVERLAP" "Two IP address ranges overlap, such as the pod CIDR and the machine subnet."
    CidrTooSmall "E_CIDR_TOO_SMALL" "The pod CIDR is too small for the number of nodes, or the service CIDR has fewer than 16 addresses."
    CidrNotCanonical "E_CIDR_NOT_CANONICAL" "A CIDR has host bits set, such as 10.0.0.1/24 instead of 10.0.0.0/24."
    NoProxy "E_NO_PROXY" "`proxy.no_proxy` omits a host or range that the gateway must reach directly."
    VipInCidr "E_VIP_IN_CIDR" "The virtual IP of the API server is inside the pod CIDR or the service CIDR."
    VipOutsideSubnet "E_VIP_OUTSIDE_SUBNET" "The virtual IP of the API server is outside the machine subnet."
    StaleInput "E_STALE_INPUT" "The observed state is too old or too incomplete to check the request."
    PoolLastCp "E_POOL_LAST_CP" "The update removes the cluster's control plane."
    PoolDuplicate "E_POOL_DUPLICATE" "Two pools in the same cluster have the same name."
    AzUnknown "E_AZ_UNKNOWN" "A pool names an availability zone in which MAAS has no machines."
    TaintEffect "E_TAINT_EFFECT" "A taint's effect is not `NoSchedule`, `PreferNoSchedule` or `NoExecute`."
    LabelSyntax "E_LABEL_SYNTAX" "The key or value of a label or taint is not valid in Kubernetes."
    NameTaken "E_NAME_TAKEN" "The name is already in use by a cluster, gateway or cloud account."
    NotFound "E_NOT_FOUND" "The request names an object that does not exist, such as a cluster, gateway, pool, subnet or image."
    Limit "E_LIMIT" "A size limit is exceeded, such as the policy's maximum number of clusters, nodes or machines."
    Unsupported "E_UNSUPPORTED" "This release or the selected back end does not support the field, value or change."
    UnknownField "E_UNKNOWN_FIELD" "The input contains a field name that is not recognized."
    DuplicateField "E_DUPLICATE_FIELD" "The same field appears twice."
    Required "E_REQUIRED" "A required field is missing."
    Type "E_TYPE" "A value has the wrong type, such as a string where a number is expected."
    Syntax "E_SYNTAX" "The input is not valid YAML or JSON."
    Invalid "E_INVALID" "A value has the right type but is not valid for the field."
    UnsentConstraint "E_UNSENT_CONSTRAINT" "The back end could allocate a free machine that a constraint of the pool excludes."
    NoSpare "W_NO_SPARE" "No spare machine matches the pool, so an Expand First rolling update will wait for one."
    MachineUnfit "W_MACHINE_UNFIT" "A free machine matches the pool but cannot be deployed in its current condition."
    FreeForAMoment "W_FREE_FOR_A_MOMENT" "A machine is briefly Ready in MAAS before it is redeployed, so another MAAS client could allocate it."
    SmallMemory "W_SMALL_MEMORY" "`min_memory_mib` is implausibly small (probably a value in GiB), or too small for in-memory deployment."
    IpPeak "W_IP_PEAK" "The subnet has too few free IP addresses for the extra nodes of a rolling update."
    IpHeadroom "W_IP_HEADROOM" "The subnet will have no free IP address left."
    PodsShared "W_PODS_SHARED" "The pod CIDRs of two clusters overlap."
    MaasDefaultSubnet "W_MAAS_DEFAULT_SUBNET" "The default pod CIDR, 192.168.0.0/16, overlaps a MAAS subnet."
    Orphans "W_ORPHANS" "A force delete does not release the cluster's machines. You must release them manually."
    CustomRoundedToZero "W_CUSTOM_ROUNDED_TO_ZERO" "`max_surge` and `max_unavailable` both round to 0 nodes, so a `max_unavailable` of 1 is used."
    ToleranceZero "W_TOLERANCE_ZERO" "During part of the plan, etcd has no quorum or would lose quorum if one more member failed."
    BelowFloor "W_BELOW_FLOOR" "A pool temporarily has fewer available nodes than its rolling update strategy allows."
    BelowSize "W_BELOW_SIZE" "A pool temporarily has fewer available nodes than before, within the limit of its rolling update strategy."
    ZoneSpread "W_ZONE_SPREAD" "After the change, a pool's nodes are spread across fewer zones than before."
    LeftOut "W_LEFT_OUT" "A field is ignored because it has no equivalent in the back end, or in the document when manifests are imported."
    WouldWait "W_WOULD_WAIT" "Cluster API will replace a node where the engine's own safety rules would wait, such as a cordoned node."
    PackValues "W_PACK_VALUES" "A pack's `patch` or `values` may not have the intended effect."
    MaxSteps "E_MAX_STEPS" "The preview did not finish within `max_steps` steps."
    Paused "E_PAUSED" "The preview or operation cannot finish because the cluster is paused."
    Frozen "E_FROZEN" "The preview cannot finish because the rolling update is suspended after failures or a lack of progress."
    QuorumLost "E_QUORUM_LOST" "etcd has lost quorum, so the preview cannot finish, or the requested maintenance would make it lose quorum."
    Stuck "E_STUCK" "The preview stopped making progress before it reached the desired state."
    TooManyLost "TOO_MANY_LOST" "The change releases or redeploys more in-use machines than `max_lost` allows."
    LocalVolumes "W_LOCAL_VOLUMES" "A machine that is released or redeployed holds local PersistentVolumes."
    ManualPower "W_MANUAL_POWER" "A step needs a person, because MAAS cannot control the machine's power."
    EmptyValue "E_EMPTY_VALUE" "A key has no value, and ignoring it would allow more disruption than a value would."
    NoZones "W_NO_ZONES" "A new node pool has no `availability_zones`, which Palette 4.7.13 and later require."
    NoProgress "W_NO_PROGRESS" "An operation has waited for 15 minutes without progress. The warning names the awaited field."
    NotReported "W_NOT_REPORTED" "Palette omits an optional field, refuses a route that only informs, or stores a setting differently."
    NamespaceKept "W_NAMESPACE_KEPT" "The document no longer lists a namespace. `apply` never deletes a namespace."
    NotMentioned "E_NOT_MENTIONED" "A pool that has machines is missing from the document."
    SameRevision "W_SAME_REVISION" "A pool has a new `k8s_version` and the same `revision`, so no node is replaced."
}

impl Code {
    /// Returns whether this is a warning code (`W_…`).
    #[must_use]
    pub fn is_warning(self) -> bool {
        self.as_str().starts_with('W')
    }

    /// Returns the code for a string such as `E_CAPACITY`.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|c| c.as_str() == text)
    }
}

impl fmt::Display for Code {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

impl Serialize for Code {
    fn serialize<S: Serializer>(&self, s: S) -> Result<S::Ok, S::Error> {
        s.serialize_str(self.as_str())
    }
}

impl<'de> Deserialize<'de> for Code {
    fn deserialize<D: Deserializer<'de>>(d: D) -> Result<Self, D::Error> {
        let text = String::deserialize(d)?;
        Self::parse(&text).ok_or_else(|| de::Error::custom(format!("unknown code {text:?}")))
    }
}

#[cfg(feature = "schema")]
impl schemars::JsonSchema for Code {
    fn schema_name() -> alloc::borrow::Cow<'static, str> {
        "Code".into()
    }
    fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
        let all: Vec<&str> = Self::ALL.iter().map(|c| c.as_str()).collect();
        schemars::json_schema!({"description": "The stable code of a refusal or a warning.", "enum": all})
    }
}

/// Whether a finding is an error or a warning.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum Severity {
    /// A problem that you must fix before you can proceed.
    Error,
    /// A risk that does not prevent you from proceeding.
    Warning,
}

/// An error or warning about a document, request or plan.
#[data(Eq)]
pub struct Finding {
    /// Stable code that identifies the problem, such as `E_CAPACITY`.
    pub code: Code,
    /// Whether the finding is an error or a warning.
    pub severity: Severity,
    /// Location of the problem: a JSON pointer into the input, or a cluster or pool path in a plan. Empty if it
    /// concerns the whole input.
    pub path: String,
    /// Human-readable description of the problem.
    pub message: String,
    /// Suggested fix for the problem. May be empty.
    pub hint: String,
    /// The values in the message, in machine-readable form.
    pub args: Args,
}

impl Finding {
    /// Creates a finding. It is a warning for a `W_…` code, and an error otherwise.
    pub fn new(code: Code, path: impl Into<String>, message: impl Into<String>) -> Self {
        let severity = if code.is_warning() {
            Severity::Warning
        } else {
            Severity::Error
        };
        Self {
            code,
            severity,
            path: limit_length(path),
            message: limit_length(message),
            hint: String::new(),
            args: Args::new(),
        }
    }

    /// Creates a finding with a hint and arguments.
    pub(crate) fn with_hint_and_args(
        code: Code,
        path: impl Into<String>,
        message: impl Into<String>,
        hint: impl Into<String>,
        args: Args,
    ) -> Self {
        Self::new(code, path, message).hint(hint).args(args)
    }

    /// Downgrades the finding to a warning, keeping its code.
    pub(crate) fn into_warning(mut self) -> Self {
        self.severity = Severity::Warning;
        self
    }
}

/// The texts of a finding quote the input, which can be of any length.
fn limit_length(text: impl Into<String>) -> String {
    untrusted_text::shorten(text.into(), 1000)
}

/// A collection that accepts findings.
pub(crate) trait Findings: Extend<Finding> {
    /// Adds a finding built by [`Finding::with_hint_and_args`].
    fn add(
        &mut self,
        code: Code,
        path: impl Into<String>,
        message: impl Into<String>,
        hint: impl Into<String>,
        args: Args,
    ) {
        self.extend([Finding::with_hint_and_args(code, path, message, hint, args)]);
    }
}

impl Findings for Vec<Finding> {}

macro_rules! with_hint_and_arguments {
    ($($type:ty)*) => {$(
        impl $type {
            /// Sets the suggested fix for the problem.
            #[must_use]
            pub fn hint(mut self, hint: impl Into<String>) -> Self {
                self.hint = limit_length(hint);
                self
            }

            /// Adds a named value to `args`.
            #[must_use]
            pub fn arg(mut self, name: &str, value: impl Into<serde_json::Value>) -> Self {
                self.args.insert(name.to_owned(), value.into());
                self
            }

            /// Adds a value to `args` under a typed key.
            pub(crate) fn with_arg<T: arg::ArgType>(
                mut self,
                key: arg::Key<T>,
                value: impl arg::IntoArg<T>,
            ) -> Self {
                self.args.set(key, value);
                self
            }

            /// Adds several named values to `args`.
            pub(crate) fn args(mut self, args: Args) -> Self {
                self.args.extend(args);
                self
            }
        }
    )*};
}
with_hint_and_arguments!(Finding Refusal);

/// Formats the finding as one line. The alternate form, `{:#}`, starts with the severity and has one indented line each
/// for the path, evidence and hint.
impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // A warning can have the code of the error that it predicts, which would look like a failure in a log.
        let shows_code = self.severity == Severity::Error || self.code.as_str().starts_with("W_");
        if f.alternate() {
            write!(
                f,
                "{}: {}",
                json_name(&self.severity),
                OneLine(&self.message)
            )?;
            if shows_code {
                write!(f, " [{}]", self.code)?;
            }
            return write_details(f, &self.path, &self.args.evidence(), &self.hint);
        }

        if shows_code {
            write!(f, "{}: ", self.code)?;
        }
        if !self.path.is_empty() {
            write!(f, "{}: ", OneLine(&self.path))?;
        }
        write!(f, "{}", OneLine(&self.message))?;
        for (label, value) in self.args.evidence() {
            write!(f, "; {label}: {}", OneLine(&value))?;
        }
        if !self.hint.is_empty() {
            write!(f, " ({})", OneLine(&self.hint))?;
        }
        Ok(())
    }
}

/// Error that explains why the engine rejected a request or could not parse its input.
#[data(Eq, thiserror::Error)]
pub struct Refusal {
    /// Stable code that identifies the problem, such as `E_CAPACITY`.
    pub code: Code,
    /// Human-readable reason why the request was rejected.
    pub message: String,
    /// The values in the message, in machine-readable form.
    pub args: Args,
    /// Suggested fix for the problem. May be empty.
    pub hint: String,
    /// Time after which the same request may succeed, in milliseconds. Absent if no such time is known.
    pub retry_after_ms: Option<u64>,
}

impl Refusal {
    /// Returns the stable code, as the errors of the clients do.
    #[must_use]
    pub const fn code(&self) -> Code {
        self.code
    }

    /// Creates an error with this code and message, and no hint or arguments.
    pub fn new(code: Code, message: impl Into<String>) -> Self {
        Self {
            code,
            message: message.into(),
            args: Args::new(),
            hint: String::new(),
            retry_after_ms: None,
        }
    }

    /// Sets the time after which a retry may succeed, in milliseconds.
    #[must_use]
    pub const fn retry_after_ms(mut self, ms: u64) -> Self {
        self.retry_after_ms = Some(ms);
        self
    }
}

/// Formats the code and message, followed by one indented line each for the path, evidence, retry delay and hint.
impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.code, OneLine(&self.message))?;
        let path = self
            .args
            .read(arg::PATH)
            .filter(|path| !self.message.starts_with(path));
        let mut details = self.args.evidence();
        details.extend(
            self.retry_after_ms
                .map(|ms| ("retry after", crate::clock_text(ms))),
        );
        write_details(f, path.unwrap_or_default(), &details, &self.hint)
    }
}

/// Writes an indented line for the path, each detail and the hint, skipping empty values.
fn write_details(
    f: &mut fmt::Formatter<'_>,
    path: &str,
    details: &[(&str, String)],
    hint: &str,
) -> fmt::Result {
    let details = details
        .iter()
        .map(|(label, value)| (*label, value.as_str()));
    let lines = [("at", path)]
        .into_iter()
        .chain(details)
        .chain([("hint", hint)]);
    lines
        .filter(|(_, value)| !value.is_empty())
        .try_for_each(|(label, value)| write!(f, "\n  {label}: {}", OneLine(value)))
}

/// The result of an accepted request: the new desired state and any warnings.
#[data(Default, Eq)]
pub struct Admission {
    /// The desired state with the request applied. Store it as `World.desired`.
    pub desired: Desired,
    /// Warnings that did not prevent the request from being accepted.
    pub warnings: Vec<Finding>,
}

/// Formats the result as `accepted`, followed by the warnings.
impl fmt::Display for Admission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("accepted")?;
        self.warnings.iter().try_for_each(|w| write!(f, "\n{w:#}"))
    }
}
