//! Runs the script that draws diagrams. It consists of the functions with which the page draws (`www/embed/headless/main.ts`).

use raft_core::{Index, NodeId, Term};
use raft_lab::experiments::ReadTable;
use raft_lab::session::Session;
use raft_lab::view::commands::{self, MALFORMED, field_named};
use raft_lab::view::outline::OutlineFrame;
use raft_lab::view::scenario::{CommandFrame, ScenarioFrame, SettingFrame, ValueFrame};
use raft_own::js;
use raft_scenario::{Outline, Scenario};
use raft_trace::{ClientId, OpId, Seq, WorldTime};
use rquickjs::function::{MutFn, Rest};
use rquickjs::{CatchResultExt, CaughtError, Coerced, Context, Ctx, Exception, Function, Object, Runtime};
use serde::Deserialize;
use serde_json::Value;
use serde_json::to_string as json;
use std::cell::RefCell;
use std::error::Error;
use std::rc::Rc;

/// `scripts/test/picture-script.test.mjs` writes this file.
pub(crate) const SCRIPT: &str = include_str!("../../../../www/generated/pictures.js");

/// The context in which the script has been evaluated. Evaluating takes longer than drawing most pictures, so all calls share one context.
pub(super) fn loaded() -> Result<Context, String> {
    thread_local! {
        static CONTEXT: Result<Context, String> = load().map_err(|error| error.to_string());
    }
    CONTEXT.with(Clone::clone)
}

fn load() -> rquickjs::Result<Context> {
    let context = Context::full(&Runtime::new()?)?;
    context.with(|context| context.eval::<(), _>(SCRIPT))?;
    Ok(context)
}

/// Draws the moment at which the session is, unless a figure chooses another. Returns the picture and its moment.
pub(super) fn draw(
    session: Session,
    reads: Option<ReadTable>,
    request: String,
) -> Result<(String, WorldTime), String> {
    let sessions = Rc::new(RefCell::new(vec![Some(session)]));
    let svg = call_with_engine("draw", &sessions, reads, request)
        .map_err(|error| format!("the picture cannot be drawn: {error}"))?;
    // The script keeps `ask` until the next picture, so take the sessions out to free them now.
    let at = sessions.take()[0].as_ref().map(Session::at);
    Ok((svg, at.expect("the script frees only its own sessions")))
}

/// What `www/embed/headless/check-puzzle.ts` finds.
#[derive(Deserialize)]
pub(crate) struct PuzzleCheck {
    /// Each mistake in a puzzle's text begins with its line.
    pub(crate) mistakes: Vec<String>,
    /// What could not be checked, or the verdict on an answer.
    pub(crate) note: Option<String>,
}

/// Checks the fields and the solution of the puzzle in a text.
pub(crate) fn check_puzzle(text: &str) -> Result<PuzzleCheck, String> {
    puzzle_check_by("checkPuzzle", text.into())
}

/// Judges the answer in a link to a puzzle. `text` and `notes` are those of the link.
pub(crate) fn check_answer(text: &str, notes: &[(String, String)]) -> Result<PuzzleCheck, String> {
    let request = serde_json::json!({ "text": text, "notes": notes });
    puzzle_check_by("checkAnswer", request.to_string())
}

fn puzzle_check_by(function: &str, request: String) -> Result<PuzzleCheck, String> {
    // Session 0 is reserved for the run that is drawn, and a check draws none.
    let sessions = Rc::new(RefCell::new(vec![None]));
    call_with_engine(function, &sessions, None, request)
        .and_then(|answer| serde_json::from_str(&answer).map_err(|error| error.to_string()))
        .map_err(|error| format!("the puzzle cannot be checked: {error}"))
}

/// Calls a function of the script that asks the engine questions.
fn call_with_engine(
    function: &str,
    sessions: &Rc<RefCell<Vec<Option<Session>>>>,
    reads: Option<ReadTable>,
    request: String,
) -> Result<String, String> {
    let shared = Rc::clone(sessions);
    let ask = move |context: Ctx<'_>, id: i32, question: String, arguments: Rest<Coerced<String>>| {
        let arguments: Vec<&str> = arguments.iter().map(|text| text.as_str()).collect();
        let mut sessions = shared.borrow_mut();
        let answer = match question.as_str() {
            "reads" => json(&reads).map_err(Into::into),
            "open" => open(&mut sessions, &arguments.concat()),
            _ => match usize::try_from(id) {
                Ok(id) => answer(&mut sessions, id, &question, &arguments),
                Err(_) => answer_without_session(&question, &arguments),
            },
        };
        answer.map_err(|error| Exception::throw_message(&context, &error.to_string()))
    };
    loaded()?.with(|context| {
        let call = |context: &Ctx<'_>| {
            let pictures: Object = context.globals().get("pictures")?;
            let function: Function = pictures.get(function)?;
            function.call((Function::new(context.clone(), MutFn::new(ask)), request))
        };
        call(&context).catch(&context).map_err(|error| match error {
            CaughtError::Exception(exception) => exception.message().unwrap_or_default(),
            other => other.to_string(),
        })
    })
}

