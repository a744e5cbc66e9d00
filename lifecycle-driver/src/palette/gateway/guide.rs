//! The questions of Palette's installer, with what really exists to choose from.
//!
//! The guide keeps nothing: from the answers so far follows the next question, or the document. So a caller can go back by taking an answer out, stop
//! and go on another day, and ask in a terminal, a form or a chat alike.

use futures_util::future::BoxFuture;
use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{GatewayDocument, SecretSource};
use lifecycle_core::{Finding, Machine, Severity};
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::Error;
use serde_json::{Value, json};

use super::LEAST_DISK_GIB;
use super::question::{
    AnswerKind, Choice, Entry, GatewayAnswers, GatewayQuestion, GatewayStep, QUESTIONS, Reply,
};
use crate::document::collect_findings;
use crate::inventory::{list_resource_pools, list_subnet_cidrs, list_zones, to_engine_machine};
use crate::palette::part::pools::gb_of_gib;
use crate::{Driver, Problem};

/// What Palette's gateways need of a machine, and what the guide does not ask.
fn draft(palette: &str) -> Value {
    json!({
        "schema_version": 1,
        "palette": { "url": palette, "api_key": { "env": "PALETTE_API_KEY" } },
        "machines": { "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": gb_of_gib(LEAST_DISK_GIB) },
    })
}

