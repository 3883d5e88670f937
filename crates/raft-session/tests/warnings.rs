//! A line that does not do what it says gets a warning with its number.

use raft_scenario::{Scenario, SourceLines};
use raft_session::warnings::{WarningSearch, warnings_of};
use raft_sim::random_scenario;

fn parsed(text: &str) -> (Scenario, SourceLines) {
    Scenario::parse_located(text, |_| unreachable!("there is no program")).unwrap()
}

fn warnings(text: &str) -> Vec<String> {
    let (scenario, lines) = parsed(text);
    let found = warnings_of(scenario, lines);
    found
        .iter()
        .map(|warning| format!("{}: {}", warning.line, warning.message))
        .collect()
}

#[test]
fn a_refused_command_and_a_false_expectation_are_explained() {
    let text =
        "raft 1\nexpect leader S2\nservers 3\nvoters 1\n@0ms timeout S1\n@100ms learner S2\n@200ms promote S2
        @300ms learner S3\n@400ms promote S3\n@500ms end\nexpect leader S1 at 100ms";
    assert_eq!(
        warnings(text),
        [
            "2: `expect leader S2` does not hold: S1 is the leader.",
            "9: `add S3` at 400 ms was not carried out: S1 refused, because the learner had not caught up.",
        ]
    );
}

#[test]
fn the_brief_form_leaves_out_the_line() {
    let text = "@1ms crash leader\n@2ms heal\n@3ms end\nexpect leader S2";
    let (scenario, lines) = parsed(text);
    let found = warnings_of(scenario, lines);
    assert_eq!(
        found.iter().map(|warning| &warning.brief).collect::<Vec<_>>(),
        [
            "not carried out: there was no leader.",
            "had no effect: no `partition` or `cut` was in force.",
            "does not hold: there is no leader.",
        ]
    );
}

#[test]
fn exactly_the_marked_lines_get_a_warning() {
    for lines in [
        "@100ms crash S2\n@100ms crash S2 #!\n@100ms restart S2",
        "@200ms remove S2\n@200ms heal #!\n@200ms remove S2 #!",
        "@300ms restart S2 #!\n\n# a comment\n@1ms crash leader #!",
        "@100ms..900ms heal #!\n@101ms crash S2\n@102ms snapshot S2 #!",
        "@100ms crash S2\r\n@110ms transfer S1->S2 #!\r\n@120ms crash S3",
        "expect no-leader at 200ms #!\nexpect no-leader at 1ms\nexpect cannot-arise #!",
    ] {
        let text = format!("raft 1;servers 5\n@0ms timeout S1\n{lines}\n@1s end");
        let marked = (1..).zip(text.lines()).filter(|(_, line)| line.ends_with("#!"));
        let (scenario, lines) = parsed(&text);
        let found = warnings_of(scenario, lines);
        assert!(
            found
                .iter()
                .map(|warning| warning.line)
                .eq(marked.map(|(n, _)| n)),
            "{text}\n{found:?}"
        );
    }
}

#[test]
fn in_random_scenarios_a_warning_names_the_command_of_its_line() {
    let mut count = 0;
    for seed in 0..20 {
        let text = random_scenario(seed).to_string();
        let (scenario, lines) = parsed(&text);
        let mut search = WarningSearch::new(scenario, lines);
        while search.run_some(7) {}
        for warning in search.warnings() {
            let line = text.lines().nth(warning.line as usize - 1).unwrap();
            let word = match warning.message.strip_prefix('`') {
                Some(quoted) => quoted.split([' ', '`']).next().unwrap(),
                None => "leader",
            };
            assert!(line.contains(word), "seed {seed}: {line}: {}", warning.message);
            count += 1;
        }
    }
    assert!(count > 10, "{count}");
}
