//! `raft markdown` replaces only what it has written.

use crate::pictures::{Folder, raft, stderr};
use raft_sim::ScenarioRng;
use std::fs::{read, read_to_string, write};

const HOME: &str = "https://raft.example/";

fn block(title: &str) -> String {
    format!("```raft --view terms\nraft 1\ntitle {title}\nservers 1\n@1ms end\n```\n")
}

/// Saves a post, runs the command on it in place, and returns the result.
fn process(folder: &Folder, post: &str, home: &str) -> String {
    write(folder.file("post.md"), post).unwrap();
    folder.markdown(&["post.md", "-o", "post.md", "--home", home]);
    read_to_string(folder.file("post.md")).unwrap()
}

fn picture(folder: &Folder, number: usize) -> String {
    read_to_string(folder.file(&format!("post.{number}.svg"))).unwrap()
}

const WORDS: &[&str] = &[
    "A caption with a [link](a.html). ",
    "*emphasis* ",
    "图一：选举 ",
    "{ width=50% } ",
    "![mine](mine.png) ",
    "[![numbered](sketch.1.svg)](b.html) ",
    "a `<!-- /raft -->` in code ",
    "see <!-- a note --> ",
];

const PARAGRAPHS: &[&str] = &[
    "## A heading",
    "> a quotation",
    "* a list  \n* of two",
    "---\ntext",
    "<figcaption>A caption</figcaption>",
    "<!-- raft is the topic\nof this post -->",
    "```html\n<!-- /raft -->\n![x](post.1.svg)\n```",
    "| a | b |\n|---|---|",
];

/// Adds text before, after and between the lines of a post. The same seed adds the same text to posts with the same structure.
fn with_additions(post: &str, seed: u64) -> String {
    let mut rng = ScenarioRng::for_search(seed, 0);
    let mut perhaps = |texts: &[&'static str]| {
        let drawn = rng.number(0, 2 * texts.len() as u32 - 1);
        texts.get(drawn as usize).copied().unwrap_or_default()
    };
    let mut edited = String::new();
    let mut is_in_scenario = false;
    for line in post.lines() {
        if !is_in_scenario {
            edited += perhaps(WORDS);
        }
        edited += line;
        is_in_scenario = line.starts_with("<!-- raft") || is_in_scenario && line != "-->";
        if !is_in_scenario {
            edited += perhaps(WORDS);
            let paragraph = perhaps(PARAGRAPHS);
            if !paragraph.is_empty() {
                edited += &format!("\n\n{paragraph}\n");
            }
        }
        edited += if seed % 3 == 2 { "\r\n" } else { "\n" };
    }
    edited
}

#[test]
fn text_added_at_random_places_stays_while_the_figures_are_updated() {
    let seeds = if option_env!("SWEEP").is_some() { 100 } else { 3 };
    for (half, home) in [HOME, ""].into_iter().enumerate() {
        let folder = Folder::new("additions");
        let source = format!("Text\n\n{}\nMore\n\n{}", block("Old one"), block("Old two"));
        let new = process(&folder, &source.replace("Old", "New"), home);
        let new_pictures = [1, 2].map(|number| picture(&folder, number));
        let old = process(&folder, &source, home);
        let old_pictures = [1, 2].map(|number| picture(&folder, number));
        for seed in (0..seeds).map(|seed| 2 * seed + half as u64) {
            write(folder.file("post.1.svg"), &old_pictures[0]).unwrap();
            write(folder.file("post.2.svg"), &old_pictures[1]).unwrap();
            let edited = with_additions(&old, seed).replace("title Old", "title New");
            assert_eq!(
                process(&folder, &edited, home),
                with_additions(&new, seed),
                "seed {seed}"
            );
            assert!(
                [1, 2].map(|number| picture(&folder, number)) == new_pictures,
                "seed {seed}"
            );
        }
    }
}

#[test]
fn a_caption_stays_when_the_post_is_renamed() {
    let post = "<!-- raft\nraft 1;@1ms end\n-->\n\n![A run of Raft](x.1.svg)\nMy [caption](a.html).\n\n<!-- /raft -->\n";
    assert_eq!(
        process(&Folder::new("caption"), post, ""),
        post.replace("x.1", "post.1")
    );
}

