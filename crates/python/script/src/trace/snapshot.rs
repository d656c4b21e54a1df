//! Copies Python values, sharing whatever has not changed with the previous copy.

use std::collections::VecDeque;
use std::rc::Rc;

use rustpython_vm::builtins::{PyInt, PyStr};
use rustpython_vm::{AsObject as _, PyObject, VirtualMachine};

use super::objects::{self, Key};
use super::writes::{self, Slot, Write, Writes};
use super::{Change, Shape, Text, Value, repr};

/// Parts that are kept of one container, and of all the values of a snapshot.
const ITEMS_MAX: usize = 10_000;
const PARTS_MAX: usize = 100_000;
/// Once a huge variable has used up `PARTS_MAX`, each later variable still gets
/// `PARTS_PER_VARIABLE` parts, until this reserve is gone too.
const RESERVE_PARTS: usize = 20_000;
const PARTS_PER_VARIABLE: usize = 1_000;
const DEPTH_MAX: usize = 24;
const TEXT_BYTES: usize = 2_000;
/// A text of this length takes about as much memory as a part.
const BYTES_PER_PART: usize = 100;
/// The most failed comparisons while searching for the parts of a container that have moved.
const MISSES_MAX: usize = 30_000;

pub type Item = (Text, Rc<Value>);

pub struct Snapshot<'a> {
    vm: &'a VirtualMachine,
    writes: &'a Writes,
    call: usize,
    /// How many parts have been copied or shared, and how many may be.
    pub parts: usize,
    limit: usize,
    /// The addresses of the containers around the current value.
    path: Vec<usize>,
    buffer: String,
}

impl<'a> Snapshot<'a> {
    pub fn new(call: usize, writes: &'a Writes, vm: &'a VirtualMachine) -> Self {
        Self {
            vm,
            writes,
            call,
            parts: 0,
            limit: PARTS_MAX,
            path: Vec::new(),
            buffer: String::new(),
        }
    }

    /// Copies a value, sharing the unchanged parts of `old`, its previous copy. `write` is the
    /// assignment that stored the value where it is. Also returns the last write that changed the
    /// value, if it has changed.
    pub fn copy(
        &mut self,
        value: &PyObject,
        old: Option<&Rc<Value>>,
        write: Write,
    ) -> (Rc<Value>, Option<Write>) {
        if let Some(old) = old.filter(|old| self.can_share(value, old)) {
            return (old.clone(), None);
        }
        let mut shape = objects::shape(value, self.vm);
        if self.path.contains(&value.get_id()) {
            shape = Shape::Cycle;
        }
        let text: Text = self.text(value, shape).into();
        self.parts += 1 + text.len() / BYTES_PER_PART;
        let changed = Change {
            call: self.call,
            place: write.place,
        };
        let mut new = Value {
            shape,
            text,
            items: Vec::new(),
            omitted: 0,
            changed,
        };
        if matches!(shape, Shape::Scalar | Shape::Cycle) {
            return (Rc::new(new), Some(write));
        }
        // Compare with the old copy only if it has the same type. Tuples on a node's disk come back
        // as lists after a restart, so allow that change of type if no line made it.
        let old = old.filter(|old| {
            old.text == new.text && old.shape == shape
                || (old.shape, shape, write.place) == (Shape::Tuple, Shape::List, None)
        });
        self.path.push(value.get_id());
        let change = self.fill(&mut new, value, old.map(|old| &**old), write);
        self.path.pop();
        match (change, old) {
            (None, Some(old)) => new.changed = old.changed,
            _ => new.changed.place = change.and_then(|write| write.place),
        }
        (Rc::new(new), change)
    }

