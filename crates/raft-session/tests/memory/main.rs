//! Tests that count allocated bytes. They are a program of their own, because counting would slow down all other tests.

mod allocator;
mod histories;
mod hostile;
