//! Takes a command back as the page does: it keeps the scenario and the time before the command, and returns to them.

use raft_session::session::Session;

pub(crate) fn undo(session: &mut Session, before: &Session) {
    session.change_to(before.scenario().clone());
    session.seek(before.at());
    if session.at() < before.at() && session.run_past_end() {
        session.play_to(before.at());
    }
}

/// The commands that were given last, as in a scenario.
pub(crate) fn last_given(session: &Session) -> String {
    let lines: Vec<_> = session.last_commands().map(ToString::to_string).collect();
    lines.join("; ")
}
