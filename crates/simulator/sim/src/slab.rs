//! A slab with stable indices. It stores pending events, so that the event queue only has to move
//! small keys.

/// Elements indexed by slot. The most recently freed slot is reused first, while it is still in the
/// cache.
#[derive(Clone, Debug)]
pub(crate) struct Slab<T> {
    slots: Vec<Option<T>>,
    free: Vec<u32>,
}

impl<T> Slab<T> {
    pub(crate) const fn new() -> Self {
        Self {
            slots: Vec::new(),
            free: Vec::new(),
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.slots.len() - self.free.len()
    }

    /// The slot that the next element will get.
    #[inline]
    pub(crate) fn next_slot(&self) -> u32 {
        self.free.last().copied().unwrap_or(self.slots.len() as u32)
    }

    /// Puts an element into the next slot.
    #[inline]
    pub(crate) fn insert(&mut self, element: T) {
        match self.free.pop() {
            Some(slot) => self.slots[slot as usize] = Some(element),
            None => self.slots.push(Some(element)),
        }
    }

    #[inline]
    pub(crate) fn get(&self, slot: u32) -> Option<&T> {
        self.slots.get(slot as usize)?.as_ref()
    }

    #[inline]
    pub(crate) fn get_mut(&mut self, slot: u32) -> Option<&mut T> {
        self.slots.get_mut(slot as usize)?.as_mut()
    }

    #[inline]
    pub(crate) fn remove(&mut self, slot: u32) -> Option<T> {
        let element = self.slots.get_mut(slot as usize)?.take()?;
        self.free.push(slot);
        Some(element)
    }

    /// Removes the element in a slot if it satisfies `predicate`.
    #[inline]
    pub(crate) fn remove_if(&mut self, slot: u32, predicate: impl FnOnce(&T) -> bool) -> Option<T> {
        let place = self.slots.get_mut(slot as usize)?;
        if !place.as_ref().is_some_and(predicate) {
            return None;
        }
        self.free.push(slot);
        place.take()
    }

    /// All elements with their slots, in the order of slots.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (u32, &T)> {
        (0u32..)
            .zip(&self.slots)
            .filter_map(|(slot, element)| Some((slot, element.as_ref()?)))
    }

    /// Allocated bytes, including unused capacity.
    pub(crate) fn size_bytes(&self) -> usize {
        self.slots.capacity() * size_of::<Option<T>>() + self.free.capacity() * size_of::<u32>()
    }
}
