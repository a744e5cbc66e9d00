//! What somebody has agreed to: what an operation may take, and what may be lost by it.
//!
//! A preview writes it, and an operation under it does nothing else: whatever has changed in between, no other server is given up.

use std::collections::BTreeMap;

use call_definitions::plain;
use lifecycle_core::Millis;
use lifecycle_core::spec::{ClusterDocument, fingerprint};
use sdk_transport::Error;
use serde_json::json;

use crate::status::count;
use crate::{NodeSeen, ResourceKind};

/// The code of the error with which an operation ends that would need more than was agreed to.
pub const PLAN_CHANGED: &str = "PLAN_CHANGED";

const VERSION: u32 = 1;

/// What an agreement is for.
#[plain(Copy, Eq)]
#[non_exhaustive]
pub enum Purpose {
    /// A document is applied.
    Apply,
    /// Something is deleted.
    Delete,
    /// Servers are restarted or tested.
    Service,
}

/// Where something is.
#[plain(Default, Eq)]
pub struct Place {
    /// The address of MAAS.
    pub maas: String,
    /// That of Palette.
    pub palette: Option<String>,
    /// The project of Palette; empty outside all projects.
    pub project: Option<String>,
    /// The uid of the management cluster of Cluster API: that of its namespace `kube-system`.
    pub management_cluster: Option<String>,
}

/// Something in use that may be lost: given back, installed anew or deleted.
#[plain(Eq, PartialOrd, Ord)]
pub struct Lost {
    /// What kind of thing.
    pub kind: ResourceKind,
    /// The name a user knows it by.
    pub name: String,
    /// Its id: of a machine of pools that of MAAS, else that of Palette or Kubernetes.
    pub uid: String,
    /// Of a machine: its pool.
    pub pool: Option<String>,
    /// Of a machine of pools: when it was taken. MAAS keeps the id of a machine that changes hands.
    pub taken_ms: Option<Millis>,
    /// Of a machine of pools: which installation runs on it, as MAAS counts them.
    pub installation: Option<i64>,
}

impl Place {
    pub(crate) fn for_maas(maas: &maas_client::Client) -> Self {
        Self {
            maas: normalize_url(maas.base_url()),
            ..Self::default()
        }
    }
}

/// Without what differs although it leads to the same place, and without secrets.
pub(crate) fn normalize_url(url: &url::Url) -> String {
    let mut url = url.clone();
    // A base address can have both.
    let _ = (url.set_username(""), url.set_password(None));
    url.as_str().trim_end_matches('/').to_owned()
}

impl Lost {
    pub(crate) fn new(kind: ResourceKind, name: &str, uid: &str) -> Self {
        Self {
            kind,
            name: name.to_owned(),
            uid: uid.to_owned(),
            pool: None,
            taken_ms: None,
            installation: None,
        }
    }

    /// Whether this is the same thing as it was then.
    pub(crate) fn is_same_resource(&self, now: &Self) -> bool {
        (self.kind, &self.uid, self.taken_ms) == (now.kind, &now.uid, now.taken_ms)
            && (self.installation.is_none() || self.installation == now.installation)
    }
}

/// What an operation may take, and what may be lost by it: a preview writes it, and `agreed` holds an operation to it.
#[plain(Eq)]
pub struct Agreement {
    /// Version of this shape: 1.
    pub version: u32,
    /// What only an equal agreement has; it stands on machines that are taken under it.
    pub id: String,
    /// What is done.
    pub purpose: Purpose,
    /// The name of the cluster, the gateway or the pools.
    pub name: String,
    /// Where they are.
    pub place: Place,
    /// What only documents and options have that want the same.
    pub document: String,
    /// Of a cluster or a gateway that exists: its id.
    pub uid: Option<String>,
    /// What may be lost. Servers that are serviced are named here, too: they are switched off for a while.
    pub lost: Vec<Lost>,
    /// Machines that were taken before and do not serve yet: they may be installed or given back.
    pub unfinished: Vec<Lost>,
    /// System IDs of the `unfinished` machines that the plan keeps. They may be released only if they have never been ready.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub staying: Vec<String>,
    /// Where Palette or Cluster API chooses the nodes that go: how many of which pool.
    pub chosen: BTreeMap<String, u32>,
    /// How many machines may be taken for which pool, whichever these are.
    pub taken: BTreeMap<String, u32>,
}

