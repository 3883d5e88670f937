//! `raft picture` and `raft markdown` from the author's side. `www/test/browser/command-line-pictures.spec.ts` compares the pictures with
//! those of the page.

use std::fs::{read_to_string, write};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

#[test]
fn every_view_is_a_picture_with_plain_colours() {
    for (view, scenario, text) in [
        ("cluster", "leader-crash", ">leader<"),
        ("space-time", "leader-crash", ">leader, term 2<"),
        ("logs", "leader-crash", ">no-op<"),
        ("terms", "leader-crash", "term 2<"),
        ("reads", "four-ways-to-read", ">ReadIndex<"),
    ] {
        let output = raft(Path::new("."), &["picture", scenario, "--view", view]);
        let svg = stdout(&output);
        assert_eq!(output.status.code(), Some(0), "{view}: {}", stderr(&output));
        assert!(svg.starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" ") && svg.ends_with("</svg>\n"));
        assert!(svg.contains(text), "{view}: {svg}");
        assert!(svg.contains("@media (prefers-color-scheme:dark)"), "{view}");
        for unknown in ["var(", "light-dark(", "color-mix(", "NaN", "undefined"] {
            assert!(!svg.contains(unknown), "{view} contains {unknown}");
        }
    }
}

#[test]
fn a_timed_text_shows_its_last_note_without_any_flag() {
    let run = "servers 3;@0ms timeout S2;@5ms say \"asks\";@90ms note S2 \"has won\"";
    assert!(stdout(&raft(Path::new("."), &["picture", run])).contains(">has won<"));
}

#[test]
fn flags_choose_the_moment_the_range_and_the_look() {
    let run = "raft 1;title T;servers 3;@0ms timeout S2;@5ms say \"asks\";@100ms end";
    let draw = |flags: &str| {
        let mut arguments = vec!["picture", run];
        arguments.extend(flags.split_whitespace());
        let output = raft(Path::new("."), &arguments);
        assert_eq!(output.status.code(), Some(0), "{flags}: {}", stderr(&output));
        stdout(&output)
    };
    assert!(draw("--view cluster").contains("-desc\">5.0 ms. S1: follower"));
    assert!(draw("--view cluster --at 90ms").contains("-desc\">90.0 ms. S1: follower, term 1; S2: leader"));
    assert!(draw("--from 10ms --to 40ms").contains("-desc\">10.0 ms to 40.0 ms."));
    assert_eq!(
        draw("--clip 5ms..40ms --from 10ms"),
        draw("--clip 10ms..90ms --to 40ms")
    );
    assert!(draw("--clip 10ms..40ms").contains("-desc\">10.0 ms to 40.0 ms."));
    assert!(draw("--view stage").contains(">asks<") && !draw("--narration none").contains(">asks<"));
    for view in ["stage", "cluster", "space-time"] {
        let svg = draw(&format!("--view {view} --names A,<B>,北京"));
        assert!(
            svg.contains("&lt;B") && svg.contains(">北京<") && !svg.contains(">S2<"),
            "{view}"
        );
    }
    assert!(draw("--width 700").starts_with("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"700\" "));
    assert!(!draw("").contains("50.0 ms</text>") && draw("--at 50ms").contains("50.0 ms</text>"));
    let (light, dark) = (draw("--theme light"), draw("--theme dark"));
    assert!(light.contains("{fill:#ffffff}") && !light.contains("@media"));
    assert!(dark.contains("{fill:#1e2024}") && !dark.contains("@media"));
}

#[test]
fn a_figure_can_be_a_sequence_a_comparison_of_reads_or_a_chart() {
    let run = "raft 1;servers 3;@0ms timeout S1;@100ms C1 put x=7;@300ms partition S1 S2 C1 | S3;@400ms end";
    let experiment = "raft 1;vary heartbeat 30ms, 70ms;runs 3;measure leaderless;@1s crash leader;@2s end";
    for (scenario, flags, text) in [
        (run, "--show sequence --follow C1", "append x=7"),
        (run, "--show compare --modes lease,read-index", "ReadIndex"),
        (experiment, "--chart", "70"),
    ] {
        let mut arguments = vec!["picture", scenario];
        arguments.extend(flags.split(' '));
        let output = raft(Path::new("."), &arguments);
        assert!(
            stdout(&output).contains(&format!(">{text}")),
            "{flags}: {}",
            stderr(&output)
        );
    }
}

