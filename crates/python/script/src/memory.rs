//! Counts the memory that this thread has allocated.
//!
//! Only the allocator knows how much memory a program's values take, so a binary that runs learner
//! code must install [`Counting`]. Without it, only the sizes of single values are limited.

#[cfg(target_arch = "wasm32")]
pub mod heap;

use std::alloc::{GlobalAlloc, Layout};
use std::cell::Cell;

#[cfg(target_arch = "wasm32")]
use heap::Heap as Underlying;
// mimalloc is used because Python allocates for nearly every value, and spends a fifth of its time
// in the allocator with glibc's.
#[cfg(not(target_arch = "wasm32"))]
use mimalloc::MiMalloc as Underlying;

thread_local! {
    static ALLOCATED_BYTES: Cell<isize> = const { Cell::new(0) };
    static PEAK: Cell<isize> = const { Cell::new(0) };
    static ALLOCATIONS: Cell<u64> = const { Cell::new(0) };
    static CEILING: Cell<isize> = const { Cell::new(isize::MAX) };
}

/// An allocator with a count of what each thread has taken from it.
///
/// ```
/// use faultline_script::memory::Counting;
///
/// #[global_allocator]
/// static ALLOCATOR: Counting = Counting;
/// # fn main() {}
/// ```
pub struct Counting;

/// The bytes that this thread has allocated and not freed. Stays 0 where [`Counting`] is not
/// installed, and may be negative in a thread that frees other threads' memory.
pub fn taken() -> isize {
    ALLOCATED_BYTES.get()
}

/// The highest value of [`taken`] since [`reset_peak`].
pub fn peak() -> isize {
    PEAK.get()
}

/// Resets the peak to the current count.
pub fn reset_peak() {
    PEAK.set(ALLOCATED_BYTES.get());
}

/// The number of this thread's allocations, including reallocations that grow.
pub fn allocations() -> u64 {
    ALLOCATIONS.get()
}

/// Sets the count beyond which an allocation goes to the [backstop](crate::backstop).
pub(crate) fn set_ceiling(bytes: isize) {
    CEILING.set(bytes);
}

/// Leaves the memory that `work` allocates or frees out of the count, and returns that amount.
pub(crate) fn uncounted(work: impl FnOnce()) -> isize {
    let taken = ALLOCATED_BYTES.get();
    let ceiling = CEILING.replace(isize::MAX);
    work();
    CEILING.set(ceiling);
    ALLOCATED_BYTES.replace(taken) - taken
}

/// Adds `bytes` to this thread's count. The tracer subtracts its own memory so that the program is
/// not charged for it, and adds it back before freeing it, since freeing subtracts it again.
pub(crate) fn adjust(bytes: isize) {
    ALLOCATED_BYTES.set(ALLOCATED_BYTES.get() + bytes);
}

fn check_ceiling(bytes: usize) {
    if ALLOCATED_BYTES.get().saturating_add_unsigned(bytes) > CEILING.get() {
        CEILING.set(isize::MAX);
        crate::backstop::memory_exhausted();
    }
}

fn count(bytes: isize) {
    if bytes > 0 {
        let _ = ALLOCATIONS.try_with(|all| all.set(all.get() + 1));
    }
    // A thread's last frees come after its counters are gone.
    let _ = ALLOCATED_BYTES.try_with(|taken| {
        let now = taken.get() + bytes;
        taken.set(now);
        let _ = PEAK.try_with(|peak| peak.set(peak.get().max(now)));
    });
}

// SAFETY: every call goes to the underlying allocator unchanged. Counting never allocates, because
// the thread-local counters have `const` initialisers and no destructors. The backstop's handler
// never returns or unwinds.
#[expect(unsafe_code, reason = "an allocator is unsafe to write")]
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        check_ceiling(layout.size());
        let pointer = unsafe { Underlying.alloc(layout) };
        if !pointer.is_null() {
            count(layout.size() as isize);
        }
        pointer
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        check_ceiling(layout.size());
        let pointer = unsafe { Underlying.alloc_zeroed(layout) };
        if !pointer.is_null() {
            count(layout.size() as isize);
        }
        pointer
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        unsafe { Underlying.dealloc(pointer, layout) };
        count(-(layout.size() as isize));
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        check_ceiling(size.saturating_sub(layout.size()));
        let moved = unsafe { Underlying.realloc(pointer, layout, size) };
        if !moved.is_null() {
            count(size as isize - layout.size() as isize);
        }
        moved
    }
}
