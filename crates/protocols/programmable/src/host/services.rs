//! The services that a program can call: three key-value stores and a timestamp oracle.

use std::rc::Rc;

use faultline_runtime::code::Datum;
use faultline_sim::{NodeId, Stream};

use super::Profile;
use super::message::Body;
use super::process::{Out, send};
use super::schema::{NO_SUCH_KEY, PRECONDITION_FAILED};
use super::workload::{Index, hash};

pub const SERVICES: [&str; 4] = ["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

/// In the order of [`SERVICES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Service {
    LinKv,
    SeqKv,
    LwwKv,
    LinTso,
}

impl Service {
    pub const ALL: [Self; 4] = [Self::LinKv, Self::SeqKv, Self::LwwKv, Self::LinTso];

    pub const fn consistency(self) -> &'static str {
        match self {
            Self::LinKv | Self::LinTso => "linearizable",
            Self::SeqKv => "sequential",
            Self::LwwKv => "eventual",
        }
    }

    pub fn serve<P: Profile>(self, from: NodeId, request: &Body, out: &mut Out<P>) {
        // Ignore replies, or a program that answers every message would talk to the service for
        // ever.
        let is_reply = if out.config().is_external {
            // Go by the type, because a statically typed program may put `in_reply_to` in every
            // message.

            request.kind() == "error" || request.kind().ends_with("_ok")
        } else {
            request.get("in_reply_to").is_some()
        };
        if is_reply {
            return;
        }
        let mut random = out.random().clone();
        let response = out.write_disk(|disk| disk.store.handle(self, from, request, &mut random));
        *out.random() = random;
        out.count("service_requests", 1);
        if response.number("code") == Some(PRECONDITION_FAILED) {
            out.count("cas_conflicts", 1);
        }
        send(from, response.in_reply_to(request), out);
    }
}

const NOT_SUPPORTED: i64 = 10;
const MALFORMED: i64 = 12;

/// How many writes behind `seq-kv` may be.
const STALENESS_MAX: u64 = 31;

/// A value with its timestamp.
type Version = (u64, Rc<Datum>);

#[derive(Clone, Debug, Default)]
struct Replica {
    /// Each key as Python prints it, with its recent versions, the latest last.
    table: Rc<Vec<(String, Vec<Version>)>>,
    /// For each key's hash, its index in the table.
    key_index: Rc<Index>,
    clock: u64,
}

/// A service's state. Only `lww-kv` uses the second replica.
#[derive(Clone, Debug, Default)]
pub struct Store {
    replicas: [Replica; 2],
    /// For each node, the latest state that `seq-kv` has shown it.
    seen: Vec<u64>,
    /// For each replica of `lww-kv`, the keys that it has handled since it last replicated to the
    /// other.
    unreplicated: [Vec<String>; 2],
}

fn error(code: i64, text: String) -> Body {
    let fields = [("code", Datum::Int(code)), ("text", Datum::Text(text))];
    Body::new("error", fields)
}

impl Store {
    /// Executes a request and returns the response.
    pub fn handle(
        &mut self,
        service: Service,
        from: NodeId,
        request: &Body,
        random: &mut Stream,
    ) -> Body {
        let required_fields: &[&str] = match (service, request.kind()) {
            (Service::LinTso, "ts") => {
                let ts = Datum::Int(self.replicas[0].clock as i64);
                self.replicas[0].clock += 1;
                return Body::new("ts_ok", [("ts", ts)]);
            }
            (Service::LinTso, kind) => {
                return error(NOT_SUPPORTED, format!("use ts, not {kind}"));
            }
            (_, "read") => &["key"],
            (_, "write") => &["key", "value"],
            (_, "cas") => &["key", "to"],
            (_, kind) => {
                return error(NOT_SUPPORTED, format!("use read, write or cas, not {kind}"));
            }
        };
        if let Some(field) = required_fields
            .iter()
            .find(|name| request.get(name).is_none())
        {
            let kind = request.kind();
            return error(MALFORMED, format!("{kind} needs the field {field}"));
        }
        let key = request.get("key").map(|key| sorted(key).to_string());
        let key = key.unwrap_or_default();
        match service {
            Service::SeqKv => self.sequential(from, key, request, random),
            Service::LwwKv => self.eventual(key, request, random),
            _ => self.replicas[0].execute(key, request, true, 1),
        }
    }

    /// Executes a request on `seq-kv`. A request that changes nothing may be served from a stale
    /// state, but never from one older than its sender has already seen.
    fn sequential(
        &mut self,
        from: NodeId,
        key: String,
        request: &Body,
        random: &mut Stream,
    ) -> Body {
        self.seen.resize(self.seen.len().max(from.index() + 1), 0);
        let replica = &mut self.replicas[0];
        let seen = &mut self.seen[from.index()];
        let oldest = replica.clock.saturating_sub(STALENESS_MAX).max(*seen);
        *seen = random.range(oldest, replica.clock);
        let current = replica.value(&key, *seen);
        let (response, written) = outcome(request, current, true);
        if written.is_none_or(|new| current.is_some_and(|current| json_eq(current, new))) {
            return response;
        }
        let response = replica.execute(key, request, true, 1);
        *seen = replica.clock;
        response
    }