    fn fill(
        &mut self,
        new: &mut Value,
        value: &PyObject,
        old: Option<&Value>,
        write: Write,
    ) -> Option<Write> {
        let vm = self.vm;
        let writes = self.writes;
        let address = writes::address(value);
        let last_write = |slot| writes.get(address, slot);
        let shape = new.shape;
        let length = objects::length(value, vm);
        let old_items = old.map_or(&[][..], |old| &old.items);
        let is_resized = old.is_none_or(|old| old.items.len() + old.omitted != length);
        let is_ordered = matches!(shape, Shape::List | Shape::Tuple);
        let may_have_moved = !is_ordered || is_resized || last_write(Slot::Layout).place.is_some();
        let mut unused: VecDeque<_> = (0..old_items.len()).collect();
        let mut change = None;
        let mut has_moved = false;
        let mut misses = 0;
        new.items.reserve_exact(length.min(ITEMS_MAX));
        objects::all_parts(value, shape, vm, &mut |key, part| {
            let index = new.items.len();
            if !self.can_add_part(index) {
                return false;
            }
            let is_keyed = !matches!(key, Key::None);
            let mut found = None;
            if may_have_moved {
                let reach = 1 + MISSES_MAX.saturating_sub(misses);
                let position = unused.iter().take(reach).position(|candidate| {
                    let (name, old) = &old_items[*candidate];
                    if is_keyed {
                        self.is_key(key, name)
                    } else {
                        self.can_share(part, old)
                    }
                });
                misses += position.unwrap_or(unused.len());
                found = position.and_then(|position| {
                    unused.rotate_left(position);
                    unused.pop_front()
                });
            }
            if let Some(found) = found.filter(|_| !is_keyed) {
                has_moved |= is_ordered && found != index;
                new.items.push(old_items[found].clone());
                return true;
            }
            let slot = Slot::of(key, part, vm);
            let mut part_write = last_write(slot.at(index));
            if part_write.place.is_none() {
                part_write = last_write(slot);
            }
            if is_ordered && !may_have_moved {
                found = Some(index);
            } else if is_ordered && part_write.place.is_none() {
                // No line inserted this item, so it is probably the next old item, changed in
                // place.
                found = unused.front().copied();
            }
            let previous = found.and_then(|found| old_items.get(found));
            part_write = part_write.max(last_write(Slot::Index(index)));
            if part_write.place.is_none()
                && previous.is_none_or(|(_, old)| old.shape == Shape::Scalar)
            {
                part_write = last_write(Slot::Unknown);
            }
            let (mut copy, mut inner) =
                self.copy(part, previous.map(|(_, old)| old), write.max(part_write));
            if inner == Some(Write::default())
                && let Some(copy) = Rc::get_mut(&mut copy)
            {
                // An operator such as `|=` does not say which parts it wrote.
                inner = Some(last_write(Slot::Layout));
                copy.changed.place = last_write(Slot::Layout).place;
            }
            change = change.max(inner);
            let name = previous.map_or_else(|| self.key(key).into(), |(name, _)| name.clone());
            new.items.push((name, copy));
            true
        });
        new.items.shrink_to_fit();
        new.omitted = length.saturating_sub(new.items.len());
        if is_resized || has_moved || may_have_moved && !unused.is_empty() {
            change = change.max(Some(write.max(last_write(Slot::Any))));
        }
        change
    }

    /// Whether the current container may have a part with this index.
    fn can_add_part(&mut self, index: usize) -> bool {
        if self.path.len() == 1 {
            self.limit =
                (self.parts + PARTS_PER_VARIABLE).clamp(PARTS_MAX, PARTS_MAX + RESERVE_PARTS);
        }
        index < ITEMS_MAX && self.parts < self.limit && self.path.len() <= DEPTH_MAX
    }

    fn text(&mut self, value: &PyObject, shape: Shape) -> &str {
        self.buffer.clear();
        if shape == Shape::Scalar {
            repr::scalar(&mut self.buffer, value, TEXT_BYTES, self.vm);
            // Without its length, a long string would look unchanged as it grows.
            if let Some(text) = value.downcast_ref::<PyStr>()
                && self.buffer.ends_with('…')
            {
                self.buffer += &format!(" ({} characters)", text.char_len());
            }
        } else {
            repr::type_name(&mut self.buffer, value);
        }
        &self.buffer
    }

    fn key<'b>(&'b mut self, key: Key<'b>) -> &'b str {
        match key {
            Key::None => "",
            Key::Attribute(name) => name,
            Key::Item(key) => {
                self.buffer.clear();
                repr::write(&mut self.buffer, key, 2 * repr::SHORT, self.vm);
                &self.buffer
            }
        }
    }

    fn is_key(&mut self, key: Key<'_>, name: &str) -> bool {
        matches!(key, Key::Item(key) if self.matches_plain_text(key, name)) || self.key(key) == name
    }

    /// Recognises most unchanged strings and integers without writing them.
    fn matches_plain_text(&self, value: &PyObject, text: &str) -> bool {
        if let [b'"', inner @ .., b'"'] = text.as_bytes() {
            let string = value.downcast_ref::<PyStr>();
            return string.is_some_and(|string| string.as_bytes() == inner)
                && repr::is_plain(inner);
        }
        let int = value.downcast_ref_if_exact::<PyInt>(self.vm);
        let small = int.and_then(|int| i64::try_from(int.as_bigint()).ok());
        small.is_some_and(|small| text.parse() == Ok(small))
    }

    /// Whether an old copy is still right, in which case its parts are counted.
    fn can_share(&mut self, value: &PyObject, old: &Value) -> bool {
        let parts = self.parts;
        let is_equal = self.is_equal(value, old);
        if !is_equal {
            self.parts = parts;
        }
        is_equal
    }

    fn is_equal(&mut self, value: &PyObject, old: &Value) -> bool {
        self.parts += 1 + old.text.len() / BYTES_PER_PART;
        match old.shape {
            Shape::Scalar if self.matches_plain_text(value, &old.text) => return true,
            Shape::Cycle => return self.path.contains(&value.get_id()),
            _ => {}
        }
        let shape = objects::shape(value, self.vm);
        let is_usual = matches!(&*old.text, "list" | "dict") && objects::is_native(value.class());
        if shape != old.shape || !is_usual && self.text(value, shape) != &*old.text {
            return false;
        }
        if shape == Shape::Scalar {
            return true;
        }
        if objects::length(value, self.vm) != old.items.len() + old.omitted {
            return false;
        }
        self.path.push(value.get_id());
        let mut equal = 0;
        objects::all_parts(value, shape, self.vm, &mut |key, part| {
            let is_equal = (old.items.get(equal))
                .is_some_and(|(name, old)| self.is_key(key, name) && self.is_equal(part, old));
            equal += usize::from(is_equal);
            is_equal
        });
        self.path.pop();
        equal == old.items.len()
    }
}
