//! The wizard that builds a gateway document from the questions of Palette's installer, with choices from MAAS.
//!
//! It is stateless: the answers determine the next question, so a caller can go back by removing an answer.

use std::cmp::Reverse;

use call_definitions::data;
use ipnet::IpNet;
use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{GatewayDocument, SecretSource};
use lifecycle_core::{Finding, Machine, Severity};
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::Error;
use serde_json::{Map, Value, json};

use super::MIN_DISK_GIB;
use crate::Problem;
use crate::document::read_and_check;
use crate::inventory::{list_resource_pools, list_subnet_cidrs, list_zones, machine_from_maas};
use crate::palette::context::Context;
use crate::palette::counted;
use crate::palette::plan::diff::is_under_json_path;
use crate::palette::store::node_pool_spec::gib_to_gb;

/// Returns the fields that the wizard does not ask for, including the minimum machine size.
fn initial_draft_document(palette: &str) -> Value {
    json!({
        "schema_version": 1,
        "palette": { "url": palette, "api_key": { "env": "PALETTE_API_KEY" } },
        "machines": { "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": gib_to_gb(MIN_DISK_GIB) },
    })
}

fn require_maas(context: &Context) -> Result<&maas_client::Client, Error> {
    context.maas.require(
        "run the gateway wizard",
        "it offers the domains, zones and resource pools of the region",
    )
}

pub(crate) async fn next_wizard_step(
    context: &Context,
    answers: &GatewayAnswers,
) -> Result<GatewayStep, Error> {
    require_maas(context)?;
    let mut document =
        initial_draft_document(context.palette.base_url().as_str().trim_end_matches('/'));

    let mut answered: Vec<&QuestionTemplate> = Vec::new();
    for entry in QUESTIONS {
        let is_empty = |path| !has_non_empty_value(document.pointer(path));
        if entry.requires.is_some_and(is_empty) {
            continue;
        }

        let Some(answer) = answers.get(entry.path) else {
            return build_question(context, entry, &document, &answered, Vec::new()).await;
        };
        if has_non_empty_value(Some(answer)) || *answer == json!(false) {
            set_at_json_pointer(&mut document, entry.path, answer.clone());
        }
        answered.push(entry);

        // A later answer can invalidate an earlier one. For example, the pod CIDR must be in `no_proxy`.
        let findings = validate_draft_document(&document);
        for entry in &answered {
            let is_own = |finding: &&Finding| is_under_json_path(&finding.path, entry.path);
            let problems: Vec<_> = findings
                .iter()
                .filter(is_own)
                .cloned()
                .map(Problem::from)
                .collect();
            if !problems.is_empty() {
                return build_question(context, entry, &document, &answered, problems).await;
            }
        }
    }

    match GatewayDocument::read(&Node::from_json(&document)) {
        Ok(document) => Ok(GatewayStep::Done(Box::new(document))),
        Err(findings) => {
            let problems: Vec<Problem> = findings.into_iter().map(Problem::from).collect();
            Err(crate::problem::problems_to_error(&problems))
        }
    }
}

pub(crate) async fn run_wizard<F>(
    context: &Context,
    mut ask: impl FnMut(GatewayQuestion) -> F,
) -> Result<GatewayDocument, Error>
where
    F: Future<Output = Result<Reply, Error>>,
{
    let mut answers = GatewayAnswers::new();
    loop {
        let question = match Box::pin(next_wizard_step(context, &answers)).await? {
            GatewayStep::Done(document) => return Ok(*document),
            GatewayStep::Ask(question) => question,
        };

        let path = question.path.clone();
        let before = question.before.clone();
        match ask(*question).await? {
            Reply::Answer(answer) => drop(answers.insert(path, answer)),
            Reply::Back => {
                answers.remove(&path);
                if let Some(before) = before {
                    answers.remove(&before);
                }
            }
        }
    }
}

