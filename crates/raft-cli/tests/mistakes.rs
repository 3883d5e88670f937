//! Errors and warnings about a scenario's text, and the author's names in the output.

use crate::pictures::Folder;
use std::process::Command;

/// The exit status, standard output and standard error.
pub(crate) fn raft(arguments: &[&str]) -> (i32, String, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_raft"))
        .args(arguments)
        .output()
        .unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (
        output.status.code().unwrap(),
        text(output.stdout),
        text(output.stderr),
    )
}

#[test]
fn each_wrong_line_gets_its_error_and_its_correction() {
    let (status, _, errors) = raft(&["run", "servers A B C\nleeder A\nput x=1\nB crashes\ndance"]);
    let expected = "\
raft: the command line: line 2, column 1: found \"leeder\", expected a step; did you mean \"leader\"?
  help: write `leader A`
raft: the command line: line 4, column 1: found \"B crashes\", expected a step; did you mean \"crash B\"?
raft: the command line: line 5, column 1: found \"dance\", expected a step: for example leader, elect, put, get, replicate, crash, restart, partition, heal or wait
  help: the manual has the whole list, in docs/STEPS.md
";
    assert_eq!((status, &*errors), (2, expected));
}

#[test]
fn only_the_first_ten_errors_are_printed() {
    for command in ["run", "check", "format", "picture"] {
        let (_, _, errors) = raft(&[command, &"@1s dance\n".repeat(12)]);
        assert_eq!(errors.matches("found \"dance\"").count(), 10, "{errors}");
        assert!(
            errors.ends_with("only the first 10 errors are shown\n"),
            "{errors}"
        );
    }
}

#[test]
fn a_doubtful_line_gets_one_warning_and_the_status_stays() {
    for (text, warning) in [
        (
            "servers A B C\nleader A\nput x=1\nget x.",
            "line 4: warning: The full stop is part of the key “x.”.\n  help: write `get x`",
        ),
        (
            "servers US East, EU West, Asia\nleader Asia",
            "line 1: warning: This starts 5 servers",
        ),
        (
            "servers A B C\nleader B\ncrash leader A",
            "line 3: warning: “leader” means B here",
        ),
        (
            "servers A B C\nleader A\ncrash B\nrecover B",
            "help: write `restart B`",
        ),
        (
            "servers A B C D E\nleader A\nisolate A\npartition B C | D E\nput x=1 via A",
            "line 4: warning: A is in no group, so it now reaches both groups",
        ),
    ] {
        for command in ["run", "check", "picture"] {
            let (status, _, warnings) = raft(&[command, text]);
            assert_eq!(
                (status, warnings.matches(warning).count()),
                (0, 1),
                "{command} {text}\n{warnings}"
            );
        }
    }
}

#[test]
fn the_ladder_uses_the_authors_names() {
    let (_, text, _) = raft(&[
        "run",
        "--ladder",
        "servers Oslo 北京 a-very-long-name\nleader Oslo\nput k=S2\nget k\ncrash 北京",
    ]);
    assert!(
        text.contains("ms  Oslo       北京       a-very-l…e C1\n"),
        "{text}"
    );
    assert!(
        text.contains("Oslo becomes leader") && text.contains("C1 get k: S2"),
        "{text}"
    );
    assert!(!text.contains("S1") && !text.contains("S3"), "{text}");
}

#[test]
fn the_alt_text_of_steps_has_their_sentences() {
    let folder = Folder::new("alt-of-steps");
    let block =
        "```raft\nraft 1\nservers A B C\nleader A\nsay \"A leads.\"\ncrash A\nsay \"A is gone.\"\n```\n";
    std::fs::write(folder.file("post.md"), block).unwrap();
    folder.markdown(&["post.md", "-o", "post.md", "--home", ""]);
    let post = std::fs::read_to_string(folder.file("post.md")).unwrap();
    assert!(post.contains("![A run of Raft. A leads. A is gone.]"), "{post}");
}

#[test]
fn check_goes_on_after_an_error_and_reads_markdown() {
    let folder = Folder::new("check-all");
    let post =
        "# A post\n\n```raft\nleeder S1\n```\n\n```raft\nleader S1\nexpect term 1\noff one-vote\n```\n";
    for (name, text) in [
        ("a.raft", "dance"),
        ("b.raft", "leader S1; expect term 2"),
        ("post.md", post),
    ] {
        std::fs::write(folder.0.join(name), text).unwrap();
    }
    let path = folder.0.display().to_string();
    let (status, output, errors) = raft(&["check", &path, &format!("{path}/post.md")]);
    assert_eq!(status, 2);
    assert!(
        output.ends_with("post.md:7: 1 of 1 hold\n1 passed, 1 failed, 2 could not be read\n"),
        "{output}"
    );
    for part in [
        "a.raft: line 1,",
        "post.md:3: line 4,",
        "line 10: warning: “off one-vote” changes nothing",
    ] {
        assert!(errors.contains(part), "{errors}");
    }
}
