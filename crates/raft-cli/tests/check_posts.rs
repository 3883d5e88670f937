//! `raft check` on Markdown: it checks what a page would draw, and names what it skips.

use crate::mistakes::raft;
use crate::pictures::Folder;

const FALSE_CLAIM: &str = "raft 1\nservers A B C\n\nleader A\nexpect leader B";

/// Checks a post that ends with a valid block. A line that ends with `@` stands for the false claim, with that line's margin.
fn check(folder: &Folder, markup: &str, line_end: &str) -> (i32, String, String) {
    let mut lines = Vec::new();
    for line in format!("Some text.\n\n{markup}\n\n```raft\nleader S1\nexpect leader S1\n```").lines() {
        match line.strip_suffix('@') {
            Some(margin) => lines.extend(FALSE_CLAIM.lines().map(|line| format!("{margin}{line}"))),
            None => lines.push(line.into()),
        }
    }
    let path = folder.0.join("post.md");
    std::fs::write(&path, lines.join(line_end)).unwrap();
    raft(&["check", &path.display().to_string()])
}

#[test]
fn a_false_claim_fails_in_every_dialect() {
    let folder = Folder::new("check-dialects");
    for markup in [
        "```\n@\n```",
        "~~~ title=\"A run\"\n# A comment\n@\n~~~",
        "```{raft}\n@\n```",
        "``` {#id .raft}\n@\n```",
        "```{code-block} raft\n:caption: A run\n\n@\n```",
        "````{note}\n```raft\n@\n```\n````",
        "!!! note\n\n    ```raft\n    @\n    ```",
        "??? note\n\t```\n\t@\n\t```",
        "=== \"Tab\"\n\n    !!! tip\n\n        ```raft\n        @\n        ```",
        "<Tabs>\n  <Tab>\n\n    ```raft\n    @\n    ```\n  </Tab>\n</Tabs>",
        "<details>\n```raft\n@\n```\n</details>",
        "> ```\n> @",
        "1. ```\n   @\n   ```",
        "    @",
    ] {
        for line_end in ["\n", "\r\n"] {
            let (status, output, errors) = check(&folder, markup, line_end);
            assert_eq!((status, &*errors), (1, ""), "{markup}");
            assert!(output.ends_with("1 passed, 1 failed\n"), "{markup}: {output}");
        }
    }
}

#[test]
fn a_skipped_scenario_is_named_with_the_reason() {
    let folder = Folder::new("check-skipped");
    for (markup, reason) in [
        ("```raft\n#| figure: false\nA crashes\n```", "figure: false"),
        ("```text\n@\n```", "another language"),
        ("```\n@\n...\n```", "ellipsis"),
        ("    ```raft\n    @\n    ```", "indented"),
        (
            "<raft-playground><pre>raft 1\n</pre></raft-playground>",
            "not in a fenced",
        ),
        ("<!-- raft\n@\n-->", "lacks <!-- /raft -->"),
    ] {
        let (status, _, errors) = check(&folder, markup, "\n");
        assert_eq!((status, errors.lines().count()), (0, 1), "{markup}: {errors}");
        assert!(
            errors.contains("post.md:3: skipped") && errors.contains(reason),
            "{errors}"
        );
    }
}

#[test]
fn other_code_raises_no_alarm() {
    let folder = Folder::new("check-others");
    for markup in [
        "```\nraft run first.raft\n```",
        "```\nraft 1 became leader at term 2\n```",
        "```raft.go\npackage raft\n```",
        "````markdown\n```raft\n@\n```\n````",
        "!!! note\n\n    ````md\n    ```raft\n    @\n    ```\n    ````",
        "<!--\n```\n@\n```\n-->",
        "```raft\nraft 1\n#| logs: 1 1 2 / 1 1 / 1\n```",
    ] {
        let (status, _, errors) = check(&folder, markup, "\n");
        assert_eq!((status, &*errors), (0, ""), "{markup}");
    }
}

#[test]
fn each_invalid_field_is_an_error_with_its_line_in_the_post() {
    let folder = Folder::new("check-fields");
    let markup = "!!! note\n\n    ```raft\n    #| show: lgos\n    #| stroy: true\n    leader S1\n    ```";
    let (status, _, errors) = check(&folder, markup, "\n");
    assert_eq!(status, 2);
    for part in [
        "post.md:5: line 6: “show”",
        "post.md:5: line 7: There is no field",
    ] {
        assert!(errors.contains(part), "{errors}");
    }
}

#[test]
fn a_post_that_is_too_long_does_not_pass_on_its_first_part() {
    let markup = format!("```raft\nleader S1\n```\n{}", "Text. ".repeat(200_000));
    let (status, _, errors) = check(&Folder::new("check-long"), &markup, "\n");
    assert!(status == 2 && errors.contains("1 MiB"), "{errors}");
}

#[test]
fn other_commands_point_to_check_unless_the_file_is_a_scenario() {
    let folder = Folder::new("run-post");
    let path = folder.0.join("post.md").display().to_string();
    std::fs::write(&path, "Some text.\n\n```raft\nleader S1\n```\n").unwrap();
    for command in ["run", "picture", "format"] {
        let (status, _, errors) = raft(&[command, &path]);
        assert_eq!((status, errors.lines().count()), (2, 1), "{errors}");
        assert!(errors.contains("use `raft check`"), "{errors}");
    }
    std::fs::write(&path, "1. leader S1\n2. put x=1\n").unwrap();
    assert_eq!(raft(&["run", &path]).0, 0);
    std::fs::write(&path, "raft 1\nleadr S1\n").unwrap();
    assert!(raft(&["run", &path]).2.contains("line 2"));
}
