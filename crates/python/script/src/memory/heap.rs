//! The heap in WebAssembly, whose memory the host may snapshot and later restore.
//!
//! WebAssembly memory cannot shrink, so after a restore the standard allocator would leak every
//! page that was added since the snapshot. This is the same allocator, but it reuses those pages.

#![expect(unsafe_code, reason = "an allocator is unsafe to write")]

use std::alloc::{GlobalAlloc, Layout};
use std::arch::wasm32::{memory_grow, memory_size};
use std::cell::{Cell, RefCell};
use std::ops::Range;
use std::ptr;

use dlmalloc::{Allocator, Dlmalloc};

const PAGE_BYTES: usize = 1 << 16;

thread_local! {
    static HEAP: RefCell<Dlmalloc<Pages>> = const { RefCell::new(Dlmalloc::new_with_allocator(Pages)) };
    /// How many pages are in use, and how many the memory had when that was noted.
    static PAGES: Cell<(usize, usize)> = const { Cell::new((0, 0)) };
}

unsafe extern "C" {
    /// The linker's symbol for the first static's address. Only the stack lies below it.
    static __global_base: u8;
}

fn pages_in_use() -> usize {
    let (used, recorded_total) = PAGES.get();
    let total = memory_size::<0>();
    // The standard library may have added a page for itself.
    if recorded_total == total { used } else { total }
}

/// The addresses that hold all of the WebAssembly module's state while none of its functions runs.
pub fn extent() -> Range<usize> {
    (&raw const __global_base).addr()..pages_in_use() * PAGE_BYTES
}

/// Frees the pages from an address on.
///
/// # Safety
/// The host has just put back a copy of the memory, whose [`extent`] ended there.
pub unsafe fn reclaim(end: usize) {
    PAGES.set((end.div_ceil(PAGE_BYTES), memory_size::<0>()));
}

struct Pages;

// SAFETY: it hands out only pages that exist and that nothing else uses.
unsafe impl Allocator for Pages {
    fn alloc(&self, bytes: usize) -> (*mut u8, usize, u32) {
        let first = pages_in_use();
        let count = bytes.div_ceil(PAGE_BYTES);
        let missing = (first + count).saturating_sub(memory_size::<0>());
        if missing > 0 && memory_grow::<0>(missing) == usize::MAX {
            return (ptr::null_mut(), 0, 0);
        }
        PAGES.set((first + count, memory_size::<0>()));
        let start = ptr::with_exposed_provenance_mut(first * PAGE_BYTES);
        (start, count * PAGE_BYTES, 0)
    }

    fn remap(&self, _: *mut u8, _: usize, _: usize, _: bool) -> *mut u8 {
        ptr::null_mut()
    }

    fn free_part(&self, _: *mut u8, _: usize, _: usize) -> bool {
        false
    }

    fn free(&self, _: *mut u8, _: usize) -> bool {
        false
    }

    fn can_release_part(&self, _: u32) -> bool {
        false
    }

    fn allocates_zeros(&self) -> bool {
        false
    }

    fn page_size(&self) -> usize {
        PAGE_BYTES
    }
}

pub(super) struct Heap;

// SAFETY: every call goes to dlmalloc unchanged, and there is only one thread.
unsafe impl GlobalAlloc for Heap {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        HEAP.with_borrow_mut(|heap| unsafe { heap.malloc(layout.size(), layout.align()) })
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        HEAP.with_borrow_mut(|heap| unsafe { heap.free(pointer, layout.size(), layout.align()) });
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        HEAP.with_borrow_mut(|heap| unsafe {
            heap.realloc(pointer, layout.size(), layout.align(), size)
        })
    }
}