#[test]
fn mistakes_are_named() {
    for (arguments, message) in [
        (
            vec!["picture", "once", "--view", "tree"],
            "invalid value 'tree' for '--view <VIEW>'",
        ),
        (
            vec!["picture", "once", "--from", "3s", "--to", "1s"],
            "--from must be before --to",
        ),
        (
            vec!["picture", "once", "first-value"],
            "expected one scenario, found 2",
        ),
        (
            vec!["picture", "once", "--clip", "2s..1s"],
            "expected a start time and a later end time",
        ),
        (vec!["picture", "once", "--hide", "moon"], "parts such as timers"),
        (
            vec!["picture", "once", "--names", "seventeen-letters"],
            "at most 16 characters",
        ),
        (vec!["picture", "once", "-o", "missing/x.svg"], "missing/x.svg: "),
        (
            vec!["markdown", "-", "--home", ""],
            "name the output file with -o",
        ),
        (vec!["markdown", "x.md", "--home", "a b"], "expected a URL"),
    ] {
        let output = raft(Path::new("."), &arguments);
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(stderr(&output).contains(message), "{}", stderr(&output));
    }
}

#[test]
fn a_figure_in_markdown_keeps_its_fields_in_the_picture_the_link_and_the_comment() {
    let folder = Folder::new("figure");
    let post = "```raft --view stage --names \"A -->, 北京\"\nraft 1;servers 2;@1s end\n```\n";
    write(folder.file("post.md"), post).unwrap();
    let arguments = ["post.md", "--home", "https://raft.example/"];
    let text = folder.markdown(&arguments);
    assert!(text.starts_with("<!-- raft --view stage --names \"A --&gt;, 北京\"\n"));
    assert!(text.contains(".x5317x.x4eacx/view=stage)"), "{text}");
    assert!(
        read_to_string(folder.file("post.1.svg"))
            .unwrap()
            .contains(">北京<")
    );
    write(folder.file("post.md"), &text).unwrap();
    assert_eq!(folder.markdown(&arguments), text);
}

const POST: &str = "\
# A post

Text
```raft
raft 1
title Votes *count*
servers 3
@0ms timeout S2
@5ms say \"S2 asks --> the others & waits.\"
@100ms end
```
more text

> - quoted
>
>   ~~~~ raft --view cluster --at 12ms
>   raft 1; servers 3
>
>   @0ms timeout S2
>   @100ms end
>   ~~~~

```rust
raft();
```
";

#[test]
fn scenarios_in_a_post_become_pictures_with_links() {
    let folder = Folder::new("post");
    write(folder.file("post.md"), POST).expect("a writable folder");
    let text = folder.markdown(&["post.md", "--home", "https://example.org/raft/"]);
    assert!(text.contains("[![Votes \\*count\\*. S2 asks --> the others \\& waits.](post.1.svg)](https://example.org/raft/#raft+1/by="), "{text}");
    assert!(
        text.contains("\n>   [![A run of Raft](post.2.svg)](https://example.org/raft/#raft+1/"),
        "{text}"
    );
    assert!(
        text.contains(&format!("/rest={}/servers+3/", "/at=12ms".len())),
        "{text}"
    );
    assert!(
        text.contains("/at=12ms)\n>\n>   <!-- /raft -->\n\n```rust\nraft();\n```\n"),
        "{text}"
    );
    assert!(
        read_to_string(folder.file("post.1.svg"))
            .expect("written")
            .contains(">Space-time diagram: Votes *count*<")
    );
    assert!(
        read_to_string(folder.file("post.2.svg"))
            .expect("written")
            .contains(">Cluster<")
    );
    // The link opens the same run.
    let link = text
        .split(['(', ')'])
        .find(|part| part.starts_with("https:"))
        .expect("a link");
    let run = stdout(&raft(Path::new("."), &["run", link]));
    assert!(
        run.starts_with("Votes *count*\n") && !run.contains("differ"),
        "{run}"
    );
}

