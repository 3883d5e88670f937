//! Output files: written whole or not at all, and never over an input.

use crate::pictures::{Folder, stderr, stdout};
use std::fs::{self, read_to_string, write};
use std::os::unix::fs::{PermissionsExt, symlink};
use std::process::{Command, Output};

const SCENARIO: &str = "raft 1;servers 1;@0ms timeout S1;@10ms load C1 put every 10ms;@900ms end";

/// Runs a shell command in which `raft` is the program under test.
fn shell(folder: &Folder, command: &str) -> Output {
    let script = format!("raft() {{ \"$RAFT\" \"$@\"; }}; {command}");
    let mut shell = Command::new("sh");
    shell
        .args(["-c", &script])
        .env("RAFT", env!("CARGO_BIN_EXE_raft"));
    shell.current_dir(&folder.0).output().unwrap()
}

fn folder_with_inputs(name: &str) -> Folder {
    let folder = Folder::new(name);
    for (name, text) in [
        ("a.raft", SCENARIO),
        ("a.txt", SCENARIO),
        ("long.raft", &format!("raft  1\n{}", "# a comment\n".repeat(500))),
        ("post.md", &"A line.\n".repeat(500)),
        ("trace.log", r#"{"s":1,"term":1,"role":"follower"}"#),
        (
            "mine.js",
            &format!(
                "{}function ElectionTimeout(me) {{}}",
                "// a comment\n".repeat(200)
            ),
        ),
        ("old.html", "old"),
    ] {
        write(folder.file(name), text).unwrap();
    }
    symlink("a.txt", folder.file("link")).unwrap();
    folder
}

fn assert_refused(folder: &Folder, command: &str, message: &str) {
    let contents = || {
        let paths = fs::read_dir(&folder.0)
            .unwrap()
            .map(|entry| entry.unwrap().path());
        let mut all: Vec<_> = paths.map(|path| (read_to_string(&path).unwrap(), path)).collect();
        all.sort();
        all
    };
    let before = contents();
    let output = shell(folder, command);
    assert!(
        stderr(&output).contains(message),
        "{command}: {}",
        stderr(&output)
    );
    assert_eq!(output.status.code(), Some(2), "{command}");
    assert!(contents() == before, "{command}");
}

#[test]
fn a_failed_write_changes_no_file_and_leaves_none_behind() {
    let folder = folder_with_inputs("too-large");
    for command in [
        "markdown post.md --home '' -o post.md",
        "format long.raft",
        "picture a.raft --view logs -o old.html",
        "run a.raft --trace old.html",
        "run a.raft --history old.html",
        "judge trace.log --html old.html",
        "own mine.js --save old.html",
        "own --new new.js",
    ] {
        assert_refused(&folder, &format!("ulimit -f 1; raft {command}"), "File too large");
    }
}

#[test]
fn no_command_replaces_its_input() {
    let folder = folder_with_inputs("inputs");
    for command in [
        "picture a.raft -o a.raft",
        "picture a.txt -o ./link",
        "run link --trace a.txt",
        "run a.txt --history a.txt",
        "run --trace *.raft",
        "judge old.html --html old.html",
        "own mine.js --save mine.js",
        "own --program 'node mine.js' --save mine.js",
        #[cfg(target_os = "linux")]
        "picture - -o a.txt < a.txt",
    ] {
        assert_refused(&folder, &format!("raft {command}"), "would replace");
    }
    assert_refused(
        &folder,
        "raft run a.raft --trace x --history ./x",
        "expected two files",
    );
}

#[test]
fn a_replaced_file_keeps_its_permissions_and_the_links_to_it() {
    let folder = folder_with_inputs("links");
    symlink("later", folder.file("dangling")).unwrap();
    shell(
        &folder,
        "chmod 640 a.txt; umask 022; raft run a.raft --history link --trace dangling",
    );
    for (link, file, mode) in [("link", "a.txt", 0o640), ("dangling", "later", 0o644)] {
        assert!(folder.file(link).is_symlink());
        assert!(read_to_string(folder.file(file)).unwrap().starts_with('{'));
        assert_eq!(
            folder.file(file).metadata().unwrap().permissions().mode() & 0o777,
            mode
        );
    }
}

#[test]
fn standard_output_and_pipes_are_written_directly() {
    let folder = folder_with_inputs("streams");
    for (command, start) in [
        ("raft picture a.raft --view logs -o -", "<svg "),
        ("raft markdown post.md --home '' -o -", "A line."),
        ("raft run a.raft --trace -", "{\"seq\":0"),
        (
            "mkfifo pipe; cat pipe & raft run a.raft --trace pipe > report; wait; test -p pipe",
            "{\"seq\":0",
        ),
        (
            "raft run a.raft --trace /dev/fd/3 3>> old.html > report; cat old.html",
            "old{\"seq\":0",
        ),
    ] {
        let output = shell(&folder, command);
        assert!(
            output.status.success() && stdout(&output).starts_with(start),
            "{command}"
        );
    }
    assert!(!folder.file("-").exists());
}

#[test]
fn a_picture_named_like_another_format_gets_a_warning() {
    let folder = folder_with_inputs("png");
    let output = shell(&folder, "raft picture a.raft --view logs -o x.png && cat x.png");
    assert!(stderr(&output).contains("x.png is an SVG file") && stdout(&output).starts_with("<svg "));
}