async fn build_question(
    context: &Context,
    entry: &QuestionTemplate,
    document: &Value,
    answered: &[&QuestionTemplate],
    problems: Vec<Problem>,
) -> Result<GatewayStep, Error> {
    let (choices, proposal) = fetch_answer_choices_and_default(context, entry, document).await?;
    let before = answered
        .iter()
        .take_while(|before| before.path != entry.path);
    Ok(GatewayStep::Ask(Box::new(GatewayQuestion {
        path: entry.path.to_owned(),
        text: entry.text.to_owned(),
        explanation: entry.explanation.to_owned(),
        kind: entry.kind,
        choices,
        proposal,
        before: before.last().map(|before| before.path.to_owned()),
        problems,
    })))
}

async fn fetch_answer_choices_and_default(
    context: &Context,
    entry: &QuestionTemplate,
    document: &Value,
) -> Result<(Vec<Choice>, Value), Error> {
    let one = |value: Value, detail: String| Choice { value, detail };
    let secret = |name: &str| {
        let sources = [
            SecretSource::Env(name.to_owned()),
            SecretSource::File(format!("/run/secrets/{}", name.to_ascii_lowercase())),
            SecretSource::Prompt,
        ];
        let details = ["an environment variable", "a file", "a prompt on each run"];
        let choices = sources.iter().zip(details);
        choices
            .map(|(source, detail)| one(json!(source), detail.to_owned()))
            .collect::<Vec<_>>()
    };
    let from_variable = |name: &str| (secret(name), json!({"env": name}));
    let open = |default: Value| (Vec::new(), default);

    Ok(match entry.path {
        "/ubuntu_pro_token" => (secret("UBUNTU_PRO_TOKEN"), Value::Null),
        "/image_registry/password" => from_variable("REGISTRY_PASSWORD"),
        "/maas/api_key" => from_variable("MAAS_API_KEY"),
        "/maas/url" => open(json!(context.maas.address())),
        "/proxy/http_proxy" => open(document["proxy"]["https_proxy"].clone()),
        "/proxy/no_proxy" => open(build_default_no_proxy_list(context).await?),
        "/network/pod_cidr" => open(
            first_unused_cidr(context, POD_CIDR_CANDIDATES)
                .await?
                .into(),
        ),
        "/network/service_cidr" => open(
            first_unused_cidr(context, SERVICE_CIDR_CANDIDATES)
                .await?
                .into(),
        ),
        "/domain" => {
            let domains = require_maas(context)?.domains().list().await?.complete()?;
            let default = domains.iter().find(|domain| domain.is_default);
            let choices = domains.iter().map(|domain| {
                let detail = counted(
                    usize::try_from(domain.resource_record_count).unwrap_or_default(),
                    "DNS record",
                );
                one(json!(domain.name), detail)
            });
            (choices.collect(), json!(default.map(|domain| &domain.name)))
        }
        "/machines/availability_zones" => {
            let machines = list_usable_machines(context, document).await?;
            let zones = list_zones(require_maas(context)?).await?;
            let fit = |zone: &str| {
                machines
                    .iter()
                    .filter(|machine| machine.zone == zone)
                    .count()
            };
            let choices = zones.iter().map(|zone| placement_choice(zone, fit(zone)));
            (choices.collect(), json!([]))
        }
        "/machines/resource_pool" => {
            let machines = list_usable_machines(context, document).await?;
            let mut pools = list_resource_pools(require_maas(context)?).await?;
            let fit = |pool: &str| {
                machines
                    .iter()
                    .filter(|machine| machine.resource_pool == pool)
                    .count()
            };
            pools.sort_by_cached_key(|pool| (Reverse(fit(pool)), pool.clone()));
            let choices = pools.iter().map(|pool| placement_choice(pool, fit(pool)));
            (choices.collect(), json!(pools.first()))
        }
        "/size" => {
            let fit = list_usable_machines(context, document).await?.len();
            let choices = [1, 3].map(|size| match fit.checked_sub(size) {
                Some(spare) => one(
                    json!(size),
                    format!("leaves {}", counted(spare, "spare machine")),
                ),
                None => one(
                    json!(size),
                    format!("only {}", counted(fit, "matching machine")),
                ),
            });
            (choices.to_vec(), json!(if fit >= 3 { 3 } else { 1 }))
        }
        _ if entry.kind == AnswerKind::YesNo => open(json!(false)),
        _ => open(Value::Null),
    })
}

