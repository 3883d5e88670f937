//! A scenario with `#|` lines is a figure for `raft picture` and `raft markdown`, and other commands keep those lines.

use crate::pictures::{Folder, raft, stderr, stdout};
use std::fs::{read_to_string, write};
use std::path::Path;

const RUN: &str = "servers 3\n@0ms timeout S2\n@5ms say \"asks\"\n@60ms say \"leads\"\n@100ms end\n";

fn figure(lines: &str) -> String {
    format!("raft 1\n{lines}\n{RUN}")
}

fn output(arguments: &[&str]) -> String {
    let output = raft(Path::new("."), arguments);
    assert_eq!(output.status.code(), Some(0), "{}", stderr(&output));
    stdout(&output)
}

/// The picture without the text that it carries, which also has the fields that change no still.
fn draw(text: &str, flags: &str) -> String {
    let mut arguments = vec!["picture", text];
    arguments.extend(flags.split_whitespace());
    let svg = output(&arguments);
    let (picture, _) = svg.split_once(" <metadata data-raft-text=").expect(&svg);
    picture.into()
}

#[test]
fn lines_draw_what_flags_draw_and_flags_win() {
    let text = figure(
        "#| show: logs\n#| names: A, B, C\n#| at: 50ms\n#| theme: dark\n#| loop: true\n#| buttons: Crash: crash leader",
    );
    let plain = figure("");
    assert_eq!(
        draw(&text, ""),
        draw(&plain, "--show logs --names A,B,C --at 50ms --theme dark")
    );
    let flags = "--show cluster --names X,Y,Z --at 70ms --theme light";
    assert_eq!(draw(&text, flags), draw(&plain, flags));
    assert_eq!(
        draw(&figure("#| show: nonsense\n#| figure: false"), ""),
        draw(&plain, "")
    );
}

#[test]
fn a_still_shows_the_last_sentence_of_the_clip_and_has_the_caption_and_the_alt_text() {
    let svg = draw(
        &figure("#| clip: 1ms..50ms\n#| caption: 图 1: <votes>\n#| alt: S2 & its votes"),
        "",
    );
    assert!(
        svg.contains(">asks<") && svg.contains(">图 1: &lt;votes"),
        "{svg}"
    );
    assert!(svg.contains("-desc\">S2 &amp; its votes</desc>"), "{svg}");
}

#[test]
fn a_mistake_is_named_with_its_line() {
    let folder = Folder::new("figure-mistake");
    for (line, message) in [
        ("#| at: soon", "“at” takes a time"),
        ("#| nmaes: A", "Did you mean “names”?"),
        ("#| clip: 5s..6s", "This scenario ends at"),
        ("#| chart: nothing", "expected one of batching"),
    ] {
        let text = figure(&format!("#| loop: true\n{line}"));
        write(folder.file("post.md"), format!("# Title\n\n```raft\n{text}```\n")).unwrap();
        for (arguments, place) in [
            (&["picture", &text][..], "the command line: line 3: "),
            (&["markdown", "post.md", "--home", ""], "post.md: line 6: "),
        ] {
            let output = raft(&folder.0, arguments);
            let error = stderr(&output);
            assert_eq!(output.status.code(), Some(2), "{line}");
            assert!(error.contains(place) && error.contains(message), "{error}");
        }
    }
}