/// Answers what the script asks about the run, as JSON. `raft-wasm` describes the questions. A list of servers comes last.
#[expect(clippy::too_many_lines, reason = "one arm for each question")]
fn answer(
    sessions: &mut Vec<Option<Session>>,
    id: usize,
    question: &str,
    arguments: &[&str],
) -> Result<String, Box<dyn Error>> {
    let session = sessions[id].as_mut().ok_or("the session was freed")?;
    let lines = || {
        let given = Json::parse(&arguments.concat());
        commands::lines(&given, session.scenario()).ok_or(MALFORMED)
    };
    let number = |i| number_in(question, arguments, i);
    let count = |i| number(i).map(|number| number as u32);
    let (time, server) = (|i| number(i).map(WorldTime), |i| count(i).map(NodeId));
    let (index, term) = (|i| number(i).map(Index), |i| number(i).map(Term));
    let servers = |first| (first..arguments.len()).map(count).collect::<Result<Vec<_>, _>>();
    let seq = || count(0).map(Seq);
    let answer = match question {
        "copy" => {
            let copy = session.copy();
            sessions.push(Some(copy));
            json(&(sessions.len() - 1))
        }
        "free" => json(&sessions[id].take().is_some()),
        "tryRead" => json(&session.try_read(&lines()?)?),
        "branchWith" => json(&session.branch_with(&lines()?)?),
        "command" => json(&session.command(&arguments.concat())?),
        "seek" => {
            session.seek(time(0)?);
            json(&())
        }
        "lookAhead" => {
            session.look_ahead(time(0)?, u32::MAX);
            json(&session.known_until())
        }
        "stepBack" => json(&session.step_back()),
        "isOver" => json(&session.is_over()),
        "holds" => json(&session.holds(&arguments.concat())),
        "wholeLog" => json(&session.whole_log(server(0)?)),
        "seq" => json(&session.seq()),
        "atUs" => json(&session.at()),
        "scenario" => json(&ScenarioFrame::from(session.scenario())),
        "text" => json(&session.scenario().to_string()),
        "frame" => json(&session.frame(index(0)?, count(1)?)),
        "arrows" => json(&session.arrows(time(0)?, time(1)?)),
        "lanes" => json(&session.lanes(time(0)?, time(1)?)),
        "timelineLanes" => json(&session.timeline_lanes(time(0)?, time(1)?, number(2)? > 0)),
        "violationMarks" => json(&session.violation_marks(time(0)?, time(1)?)),
        "events" => json(&session.events(seq()?, count(1)?)),
        "messages" => json(&session.messages(seq()?, count(1)?)),
        "eventCount" => json(&session.trace().len()),
        "operation" => json(&session.operation(OpId(count(0)?))),
        "invocation" => json(&session.invocation(ClientId(count(0)?), count(1)?)),
        "changedSetting" => json(&session.changed_setting(seq()?).as_ref().map(SettingFrame::from)),
        "committed" => json(&session.committed(server(0)?, index(1)?)),
        "violationContext" => json(&session.violation_context(seq()?)),
        "roleAt" => json(&session.facts_before(seq()?).role(server(1)?)),
        "logAt" => json(&session.facts_before(seq()?).log(server(1)?, index(2)?, count(3)?)),
        "sidesAt" => json(&session.facts_before(seq()?).sides()),
        "majoritiesAt" => json(&session.facts_before(seq()?).majorities(&servers(2)?, server(1)?)),
        "canElectAt" => json(&session.facts_before(seq()?).can_elect(&servers(1)?)),
        "copiesAt" => json(&session.facts_before(seq()?).copies(index(1)?, term(2)?)),
        "wasCommittedAt" => json(&session.was_committed(index(1)?, term(2)?, seq()?)),
        "whyCommittedAt" => json(&session.facts_before(seq()?).why_committed(
            server(1)?,
            index(2)?,
            term(3)?,
        )),
        "analysis" => json(&session.analysis()),
        "analysisWhilePlaying" => json(&session.analysis_while_playing()),
        "leaderHistory" => json(&session.leader_history()),
        "writeFates" => json(&session.write_fates()),
        "whyUncommitted" => json(&session.facts().why_uncommitted(server(0)?, index(1)?)),
        "fingerprint" => json(&session.fingerprint().to_string()),
        _ => return Err(format!("the script asks for {question}, which only the page has").into()),
    };
    Ok(answer?)
}