async fn list_usable_machines(context: &Context, document: &Value) -> Result<Vec<Machine>, Error> {
    let ready = MachineFilter::new().status(NodeStatus::Ready);
    let machines = require_maas(context)?.machines().list(&ready).await?;
    let min = |name: &str| document["machines"][name].as_u64().unwrap_or_default();
    let zones = document["machines"]["availability_zones"].as_array();
    let pool = document["machines"]["resource_pool"].as_str();
    let fits = |machine: &Machine| {
        let boot_disk_gb = machine.disk_gb.first().copied();
        u64::from(machine.cpu) >= min("min_cpu")
            && u64::from(machine.mem_mib) >= min("min_memory_mib")
            && boot_disk_gb.map(u64::from) >= Some(min("min_disk_gb"))
            && zones.is_none_or(|zones| zones.is_empty() || zones.contains(&json!(machine.zone)))
            && pool.is_none_or(|pool| machine.resource_pool == pool)
    };
    let machines = machines.iter().map(machine_from_maas);
    Ok(machines.filter(fits).collect())
}

async fn first_unused_cidr(context: &Context, ranges: &[&str]) -> Result<String, Error> {
    let taken = list_subnet_cidrs(require_maas(context)?).await?;
    let free = ranges.iter().find(|range| {
        let overlaps = |range: IpNet| {
            taken
                .iter()
                .any(|used| used.contains(&range) || range.contains(used))
        };
        range.parse().is_ok_and(|range| !overlaps(range))
    });
    Ok(free.copied().unwrap_or_default().to_owned())
}

async fn build_default_no_proxy_list(context: &Context) -> Result<Value, Error> {
    let host = require_maas(context)?.base_url().host_str();
    let mut direct: Vec<_> = host.map(str::to_owned).into_iter().collect();
    let domains = require_maas(context)?.domains().list().await?.complete()?;
    direct.extend(domains.into_iter().map(|domain| domain.name));
    let subnets = list_subnet_cidrs(require_maas(context)?).await?;
    direct.extend(subnets.iter().map(ToString::to_string));
    direct.push(first_unused_cidr(context, POD_CIDR_CANDIDATES).await?);
    direct.push(first_unused_cidr(context, SERVICE_CIDR_CANDIDATES).await?);
    direct.retain(|entry| !entry.is_empty());
    direct.dedup();
    Ok(json!(direct))
}

/// The default of Palette's packs comes first in both lists.
const POD_CIDR_CANDIDATES: &[&str] = &[
    "192.168.0.0/16",
    "10.244.0.0/16",
    "172.20.0.0/16",
    "100.64.0.0/16",
];
const SERVICE_CIDR_CANDIDATES: &[&str] = &["10.96.0.0/12", "172.24.0.0/16", "100.96.0.0/16"];

/// Offers a zone or resource pool that has `fitting` usable machines.
fn placement_choice(name: &str, fitting: usize) -> Choice {
    let detail = counted(fitting, "matching machine");
    let value = json!(name);
    Choice { value, detail }
}

/// Returns false for a missing value, `null`, `false`, a blank string or an empty list.
fn has_non_empty_value(value: Option<&Value>) -> bool {
    match value {
        None | Some(Value::Null | Value::Bool(false)) => false,
        Some(Value::String(text)) => !text.trim().is_empty(),
        Some(Value::Array(items)) => !items.is_empty(),
        Some(_) => true,
    }
}

fn set_at_json_pointer(document: &mut Value, path: &str, value: Value) {
    let mut place = document;
    for name in path.split('/').skip(1) {
        place = &mut place[name];
    }
    *place = value;
}

