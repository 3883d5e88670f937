//! Properties that must hold for every text. The fuzzer generates the texts. `crates/raft-session/tests/fuzz.rs` runs the seeds and the texts
//! that once failed, on every compiler.

use raft_scenario::{Outline, Scenario, TextRange};
use raft_session::session::Session;
use raft_session::{Run, resolve_steps};
use raft_trace::WorldTime;

/// The maximum number of moments that a session is played, so that each text takes little time.
const MOMENTS: u32 = 3_000;

/// Separates a scenario from the actions on its session.
const DIVIDER: &str = "\n---\n";

/// A text is either a valid scenario or refused with an error. Printing or formatting a valid scenario and parsing the result gives the
/// same scenario.
pub(crate) fn parse(text: &str) {
    outlines(text);
    match Scenario::parse(text) {
        Ok(scenario) => {
            reads_back(&scenario);
            let formatted = Scenario::format(text).expect("a valid scenario");
            assert_eq!(Scenario::parse(&formatted).as_ref(), Ok(&scenario), "{formatted}");
            assert_eq!(Scenario::format(&formatted).as_ref(), Ok(&formatted));
            resolves(scenario);
        }
        Err(error) => {
            let line = text.split('\n').nth(error.line as usize - 1);
            let end = line.expect("a line of the text").chars().count() + 1;
            assert!((1..=end).contains(&(error.column as usize)), "{error}");
            assert!(!error.to_string().contains(char::is_control), "{error:?}");
        }
    }
}

/// The outline of any text agrees with the parser, its parts are in order, and each correction can be applied.
fn outlines(text: &str) {
    let outline = Outline::of(text);
    let part = |range: TextRange| &text[range.bytes_in(text)];
    let mut end = 0;
    for statement in &outline.statements {
        let TextRange { from, to } = statement.range;
        assert!(end <= from && from < to && to <= statement.limit, "{statement:?}");
        assert!(!part(statement.range).contains('\n'), "{statement:?}");
        let before = part(TextRange { from: 0, to: from });
        assert_eq!(before.matches('\n').count() + 1, statement.line as usize);
        end = from;
        for word in &statement.words {
            assert!(
                end <= word.range.from && word.range.from < word.range.to,
                "{statement:?}"
            );
            end = word.range.to;
        }
        assert!(end <= to, "{statement:?}");
        end = statement.limit;
        let is_apart = |comment: &TextRange| comment.to <= from || to <= comment.from;
        assert!(outline.comments.iter().all(is_apart), "{statement:?}");
    }
    let parsed = Scenario::parse_with(text, |_| unreachable!("it never runs"));
    assert_eq!(parsed.is_ok(), outline.errors.is_empty());
    if let Ok(scenario) = parsed {
        let played = outline.clone().played_by(&scenario);
        let steps = played.statements.iter().filter_map(|statement| statement.step);
        assert!(steps.eq(0..scenario.steps.len()));
        let commands = outline
            .statements
            .iter()
            .map(|statement| statement.commands.len());
        let written = scenario.past().map_or(&scenario.script, |past| &past.script);
        assert_eq!(commands.sum::<usize>(), written.len());
    }
    for error in &outline.errors {
        assert!(!error.to_string().contains(char::is_control), "{error:?}");
        if let Some(correction) = &error.correction {
            assert_ne!(correction.applied_to(text), text);
        }
    }
}

/// Steps end, and their timed form is a valid scenario.
fn resolves(mut scenario: Scenario) {
    resolve_steps(&mut scenario);
    if !scenario.steps.is_empty() {
        scenario.clear_steps();
        reads_back(&scenario);
    }
}

/// As `parse`, for links.
pub(crate) fn link(text: &str) {
    match Scenario::parse_text_or_link(text) {
        Ok(scenario) => reads_back(&scenario),
        Err(error) => assert!(!error.to_string().contains(char::is_control), "{error:?}"),
    }
}

fn reads_back(scenario: &Scenario) {
    let text = scenario.to_string();
    assert_eq!(Scenario::parse(&text).as_ref(), Ok(scenario), "{text}");
    assert_eq!(Scenario::parse(&scenario.one_line()).as_ref(), Ok(scenario));
    let link = scenario.fragment();
    assert_eq!(
        Scenario::parse_text_or_link(&link).as_ref(),
        Ok(scenario),
        "{link}"
    );
}

/// A session survives all actions, and its scenario describes the result. The text is a scenario, a line `---`, and then one action per
/// line: `seek 1200`, `play 5000` (µs), `back`, `forward`, `start`, `end`, or a command.
pub(crate) fn steer(text: &str) {
    let (scenario, actions) = text.split_once(DIVIDER).unwrap_or((text, ""));
    let Ok(mut session) = Session::parse(scenario) else {
        return;
    };
    let mut moments = MOMENTS;
    for action in actions.lines().take(60) {
        act(&mut session, action, &mut moments);
        let (at, known) = (session.at(), session.known_until());
        assert!(at <= known, "the playhead at {at:?} is beyond {known:?}");
    }
    replays(&mut session);
}

fn act(session: &mut Session, action: &str, moments: &mut u32) {
    let (word, argument) = action.split_once(' ').unwrap_or((action, ""));
    let number = argument.parse().unwrap_or(0);
    match word {
        "seek" if WorldTime(number) <= session.known_until() => session.seek(WorldTime(number)),
        "seek" | "play" => play(session, WorldTime(number), moments),
        "back" => drop(session.step_back()),
        "forward" => drop(session.step_forward()),
        "start" => session.to_start(),
        "end" if argument.is_empty() => session.to_end(),
        "frame" => drop(session.frame(raft_core::Index(number), 20)),
        "lanes" => drop(session.lanes(WorldTime(number), session.known_until())),
        _ => drop(session.command(action)),
    }
}

/// Plays as far as the remaining moments allow.
fn play(session: &mut Session, at: WorldTime, moments: &mut u32) {
    while *moments > 0 && session.play_some(at, 1) {
        *moments -= 1;
    }
}

/// Running the session's scenario gives the same result.
fn replays(session: &mut Session) {
    let text = session.scenario().to_string();
    let mut parsed = Scenario::parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
    reads_back(&parsed);
    resolve_steps(&mut parsed);
    assert_eq!(&parsed, session.scenario(), "{text}");
    session.seek(session.known_until());
    let mut run = Run::new(session.scenario());
    run.until(session.at());
    assert_eq!(run.fingerprint(), session.fingerprint());
    assert_eq!(run.violations(), session.violations());
}