#[test]
fn the_authors_changes_to_an_image_stay() {
    let folder = Folder::new("image");
    let once = process(&folder, &block("T"), "");
    for image in [
        "![T, in my words](post.1.svg \"a tooltip\")",
        "[![Mine](post.1.svg)](mine.html)",
        "<img src=\"/images/post.1.svg\" width=\"300\">",
    ] {
        let title = image.len().to_string();
        let post = once
            .replace("![T](post.1.svg)", image)
            .replace("title T", &format!("title {title}"));
        assert_eq!(process(&folder, &post, ""), post);
        assert!(picture(&folder, 1).contains(&format!(": {title}</title>")));
    }
}

#[test]
fn what_the_command_wrote_follows_the_scenario_and_the_flags() {
    let folder = Folder::new("follows");
    let once = process(
        &folder,
        &block("T").replace("@1ms", "@0ms say \"Before\"\n@1ms"),
        "",
    );
    let linked = process(&folder, &once.replace("\"Before", "\"After"), HOME);
    assert!(linked.contains("[![T. After](post.1.svg)](https://"), "{linked}");
    assert_eq!(process(&folder, &linked, ""), once.replace("Before", "After"));
    assert_eq!(
        process(&folder, &once.replace("![T. Before](post.1.svg)\n\n", ""), ""),
        once
    );
}

#[test]
fn a_new_figure_takes_no_picture_that_is_in_use() {
    let folder = Folder::new("numbers");
    let once = process(&folder, &(block("First") + &block("Second")), "");
    // The first figure loses its scenario, and a new one goes between the comments of the second.
    let (_, rest) = once.split_once("-->").unwrap();
    let post = process(
        &folder,
        &rest.replace("![Second", &format!("{}\n![Second", block("Third"))),
        "",
    );
    assert_eq!(process(&folder, &post, ""), post);
    for (number, title) in [(1, "First"), (2, "Second"), (3, "Third")] {
        assert!(post.contains(&format!("![{title}](post.{number}.svg)")), "{post}");
        assert!(picture(&folder, number).contains(title));
    }
}

#[test]
fn a_copied_figure_gets_a_picture_of_its_own() {
    let folder = Folder::new("copy");
    let once = process(&folder, &block("First"), "");
    let post = process(
        &folder,
        &format!("{once}\n{}", once.replace("title First", "title Copy")),
        "",
    );
    assert!(
        post.starts_with(&once) && post.contains("![Copy](post.2.svg)"),
        "{post}"
    );
}