    /// Executes a request on `lww-kv`. First one replica may pass its values to the other, and then
    /// a random replica answers.
    fn eventual(&mut self, key: String, request: &Body, random: &mut Stream) -> Body {
        let source = random.index(2);
        let target = random.index(2);
        if source != target {
            let unreplicated = std::mem::take(&mut self.unreplicated[source]);
            let source = self.replicas[source].clone();
            let target = &mut self.replicas[target];
            target.clock = target.clock.max(source.clock);
            for key in unreplicated {
                let stamp = |replica: &Replica| replica.versions(&key).last().map(|last| last.0);
                if stamp(&source) > stamp(target) {
                    *target.versions_mut(key) = source.versions(&key).to_vec();
                }
            }
        }
        let index = random.index(2);
        self.unreplicated[index].push(key.clone());
        let replica = &mut self.replicas[index];
        // One replica's timestamps are even and the other's odd, so there are no ties.
        let tick = 2 - (replica.clock + index as u64) % 2;
        // Maelstrom's lww-kv ignores create_if_not_exists.
        replica.execute(key, request, false, tick)
    }

    /// The approximate size of a checkpoint, which shares the values themselves.
    pub fn size_bytes(&self) -> usize {
        (self.replicas[0].table.len() + self.replicas[1].table.len()) * 128
    }

    /// The service's keys and values, for the stage and the inspector.
    pub fn contents(&self, service: Service) -> Vec<(String, Rc<Datum>)> {
        if service == Service::LinTso {
            let next = Datum::Int(self.replicas[0].clock as i64);
            return vec![("next".into(), Rc::new(next))];
        }
        let mut contents = Vec::new();
        for (replica, name) in self.replicas.iter().zip([" (A)", " (B)"]) {
            let name = if service == Service::LwwKv { name } else { "" };
            let mut table: Vec<_> = replica.table.iter().collect();
            table.sort_by_key(|(key, _)| key);
            for (key, versions) in table {
                let key = format!("{}{name}", key.trim_matches('"'));
                contents.extend(versions.last().map(|(_, value)| (key, Rc::clone(value))));
            }
        }
        contents
    }
}

impl Replica {
    fn versions(&self, key: &str) -> &[Version] {
        let index = self.key_index.get(&(hash(&key), 0));
        index.map_or(&[], |(_, index)| &self.table[*index].1)
    }

    fn versions_mut(&mut self, key: String) -> &mut Vec<Version> {
        let table = Rc::make_mut(&mut self.table);
        let key_index = Rc::make_mut(&mut self.key_index);
        let (_, index) = *key_index.entry((hash(&key), 0)).or_insert((0, table.len()));
        if index == table.len() {
            table.push((key, Vec::new()));
        }
        &mut table[index].1
    }

    fn value(&self, key: &str, at: u64) -> Option<&Datum> {
        let mut versions = self.versions(key).iter();
        versions
            .rfind(|version| version.0 <= at)
            .map(|version| &*version.1)
    }

    /// Executes a request on the latest state. A write advances the clock by `tick`.
    fn execute(&mut self, key: String, request: &Body, may_create: bool, tick: u64) -> Body {
        let (response, written) = outcome(request, self.value(&key, self.clock), may_create);
        if let Some(value) = written {
            self.clock += tick;
            let clock = self.clock;
            let versions = self.versions_mut(key);
            versions.push((clock, Rc::new(value.clone())));
            while (versions.get(1)).is_some_and(|next| next.0 + STALENESS_MAX <= clock) {
                versions.remove(0);
            }
        }
        response
    }
}

/// The response to a request for a key whose value is `current`, and the value to write, if any.
fn outcome<'a>(
    request: &'a Body,
    current: Option<&Datum>,
    may_create: bool,
) -> (Body, Option<&'a Datum>) {
    let creates = !matches!(
        request.get("create_if_not_exists"),
        None | Some(Datum::None | Datum::Bool(false))
    );
    let expected = request.get("from").unwrap_or(&Datum::None);
    match (request.kind(), current) {
        ("write", _) => (Body::new("write_ok", []), request.get("value")),
        ("read", Some(current)) => (Body::new("read_ok", [("value", current.clone())]), None),
        ("cas", Some(current)) if !json_eq(current, expected) => {
            let text = format!("the value is {current}, not {expected}");
            (error(PRECONDITION_FAILED, text), None)
        }
        ("cas", _) if current.is_some() || creates && may_create => {
            (Body::new("cas_ok", []), request.get("to"))
        }
        _ => (error(NO_SUCH_KEY, "key does not exist".into()), None),
    }
}

/// Equality as JSON has it, where the order of an object's keys does not count.
fn json_eq(left: &Datum, right: &Datum) -> bool {
    match (left, right) {
        (Datum::List(left), Datum::List(right)) => {
            left.len() == right.len() && left.iter().zip(right).all(|(a, b)| json_eq(a, b))
        }
        (Datum::Dict(left), Datum::Dict(right)) => {
            let matches =
                |a: &(Datum, Datum), b: &(Datum, Datum)| a.0 == b.0 && json_eq(&a.1, &b.1);
            let mut pairs = left.iter().zip(right);
            left.len() == right.len()
                && pairs.all(|(a, b)| matches(a, b) || right.iter().any(|b| matches(a, b)))
        }
        _ => left == right,
    }
}

/// A value with its dictionaries in a fixed order, so that equal keys print alike.
fn sorted(value: &Datum) -> Datum {
    match value {
        Datum::List(items) => Datum::List(items.iter().map(sorted).collect()),
        Datum::Dict(entries) => {
            let mut entries: Vec<_> = entries
                .iter()
                .map(|(key, value)| (key.clone(), sorted(value)))
                .collect();
            entries.sort_by_key(|(key, _)| key.to_string());
            Datum::Dict(entries)
        }
        _ => value.clone(),
    }
}

#[cfg(test)]
mod tests;
