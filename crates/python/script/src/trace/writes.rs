//! Records which lines wrote to which containers during a call.
//!
//! A snapshot finds out what has changed, and looks up the responsible line here. Containers are
//! identified by address, so aliases need no special handling. An address may be reused, but the
//! new container then enters the state by a later write, and the latest write wins.

use std::collections::BTreeMap;

use rustpython_vm::builtins::{PyDict, PyFloat, PyInt, PyStr};
use rustpython_vm::{AsObject as _, PyObject, VirtualMachine};

use super::objects::{self, Key};
use super::{Place, Shape};

/// The longest container whose contents are compared before and after a method. For a longer one,
/// only the length is.
const COMPARED_MAX: usize = 128;
/// Parts of a value that are read to tell whether it equals the one that it replaces.
const DIGESTED_MAX: usize = 32;
/// After this many writes in one call, methods are only checked for their effect on the length.
const DETAILED_MAX: u32 = 2_000;
/// Writes that are remembered.
const WRITES_MAX: usize = 100_000;

/// A write. Later ones are greater, and the default stands for an unknown one.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Write {
    order: u32,
    pub place: Option<Place>,
}

/// The part of a container that was written.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Slot {
    /// Anything at all.
    Any,
    /// Parts were inserted, removed or moved.
    Layout,
    /// Parts that cannot be identified.
    Unknown,
    /// The entry or the attribute whose key has this digest.
    Key(u64),
    Index(usize),
    /// The item of a list or a set that has this identity.
    Item(u64),
    /// An item's identity together with its index, which tells equal items apart unless they have
    /// moved since.
    ItemAt(u64, usize),
}

impl Slot {
    pub fn named(name: &str) -> Self {
        Self::Key(hash(name.as_bytes()))
    }

    pub fn at(self, index: usize) -> Self {
        match self {
            Self::Item(identity) => Self::ItemAt(identity, index),
            other => other,
        }
    }

    pub fn of(key: Key<'_>, part: &PyObject, vm: &VirtualMachine) -> Self {
        match key {
            Key::None => Self::Item(identity(part)),
            Key::Attribute(name) => Self::named(name),
            Key::Item(key) => Self::Key(digest(key, vm)),
        }
    }
}

/// A container's contents at one moment.
pub struct Contents {
    length: usize,
    /// Each part's slot and identity, unless there are too many.
    parts: Option<Vec<(Slot, u64)>>,
}

#[derive(Default)]
pub struct Writes {
    count: u32,
    /// The latest write to each slot of each container, with the digest of a variable's value.
    latest: BTreeMap<(usize, Slot), (Write, Option<u64>)>,
}

impl Writes {
    pub fn is_empty(&self) -> bool {
        self.count == 0
    }

    pub fn get(&self, container: usize, slot: Slot) -> Write {
        self.latest
            .get(&(container, slot))
            .map(|(write, _)| *write)
            .unwrap_or_default()
    }

    pub fn note(&mut self, container: usize, slot: Slot, place: Place) {
        self.insert((container, slot), place, None);
        self.insert((container, Slot::Any), place, None);
    }

    /// Notes an assignment to a variable, unless it repeats the one before.
    pub fn note_variable(&mut self, container: usize, slot: Slot, digest: u64, place: Place) {
        let known = self.latest.get(&(container, slot));
        if known.is_none_or(|(_, known)| *known != Some(digest)) {
            self.insert((container, slot), place, Some(digest));
        }
    }

    fn insert(&mut self, key: (usize, Slot), place: Place, digest: Option<u64>) {
        if self.latest.len() >= WRITES_MAX {
            self.latest.clear();
        }
        self.count = self.count.saturating_add(1);
        self.latest.insert(
            key,
            (
                Write {
                    order: self.count,
                    place: Some(place),
                },
                digest,
            ),
        );
    }