/// A numeric argument. The edges of a window can be fractions, negative or infinite, so it is rounded down and clamped.
fn number_in(question: &str, arguments: &[&str], i: usize) -> Result<u64, String> {
    let text = arguments.get(i).copied().unwrap_or_default();
    match text.parse::<f64>() {
        Ok(number) if !number.is_nan() => Ok(number as u64),
        _ => Err(format!(
            "argument {} of {question} must be a number, not {text:?}",
            i + 1
        )),
    }
}

/// Starts another session, and answers with its number.
fn open(sessions: &mut Vec<Option<Session>>, text: &str) -> Result<String, Box<dyn Error>> {
    sessions.push(Some(Session::open(Scenario::parse_with(text, js::engine)?)));
    Ok(json(&(sessions.len() - 1))?)
}

/// Converts between text and objects, like `raft-wasm/src/language.rs`.
fn answer_without_session(question: &str, arguments: &[&str]) -> Result<String, Box<dyn Error>> {
    let text = |i: usize| arguments.get(i).copied().unwrap_or_default();
    let scenario = || {
        Scenario::parse_with(text(0), js::engine).map(|mut scenario| {
            raft_lab::resolve_steps(&mut scenario);
            scenario
        })
    };
    let answer = match question {
        "parseScenario" => json(&ScenarioFrame::from(&scenario()?)),
        "readOutline" => json(&OutlineFrame::from(&Outline::of(text(0)))),
        "parseCommands" => {
            let commands = scenario()?.parse_commands(text(1))?;
            json(&commands.iter().map(CommandFrame::from).collect::<Vec<_>>())
        }
        "editScenario" => {
            json(&commands::edited(scenario()?, &Json::parse(text(1)), js::engine)?.to_string())
        }
        "commandText" => {
            let command = commands::command(&Json::parse(text(0)), &Scenario::default());
            json(&command.map(|command| command.to_string()).unwrap_or_default())
        }
        "parseValue" => json(&field_named(text(0)).parse(text(1)).map(ValueFrame::from)),
        "valueText" => {
            let value = commands::value(&Json::parse(text(1)));
            json(
                &value
                    .map(|value| field_named(text(0)).text(&value))
                    .unwrap_or_default(),
            )
        }
        _ => return Err(format!("the script asks for {question}, which only the page has").into()),
    };
    Ok(answer?)
}

/// An object that the script gives.
struct Json(Value);

impl Json {
    fn parse(text: &str) -> Json {
        Json(serde_json::from_str(text).unwrap_or_default())
    }
}

impl raft_lab::view::Object for Json {
    fn get(&self, field: &str) -> Json {
        Json(self.0[field].clone())
    }

    fn has(&self, field: &str) -> bool {
        self.0.get(field).is_some()
    }

    fn items(&self) -> impl Iterator<Item = Json> {
        self.0.as_array().into_iter().flatten().cloned().map(Json)
    }

    fn is_missing(&self) -> bool {
        self.0.is_null()
    }

    fn is_true(&self) -> bool {
        self.0 == true
    }

    fn number(&self) -> Option<i64> {
        self.0.as_f64().map(|number| number as i64)
    }

    fn string(&self) -> Option<String> {
        self.0.as_str().map(String::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_bad_or_missing_number_is_an_error() {
        let mut sessions = vec![Some(Session::open(Scenario::default()))];
        for arguments in [&["0", "undefined"][..], &["0", "NaN"], &["0"]] {
            let error = answer(&mut sessions, 0, "lanes", arguments).unwrap_err();
            assert!(
                error
                    .to_string()
                    .starts_with("argument 2 of lanes must be a number")
            );
        }
        assert!(answer(&mut sessions, 0, "lanes", &["-0.5", "1e3"]).is_ok());
    }
}
