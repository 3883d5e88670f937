//! Opens another variation of a run, and compares two of them. The caller keeps their scenarios, and with them *Undo* and *Redo*.

use super::Session;
use crate::view::frame::BranchComparison;
use crate::view::log_differences;
use raft_core::Index;
use raft_scenario::{Command, Scenario, Timed};
use raft_trace::WorldTime;

impl Session {
    /// A session of a resolved scenario, which shares the history that both runs have in common. Its playhead is that of this session, or
    /// just before the runs differ if that is earlier.
    #[must_use]
    pub fn reopen(&self, scenario: Scenario) -> Session {
        let own = self.scenario();
        let is_shared = |(a, b): &(&Timed, &Timed)| a == b && !matches!(a.command, Command::End);
        let shared = own
            .script
            .iter()
            .zip(&scenario.script)
            .take_while(is_shared)
            .count();
        let next = |script: &[Timed]| script.get(shared).map_or(u64::MAX, |timed| timed.at.0);
        let differs_at = next(&own.script).min(next(&scenario.script));
        if differs_at == 0
            || own.settings != scenario.settings
            || common_header(own) != common_header(&scenario)
        {
            return Session::open(scenario);
        }
        let at = self.at.min(WorldTime(differs_at - 1));
        let position = self.seq().min(self.trace().seq_at(at));
        let mut history = self.history.fork(&own.script, position);
        history.skipped_end = None;
        history.replan(&scenario.script);
        let mut session = Session::with_history(scenario, history);
        session.play_to(at);
        session
    }

    /// Like [`reopen`](Session::reopen), but this session goes on with the other scenario, as a new branch.
    pub fn change_to(&mut self, scenario: Scenario) {
        *self = Session {
            branch: self.branch + 1,
            ..self.reopen(scenario)
        };
    }

    /// Another run of the same cluster at the time of the playhead, and where its logs differ from these. If the other run is not known that
    /// far, this simulates at most `moments` moments of it, and the frame says which time it shows.
    pub fn compare(&self, other: &mut Session, moments: u32) -> BranchComparison {
        other.seek_known(self.at);
        other.play_some(self.at, moments);
        BranchComparison {
            logs: log_differences(
                &self.state.cluster.servers,
                &other.state.cluster.servers,
                [self.history.words(), other.history.words()],
            ),
            frame: other.frame(Index(1), 0),
        }
    }
}

/// The lines that all variations of a run have in common. Settings are not among them, because the user can change them at time 0.
fn common_header(scenario: &Scenario) -> String {
    let mut header = scenario.clone();
    header.title.clear();
    header.experiment = None;
    header.settings.clear();
    header.script.clear();
    header.expects.clear();
    header.clear_steps();
    header.to_string()
}
