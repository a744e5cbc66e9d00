//! From a document to what has to be applied, stage by stage, tried out before anything is changed.

use std::collections::{BTreeMap, BTreeSet};

use cluster_api::{Options, Refused, manifests};
use futures_util::future::{join_all, try_join_all};
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::{Code, Version};
use sdk_transport::{Error, ErrorKind};
use serde_json::json;

use super::context::{CLUSTER_NAME, MANAGER};
use super::diff::{Pair, catching_up, changes, in_words, replaced_owners};
use super::object::{
    CONFIG_MAP, KUBEADM_TEMPLATE, Kind, MAAS_CLUSTER, MACHINE_DEPLOYMENT, MACHINE_HEALTH_CHECK,
    MACHINE_TEMPLATE, Object, RESOURCE_SET, SECRET, is_control_plane, is_worker_pool, templates_of,
};
use super::observe::{Observed, pool_of};
use super::stages::{Work, detour, first_to_go, stages, steps};
use super::{ClusterApiDriver, preflight};
use crate::inventory::list_images;
use crate::manifests::with_addons;
use crate::plan::agreement::{Agreement, Place};
use crate::plan::limits::PoolSize;
use crate::problem::{problems_to_error, tolerate};
use crate::reconcile::operation::Reporter;
use crate::status::{NodeSeen, count};
use crate::{Change, CheckName, DocumentRef, Preflight, Problem, ResourceKind};

/// The objects of a document, marked with their cluster. What means the same as in one of the `earlier` ones stays as it is there.
fn objects_of(
    document: &ClusterDocument,
    namespace: &str,
    earlier: &[Object],
) -> Result<(Vec<Object>, Vec<Problem>), Refused> {
    let mut document = document.clone();
    // Manifests have no place for them: `apply` sees to all three.
    document.update_order.clear();
    document.max_lost = None;
    for pool in &mut document.workers {
        pool.remove_first.clear();
    }
    let earlier = earlier.iter().map(|object| object.0.clone());
    let options = Options::new().namespace(namespace).earlier(earlier);
    let written = manifests(&document, &options)?;
    let objects = written.objects.into_iter().map(|mut object| {
        object["metadata"]["labels"][CLUSTER_NAME] = json!(document.name);
        Object(object)
    });
    let warnings = written.warnings.into_iter().map(Problem::from);
    Ok((objects.collect(), warnings.collect()))
}