impl Agreement {
    /// An agreement to nothing yet.
    pub(crate) fn new(purpose: Purpose, name: &str, place: Place, document: String) -> Self {
        Self {
            version: VERSION,
            id: String::new(),
            purpose,
            name: name.to_owned(),
            place,
            document,
            uid: None,
            lost: Vec::new(),
            unfinished: Vec::new(),
            staying: Vec::new(),
            chosen: BTreeMap::new(),
            taken: BTreeMap::new(),
        }
    }

    /// An agreement to apply the document of a cluster, which takes and costs nothing yet.
    pub(crate) fn for_apply(document: &ClusterDocument, place: Place) -> Self {
        // It says what may be done, not what is wanted.
        let mut wanted = document.clone();
        wanted.max_lost = None;
        Self::new(Purpose::Apply, &wanted.name, place, fingerprint(&wanted))
    }

    /// An agreement to delete a cluster or a gateway, without its machines yet.
    pub(crate) fn for_delete(kind: ResourceKind, name: &str, uid: &str, place: Place) -> Self {
        Self {
            uid: Some(uid.to_owned()),
            lost: vec![Lost::new(kind, name, uid)],
            ..Self::new(Purpose::Delete, name, place, String::new())
        }
    }

    /// The same for another purpose. What is deleted is named, so that its document makes no difference.
    pub(crate) fn with_purpose(self, purpose: Purpose) -> Self {
        let document = match purpose {
            Purpose::Delete => String::new(),
            Purpose::Apply | Purpose::Service => self.document.clone(),
        };
        Self {
            purpose,
            document,
            ..self
        }
    }

    /// The same, said of a document that stands for another one.
    pub(crate) fn with_document(self, document: String) -> Self {
        Self { document, ..self }.seal()
    }