#[test]
fn a_figure_in_a_post_gets_its_alt_text_and_a_link_that_draws_the_same_picture() {
    let folder = Folder::new("figure-text");
    let code = "```raft\n#| figure: false\nnot even a scenario\n```\n";
    let text = figure(
        "#| alt: S2 [wins]\n#| names: 甲, B/C, D\n#| playing: true\n#| at: 50ms\n#| buttons: A: heal\n#| buttons: B: crash S1",
    );
    write(folder.file("post.md"), format!("{code}\n```raft\n{text}```\n")).unwrap();
    let arguments = ["post.md", "--home", "https://raft.example/"];
    let post = folder.markdown(&arguments);
    assert!(post.starts_with(code) && post.contains(&text), "{post}");
    assert!(post.contains("[![S2 \\[wins\\]](post.1.svg)]"), "{post}");
    let link = post
        .split(['(', ')'])
        .find(|part| part.starts_with("https:"))
        .unwrap();
    assert!(
        link.contains("/play=1") && link.matches("/at=").count() == 1,
        "{link}"
    );
    let without_checksum = |svg: String| -> Vec<String> {
        svg.lines()
            .filter(|line| !line.contains("<metadata") && *line != "</svg>")
            .map(Into::into)
            .collect()
    };
    assert_eq!(
        without_checksum(draw(link, "")),
        without_checksum(read_to_string(folder.file("post.1.svg")).unwrap())
    );
    assert!(output(&["format", link]).contains("#| buttons: A: heal\n#| buttons: B: crash S1\n"));

    write(folder.file("post.md"), post.replace("alt: S2 [wins]", "alt: New")).unwrap();
    assert!(folder.markdown(&arguments).contains("[![New](post.1.svg)]"));
}

#[test]
fn commands_that_rewrite_a_scenario_keep_the_lines() {
    let plain = "raft 1\nservers 3\noff one-vote\n@0ms timeout S1\n@0ms timeout S2\n@100ms end\n";
    let text = format!(
        "#| show: cluster\n{}",
        plain.replace("off", "#| buttons: A: heal; crash S1\noff")
    );
    let formatted = output(&["format", &format!("\n{text}")]);
    assert!(formatted.starts_with("#| show: cluster\nraft 1\nservers 3\n#| buttons: A: heal; crash S1\n"));
    let kept = "raft 1\n#| show: cluster\n#| buttons: A: heal; crash S1\n";
    assert_eq!(
        output(&["shrink", &text]),
        output(&["shrink", plain]).replace("raft 1\n", kept)
    );
    assert!(stdout(&raft(Path::new("."), &["hunt", &text, "--seeds", "1..2"])).contains(kept));
    let run = |text| stdout(&raft(Path::new("."), &["run", text, "--json"]));
    assert_eq!(run(&text), run(plain));
}

#[test]
fn a_line_without_effect_gets_a_warning_and_the_picture_is_drawn() {
    let folder = Folder::new("figure-warning");
    let text = figure("#| fig-cap: Votes\n@1ms remove S3\n# | show: logs\nexpect leader S1");
    write(folder.file("post.md"), format!("# Title\n\n```raft\n{text}```\n")).unwrap();
    for (arguments, first) in [
        (&["picture", &text][..], 2),
        (&["markdown", "post.md", "--home", ""], 5),
    ] {
        let output = raft(&folder.0, arguments);
        assert!(output.status.success() && stdout(&output).contains("svg"));
        let warnings = stderr(&output);
        let reasons = [
            "“caption”",
            "there was no leader",
            "“#| show: logs”",
            "S2 is the leader",
        ];
        assert_eq!(warnings.lines().count(), reasons.len(), "{warnings}");
        for ((line, warning), reason) in (first..).zip(warnings.lines()).zip(reasons) {
            assert!(
                warning.contains(&format!(": line {line}: warning: ")) && warning.contains(reason),
                "{warning}"
            );
        }
    }
}

#[test]
fn yaml_draws_the_same_as_flags() {
    assert_eq!(
        draw(
            &figure("#| show: [cluster, logs]\n#| names:\n#|   - A\n#|   - B\n#| at: end"),
            ""
        ),
        draw(&figure(""), "--show cluster,logs --names A,B --at 100ms")
    );
}

#[test]
fn a_figure_without_commands_shows_its_logs_as_written_from_its_index() {
    let text = format!(
        "raft 1\n#| show: terms\n#| index: 10\nservers 1\nbegin S1 log{}",
        " 1".repeat(45)
    );
    let svg = draw(&text, "");
    assert_eq!(svg, draw(&text, "--at 0ms"));
    assert!(
        svg.contains(">10<") && !svg.contains(">9<") && svg.matches(">1<").count() > 5,
        "{svg}"
    );
}