impl ClusterApiDriver {
    /// What has to be done, with everything that is known to stand in the way. Changes nothing.
    ///
    /// # Errors
    /// A management cluster or a MAAS that cannot be asked, and [`Refused`](ErrorKind::Refused) with all that is wrong in the document.
    pub(super) async fn work(
        &self,
        written: DocumentRef<'_>,
        report: Option<&Reporter>,
    ) -> Result<Work, Error> {
        let (document, positions) = written.into_owned();
        // Whoever has read the document from a file has read its addons, too.
        let document = with_addons(&document, "")?;
        let name = &document.name;
        let refused = |refused: Refused| {
            let problems = refused.findings.into_iter().map(Problem::from);
            problems_to_error(&located(problems.collect(), &positions))
        };
        let (_, mut warnings) = objects_of(&document, &self.namespace, &[]).map_err(refused)?;
        self.check_kinds().await?;
        let (seen, preflight, images) = tokio::join!(
            self.observe(name),
            preflight::check(&self.maas, &document, &positions),
            list_images(&self.maas),
        );
        let (seen, images) = (seen?, images?);
        let images: Vec<String> = images.into_iter().map(|image| image.name).collect();
        if seen.state() == "Deleting" {
            return Err(crate::deletion::being_deleted_error(name));
        }
        let earlier = self.in_use(&seen).await?;
        let (objects, _) = objects_of(&document, &self.namespace, &earlier).map_err(refused)?;
        let (mut blockers, more): (Vec<Problem>, Vec<Problem>) =
            in_maas(&preflight, seen.cluster.is_none()).partition(Problem::is_error);
        warnings.extend(more);
        blockers.extend(self.taken(&seen, &objects, name));
        let version = seen.control_plane.as_ref();
        let version = version.and_then(|it| it.text("/spec/version").parse::<Version>().ok());
        let steps = steps(&document, version, &images).unwrap_or_else(|problem| {
            blockers.push(*problem);
            vec![document.clone()]
        });
        let mut each = Vec::with_capacity(steps.len());
        for step in &steps {
            let (objects, _) = objects_of(step, &self.namespace, &earlier).map_err(refused)?;
            each.push((step, objects));
        }
        let others = self.others(&seen).await?;
        let surplus = surplus(&objects, &others, &mut warnings);
        let (leaving, unknown) = first_to_go(&document, &objects, &seen);
        warnings.extend(unknown);
        let mut answer = Work {
            seen,
            leaving,
            surplus,
            warnings: located(warnings, &positions),
            detour: detour(&steps).map(|it| it.located(&positions)),
            versions_between: count(steps.iter()) - 1,
            blockers: located(blockers, &positions),
            ..Work::default()
        };
        if answer.blockers.iter().all(Problem::is_about_capacity) {
            // The API server would refuse more than one minor version at a time.
            let first = each.first().map_or(&[][..], |(_, objects)| objects);
            let tried = objects.iter().map(|object| {
                let first = first.iter().find(|it| is_control_plane(it));
                first.filter(|_| is_control_plane(object)).unwrap_or(object)
            });
            let pairs = self.tried(tried, &mut answer, report).await?;
            let known: Vec<Object> = each.iter().flat_map(|(_, it)| it.clone()).collect();
            let templates = self.templates(&pairs, &known).await?;
            answer.changes = changes(&pairs, &answer.surplus, &templates);
            answer.replaced_owners = replaced_owners(&pairs, &answer.surplus, &templates);
            let outdated = answer.seen.outdated_of(&catching_up(&pairs));
            let pools: BTreeSet<&str> = outdated.iter().copied().map(pool_of).collect();
            for change in &mut answer.changes {
                if let Change::Pool {
                    pool,
                    replaces_nodes,
                    ..
                } = change
                {
                    *replaces_nodes |= pools.contains(&**pool);
                }
            }
            answer.catching_up = outdated.iter().map(|it| it.uid().to_owned()).collect();
            let cluster = answer.seen.cluster.iter().cloned();
            let others = others
                .into_iter()
                .filter(|it| !is_worker_pool(it) && !it.is_key());
            let now: Vec<Object> = cluster.chain(earlier).chain(others).collect();
            in_words(&mut answer.changes, &now, &objects);
            let differing = pairs.iter().filter(|pair| pair.differs());
            answer.differing = differing.map(|pair| pair.after.key()).collect();
            for it in &answer.leaving {
                it.tell(&mut answer.changes);
            }
        }
        for problem in self.of_servers_that_go(&document, &answer).await? {
            match problem.is_error() {
                true => answer.blockers.push(problem),
                false => answer.warnings.push(problem),
            }
        }
        answer.stages = stages(each, &answer);
        if !answer.takes_machines() {
            let unfit = Code::MachineUnfit.as_str();
            answer.warnings.retain(|warning| warning.code != unfit);
        }
        Ok(answer)
    }

    /// The objects of a cluster that say what its machines are made from.
    async fn in_use(&self, seen: &Observed) -> Result<Vec<Object>, Error> {
        let Some(cluster) = &seen.cluster else {
            return Ok(Vec::new());
        };
        let templates = [&MACHINE_TEMPLATE, &KUBEADM_TEMPLATE];
        let mut objects = self.all_of(&templates, cluster.name()).await?;
        // Templates that `kubectl` has applied do not carry the cluster's name.
        let infrastructure = cluster.text("/spec/infrastructureRef/name");
        let named = seen.owners().flat_map(templates_of);
        let named: BTreeSet<(&str, &Kind)> = named
            .chain([(infrastructure, &MAAS_CLUSTER)])
            .filter(|(name, _)| !name.is_empty())
            .filter(|(name, _)| objects.iter().all(|it| it.name() != *name))
            .collect();
        let named = named.into_iter().map(|(name, kind)| self.get(kind, name));
        let named = try_join_all(named).await?;
        objects.extend(named.into_iter().flatten());
        objects.extend(seen.owners().cloned());
        Ok(objects)
    }