#[test]
fn only_pictures_that_raft_has_drawn_are_replaced() {
    let folder = Folder::new("foreign");
    let mine = r#"<svg xmlns="http://www.w3.org/2000/svg"/>"#;
    write(folder.file("post.1.svg"), mine).unwrap();
    write(folder.file("post.md"), block("T")).unwrap();
    let output = raft(&folder.0, &["markdown", "post.md", "-o", "post.md", "--home", ""]);
    assert!(stderr(&output).contains("post.1.svg: raft did not draw this file"));
    assert_eq!(
        (output.status.code(), picture(&folder, 1).as_str()),
        (Some(2), mine)
    );
    assert_eq!(read_to_string(folder.file("post.md")).unwrap(), block("T"));

    let of_earlier_release = r#"<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9" viewBox="0 0 9 9" role="img" aria-labelledby="title desc">
 <title id="title">Cluster: Q&amp;A</title>
 <desc id="desc">1.0 ms.</desc>
 <style>.a{fill:#ffffff}</style>
 <rect class="a" width="100%" height="100%"/>
</svg>"#;
    write(folder.file("post.1.svg"), of_earlier_release).unwrap();
    let post = "<!-- raft\nraft 1;title New;@1ms end\n-->\n\n![Q\\&A](post.1.svg)\n\n<!-- /raft -->\n";
    assert_eq!(process(&folder, post, ""), post.replace("Q\\&A", "New"));
    assert!(picture(&folder, 1).contains(": New</title>"));
}

#[test]
fn a_post_keeps_its_byte_order_mark_and_its_line_ends() {
    let folder = Folder::new("keeps-encoding");
    let source = format!("Grüße aus Zürich\n\n{}", block("Zürich"));
    let result = process(&folder, &source, "");
    let encodings: [fn(&str) -> Vec<u8>; 2] = [
        |text| format!("\u{feff}{text}").into(),
        |text| text.replace('\n', "\r").into(),
    ];
    for encode in encodings {
        write(folder.file("post.md"), encode(&source)).unwrap();
        folder.markdown(&["post.md", "-o", "post.md", "--home", ""]);
        assert_eq!(read(folder.file("post.md")).unwrap(), encode(&result));
    }
}

#[test]
fn a_post_that_is_not_utf_8_stays_untouched() {
    let folder = Folder::new("gbk");
    let in_gbk = [b"text\n\xd6\xd0\xce\xc4\n\n", block("T").as_bytes()].concat();
    let marked = format!("\u{feff}{}", block("T"));
    let in_utf_16 = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (post, reason) in [
        (in_gbk, "line 2 has another encoding: save it as UTF-8"),
        (in_utf_16, "not a text file in UTF-8"),
    ] {
        write(folder.file("post.md"), &post).unwrap();
        let output = raft(&folder.0, &["markdown", "post.md", "-o", "post.md", "--home", ""]);
        assert!(
            String::from_utf8_lossy(&output.stderr).contains(reason),
            "{output:?}"
        );
        assert_eq!(read(folder.file("post.md")).unwrap(), post);
    }
}

#[test]
fn flags_can_have_typographic_quotes_dashes_and_spaces() {
    let folder = Folder::new("curly");
    for (flags, name) in [
        ("--view stage --names “A, B, C”", "B"),
        ("—view\u{a0}logs\u{3000}–names=‘A, O’Neil’", "O’Neil"),
        ("--view logs --names \"A, — B\"", "— B"),
        ("--view stage --names \"甲、乙、丙\"", "乙"),
    ] {
        let post = process(
            &folder,
            &format!("```raft {flags}\nraft 1;servers 3;@1ms end\n```"),
            "",
        );
        assert!(
            post.contains(flags) && picture(&folder, 1).contains(&format!(">{name}<")),
            "{flags}"
        );
    }
}

/// The exit status and the standard error of a run that prints the post.
fn messages(folder: &Folder, post: &str) -> (Option<i32>, String) {
    write(folder.file("post.md"), post).unwrap();
    let output = raft(&folder.0, &["markdown", "post.md", "--home", ""]);
    (output.status.code(), stderr(&output))
}

#[test]
fn a_labelled_block_that_is_not_drawn_gets_a_warning() {
    let folder = Folder::new("skipped");
    for (post, line) in [
        ("```{raft}\nraft 1\n```", Some(1)),
        ("> ~~~ {#id .raft}\n> raft 1\n> ~~~", Some(1)),
        ("```Raft\nraft 1\n```", Some(1)),
        ("!!! note\n\n    ```raft\n    raft 1\n    ```", Some(3)),
        ("!!! note\n    ```raft\n    raft 1\n    ```", Some(2)),
        ("<details>\n```raft\nraft 1\n```", Some(2)),
        ("````{note}\n```raft\nraft 1\n```\n````", Some(2)),
        ("````markdown\n```raft\nraft 1\n```\n````", None),
        ("- ```raft\n  #| figure: no\n  ```", None),
        ("```\nraft 1\n```\n```go raft.go\n```", None),
    ] {
        let (status, warnings) = messages(&folder, post);
        assert_eq!(status, Some(0));
        match line {
            Some(line) => assert!(
                warnings.contains(&format!("line {line}: warning: This block is not drawn")),
                "{post}"
            ),
            None => assert_eq!(warnings, ""),
        }
    }
}

#[test]
fn a_block_can_have_attributes_for_a_site_generator() {
    let folder = Folder::new("attributes");
    let (status, warnings) = messages(
        &folder,
        &block("T").replace("--view terms", "title=\"x\" --view terms {1}"),
    );
    assert_eq!(
        (status, warnings.matches("line 1: warning").count()),
        (Some(0), 2)
    );
    assert!(picture(&folder, 1).contains(": T</title>"));
}

#[test]
fn a_picture_that_the_post_shows_without_a_block_stays() {
    for (name, output) in [("post.1.svg", "-"), ("out.1.svg", "out.md")] {
        let folder = Folder::new("shown");
        raft(&folder.0, &["picture", "raft 1;@1ms end", "-o", name]);
        let mine = read(folder.file(name)).unwrap();
        write(
            folder.file("post.md"),
            format!("![mine]({name})\n\n{}", block("T")),
        )
        .unwrap();
        folder.markdown(&["post.md", "-o", output, "--home", ""]);
        assert_eq!(read(folder.file(name)).unwrap(), mine);
        assert!(read(folder.file(&name.replace('1', "2"))).is_ok());
    }
}

#[test]
fn a_long_post_reports_progress_and_a_huge_block_is_refused_before_any_drawing() {
    let folder = Folder::new("long");
    let post = block("T").repeat(11);
    assert_eq!(
        messages(&folder, &post).1,
        "raft: post.md: drew 10 of 11 figures\n"
    );
    let huge = format!("```raft\nraft 1\n{}", "#| show: logs\n".repeat(10_000));
    let (status, error) = messages(&folder, &(post + &huge));
    assert!(
        status == Some(2) && error.contains("at most 65536 bytes") && !error.contains("drew"),
        "{error}"
    );
    assert_eq!(messages(&folder, &(huge + "#| figure: false\n")).0, Some(0));
}

const STORY: &str = "```raft\nraft 1\nservers A B C\nleader A\nput x=1\ncrash A\n```\n";

/// Runs the command with `--live`, and returns the post and the warnings.
fn process_live(folder: &Folder, post: &str, home: &str) -> (String, String) {
    write(folder.file("post.md"), post).unwrap();
    let arguments = ["markdown", "post.md", "-o", "post.md", "--live", "--home", home];
    let output = raft(&folder.file("."), &arguments);
    (read_to_string(folder.file("post.md")).unwrap(), stderr(&output))
}

/// The value of a field in the first link.
fn note<'a>(post: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = post.split_once(&format!("/{name}="))?;
    rest.split(['/', ')']).next()
}

