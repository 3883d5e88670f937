//! Runs the script that draws diagrams. It consists of the functions with which the page draws (`www/export/headless/main.ts`).

use raft_core::{Index, NodeId, Term};
use raft_lab::experiments::ReadTable;
use raft_lab::session::Session;
use raft_lab::view::scenario::{ScenarioFrame, SettingFrame};
use raft_trace::{OpId, Seq, WorldTime};
use rquickjs::function::{MutFn, Rest};
use rquickjs::{CatchResultExt, CaughtError, Context, Ctx, Function, Object, Runtime};
use serde_json::to_string as json;

/// `scripts/test/picture-script.test.mjs` writes this file.
pub(crate) const SCRIPT: &str = include_str!("../../../../www/generated/pictures.js");

/// Draws the moment at which the session is.
pub(super) fn draw(
    mut session: Session,
    reads: Option<ReadTable>,
    request: String,
) -> Result<String, String> {
    let ask = move |question: String, numbers: Rest<f64>| {
        answer(&mut session, reads.as_ref(), &question, &numbers).unwrap_or_default()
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
    session: &mut Session,
    reads: Option<&ReadTable>,
    question: &str,
    numbers: &[f64],
) -> serde_json::Result<String> {
    let number = |i: usize| numbers.get(i).map_or(0, |number| *number as u64);
    let count = |i| number(i) as u32;
    let (time, server) = (|i| WorldTime(number(i)), |i| NodeId(count(i)));
    let (index, term) = (|i| Index(number(i)), |i| Term(number(i)));
    let servers = |first| (first..numbers.len()).map(count).collect::<Vec<_>>();
    let seq = Seq(count(0));
    match question {
        "seek" => {
            session.seek(time(0));
            json(&())
        }
        "lookAhead" => {
            session.look_ahead(time(0), u32::MAX);
            json(&session.known_until())
        }
        "stepBack" => json(&session.step_back()),
        "seq" => json(&session.seq()),
        "atUs" => json(&session.at()),
        "scenario" => json(&ScenarioFrame::from(session.scenario())),
        "text" => json(&session.scenario().to_string()),
        "frame" => json(&session.frame(index(0), count(1))),
        "flights" => json(&session.messages_in_flight()),
        "arrows" => json(&session.arrows(time(0), time(1))),
        "lanes" => json(&session.lanes(time(0), time(1))),
        "outline" => json(&session.outline()),
        "events" => json(&session.events(seq, count(1))),
        "eventCount" => json(&session.trace().len()),
        "operation" => json(&session.operation(OpId(count(0)))),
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
        "reads" => json(&reads),
        _ => json(&()),
    }
}