    /// Why the name is not free: a cluster that was made otherwise would lose its control plane.
    fn taken(&self, seen: &Observed, objects: &[Object], name: &str) -> Option<Problem> {
        let there = seen.cluster.as_ref()?;
        let wanted = objects.iter().find(|it| it.kind() == "Cluster")?;
        let references = ["/spec/controlPlaneRef", "/spec/infrastructureRef"];
        let differs = references.iter().any(|reference| {
            let places = ["name", "kind"].map(|part| format!("{reference}/{part}"));
            let is_set = !there.text(&places[0]).is_empty();
            is_set && places.iter().any(|it| there.text(it) != wanted.text(it))
        });
        let message = format!(
            "the namespace {} has another cluster named {name}, which was not made from such a document",
            self.namespace
        );
        differs.then(|| {
            Problem::new(Code::NameTaken, "/name", message)
                .hint("choose another name, or another namespace")
        })
    }

    /// Has the API server and the controllers judge the objects, and says what would become of them.
    async fn tried<'o>(
        &self,
        objects: impl Iterator<Item = &'o Object>,
        work: &mut Work,
        report: Option<&Reporter>,
    ) -> Result<Vec<Pair>, Error> {
        let outcomes = objects.map(|object| async move {
            let before = self.get(Kind::of(object)?, object.name()).await?;
            let after = self.put_patiently(object, None, report).await;
            Ok::<_, Error>((object, before, after))
        });
        let mut pairs = Vec::new();
        for outcome in join_all(outcomes).await {
            let (object, before, after) = outcome?;
            let after = match after {
                Ok(after) => after,
                // The namespace is made later.
                Err(error) if error.kind() == ErrorKind::NotFound && before.is_none() => {
                    object.clone()
                }
                Err(error)
                    if matches!(
                        error.kind(),
                        ErrorKind::BadRequest
                            | ErrorKind::StateConflict
                            | ErrorKind::Forbidden
                            | ErrorKind::ServerError
                    ) =>
                {
                    work.blockers.push(Problem::from_error(&error));
                    continue;
                }
                Err(error) => return Err(error),
            };
            pairs.push(Pair { before, after });
        }
        Ok(pairs)
    }

    /// The templates that machines are made from now, and those that they would be made from.
    async fn templates(
        &self,
        pairs: &[Pair],
        wanted: &[Object],
    ) -> Result<BTreeMap<String, Object>, Error> {
        let used = pairs.iter().filter_map(|pair| pair.before.as_ref());
        let used = used.flat_map(templates_of);
        let wanted_names: BTreeSet<&str> = wanted.iter().map(Object::name).collect();
        let unknown = used.filter(|(name, _)| !wanted_names.contains(name));
        let found = unknown.map(|(name, kind)| self.get(kind, name));
        let found = try_join_all(found).await?;
        let all = found.into_iter().flatten().chain(wanted.iter().cloned());
        Ok(all.map(|it| (it.name().to_owned(), it)).collect())
    }

    /// What else belongs to a cluster: its pools, what watches them, and its addons.
    async fn others(&self, seen: &Observed) -> Result<Vec<Object>, Error> {
        let Some(cluster) = &seen.cluster else {
            return Ok(Vec::new());
        };
        let kinds = [
            &MACHINE_DEPLOYMENT,
            &MACHINE_HEALTH_CHECK,
            &RESOURCE_SET,
            &CONFIG_MAP,
            &SECRET,
        ];
        self.all_of(&kinds, cluster.name()).await
    }
}

/// What an earlier document had and this one has not. Pools of others stay, and are mentioned.
fn surplus(wanted: &[Object], others: &[Object], warnings: &mut Vec<Problem>) -> Vec<Object> {
    let found = others.iter().cloned();
    let is_wanted = |object: &Object| wanted.iter().any(|it| it.key() == object.key());
    let (ours, of_others): (Vec<Object>, Vec<Object>) = found
        .filter(|object| !is_wanted(object) && object.leaving_since_ms().is_none())
        .partition(|object| object.managers().contains(&MANAGER));
    for pool in of_others.iter().filter(|it| is_worker_pool(it)) {
        let message = format!(
            "{} belongs to the cluster and not to the document: it stays as it is",
            pool.name()
        );
        let problem = Problem::new(Code::LeftOut, "/workers", message);
        warnings.push(problem.hint("it was made by others, who can change or remove it"));
    }
    ours
}