    pub fn contents(&self, container: &PyObject, vm: &VirtualMachine) -> Contents {
        let length = objects::length(container, vm);
        let parts = (length <= COMPARED_MAX && self.count < DETAILED_MAX).then(|| {
            let shape = objects::shape(container, vm);
            let mut parts = Vec::with_capacity(length);
            objects::all_parts(container, shape, vm, &mut |key, part| {
                // Compare an object's attributes by content, because library code changes them in
                // place and has no probes.
                let mark = if shape == Shape::Object {
                    digest(part, vm)
                } else {
                    identity(part)
                };
                parts.push((Slot::of(key, part, vm), mark));
                true
            });
            parts
        });
        Contents { length, parts }
    }

    /// Records how a container differs from its earlier contents. Returns whether it may have
    /// changed.
    pub fn note_mutation(
        &mut self,
        container: &PyObject,
        before: &Contents,
        resizes: bool,
        place: Place,
        vm: &VirtualMachine,
    ) -> bool {
        let address = address(container);
        let after = self.contents(container, vm);
        match (&before.parts, &after.parts) {
            (Some(old), Some(new)) if old == new => return false,
            (Some(old), Some(new)) => {
                let same = old
                    .iter()
                    .zip(new)
                    .take_while(|(old, new)| old == new)
                    .count();
                for (index, part @ (slot, _)) in new.iter().enumerate().skip(same) {
                    if !old[same..].contains(part) {
                        self.note(address, *slot, place);
                        self.note(address, slot.at(index), place);
                    }
                }
            }
            _ if resizes && before.length == after.length => return false,
            _ if resizes && before.length > after.length => {}
            _ => self.note(address, Slot::Unknown, place),
        }
        self.note(address, Slot::Layout, place);
        true
    }
}

/// A container's address. An instance uses that of its `__dict__`, which for a node is also its
/// state.
pub fn address(container: &PyObject) -> usize {
    let dict = container
        .dict()
        .filter(|_| !container.downcastable::<PyDict>());
    dict.map_or(container.get_id(), |dict| dict.get_id())
}

fn mix(hash: u64, word: u64) -> u64 {
    (hash.rotate_left(5) ^ word).wrapping_mul(0x517c_c1b7_2722_0a95)
}

fn hash(bytes: &[u8]) -> u64 {
    bytes.iter().fold(1, |hash, byte| mix(hash, (*byte).into()))
}

/// A hash that is the same for equal numbers and short strings, and otherwise only for the same
/// object.
fn identity(value: &PyObject) -> u64 {
    if let Some(text) = value
        .downcast_ref::<PyStr>()
        .filter(|text| text.byte_len() <= 256)
    {
        hash(text.as_bytes())
    } else if let Some(int) = value.downcast_ref::<PyInt>() {
        let int = int.as_bigint();
        let kind = mix(value.class().get_id() as u64, int.sign() as u64);
        int.iter_u64_digits().fold(kind, mix)
    } else if let Some(float) = value.downcast_ref::<PyFloat>() {
        float.to_f64().to_bits()
    } else {
        value.get_id() as u64
    }
}

/// A hash that is the same for equal small values, and for a large value until its length changes.
pub fn digest(value: &PyObject, vm: &VirtualMachine) -> u64 {
    fn bounded_digest(value: &PyObject, parts_left: &mut usize, vm: &VirtualMachine) -> u64 {
        let shape = objects::shape(value, vm);
        if shape == Shape::Scalar {
            return identity(value);
        }
        let length = objects::length(value, vm);
        let Some(left) = parts_left.checked_sub(length) else {
            return mix(identity(value), length as u64);
        };
        *parts_left = left;
        let mut digest = value.class().get_id() as u64;
        objects::all_parts(value, shape, vm, &mut |key, part| {
            if let Key::Item(key) = key {
                digest = mix(digest, bounded_digest(key, parts_left, vm));
            }
            digest = mix(digest, bounded_digest(part, parts_left, vm));
            true
        });
        digest
    }
    bounded_digest(value, &mut { DIGESTED_MAX }, vm)
}