fn height(svg: &str) -> u32 {
    let (_, rest) = svg.split_once(" height=\"").unwrap();
    rest.split('"').next().unwrap().parse().unwrap()
}

#[test]
fn a_live_picture_has_a_mark_and_room_for_the_controls_which_later_runs_keep() {
    let folder = Folder::new("live");
    let plain = process(&folder, STORY, HOME);
    let plain_picture = picture(&folder, 1);
    assert_eq!((note(&plain, "live"), note(&plain, "seen")), (None, None));

    let (live, warnings) = process_live(&folder, &plain, HOME);
    let live_picture = picture(&folder, 1);
    assert_eq!(warnings, "");
    let seen = note(&live, "seen").unwrap();
    // `rest` does not count the mark, so an author can delete it.
    let (added, rest) = (format!("/seen={seen}"), note(&plain, "rest").unwrap());
    let longer_rest = rest.parse::<usize>().unwrap() + added.len();
    assert_eq!(
        live.replace("/live=1", "").replace(&added, ""),
        plain.replace(&format!("/rest={rest}"), &format!("/rest={longer_rest}"))
    );
    assert!(height(&live_picture) >= height(&plain_picture) + 30);

    assert_eq!(process(&folder, &live, HOME), live);
    assert_eq!(picture(&folder, 1), live_picture);
    let longer = process(&folder, &live.replace("crash A\n", "crash A\nelect B\n"), HOME);
    assert_eq!(note(&longer, "live"), Some("1"));
    assert_ne!(note(&longer, "seen"), Some(seen));
    assert_eq!(process(&folder, &live.replace("/live=1", ""), HOME), plain);
    assert_eq!(picture(&folder, 1), plain_picture);
}

#[test]
fn a_live_link_has_the_moment_and_the_theme_of_its_picture() {
    let folder = Folder::new("live-moment");
    for (flags, lines, seen, theme) in [
        ("--view stage", "", "50ms", None),
        ("--view stage --at 70ms --theme dark", "", "70ms", Some("dark")),
        ("--theme both", "#| at: 10ms\n#| clip: 20ms..90ms\n", "20ms", None),
        ("", "#| show: timeline\n#| theme: light\n", "100ms", Some("light")),
    ] {
        let post =
            format!("```raft {flags}\nraft 1\n{lines}@0ms timeout S1\n@50ms say \"won\"\n@100ms end\n```\n");
        let (live, _) = process_live(&folder, &post, HOME);
        assert_eq!(
            (note(&live, "seen"), note(&live, "theme")),
            (Some(seen), theme),
            "{post}"
        );
        assert_eq!(note(&live, "figure"), Some("1"));
    }
}

