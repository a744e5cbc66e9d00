//! The size of a pool that somebody has scaled without its document. It is noted on the machines of the pools, with the bounds that the document sets.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::BoxFuture;
use lifecycle_core::Millis;
use lifecycle_core::spec::PoolsDocument;
use sdk_transport::{Error, ErrorKind};
use serde::{Deserialize, Serialize};

use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::execute::may_pass;
use super::file::{PoolsFile, SaidSizes};
use super::memory::stays;
use super::snapshot::Seen;
use super::store::annotations::SIZES;

/// How many machines a pool may have, and how many it shall have.
#[derive(Clone, Copy, Debug, Deserialize, PartialEq, Serialize)]
struct Scaled {
    min: u32,
    max: u32,
    /// What its document says. Whoever writes another number there since means that one.
    said: u32,
    /// Absent: as many as its document says.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    size: Option<u32>,
    at_ms: Millis,
}

/// By the names of the pools.
type Sizes = BTreeMap<String, Scaled>;

fn text_of(sizes: &Sizes) -> String {
    match sizes.is_empty() {
        true => String::new(),
        false => serde_json::to_string(sizes).unwrap_or_default(),
    }
}

impl Seen {
    /// What is noted of each pool: the latest note of all machines.
    fn sizes(&self) -> Sizes {
        let notes = self.held_machines();
        let notes = notes.filter_map(|machine| machine.workload_annotations.get(SIZES));
        let notes = notes.filter_map(|text| serde_json::from_str::<Sizes>(text).ok());
        let mut latest = Sizes::new();
        for (pool, scaled) in notes.flatten() {
            let known = latest.entry(pool).or_insert(scaled);
            if scaled.at_ms > known.at_ms {
                *known = scaled;
            }
        }
        latest
    }

    /// Fewest and most machines of a pool that can be scaled.
    pub(super) fn bounds_of(&self, pool: &str) -> Option<(u32, u32)> {
        let scaled = self.sizes().remove(pool)?;
        Some((scaled.min, scaled.max))
    }

    /// Gives a document's pools the sizes that they were scaled to, within its bounds; whether that changes any. `said` is what it said first.
    pub(super) fn scale(&self, document: &mut PoolsDocument, said: &SaidSizes) -> bool {
        let sizes = self.sizes();
        let mut is_scaled = false;
        for pool in &mut document.pools {
            let Some((least, most)) = pool.bounds() else {
                continue;
            };
            let said = said.get(&pool.name).copied().unwrap_or(pool.size);
            let scaled = sizes.get(&pool.name).filter(|it| it.said == said);
            let wanted = scaled.and_then(|it| it.size);
            let size = wanted.unwrap_or(said).clamp(least, most);
            is_scaled |= size != pool.size;
            pool.size = size;
        }
        is_scaled
    }
}