/// What MAAS lacks. The machines of a cluster that exists are its own already: what it waits for is told as it goes.
fn in_maas(preflight: &Preflight, is_new: bool) -> impl Iterator<Item = Problem> {
    let checks = preflight.checks.iter();
    let checks = checks.filter(|check| check.name != CheckName::Document);
    checks.flat_map(move |check| {
        let problems = check.problems.iter().filter(move |problem| {
            let is_unfit = problem.code == Code::MachineUnfit.as_str();
            is_new || check.name != CheckName::Machines || is_unfit
        });
        problems.cloned().map(|problem| {
            // The provider has a key of its own.
            let is_about_key =
                check.name == CheckName::MaasKey && problem.code == Code::ForbiddenRole.as_str();
            match is_about_key {
                true => problem.into_warning(),
                false => problem,
            }
        })
    })
}

fn located(problems: Vec<Problem>, positions: &Positions) -> Vec<Problem> {
    let problems = problems.into_iter();
    problems.map(|problem| problem.located(positions)).collect()
}

impl ClusterApiDriver {
    /// The management cluster is known by the namespace that every cluster has from its beginning; where this key may not look at that, by its address.
    pub(super) async fn place(&self) -> Result<Place, Error> {
        let path = "/api/v1/namespaces/kube-system";
        let found = self.api.get::<Object>("kubernetes.get", path).await;
        let found = tolerate(&[ErrorKind::Forbidden, ErrorKind::NotFound], found)?;
        let uid = found.as_ref().map_or(self.api.address(), Object::uid);
        Ok(Place {
            management_cluster: Some(format!("{uid}/{}", self.namespace)),
            ..Place::for_maas(&self.maas)
        })
    }
}

impl Work {
    /// The pools as Cluster API was asked to have them.
    pub(super) fn pools_now(&self, document: &ClusterDocument) -> Vec<PoolSize> {
        let (plan, replaced) = (document.plan(), self.replaced());
        let owners = self.seen.owners().map(|owner| {
            let name = pool_of(owner).to_owned();
            PoolSize {
                current: owner.size(),
                desired: plan.pool(&name).map_or(0, |it| it.size),
                is_replaced: replaced.contains(&*name),
                name,
            }
        });
        owners.collect()
    }

    /// What makes the cluster as described takes and costs.
    pub(super) fn needed(&self, document: &ClusterDocument, place: Place) -> Agreement {
        let mut needed = Agreement::for_apply(document, place);
        needed.uid = self.seen.cluster.as_ref().map(|it| it.uid().to_owned());
        let nodes = self.seen.in_use();
        let outdated = self.seen.outdated();
        let goes = |node: &NodeSeen| self.replaces(node) || outdated.contains(&node.name);
        let plan = document.plan();
        for pool in plan.pools() {
            let of_pool = nodes.iter().filter(|node| node.pool == pool.id);
            needed.add_pool(&pool.id, of_pool, goes, pool.size);
        }
        needed.add_lost_nodes(nodes.iter().filter(|node| plan.pool(&node.pool).is_none()));
        needed.seal()
    }
}

impl Observed {
    /// The nodes that have a machine.
    pub(super) fn in_use(&self) -> Vec<NodeSeen> {
        let mut nodes = self.nodes();
        nodes.retain(|node| self.has_machine(&node.uid));
        nodes
    }

    /// What the deletion of the cluster costs.
    pub(super) fn needed_to_delete(&self, name: &str, cluster: &Object, place: Place) -> Agreement {
        let mut needed = Agreement::for_delete(ResourceKind::Cluster, name, cluster.uid(), place);
        needed.add_lost_nodes(&self.in_use());
        needed.seal()
    }
}