fn validate_draft_document(document: &Value) -> Vec<Finding> {
    let root = Node::from_json(document);
    let (_, findings) = read_and_check(&root, GatewayDocument::read, GatewayDocument::check);
    let findings = findings.into_iter().map(|finding| finding.item);
    findings
        .filter(|finding| finding.severity == Severity::Error)
        .collect()
}

/// Wizard answers, keyed by the JSON pointer of the document field: `{"/name": "edge-gateway", "/size": 3}`.
///
/// An empty string, an empty list or `null` omits the field.
pub type GatewayAnswers = Map<String, Value>;

/// A question of the gateway wizard.
#[data]
pub struct GatewayQuestion {
    /// The JSON pointer of the document field, which is also the key of the answer.
    pub path: String,
    /// The short prompt.
    pub text: String,
    /// An explanation of the answer's effect.
    pub explanation: String,
    /// The type of answer that a wizard question expects.
    pub kind: AnswerKind,
    /// The available choices.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub choices: Vec<Choice>,
    /// The default answer, or `null` if there is none.
    #[serde(default)]
    pub proposal: Value,
    /// The path of the previous question. Remove its answer to go back.
    pub before: Option<String>,
    /// The validation errors of the answer that was given.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub problems: Vec<Problem>,
}

/// The type of answer that a wizard question expects.
#[data(Copy, Eq)]
pub enum AnswerKind {
    /// A string.
    Text,
    /// A list of strings.
    Texts,
    /// `true` or `false`.
    YesNo,
    /// The value of one choice.
    One,
    /// A list of values of choices.
    Several,
    /// A [`SecretSource`]: the value of a choice, or another source in that format.
    Secret,
}

/// One possible answer to a wizard question.
#[data]
pub struct Choice {
    /// The value to submit as the answer.
    pub value: Value,
    /// Additional information, such as `5 matching machines`.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub detail: String,
}

/// The next step of the gateway wizard.
#[data]
pub enum GatewayStep {
    /// The question to ask next.
    Ask(Box<GatewayQuestion>),
    /// The finished document.
    Done(Box<GatewayDocument>),
}

/// The user's reply to a wizard question.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// The answer to the question.
    Answer(Value),
    /// A request to return to the previous question.
    Back,
}

/// A row of [`QUESTIONS`]. If `requires` is set, the question is asked only if that field is filled.
struct QuestionTemplate {
    path: &'static str,
    text: &'static str,
    explanation: &'static str,
    kind: AnswerKind,
    requires: Option<&'static str>,
}

const fn define_question(
    path: &'static str,
    kind: AnswerKind,
    text: &'static str,
    explanation: &'static str,
) -> QuestionTemplate {
    QuestionTemplate {
        path,
        text,
        explanation,
        kind,
        requires: None,
    }
}

impl QuestionTemplate {
    const fn ask_only_if_field_set(mut self, path: &'static str) -> Self {
        self.requires = Some(path);
        self
    }
}