impl Driver {
    /// What to ask next for the document of a gateway, or the document when all is answered. An answer that does not do is asked for again, with
    /// what is wrong with it.
    ///
    /// The order is that of the vendor's installer; zones, domains and pools are those that MAAS has, with how many machines fit.
    ///
    /// # Errors
    /// Those of the client of MAAS, which is asked for what there is to choose.
    pub fn gateway_question<'a>(
        &'a self,
        answers: &'a GatewayAnswers,
    ) -> BoxFuture<'a, Result<GatewayStep, Error>> {
        Box::pin(async move {
            let mut document = draft(self.palette.base_url().as_str().trim_end_matches('/'));
            let mut answered: Vec<&Entry> = Vec::new();
            for entry in QUESTIONS {
                let asked = entry
                    .when
                    .is_none_or(|path| is_filled(document.pointer(path)));
                if !asked {
                    continue;
                }
                let Some(answer) = answers.get(entry.path) else {
                    return self.question(entry, &document, &answered, Vec::new()).await;
                };
                if is_filled(Some(answer)) || *answer == json!(false) {
                    put(&mut document, entry.path, answer.clone());
                }
                answered.push(entry);
                // A later answer can make an earlier one wrong: pods, for instance, must be reached without the proxy.
                let findings = errors(&document);
                let blamed = answered.iter().find_map(|entry| {
                    let own: Vec<Problem> = findings
                        .iter()
                        .filter(|finding| lies_in(&finding.path, entry.path))
                        .map(|finding| Problem::from(finding.clone()))
                        .collect();
                    (!own.is_empty()).then_some((*entry, own))
                });
                if let Some((entry, problems)) = blamed {
                    return self.question(entry, &document, &answered, problems).await;
                }
            }
            match GatewayDocument::read(&Node::from_json(&document)) {
                Ok(document) => Ok(GatewayStep::Done(Box::new(document))),
                Err(findings) => {
                    let problems: Vec<Problem> = findings.into_iter().map(Problem::from).collect();
                    Err(crate::problem::problems_to_error(&problems))
                }
            }
        })
    }

    /// Asks one question after the other until the document is complete.
    ///
    /// # Errors
    /// Those of `ask`, which is how to stop, and of [`Driver::gateway_question`].
    pub async fn guide_gateway<F>(
        &self,
        mut ask: impl FnMut(GatewayQuestion) -> F,
    ) -> Result<GatewayDocument, Error>
    where
        F: Future<Output = Result<Reply, Error>>,
    {
        let mut answers = GatewayAnswers::new();
        loop {
            let question = match self.gateway_question(&answers).await? {
                GatewayStep::Done(document) => return Ok(*document),
                GatewayStep::Ask(question) => question,
            };
            let (path, before) = (question.path.clone(), question.before.clone());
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

    async fn question(
        &self,
        entry: &Entry,
        document: &Value,
        answered: &[&Entry],
        problems: Vec<Problem>,
    ) -> Result<GatewayStep, Error> {
        let (choices, proposal) = self.offer(entry, document).await?;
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

    /// What there is to choose, and what is meant if nothing is said.
    async fn offer(&self, entry: &Entry, document: &Value) -> Result<(Vec<Choice>, Value), Error> {
        let one = |value: Value, detail: String| Choice { value, detail };
        let secret = |name: &str| {
            let sources = [
                SecretSource::Env(name.to_owned()),
                SecretSource::File(format!("/run/secrets/{}", name.to_ascii_lowercase())),
                SecretSource::Prompt,
            ];
            let details = ["an environment variable", "a file", "asked for each time"];
            let choices = sources.iter().zip(details);
            choices
                .map(|(source, detail)| one(json!(source), detail.to_owned()))
                .collect::<Vec<_>>()
        };
        Ok(match entry.path {
            "/ubuntu_pro_token" => (secret("UBUNTU_PRO_TOKEN"), Value::Null),
            "/image_registry/password" => (
                secret("REGISTRY_PASSWORD"),
                json!({"env": "REGISTRY_PASSWORD"}),
            ),
            "/maas/api_key" => (secret("MAAS_API_KEY"), json!({"env": "MAAS_API_KEY"})),
            "/maas/url" => (Vec::new(), json!(self.maas_address())),
            "/proxy/http_proxy" => (Vec::new(), document["proxy"]["https_proxy"].clone()),
            "/proxy/no_proxy" => (Vec::new(), self.direct().await?),
            "/network/pod_cidr" => (Vec::new(), json!(self.free_range(PODS).await?)),
            "/network/service_cidr" => (Vec::new(), json!(self.free_range(SERVICES).await?)),
            "/domain" => {
                let domains = self.maas.domains().list().await?.complete()?;
                let default = domains.iter().find(|domain| domain.is_default);
                let default = default.map_or(Value::Null, |domain| json!(domain.name));
                let choices = domains.iter().map(|domain| {
                    one(
                        json!(domain.name),
                        format!("{} names", domain.resource_record_count),
                    )
                });
                (choices.collect(), default)
            }
            "/machines/availability_zones" => {
                let machines = self.for_a_gateway(document).await?;
                let zones = list_zones(&self.maas).await?;
                let choices = zones.into_iter().map(|zone| {
                    let fit = machines
                        .iter()
                        .filter(|machine| machine.zone == zone)
                        .count();
                    one(json!(zone), fitting(fit))
                });
                (choices.collect(), json!([]))
            }
            "/machines/resource_pool" => {
                let machines = self.for_a_gateway(document).await?;
                let pools = list_resource_pools(&self.maas).await?;
                let mut choices: Vec<(usize, String)> = pools
                    .into_iter()
                    .map(|pool| {
                        let fit = machines
                            .iter()
                            .filter(|machine| machine.resource_pool == pool);
                        (fit.count(), pool)
                    })
                    .collect();
                choices.sort_by(|a, b| b.0.cmp(&a.0).then_with(|| a.1.cmp(&b.1)));
                let default = choices.first().map_or(Value::Null, |(_, pool)| json!(pool));
                let choices = choices
                    .into_iter()
                    .map(|(fit, pool)| one(json!(pool), fitting(fit)));
                (choices.collect(), default)
            }
            "/size" => {
                let fit = self.for_a_gateway(document).await?.len();
                let choices = [1, 3].map(|size| {
                    let detail = match fit.checked_sub(size) {
                        Some(spare) => format!("{spare} machines to spare"),
                        None => format!("only {fit} machines fit"),
                    };
                    one(json!(size), detail)
                });
                (choices.to_vec(), json!(if fit >= 3 { 3 } else { 1 }))
            }
            _ if entry.kind == AnswerKind::YesNo => (Vec::new(), json!(false)),
            _ => (Vec::new(), Value::Null),
        })
    }

    /// Free machines of the size that a gateway needs, in the zones and the pool that were chosen.
    async fn for_a_gateway(&self, document: &Value) -> Result<Vec<Machine>, Error> {
        let ready = MachineFilter::new().status(NodeStatus::Ready);
        let machines = self.maas.machines().list(&ready).await?;
        let least = |name: &str| document["machines"][name].as_u64().unwrap_or_default();
        let zones = document["machines"]["availability_zones"].as_array();
        let pool = document["machines"]["resource_pool"].as_str();
        let fits = |machine: &Machine| {
            u64::from(machine.cpu) >= least("min_cpu")
                && u64::from(machine.mem_mib) >= least("min_memory_mib")
                && machine
                    .disk_gb
                    .first()
                    .is_some_and(|disk| u64::from(*disk) >= least("min_disk_gb"))
                && zones.is_none_or(|zones| {
                    zones.is_empty() || zones.iter().any(|zone| *zone == machine.zone)
                })
                && pool.is_none_or(|pool| machine.resource_pool == pool)
        };
        Ok(machines
            .iter()
            .map(to_engine_machine)
            .filter(fits)
            .collect())
    }

    /// The first of these ranges that meets no subnet of MAAS.
    async fn free_range(&self, ranges: &[&str]) -> Result<String, Error> {
        let taken = list_subnet_cidrs(&self.maas).await?;
        let free = ranges.iter().find(|range| {
            let range: Option<ipnet::IpNet> = range.parse().ok();
            range.is_some_and(|range| {
                taken
                    .iter()
                    .all(|subnet| !subnet.contains(&range) && !range.contains(subnet))
            })
        });
        Ok(free.copied().unwrap_or_default().to_owned())
    }

    /// What has to be reached without a proxy, as far as it is known.
    async fn direct(&self) -> Result<Value, Error> {
        let host = self.maas.base_url().host_str();
        let mut direct = Vec::from_iter(host.map(str::to_owned));
        let domains = self.maas.domains().list().await?.complete()?;
        direct.extend(domains.into_iter().map(|domain| domain.name));
        let subnets = list_subnet_cidrs(&self.maas).await?;
        direct.extend(subnets.iter().map(ToString::to_string));
        direct.push(self.free_range(PODS).await?);
        direct.push(self.free_range(SERVICES).await?);
        direct.retain(|entry| !entry.is_empty());
        direct.dedup();
        Ok(json!(direct))
    }
}

/// Ranges for pods, that of Palette's packs first.
const PODS: &[&str] = &[
    "192.168.0.0/16",
    "10.244.0.0/16",
    "172.20.0.0/16",
    "100.64.0.0/16",
];
/// Ranges for services, that of Palette's packs first.
const SERVICES: &[&str] = &["10.96.0.0/12", "172.24.0.0/16", "100.96.0.0/16"];

fn fitting(count: usize) -> String {
    match count {
        1 => "1 machine fits".to_owned(),
        count => format!("{count} machines fit"),
    }
}

/// Whether something is said: neither nothing, nor an empty text or list, nor no.
fn is_filled(value: Option<&Value>) -> bool {
    match value {
        None | Some(Value::Null | Value::Bool(false)) => false,
        Some(Value::String(text)) => !text.trim().is_empty(),
        Some(Value::Array(items)) => !items.is_empty(),
        Some(_) => true,
    }
}

fn lies_in(path: &str, place: &str) -> bool {
    path.strip_prefix(place)
        .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Fills a place; groups on the way are made.
fn put(document: &mut Value, path: &str, value: Value) {
    let mut place = document;
    for name in path.split('/').skip(1) {
        place = &mut place[name];
    }
    *place = value;
}

/// What is wrong with the answers so far; what was not asked yet is no mistake.
fn errors(document: &Value) -> Vec<Finding> {
    let root = Node::from_json(document);
    let findings = collect_findings(&root, GatewayDocument::read, GatewayDocument::check);
    findings
        .into_iter()
        .filter(|finding| finding.severity == Severity::Error)
        .collect()
}
