//! `raft format`, and files in the encodings in which editors save them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

const TYPED: &str = "Raft 1 # “x”\n\ntitle Größe\n@ 1s crash s1,S2\n";
const CANONICAL: &str = "raft 1 # “x”\n\ntitle Größe\n@1000ms crash S1 S2\n";

#[test]
fn a_run_is_printed_as_steps_and_its_file_stays() {
    let (folder, timed) = (
        Folder::new("steps"),
        "servers A B C\n@0 timeout A\n@1s crash B\n@2s end\n",
    );
    folder.write("a.raft", timed.as_bytes());
    let output = raft(&[
        "format",
        "--steps",
        folder.file("a.raft").to_str().expect("a plain path"),
    ]);
    let steps = "raft 1\nservers A B C\nleader A\ncrash B\n";
    assert_eq!(answer(&output), (Some(0), steps.into(), String::new()));
    assert_eq!(folder.read("a.raft"), timed.as_bytes());

    let (status, text, error) = answer(&raft(&["format", "--steps", "raft 1;@1s load C1 put every 50ms"]));
    assert_eq!((status, &*text), (Some(1), ""));
    assert!(
        error.contains("This run keeps its times, because a load"),
        "{error}"
    );
}

#[test]
fn what_the_steps_do_not_keep_is_reported() {
    let (status, text, error) = answer(&raft(&["format", "--steps", "dropped-append"]));
    assert_eq!(status, Some(0));
    assert!(text.contains("\n# say ") && !text.contains("\nsay "), "{text}");
    assert!(error.contains("captions or notes are now comments"), "{error}");
}

#[test]
fn files_are_changed_in_place() {
    let folder = Folder::new("place");
    let wide: Vec<u8> = ["\u{feff}", TYPED]
        .concat()
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    folder.write("a.raft", TYPED.as_bytes());
    folder.write("b.raft", TYPED.replace('\n', "\r\n").as_bytes());
    folder.write("c.raft", CANONICAL.as_bytes());
    folder.write("d.raft", &wide);
    let changed = ["a.raft", "b.raft", "d.raft"].map(|name| format!("{}\n", folder.file(name).display()));
    let path = folder.0.to_str().expect("a plain path");

    let check = raft(&["format", "--check", path]);
    assert_eq!(answer(&check), (Some(1), changed.concat(), String::new()));
    assert_eq!(folder.read("a.raft"), TYPED.as_bytes());

    let format = raft(&["format", path]);
    assert_eq!(answer(&format), (Some(0), changed.concat(), String::new()));
    assert_eq!(folder.read("a.raft"), CANONICAL.as_bytes());
    assert_eq!(folder.read("b.raft"), CANONICAL.replace('\n', "\r\n").as_bytes());
    assert_eq!(folder.read("d.raft"), CANONICAL.as_bytes());
    assert_eq!(fs::read_dir(&folder.0).expect("a folder").count(), 4);

    let again = raft(&["format", "--check", path]);
    assert_eq!(answer(&again), (Some(0), String::new(), String::new()));
}

#[test]
fn a_file_that_cannot_be_formatted_stays_as_it_is() {
    let folder = Folder::new("stays");
    let texts = [
        (
            "a.raft",
            &b"raft 1\n@1s crahs S1\n"[..],
            "line 2, column 5: found \"crahs\"",
        ),
        (
            "b.raft",
            b"raft 1 # Gr\xf6\xdfe\n@ 1s end\n",
            "line 1 has another encoding: save it as UTF-8",
        ),
        ("c.raft", b"\x89PNG\0\n", "this is not a text file"),
        (
            "d.raft",
            b"https://example.org/#raft+1/1s+end/at=5ms",
            "this file contains a link",
        ),
        (
            "f.raft",
            b"raft 1 # \xe5\xb4\xbb\xfa\n@ 1s end\n",
            "line 1 has another encoding",
        ),
    ];
    for (name, text, _) in texts {
        folder.write(name, text);
    }
    folder.write("e.raft", TYPED.as_bytes());
    let output = raft(&["format", folder.0.to_str().expect("a plain path")]);
    let (status, changed, errors) = answer(&output);
    assert_eq!(status, Some(2));
    assert_eq!(changed, format!("{}\n", folder.file("e.raft").display()));
    let mut errors: Vec<&str> = errors.lines().collect();
    assert_eq!(errors.remove(1), "  help: write `@1s crash S1`");
    assert_eq!(errors.len(), texts.len());
    for ((name, text, expected), error) in texts.iter().zip(errors) {
        let start = format!("raft: {}: {expected}", folder.file(name).display());
        assert!(error.starts_with(&start), "{error}");
        assert_eq!(folder.read(name), *text);
    }
}

#[test]
fn every_encoding_gives_the_same_run() {
    let folder = Folder::new("encodings");
    let run = |bytes: &[u8]| {
        folder.write("x.raft", bytes);
        answer(&raft(&[
            "run",
            folder.file("x.raft").to_str().expect("a plain path"),
        ]))
    };
    let expected = run(CANONICAL.as_bytes());
    assert_eq!(expected.0, Some(0));
    assert_eq!(run(CANONICAL.replace('\n', "\r").as_bytes()), expected);
    let wide: Vec<u8> = format!("\u{feff}{CANONICAL}")
        .encode_utf16()
        .flat_map(u16::to_be_bytes)
        .collect();
    assert_eq!(run(&wide), expected);
}

/// A folder for one test.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Folder {
        let path = std::env::temp_dir().join(format!("raft-format-{name}-{}", std::process::id()));
        fs::create_dir(&path).expect("a new folder");
        Folder(path)
    }

    fn file(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    fn write(&self, name: &str, bytes: &[u8]) {
        fs::write(self.file(name), bytes).expect("it is written");
    }

    fn read(&self, name: &str) -> Vec<u8> {
        fs::read(self.file(name)).expect("it is there")
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

fn raft(arguments: &[&str]) -> Output {
    let program = Path::new(env!("CARGO_BIN_EXE_raft"));
    Command::new(program).args(arguments).output().expect("raft runs")
}

/// The exit status and what was printed.
fn answer(output: &Output) -> (Option<i32>, String, String) {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.code(), text(&output.stdout), text(&output.stderr))
}
