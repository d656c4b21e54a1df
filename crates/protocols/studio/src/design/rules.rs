//! The rules that a valid design must satisfy.

use std::collections::BTreeMap;

use crate::design::error::{Result, is_unprintable, quoted};
use crate::design::limits::{
    FILE_BYTES_MAX, NAME_CHARS_MAX, NOTE_CHARS_MAX, TITLE_CHARS_MAX, file_too_long,
};
use crate::design::settings::{Clients, Service};
use crate::design::{Connection, Design, DesignError, Item, Kind, zone_letter};

impl Design {
    /// Checks that the design can run.
    ///
    /// A valid design has no cycle, and requests reach every part.
    ///
    /// # Errors
    /// The first rule or [limit](crate::design::limits) that it breaks.
    pub fn validate(&self) -> Result {
        self.check_parts()?;
        self.check_cycles()?;
        (0..self.connections.len()).try_for_each(|index| self.check_connection(index))?;
        if let Some(part) = self.orphan() {
            let why = "receives no requests. Connect another part to it, or remove it.";
            return Err(self.blame(part, "", why));
        }
        (0..self.parts.len()).try_for_each(|part| self.check_onward(part))?;
        (0..self.parts.len()).try_for_each(|part| self.check_zone_and_autoscaling(part))?;
        self.parts_of(Kind::Balancer)
            .filter(|&part| self.branches(part))
            .try_for_each(|part| self.check_pool(part))?;
        self.check_sessions()?;
        self.check_traffic()?;
        // Check the file's size too, so that every valid design can be saved and read back.
        if self.to_toml().len() > FILE_BYTES_MAX {
            return Err(file_too_long());
        }
        Ok(())
    }

    /// Checks the rules that do not depend on the connections.
    pub(crate) fn check_parts(&self) -> Result {
        check_text(None, "title", &self.title, TITLE_CHARS_MAX)?;
        check_text(None, "note", &self.note, NOTE_CHARS_MAX)?;
        (0..self.parts.len()).try_for_each(|part| self.check_name(part))?;
        self.check_size()?;
        self.check_collisions()?;
        if self.parts_of(Kind::Clients).next().is_none() {
            let message = "A design needs at least one group of clients to send requests.";
            return Err(DesignError::about(Item::Part(0), "kind", message.into()));
        }
        for part in self.parts_of(Kind::Clients) {
            let Clients {
                writes, payments, ..
            } = Clients::read(&self.parts[part].settings);
            if writes + payments > 100 {
                let why = format!(
                    "cannot send {writes}% writes and {payments}% payments. Together they may be \
                     at most 100%."
                );
                return Err(self.blame(part, "payments", &why));
            }
        }
        Ok(())
    }

    pub(crate) fn check_name(&self, part: usize) -> Result {
        let item = Item::Part(part);
        let name = &self.parts[part].name;
        if name.is_empty() {
            return Err(DesignError::about(
                item,
                "name",
                "A part needs a name.".into(),
            ));
        }
        check_text(Some(item), "name", name, NAME_CHARS_MAX)
    }

    /// Checks that no part's name, identifier or machine name could be mistaken for another part's.
    /// The comparison ignores case, as commands do.
    fn check_collisions(&self) -> Result {
        let mut owners = BTreeMap::new();
        for (index, part) in self.parts.iter().enumerate() {
            for name in [part.name.clone(), part.id()]
                .into_iter()
                .chain(part.machine_names())
            {
                let owner = *owners.entry(name.to_ascii_lowercase()).or_insert(index);
                if owner == index {
                    continue;
                }
                let first = quoted(&self.parts[owner].name);
                let second = quoted(&part.name);
                let message = if first == second {
                    format!("There is already a part called {first}. Choose another name.")
                } else {
                    format!(
                        "In a command, {name} could mean {first} or {second}. Rename one of them."
                    )
                };
                return Err(DesignError::about(Item::Part(index), "name", message));
            }
        }
        Ok(())
    }

    fn check_cycles(&self) -> Result {
        let mut is_unsorted = vec![true; self.connections.len()];
        for index in self.downstream() {
            is_unsorted[index] = false;
        }
        // A connection that could not be sorted topologically always follows another such
        // connection, so walking backwards must reach a cycle.
        let mut walked: Vec<usize> = Vec::new();
        let mut at = is_unsorted.iter().position(|&unsorted| unsorted);
        while let Some(index) = at {
            if let Some(start) = walked.iter().position(|&earlier| earlier == index) {
                return Err(self.cycle_error(&walked[start..]));
            }
            walked.push(index);
            at = self
                .incoming(self.connections[index].from)
                .find(|&before| is_unsorted[before]);
        }
        Ok(())
    }

    /// Blames the newest connection of a cycle, whose connections are given backwards.
    fn cycle_error(&self, backwards: &[usize]) -> DesignError {
        let mut cycle = backwards.to_vec();
        let newest = (0..cycle.len()).max_by_key(|&at| cycle[at]);
        cycle.rotate_left(newest.unwrap_or(0));
        cycle.push(cycle[0]);
        let label = |&index: &usize| self.parts[self.connections[index].to].label();
        let labels: Vec<_> = cycle.iter().rev().map(label).collect();
        let message = format!(
            "Requests would go round in a cycle: {}. Remove one of these connections; responses \
             return by themselves.",
            labels.join(" → ")
        );
        DesignError::about(Item::Connection(cycle[0]), "", message)
    }