    /// With a pool of a cluster: its nodes as they are, which of them are sure to go, and how many it is to have. Whoever keeps the cluster chooses the others.
    pub(crate) fn add_pool<'a>(
        &mut self,
        pool: &str,
        nodes: impl Iterator<Item = &'a NodeSeen>,
        goes: impl Fn(&NodeSeen) -> bool,
        size: u32,
    ) {
        let (lost, stay): (Vec<_>, Vec<_>) = nodes.partition(|node| size == 0 || goes(node));
        self.add_lost_nodes(lost);
        let stay = count(stay.iter().filter(|node| !node.name.is_empty()));
        let counts = [
            (&mut self.chosen, stay.saturating_sub(size)),
            (&mut self.taken, size.saturating_sub(stay)),
        ];
        for (counts, count) in counts.into_iter().filter(|(_, count)| *count > 0) {
            counts.insert(pool.to_owned(), count);
        }
    }

    /// With nodes of a cluster that are sure to go.
    pub(crate) fn add_lost_nodes<'a>(&mut self, nodes: impl IntoIterator<Item = &'a NodeSeen>) {
        // What never had a machine is no loss.
        for node in nodes.into_iter().filter(|node| !node.name.is_empty()) {
            let mut lost = Lost::new(ResourceKind::Machine, &node.name, &node.uid);
            lost.pool = Some(node.pool.clone());
            self.lost.push(lost);
        }
    }

    /// Complete, with its id.
    pub(crate) fn seal(mut self) -> Self {
        self.lost.sort();
        self.unfinished.sort();
        self.staying.sort();
        self.id = self.checksum();
        self
    }

    fn checksum(&self) -> String {
        let nameless = Self {
            id: String::new(),
            ..self.clone()
        };
        fingerprint(&nameless)
    }

    /// How many machines in use are lost, whoever chooses them. Those that are serviced come back.
    #[must_use]
    pub fn machines_lost(&self) -> u32 {
        if self.purpose == Purpose::Service {
            return 0;
        }
        let named = self.lost.iter();
        let named = named.filter(|it| it.kind == ResourceKind::Machine).count();
        let chosen: u32 = self.chosen.values().sum();
        u32::try_from(named).map_or(u32::MAX, |named| named.saturating_add(chosen))
    }

    /// Whether this may be lost, installed or given back.
    pub(crate) fn covers(&self, now: &Lost) -> bool {
        let mut named = self.lost.iter().chain(&self.unfinished);
        named.any(|then| then.is_same_resource(now))
    }

    /// Whether this may be lost although it is in use.
    pub(crate) fn allows_loss_of(&self, now: &Lost) -> bool {
        self.covers(now) && !self.staying.contains(&now.uid)
    }

    /// Whether it is meant for what is about to be done.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) that says what does not fit.
    pub(crate) fn check_matches(&self, wanted: &Self) -> Result<(), Error> {
        let refused = |what: String, hint: &str| Err(Error::invalid_input(what).with_hint(hint));
        if self.version != VERSION {
            let message = format!(
                "the plan has version {}, and this release reads version {VERSION}",
                self.version
            );
            return refused(message, "apply it with the release that has made it");
        }
        if self.id != self.checksum() {
            let message = "the plan was changed since it was made, or is not whole".to_owned();
            return refused(message, "make it anew");
        }
        let mut facts = self
            .identity_fields()
            .into_iter()
            .zip(wanted.identity_fields());
        if let Some(((what, then), (_, now))) = facts.find(|(then, now)| then != now) {
            return refused(format!("the plan {what} {then}, not {now}"), "make it anew");
        }
        if self.document != wanted.document {
            let message = match self.purpose {
                Purpose::Service => format!("the plan for {} is for other options", self.name),
                _ => format!("the plan for {} is for another document", self.name),
            };
            return refused(message, "make it anew for what it says now");
        }
        Ok(())
    }

    /// What has to be the same when it is carried out, each with the words that an error has for it.
    fn identity_fields(&self) -> [(&'static str, &str); 6] {
        let purpose = match self.purpose {
            Purpose::Apply => "`apply`",
            Purpose::Delete => "`delete`",
            Purpose::Service => "`service`",
        };
        let place = &self.place;
        let known = [&place.palette, &place.project, &place.management_cluster];
        let [palette, project, management] = known.map(|it| it.as_deref().unwrap_or("none"));
        [
            ("is for", purpose),
            ("is about", &self.name),
            ("is for the MAAS", &place.maas),
            ("is for the Palette", palette),
            ("is for the project", project),
            ("is for the management cluster", management),
        ]
    }

    /// What of this would be needed beyond `self`, in words.
    pub(crate) fn describe_excess(&self, needed: &Self) -> Vec<String> {
        let mut more = Vec::new();
        let name = &self.name;
        match (&self.uid, &needed.uid) {
            (Some(then), Some(now)) if then != now => {
                more.push(format!("{name} is another one by now"));
            }
            (None, Some(_)) => more.push(format!("{name} exists by now")),
            (Some(_), None) => more.push(format!("{name} is gone")),
            _ => {}
        }
        let lost = needed.lost.iter().filter(|it| !self.allows_loss_of(it));
        more.extend(lost.map(Lost::describe_loss));
        for (pool, count) in &needed.chosen {
            let agreed = self.chosen.get(pool).copied().unwrap_or(0);
            if *count > agreed {
                more.push(format!(
                    "{count} nodes of {pool} would go instead of {agreed}"
                ));
            }
        }
        for (pool, count) in &needed.taken {
            let agreed = self.taken.get(pool).copied().unwrap_or(0);
            if *count > agreed {
                more.push(format!("{count} machines for {pool} instead of {agreed}"));
            }
        }
        more
    }
}

impl Lost {
    /// `node07 of web would go`.
    pub(crate) fn describe_loss(&self) -> String {
        match &self.pool {
            Some(pool) => format!("{} of {pool} would go", self.name),
            None => format!("the {} {} would go", self.kind, self.name),
        }
    }
}

/// The error of an operation that ends since it would need more. `then` says what has become of it.
pub(crate) fn plan_changed_error(name: &str, more: &[String], then: &str) -> Error {
    const MAX_LISTED: usize = 5;
    let mut said = more[..more.len().min(MAX_LISTED)].join(", ");
    if more.len() > MAX_LISTED {
        said.push_str(&format!(" and {} more", more.len() - MAX_LISTED));
    }
    let message = format!("{name} needs more than was agreed to: {said}; {then}");
    Error::refused(PLAN_CHANGED, message)
        .with_hint("look at a new plan, and agree to that")
        .with_details(json!({ "more": more }))
}