#[test]
fn a_live_picture_is_light_unless_its_author_chooses_a_theme() {
    let folder = Folder::new("live-theme");
    for (flags, lines, has_both) in [
        ("", "", false),
        ("--theme both", "", true),
        ("", "#| theme: page\n", true),
    ] {
        let post = format!("```raft {flags}\nraft 1\n{lines}leader S1\n```\n");
        process_live(&folder, &post, HOME);
        let svg = picture(&folder, 1);
        assert_eq!(svg.contains("prefers-color-scheme"), has_both, "{post}");
    }
}

#[test]
fn live_says_which_pictures_it_cannot_mark() {
    let folder = Folder::new("live-refused");
    let (post, warnings) = process_live(&folder, &block("Terms"), HOME);
    assert!(
        warnings.contains("line 1") && warnings.contains("it is not a figure"),
        "{warnings}"
    );
    assert_eq!(post, process(&folder, &block("Terms"), HOME));

    let own = process(&folder, STORY, "")
        .replace("![", "[![")
        .replace(".svg)", ".svg)](mine.html)");
    let (post, warnings) = process_live(&folder, &own, HOME);
    assert!(warnings.contains("its link or its markup yourself"), "{warnings}");
    assert_eq!(post, own);

    let (post, error) = process_live(&folder, STORY, "");
    assert!(error.contains("--home cannot be empty"), "{error}");
    assert_eq!(post, STORY);
}

/// Runs the command with a directory for the pictures, and returns the result.
fn process_for_site(folder: &Folder, post: &str, output: &str) -> String {
    let pictures = ["--pictures", "static/images", "--pictures-url", "/images"];
    folder.markdown(&[&[post, "-o", output, "--home", HOME], &pictures[..]].concat());
    read_to_string(folder.file(output)).unwrap()
}

#[test]
fn pictures_move_to_the_directory_of_a_site_and_are_updated_there() {
    let folder = Folder::new("site");
    let beside = process(&folder, &block("Old"), HOME);
    let moved = process_for_site(&folder, "post.md", "post.md");
    assert_eq!(moved, beside.replace("(post.1.svg)", "(/images/post.1.svg)"));

    write(folder.file("post.md"), moved.replace("title Old", "title New")).unwrap();
    assert!(!process_for_site(&folder, "post.md", "post.md").contains("Old"));
    assert!(
        read_to_string(folder.file("static/images/post.1.svg"))
            .unwrap()
            .contains("New")
    );

    let without_flags = raft(&folder.file("."), &["markdown", "post.md", "--home", HOME]);
    assert!(stderr(&without_flags).contains("add --pictures and --pictures-url"));
}

#[test]
fn posts_of_the_same_name_keep_their_own_pictures_in_one_directory() {
    let folder = Folder::new("namesakes");
    for (title, number) in [("Ann", 1), ("Bob", 2), ("Ann", 1), ("Bob", 2)] {
        std::fs::create_dir_all(folder.file(title)).unwrap();
        write(folder.file("source.md"), block(title)).unwrap();
        let post = process_for_site(&folder, "source.md", &format!("{title}/index.md"));
        assert!(post.contains(&format!("(/images/index.{number}.svg)")), "{post}");
    }
}

#[test]
fn readers_get_a_puzzles_solution_only_if_the_author_asks() {
    let folder = Folder::new("puzzle-in-post");
    let post = "```raft\nraft 1\n#| task: Lose x=1.\n#| goal: copies x=1 0\n#| allow: elect, replicate\n\
                #| solve: elect C by D E; replicate via C\n#| point: Minorities forget.\n\
                servers A B C D E\nleader A\nput x=1 to B\nexpect role leader on A\nmove-by-move\n```\n";
    for (flags, has_solution) in [(&[][..], false), (&["--live"], false), (&["--solutions"], true)] {
        write(folder.file("post.md"), post).unwrap();
        folder.markdown(&[&["post.md", "-o", "post.md", "--home", HOME], flags].concat());
        let result = read_to_string(folder.file("post.md")).unwrap();
        let (source, link) = result.split_once(HOME).unwrap();
        assert!(
            source.contains("#| solve: elect C"),
            "the author keeps it: {source}"
        );
        let svg = picture(&folder, 1);
        assert!(link.contains("goal=copies") && svg.contains("goal%3A"), "{link}");
        for secret in ["solve", "Minorities", "expect"] {
            assert_eq!(link.contains(secret), has_solution, "{flags:?}: {link}");
            assert!(!svg.contains(secret), "{flags:?}: {secret}");
        }
    }
}
