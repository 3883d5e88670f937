//! Runs the script that draws diagrams. It consists of the functions with which the page draws (`www/export/headless/main.ts`).

use super::read_commands;
use raft_core::{Index, NodeId, Term};
use raft_lab::experiments::ReadTable;
use raft_lab::session::Session;
use raft_lab::view::scenario::{ScenarioFrame, SettingFrame, ValueFrame};
use raft_scenario::Field;
use raft_trace::{ClientId, OpId, Seq, WorldTime};
use rquickjs::function::{MutFn, Rest};
use rquickjs::{CatchResultExt, CaughtError, Coerced, Context, Ctx, Exception, Function, Object, Runtime};
use serde_json::to_string as json;
use std::error::Error;

/// `scripts/test/picture-script.test.mjs` writes this file.
pub(crate) const SCRIPT: &str = include_str!("../../../../www/generated/pictures.js");

/// Draws the moment at which the session is.
pub(super) fn draw(session: Session, reads: Option<ReadTable>, request: String) -> Result<String, String> {
    let mut sessions = vec![Some(session)];
    let ask = move |context: Ctx<'_>, id: usize, question: String, arguments: Rest<Coerced<String>>| {
        let arguments: Vec<&str> = arguments.iter().map(|text| text.as_str()).collect();
        answer(&mut sessions, id, reads.as_ref(), &question, &arguments)
            .map_err(|error| Exception::throw_message(&context, &error.to_string()))
    };
    let drawn = Runtime::new()
        .and_then(|runtime| Context::full(&runtime))
        .map_err(|error| error.to_string())?
        .with(|context| {
            let draw = |context: &Ctx<'_>| {
                context.eval::<(), _>(SCRIPT)?;
                let pictures: Object = context.globals().get("pictures")?;
                let draw: Function = pictures.get("draw")?;
                draw.call((Function::new(context.clone(), MutFn::new(ask)), request))
            };
            draw(&context).catch(&context).map_err(|error| match error {
                CaughtError::Exception(exception) => exception.message().unwrap_or_default(),
                other => other.to_string(),
            })
        });
    drawn.map_err(|error| format!("the picture cannot be drawn: {error}"))
}

/// Answers what the script asks about the run, as JSON. `raft-wasm` describes the questions. A list of servers comes last.
fn answer(
    sessions: &mut Vec<Option<Session>>,
    id: usize,
    reads: Option<&ReadTable>,
    question: &str,
    arguments: &[&str],
) -> Result<String, Box<dyn Error>> {
    let session = sessions[id].as_mut().ok_or("the session was freed")?;
    let lines = || read_commands::lines(&arguments.concat()).ok_or("unknown command");
    let number = |i: usize| {
        arguments
            .get(i)
            .and_then(|text| text.parse().ok())
            .unwrap_or(0_f64) as u64
    };
    let count = |i| number(i) as u32;
    let (time, server) = (|i| WorldTime(number(i)), |i| NodeId(count(i)));
    let (index, term) = (|i| Index(number(i)), |i| Term(number(i)));
    let servers = |first| (first..arguments.len()).map(count).collect::<Vec<_>>();
    let seq = Seq(count(0));
    let answer = match question {
        "copy" => {
            let copy = session.copy();
            sessions.push(Some(copy));
            json(&(sessions.len() - 1))
        }
        "free" => json(&sessions[id].take().is_some()),
        "tryRead" => json(&session.try_read(&lines()?)?),
        "branchWith" => json(&session.branch_with(&lines()?)?),
        "seek" => {
            session.seek(time(0));
            json(&())
        }
        "lookAhead" => {
            session.look_ahead(time(0), u32::MAX);
            json(&session.known_until())
        }
        "stepBack" => json(&session.step_back()),
        "isOver" => json(&session.is_over()),
        "seq" => json(&session.seq()),
        "atUs" => json(&session.at()),
        "scenario" => json(&ScenarioFrame::from(session.scenario())),
        "text" => json(&session.scenario().to_string()),
        "frame" => json(&session.frame(index(0), count(1))),
        "flights" => json(&session.messages_in_flight()),
        "arrows" => json(&session.arrows(time(0), time(1))),
        "lanes" => json(&session.lanes(time(0), time(1))),
        "violationMarks" => json(&session.violation_marks(time(0), time(1))),
        "outline" => json(&session.outline()),
        "events" => json(&session.events(seq, count(1))),
        "eventCount" => json(&session.trace().len()),
        "operation" => json(&session.operation(OpId(count(0)))),
        "invocation" => json(&session.invocation(ClientId(count(0)), count(1))),
        "changedSetting" => json(&session.changed_setting(seq).as_ref().map(SettingFrame::from)),
        "committed" => json(&session.committed(server(0), index(1))),
        "violationContext" => json(&session.violation_context(seq)),
        "roleAt" => json(&session.facts_before(seq).role(server(1))),
        "logAt" => json(&session.facts_before(seq).log(server(1), index(2), count(3))),
        "sidesAt" => json(&session.facts_before(seq).sides()),
        "majoritiesAt" => json(&session.facts_before(seq).majorities(&servers(2), server(1))),
        "canElectAt" => json(&session.facts_before(seq).can_elect(&servers(1))),
        "copiesAt" => json(&session.facts_before(seq).copies(index(1), term(2))),
        "wasCommittedAt" => json(&session.was_committed(index(1), term(2), seq)),
        "whyCommittedAt" => json(
            &session
                .facts_before(seq)
                .why_committed(server(1), index(2), term(3)),
        ),
        "whyUncommitted" => json(&session.facts().why_uncommitted(server(0), index(1))),
        "fingerprint" => json(&session.fingerprint().to_string()),
        "parseValue" => json(&parse_value(arguments)),
        "reads" => json(&reads),
        _ => return Err(format!("the script asks for {question}, which only the page has").into()),
    };
    Ok(answer?)
}

/// A value on the axis of a chart.
fn parse_value(arguments: &[&str]) -> Option<ValueFrame> {
    let value = match *arguments {
        ["time", text] => Field::Time.parse(text),
        ["share", text] => Field::Share.parse(text),
        ["number", text] => Field::Count.parse(text),
        _ => None,
    };
    value.map(ValueFrame::from)
}
