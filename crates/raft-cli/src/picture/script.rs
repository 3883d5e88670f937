//! Runs the script that draws diagrams. It consists of the functions with which the page draws (`www/export/headless/main.ts`).

use raft_core::Index;
use raft_lab::experiments::ReadTable;
use raft_lab::session::Session;
use raft_trace::{Seq, WorldTime};
use rquickjs::{CatchResultExt, Context, Ctx, Function, Object, Runtime};

/// `scripts/test/picture-script.test.mjs` writes this file.
pub(crate) const SCRIPT: &str = include_str!("../../../../www/generated/pictures.js");

/// Draws the moment at which the session is.
pub(super) fn draw(session: Session, reads: Option<ReadTable>, request: String) -> Result<String, String> {
    let ask = move |question: String, first: f64, second: f64| {
        answer(&session, reads.as_ref(), &question, (first, second)).unwrap_or_default()
    };
    let drawn = Runtime::new()
        .and_then(|runtime| Context::full(&runtime))
        .map_err(|error| error.to_string())?
        .with(|context| {
            let draw = |context: &Ctx<'_>| {
                context.eval::<(), _>(SCRIPT)?;
                let pictures: Object = context.globals().get("pictures")?;
                let draw: Function = pictures.get("draw")?;
                draw.call((Function::new(context.clone(), ask), request))
            };
            draw(&context).catch(&context).map_err(|error| error.to_string())
        });
    drawn.map_err(|error| format!("the picture cannot be drawn: {error}"))
}

/// Answers what the script asks about the run, as JSON. `raft-wasm` describes the questions.
fn answer(
    session: &Session,
    reads: Option<&ReadTable>,
    question: &str,
    (first, second): (f64, f64),
) -> serde_json::Result<String> {
    let time = |us: f64| WorldTime(us as u64);
    let seq = Seq(first as u32);
    match question {
        "frame" => serde_json::to_string(&session.frame(Index(first as u64), second as u32)),
        "arrows" => serde_json::to_string(&session.arrows(time(first), time(second))),
        "lanes" => serde_json::to_string(&session.lanes(time(first), time(second))),
        "outline" => serde_json::to_string(&session.outline()),
        "events" => serde_json::to_string(&session.events(seq, second as u32)),
        "violationContext" => serde_json::to_string(&session.violation_context(seq)),
        "fingerprint" => serde_json::to_string(&session.fingerprint().to_string()),
        "reads" => serde_json::to_string(&reads),
        _ => Ok("null".into()),
    }
}
