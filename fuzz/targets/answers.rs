#![no_main]

#[path = "../src/answers.rs"]
mod answers;

/// Does what Rust does before an ordinary `main`. Otherwise a write to a program that has ended would end the fuzzer.
fn ignore_broken_pipes() {
    // SAFETY: this installs no handler, so no code runs inside a signal.
    unsafe { libc::signal(libc::SIGPIPE, libc::SIG_IGN) };
}

libfuzzer_sys::fuzz_target!(init: ignore_broken_pipes(), |bytes: &[u8]| answers::read(bytes));
