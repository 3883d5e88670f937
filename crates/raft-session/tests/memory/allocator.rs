//! The system's allocator with counters. Each thread has its own, so tests that run at the same time do not disturb each other.

use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

struct Counting;

thread_local! {
    static ALLOCATED: Cell<i64> = const { Cell::new(0) };
    static IN_USE: Cell<i64> = const { Cell::new(0) };
    static PEAK: Cell<i64> = const { Cell::new(0) };
}

// SAFETY: every call goes to the system's allocator unchanged. The counters do not affect the returned memory.
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATED.set(ALLOCATED.get() + layout.size() as i64);
        IN_USE.set(IN_USE.get() + layout.size() as i64);
        PEAK.set(PEAK.get().max(IN_USE.get()));
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, at: *mut u8, layout: Layout) {
        IN_USE.set(IN_USE.get() - layout.size() as i64);
        unsafe { System.dealloc(at, layout) };
    }
}

#[global_allocator]
static ALLOCATOR: Counting = Counting;

/// All bytes that this thread has allocated.
pub(crate) fn allocated() -> i64 {
    ALLOCATED.get()
}

/// The bytes that this thread has allocated and not freed. Negative if it has freed bytes of other threads.
pub(crate) fn in_use() -> i64 {
    IN_USE.get()
}

/// The highest value of [`in_use`] since the last call.
pub(crate) fn take_peak() -> i64 {
    PEAK.replace(IN_USE.get())
}