/// The wizard's questions, in the order of the vendor's installer.
const QUESTIONS: &[QuestionTemplate] = &[
    define_question(
        "/ubuntu_pro_token",
        AnswerKind::Secret,
        "Ubuntu Pro token",
        "Attaches the nodes to Ubuntu Pro. Leave empty if you have no subscription.",
    ),
    define_question(
        "/image_registry/url",
        AnswerKind::Text,
        "Private image registry URL",
        "Needed if the nodes cannot reach Palette's registry. Leave empty to use Palette's registry.",
    ),
    define_question(
        "/image_registry/name",
        AnswerKind::Text,
        "Registry name",
        "The name that Palette shows for this registry.",
    )
    .ask_only_if_field_set("/image_registry/url"),
    define_question(
        "/image_registry/base_path",
        AnswerKind::Text,
        "Registry base path",
        "The path that contains the images. Leave empty if they are at the root of the registry.",
    )
    .ask_only_if_field_set("/image_registry/url"),
    define_question(
        "/image_registry/user",
        AnswerKind::Text,
        "Registry username",
        "Leave empty if the registry does not require authentication.",
    )
    .ask_only_if_field_set("/image_registry/url"),
    define_question(
        "/image_registry/password",
        AnswerKind::Secret,
        "Registry password",
        "Choose where to read the password from. It is not stored in the document.",
    )
    .ask_only_if_field_set("/image_registry/user"),
    define_question(
        "/maas/share_with_projects",
        AnswerKind::YesNo,
        "Share the cloud account with all projects",
        "A MAAS cloud account is created with the gateway. If it is not shared, each project needs its own.",
    ),
    define_question(
        "/name",
        AnswerKind::Text,
        "Gateway name",
        "Use lowercase letters, digits and dashes. Cluster documents refer to the gateway by this name.",
    ),
    define_question(
        "/proxy/https_proxy",
        AnswerKind::Text,
        "HTTPS proxy",
        "Used by the gateway and all of its clusters. Leave empty if the nodes have direct internet access.",
    ),
    define_question(
        "/proxy/http_proxy",
        AnswerKind::Text,
        "HTTP proxy",
        "Required with an HTTPS proxy. It is usually the same URL.",
    )
    .ask_only_if_field_set("/proxy/https_proxy"),
    define_question(
        "/proxy/no_proxy",
        AnswerKind::Texts,
        "Proxy exceptions (no_proxy)",
        "Hosts, domains or CIDRs that bypass the proxy. Include MAAS and the machine, pod and service networks.",
    )
    .ask_only_if_field_set("/proxy/https_proxy"),
    define_question(
        "/proxy/ca_certificate",
        AnswerKind::Text,
        "Proxy CA certificate file",
        "Leave empty if the proxy does not intercept TLS connections.",
    )
    .ask_only_if_field_set("/proxy/https_proxy"),
    define_question(
        "/network/pod_cidr",
        AnswerKind::Text,
        "Pod CIDR",
        "The IP range for pods. It must not overlap any other network that pods need to reach.",
    ),
    define_question(
        "/network/service_cidr",
        AnswerKind::Text,
        "Service CIDR",
        "The IP range for Kubernetes services, from /12 to /28. It must not overlap other networks.",
    ),
    define_question(
        "/maas/api_key",
        AnswerKind::Secret,
        "MAAS API key",
        "Choose where to read the key from. The gateway uses it to deploy and release machines.",
    ),
    define_question(
        "/maas/url",
        AnswerKind::Text,
        "MAAS URL",
        "The URL at which the gateway's nodes reach MAAS. It ends in /MAAS.",
    ),
    define_question(
        "/domain",
        AnswerKind::One,
        "MAAS DNS domain",
        "The domain for the DNS names of the gateway's nodes and API server.",
    ),
    define_question(
        "/machine_management/patch_on_boot",
        AnswerKind::YesNo,
        "Patch the OS on first boot",
        "Installs security updates before a node joins the cluster. This adds a few minutes.",
    ),
    define_question(
        "/machine_management/reboot_if_required",
        AnswerKind::YesNo,
        "Reboot after patching if required",
        "Otherwise, patches that require a reboot take effect at the next reboot.",
    )
    .ask_only_if_field_set("/machine_management/patch_on_boot"),
    define_question(
        "/machines/availability_zones",
        AnswerKind::Several,
        "Availability zones",
        "Three nodes in three zones tolerate the loss of one zone. Leave empty to allow any zone.",
    ),
    define_question(
        "/machines/resource_pool",
        AnswerKind::One,
        "Resource pool",
        "The gateway's machines are allocated from this MAAS resource pool.",
    ),
    define_question(
        "/size",
        AnswerKind::One,
        "Number of nodes",
        "Use 1 for evaluation, or 3 to tolerate a node failure. You can scale up later, but not down.",
    ),
    define_question(
        "/node_affinity",
        AnswerKind::YesNo,
        "Run Palette's pods on control plane nodes",
        "Sets node affinity, which keeps the other nodes free for your workloads.",
    ),
];
