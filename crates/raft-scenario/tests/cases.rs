//! `case` lines.

use raft_scenario::{Outline, Scenario, StatementKind, StepAction};

fn parsed(text: &str) -> Scenario {
    Scenario::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"))
}

#[test]
fn each_mistake_gets_one_error_on_its_line() {
    let six = "heal\ncase '1'\ncase '2'\ncase '3'\ncase '4'\ncase '5'\ncase '6'\nheal";
    let long = format!("case 'a'\n{0}\ncase 'b'\n{0}\nheal", "heal;".repeat(250));
    for (text, line, expected) in [
        ("heal\ncase\nstart\ncase 'b'\nstart", 2, "a label in quotes"),
        ("heal\ncase Raft", 2, "a label in quotes"),
        ("heal\ncase \" \"", 2, "a label in quotes"),
        ("heal\ncase 'a'\ncase 'a'", 3, "no other case has"),
        ("heal\ncase 'a' shown\ncase 'b' shown", 3, "shown only once"),
        (six, 7, "at most 5 cases"),
        (&long, 5, "at most 500 steps in all cases together"),
        ("heal\ncase 'a'\nseed 2", 3, "seed above the first case"),
        ("heal\ncase 'a'\ntitle Hi", 3, "title above the first case"),
        ("case 'a'\nservers A B\nheal", 2, "servers above the first case"),
        ("case 'a'\nraft 1\nheal", 2, "raft above the first case"),
        ("@1s heal\ncase 'a'\n@2s heal", 2, "only a text with steps"),
        ("case 'a'\n@2s heal", 1, "only a text with steps"),
        (
            "case 'a'\noff one-vote\ncase 'b'\nheal",
            1,
            "a step below this line",
        ),
        (
            "vary servers 3, 5\nmeasure elections\nheal\ncase 'a'",
            4,
            "no case in an experiment",
        ),
        (
            "heal\ncase 'a'\nservers 6\ncrash S6\ncase 'b'\ncrash S6",
            6,
            "a server",
        ),
        (
            "set loss S1 5%\nheal\ncase 'a'\ncase 'b'\nC2 get x",
            1,
            "\"clients 2\" in the header",
        ),
        (
            "servers case B\nheal\ncase crashes",
            3,
            "did you mean \"crash case\"",
        ),
    ] {
        let errors = Outline::of(text).errors;
        assert_eq!(
            errors.iter().map(|error| error.line).collect::<Vec<_>>(),
            [line],
            "{text}"
        );
        assert!(errors[0].reason().contains(expected), "{text}: {}", errors[0]);
        assert_eq!(Scenario::parse(text).as_ref(), Err(&errors[0]));
    }
}

#[test]
fn a_server_can_be_called_case_and_a_label_can_have_any_signs() {
    let scenario = parsed("servers case B; leader case; Case“S1; #2（是）”; note case \"leads\"; crash case");
    assert_eq!(scenario.case_label(), Some("S1; #2（是）"));
    assert_eq!(scenario.steps.len(), 3);
    assert_eq!(Scenario::parse_text_or_link(&scenario.fragment()), Ok(scenario));
}

#[test]
fn the_outline_counts_the_steps_of_each_case_from_the_shared_ones() {
    use StatementKind::{Case, Setting, Step};
    let outline = Outline::of("say 'Hi'; case 'a'; heal; off one-vote; case 'b'; off one-vote; heal");
    let found: Vec<_> = outline
        .statements
        .iter()
        .map(|one| (one.kind, one.case, one.step))
        .collect();
    let (a, b) = (Some(0), Some(1));
    assert_eq!(
        found,
        [
            (Step, None, Some(0)),
            (Case, a, None),
            (Step, a, Some(1)),
            (Step, a, Some(2)),
            (Case, b, None),
            (Setting, b, None),
            (Step, b, Some(1))
        ]
    );
}

#[test]
fn edits_keep_every_case() {
    let mut scenario =
        parsed("heal; expect no-violation; case 'a'; crash S1; case 'b'; expect no-violation; crash S2");
    scenario.retain_steps(|step| !matches!(step.action, StepAction::Expect(_)));
    scenario.replace_settings(&parsed("off one-vote; heal").settings);
    assert_eq!(
        scenario,
        parsed("off one-vote; heal; case 'a'; crash S1; case 'b'; crash S2")
    );

    let changed = scenario.with_case(1).with_steps("crash S3").unwrap();
    assert_eq!(
        parsed(&changed.to_string()),
        parsed("off one-vote; case 'a'; heal; crash S1; case 'b' shown; crash S3")
    );

    let mut scenario = parsed("case 'a'; heal; case 'b'; off one-vote; heal");
    scenario.replace_settings(&parsed("set pre-vote on; heal").settings);
    assert_eq!(
        scenario.with_case(1).without_other_cases(),
        parsed("off one-vote; set pre-vote on; heal")
    );
}
