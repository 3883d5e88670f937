//! The memory of one QuickJS, which can go back to an earlier moment. That is much faster than a new QuickJS, and as exact: nothing of a world
//! remains for the next one. Browsers do the same with the memory of the WebAssembly module.

use rquickjs::allocator::{Allocator, RustAllocator};
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::rc::Rc;
use std::{mem, ptr};

/// The blocks that QuickJS has asked for. They are few: it cuts its small objects out of blocks of 4 kB.
#[derive(Clone, Default)]
pub(super) struct Heap(Rc<RefCell<Blocks>>);

#[derive(Default)]
struct Blocks {
    /// The blocks of the moment that is kept, each with its bytes at that time. They stay even if QuickJS frees them.
    kept: Vec<(*mut u8, Box<[mem::MaybeUninit<u8>]>)>,
    /// The blocks that have come since, and that QuickJS has not freed.
    later: BTreeSet<*mut u8>,
}

impl Heap {
    /// Keeps this moment. A heap keeps only one.
    pub(super) fn keep(&self) {
        let blocks = &mut *self.0.borrow_mut();
        assert!(blocks.kept.is_empty(), "a heap keeps only one moment");
        for block in mem::take(&mut blocks.later) {
            // SAFETY: `RustAllocator` has made the block, and it is not freed.
            let bytes =
                unsafe { std::slice::from_raw_parts(block.cast(), RustAllocator::usable_size(block)) };
            blocks.kept.push((block, bytes.into()));
        }
    }

    /// Goes back to the moment that is kept.
    ///
    /// # Safety
    /// No JavaScript may run, and Rust must hold exactly the values of this QuickJS that it held at that moment.
    pub(super) unsafe fn restore(&self) {
        let blocks = &mut *self.0.borrow_mut();
        // SAFETY: afterwards nothing points to the later blocks. A kept block is never freed or moved, and is as long as its copy.
        unsafe {
            for block in mem::take(&mut blocks.later) {
                RustAllocator.dealloc(block);
            }
            for (block, bytes) in &blocks.kept {
                ptr::copy_nonoverlapping(bytes.as_ptr(), block.cast(), bytes.len());
            }
        }
    }

    fn add(&self, block: *mut u8) -> *mut u8 {
        if !block.is_null() {
            self.0.borrow_mut().later.insert(block);
        }
        block
    }
}

impl Drop for Blocks {
    fn drop(&mut self) {
        for block in self.kept.iter().map(|(block, _)| block).chain(&self.later) {
            // SAFETY: QuickJS owns a `Heap` as long as it lives, so it has ended. Each block is listed once.
            unsafe { RustAllocator.dealloc(*block) };
        }
    }
}

// SAFETY: all blocks come from `RustAllocator`.
unsafe impl Allocator for Heap {
    fn alloc(&mut self, size: usize) -> *mut u8 {
        self.add(RustAllocator.alloc(size))
    }

    fn calloc(&mut self, count: usize, size: usize) -> *mut u8 {
        self.add(RustAllocator.calloc(count, size))
    }

    unsafe fn dealloc(&mut self, block: *mut u8) {
        if self.0.borrow_mut().later.remove(&block) {
            // SAFETY: the block comes from `RustAllocator`, and is no longer listed.
            unsafe { RustAllocator.dealloc(block) };
        }
    }

    unsafe fn realloc(&mut self, old: *mut u8, size: usize) -> *mut u8 {
        let new = self.alloc(size);
        if !new.is_null() && !old.is_null() {
            // SAFETY: both blocks have at least so many bytes. The caller gives up the old one.
            unsafe {
                ptr::copy_nonoverlapping(old, new, size.min(RustAllocator::usable_size(old)));
                self.dealloc(old);
            }
        }
        new
    }

    unsafe fn usable_size(block: *mut u8) -> usize {
        // SAFETY: the block comes from `RustAllocator`.
        unsafe { RustAllocator::usable_size(block) }
    }
}