impl PoolDriver {
    /// Gives a pool another size without its document, within `min_size` and `max_size` that this sets: the next [`PoolDriver::apply`] carries it out, and
    /// [`PoolDriver::keep`] within a minute. The pool need not be named where only one can be scaled. Answers its name.
    ///
    /// # Errors
    /// [`InvalidInput`](ErrorKind::InvalidInput) if the document does not allow it, [`NotFound`](ErrorKind::NotFound) if there are no such pools; those of
    /// the client.
    pub fn scale<'a>(
        &'a self,
        name: &'a str,
        pool: Option<&'a str>,
        size: u32,
    ) -> BoxFuture<'a, Result<String, Error>> {
        Box::pin(async move {
            self.check_name(name).await?;
            let seen = Seen::look_and_warn(self, name).await?;
            seen.check_owner("nothing is scaled")?;
            let mut sizes = seen.sizes();
            let pool = match pool {
                Some(pool) => pool.to_owned(),
                None => only(name, &sizes, &seen)?,
            };
            let now = self.now_ms();
            match sizes.get_mut(&pool) {
                None => return Err(unbounded(name, &pool, &seen)),
                Some(Scaled { min, max, .. }) if !(*min..=*max).contains(&size) => {
                    let message = format!("{pool} of {name} has {min} to {max} machines");
                    let hint = "change `min_size` and `max_size` in its document, and apply it";
                    return Err(Error::invalid_input(message).with_hint(hint));
                }
                Some(scaled) => (scaled.size, scaled.at_ms) = (Some(size), now),
            }
            let takers = seen.annotatable("nothing is scaled")?;
            let marks = [(SIZES, text_of(&sizes))];
            if self.mark_all(&takers, &marks).await? {
                return Ok(pool);
            }
            let message = format!("no machine of {name} stays on which the size could be noted");
            Err(Error::new(ErrorKind::StateConflict, message).with_hint("apply its document first"))
        })
    }

    /// The same document, with the sizes that its pools were scaled to.
    pub(super) async fn with_sizes<'a>(
        &self,
        file: Cow<'a, PoolsFile>,
    ) -> Result<Cow<'a, PoolsFile>, Error> {
        if file.document.pools.iter().all(|it| it.bounds().is_none()) {
            return Ok(file);
        }
        let seen = Seen::look(self, &file.document.name, None).await?;
        let mut file = file.into_owned();
        let pools = file.document.pools.iter();
        file.said_sizes = pools.map(|it| (it.name.clone(), it.size)).collect();
        seen.scale(&mut file.document, &file.said_sizes);
        Ok(Cow::Owned(file))
    }

    /// Notes on every machine that stays which sizes its pools may have, and which they were given.
    pub(super) async fn note_sizes(&self, goal: &PoolsGoal, seen: &Seen) -> Result<(), Error> {
        let Some(document) = &goal.document else {
            return Ok(());
        };
        let known = seen.sizes();
        let wanted = document.pools.iter().filter_map(|pool| {
            let (min, max) = pool.bounds()?;
            let said = goal.said_sizes.get(&pool.name).copied();
            let said = said.unwrap_or(pool.size);
            let known = known.get(&pool.name).copied().filter(|it| it.said == said);
            let as_before = known.filter(|it| (it.min, it.max) == (min, max));
            let changed = Scaled {
                min,
                max,
                said,
                size: known.and_then(|it| it.size),
                at_ms: seen.at_ms,
            };
            Some((pool.name.clone(), as_before.unwrap_or(changed)))
        });
        let wanted = text_of(&wanted.collect());
        let staying = seen.held_machines().filter(|machine| stays(machine));
        for machine in staying {
            let noted = machine.workload_annotations.get(SIZES);
            if noted.map_or("", |text| text) != wanted {
                let marks = vec![(SIZES, wanted.clone())];
                match self.write(seen, machine, marks).await {
                    Err(error) if !may_pass(&error) => return Err(error),
                    _ => {}
                }
            }
        }
        Ok(())
    }
}

/// The pool that is meant where none is named.
fn only(name: &str, sizes: &Sizes, seen: &Seen) -> Result<String, Error> {
    let names: Vec<&str> = sizes.keys().map(|pool| &**pool).collect();
    match &*names {
        [only] => Ok((*only).to_owned()),
        [] => Err(unbounded(name, "no pool", seen)),
        several => {
            let message = format!("several pools of {name} can be scaled");
            Err(Error::invalid_input(message)
                .with_hint(format!("name one: {}", several.join(", "))))
        }
    }
}

fn unbounded(name: &str, pool: &str, seen: &Seen) -> Error {
    let pools: BTreeSet<&str> = seen.ours().filter_map(|it| it.1.pool.as_deref()).collect();
    let message = match pool {
        "no pool" => format!("no pool of {name} has `min_size` and `max_size`"),
        pool if pools.contains(pool) => {
            format!("{pool} of {name} has no `min_size` and `max_size`")
        }
        pool => {
            let pools: Vec<&str> = pools.into_iter().collect();
            let hint = format!("there are: {}", pools.join(", "));
            let message = format!("{name} has no pool {pool}");
            return Error::new(ErrorKind::NotFound, message).with_hint(hint);
        }
    };
    Error::invalid_input(message).with_hint(
        "write both into the document of the pools, and apply it; or change `size` there",
    )
}