#[test]
fn a_post_can_be_edited_and_drawn_again() {
    for line_end in ["\n", "\r\n"] {
        let folder = Folder::new(if line_end == "\n" { "again" } else { "windows" });
        write(folder.file("post.md"), POST.replace('\n', line_end)).expect("a writable folder");
        let draw = || {
            folder.markdown(&["post.md", "--home", "", "-o", "post.md"]);
            read_to_string(folder.file("post.md")).expect("written")
        };
        let once = draw();
        assert!(once.contains("![Votes \\*count\\*."), "{once}");
        assert_eq!(
            once.matches('\n').count(),
            once.matches(line_end).count(),
            "{once}"
        );
        assert_eq!(draw(), once);
        write(
            folder.file("post.md"),
            once.replace("title Votes *count*", "title Edited"),
        )
        .expect("writable");
        let edited = draw();
        assert!(
            edited.contains("![Edited. S2 asks --> the others \\& waits.](post.1.svg)"),
            "{edited}"
        );
        assert_eq!(edited.matches("<!-- /raft -->").count(), 2, "{edited}");
    }
}

#[test]
fn a_post_that_is_not_in_utf_8_stays_untouched() {
    let folder = Folder::new("encoding");
    let utf_16: Vec<u8> = "\u{feff}Größe\n"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    write(folder.file("post.md"), "Größe\n").expect("a writable folder");
    assert_eq!(folder.markdown(&["post.md", "--home", ""]), "Größe\n");
    for (bytes, message) in [
        (
            b"Gr\xf6\xdfe\n".as_slice(),
            "line 1 has another encoding: save it as UTF-8",
        ),
        (&utf_16, "this is not a text file in UTF-8"),
    ] {
        write(folder.file("post.md"), bytes).expect("a writable folder");
        let output = raft(&folder.0, &["markdown", "post.md", "--home", ""]);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(message), "{}", stderr(&output));
        assert_eq!(std::fs::read(folder.file("post.md")).expect("the post"), bytes);
    }
}

#[test]
fn the_rest_of_a_post_stays_as_it_is() {
    let folder = Folder::new("rest");
    for text in [
        "<!-- raft\nis what this post is about -->\n\nText\n\nMore text\n\n<!-- /raft -->\n",
        "<!-- raft\nnotes\n-->\n\n# Heading\n\n<!-- /raft -->",
        "    ```raft\n    an example\n\n````markdown\n```raft\n```\n````\n",
        "```rafting\n```\r\n\t\n",
        "",
    ] {
        write(folder.file("post.md"), text).expect("a writable folder");
        assert_eq!(folder.markdown(&["post.md", "--home", ""]), text);
    }
}

#[test]
fn a_mistake_is_named_by_its_place_in_the_post_and_nothing_is_written() {
    let folder = Folder::new("mistake");
    for (from, to, message) in [
        (
            "@100ms end\n>   ~~~~",
            "@100ms ende\n>   ~~~~",
            "post.md: line 20, column 12: found \"ende\"",
        ),
        (
            "--view cluster",
            "--view tree",
            "post.md: line 16: invalid value 'tree'",
        ),
    ] {
        write(folder.file("post.md"), POST.replace(from, to)).expect("a writable folder");
        let output = raft(&folder.0, &["markdown", "post.md", "--home", ""]);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(message), "{}", stderr(&output));
        assert!(stdout(&output).is_empty() && !folder.file("post.1.svg").exists());
    }
}

/// A temporary folder. Each test has its own.
pub(crate) struct Folder(pub(crate) PathBuf);

impl Folder {
    pub(crate) fn new(name: &str) -> Folder {
        let path = std::env::temp_dir().join(format!("raft-pictures-{name}-{}", std::process::id()));
        std::fs::create_dir_all(&path).expect("a writable folder");
        Folder(path)
    }

    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.0.join(name)
    }

    pub(crate) fn markdown(&self, arguments: &[&str]) -> String {
        let output = raft(&self.0, &[&["markdown"], arguments].concat());
        assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
        stdout(&output)
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = std::fs::remove_dir_all(&self.0);
    }
}

pub(crate) fn raft(folder: &Path, arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_raft"));
    command
        .args(arguments)
        .current_dir(folder)
        .output()
        .expect("raft")
}

pub(crate) fn stdout(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into()
}

pub(crate) fn stderr(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into()
}
