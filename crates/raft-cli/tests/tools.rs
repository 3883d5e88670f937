//! Some tests run programs in Go, Java or Python. Users need not have these languages.

use std::process::Command;

/// Whether a test can use this program. With `ALL_TOOLS=1`, as in CI, a missing program fails the test.
pub(crate) fn is_installed(program: &str) -> bool {
    // macOS has a `javac` that only says that Java is missing.
    let asks = if program == "go" { "version" } else { "--version" };
    let answer = Command::new(program).arg(asks).output();
    let is_there = answer.is_ok_and(|output| output.status.success());
    if !is_there {
        assert!(
            std::env::var_os("ALL_TOOLS").is_none(),
            "{program} is not installed"
        );
        eprintln!("skipped: {program} is not installed");
    }
    is_there
}