    fn check_connection(&self, index: usize) -> Result {
        let Connection { from, to, .. } = self.connections[index];
        let (sender, receiver) = self.ends(index);
        let label = |part: usize| self.parts[part].label();
        let existing = self.in_role(from, receiver).filter(|&first| first != index);
        let router = self
            .caller(to, Kind::Router)
            .filter(|_| receiver == Kind::Database);
        let why = if !sender.may_lead_to(receiver) {
            match (sender, receiver) {
                (_, Kind::Clients) => "clients only send requests".into(),
                (Kind::Cache, _) => {
                    "a cache sits beside a service, which fetches what is missing".into()
                }
                (Kind::Database, _) => "a database only answers requests".into(),
                (Kind::Outside, _) => "an outside service only answers requests".into(),
                (Kind::Clients, Kind::Outside) => {
                    "one of your own services must make that call".into()
                }
                (Kind::Router, _) => "a shard router leads only to databases".into(),
                (_, Kind::Cache | Kind::Queue) => {
                    format!("only a service can use a {}", receiver.noun())
                }
                _ => format!("a {} leads only to a service", sender.noun()),
            }
        } else if self.connection(from, to) != Some(index) {
            "they are already connected".into()
        } else if let Some(existing) = existing.filter(|_| !sender.branches_to(receiver)) {
            let instead = match (sender, receiver) {
                (Kind::Queue, _) => ". Give that service more instances instead",

                (_, Kind::Cache) => ". Give that cache more nodes instead",
                (_, Kind::Queue) => "",
                _ => ". To reach both, put a service in front of them",
            };
            format!(
                "those requests already go to {}{instead}",
                label(self.connections[existing].to)
            )
        } else if let Some(router) = router.filter(|&router| router != from) {
            format!(
                "a shard has only some of the keys. Connect to {} instead",
                label(router)
            )
        } else {
            return Ok(());
        };
        let message = format!(
            "{} cannot connect to {}, because {why}.",
            label(from),
            label(to)
        );
        Err(DesignError::about(Item::Connection(index), "", message))
    }

    fn check_onward(&self, part: usize) -> Result {
        let kind = self.parts[part].kind;
        let why = match (kind, self.dependencies(part).next()) {
            (Kind::Router, None) => "must be connected to at least one database.",
            (Kind::Router, _) if self.first_shard(part).is_none() => {
                "needs at least one shard that is there from the start."
            }
            (_, None) if !kind.answers() => {
                "must be connected to a part that takes requests, such as a service."
            }
            (_, None) if self.cache(part).is_some() => {
                "needs a database or another service from which to fill its cache."
            }
            _ => return Ok(()),
        };
        Err(self.blame(part, "", why))
    }

    /// Rejects settings that are each in range but contradict one another, such as a zone that the
    /// design does not have.
    fn check_zone_and_autoscaling(&self, index: usize) -> Result {
        let part = &self.parts[index];
        let zones = self.zones();
        if let Some(zone) = self.zone_of(index, 0).filter(|&zone| zone >= zones) {
            let why = format!(
                "is in zone {}, but the last zone is {}. Move it, or use more zones.",
                zone_letter(zone),
                zone_letter(zones - 1)
            );
            return Err(self.blame(index, "zone", &why));
        }
        if part.autoscales() {
            let Service {
                instances,
                min_instances,
                max_instances,
                ..
            } = Service::read(&part.settings);
            if !(min_instances..=max_instances).contains(&instances) {
                let why = format!(
                    "autoscales from {min_instances} to {max_instances} instances, so it cannot \
                     start with {instances}."
                );
                return Err(self.blame(index, "instances", &why));
            }
        }
        Ok(())
    }

    /// Checks that the services behind a balancer share a store, because the balancer may send a
    /// write to one service and the read of that write to another.
    fn check_pool(&self, balancer: usize) -> Result {
        let services = self
            .outgoing(balancer)
            .map(|index| self.connections[index].to);
        let mut with_stores: Vec<_> = services
            .map(|part| (part, self.stores_behind(part)))
            .collect();
        with_stores.retain(|(_, stores)| !stores.is_empty());
        for (service, service_stores) in &with_stores {
            let disjoint = with_stores
                .iter()
                .find(|(_, stores)| !stores.iter().any(|store| service_stores.contains(store)));
            if let Some((other, _)) = disjoint {
                let why = format!(
                    "could send a write to {} and its read to {}, which share no database. Connect \
                     both to one, or call them from a service instead.",
                    self.parts[*service].label(),
                    self.parts[*other].label()
                );
                return Err(self.blame(balancer, "", &why));
            }
        }
        Ok(())
    }

    /// Checks that at most one store uses read-your-writes, because a request carries a single
    /// session token, which is a position in one store's log.
    fn check_sessions(&self) -> Result {
        let mut with_sessions = self
            .parts_of(Kind::Database)
            .filter(|&part| self.parts[part].settings.bool("read_your_writes"));
        let Some(first) = with_sessions.next() else {
            return Ok(());
        };
        let Some(other) = with_sessions.find(|&part| self.store_of(part) != self.store_of(first))
        else {
            return Ok(());
        };
        let why = format!(
            "cannot let users read their own writes, because only one store can, and {} already does.",
            self.parts[first].label()
        );
        Err(self.blame(other, "read_your_writes", &why))
    }

    /// An error whose sentence starts with the part's name.
    fn blame(&self, part: usize, key: &'static str, rest: &str) -> DesignError {
        DesignError::about(
            Item::Part(part),
            key,
            format!("{} {rest}", self.parts[part].label()),
        )
    }
}

fn check_text(item: Option<Item>, key: &'static str, text: &str, max_chars: usize) -> Result {
    let why = if text.chars().count() > max_chars {
        format!("is too long. Use at most {max_chars} characters")
    } else if text.contains(is_unprintable) {
        "has a control character. Use one line of plain text".into()
    } else {
        return Ok(());
    };
    Err(DesignError {
        item,
        key,
        ..DesignError::new(format!("The {key} {} {why}.", quoted(text)))
    })
}
