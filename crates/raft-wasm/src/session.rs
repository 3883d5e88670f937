//! The simulation that the page shows and steers.

use crate::STEPS_PER_CLOCK_CHECK;
use crate::javascript::{
    frame_to_object, lines, now, parse_error, plain_error, runnable_scenario, time, to_object,
};
use raft_core::{Index, NodeId};
use raft_session::FiguresAtPlayhead;
use raft_session::session::{CommandError, ForkRefusal};
use raft_session::view::scenario::{CommandFrame, ProcedureFrame, ScenarioFrame, SettingFrame};
use raft_trace::{ClientId, OpId, Seq};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A simulated run with its history and a playhead. All times are whole microseconds of simulated time.
#[wasm_bindgen]
pub struct Session(
    pub(crate) raft_session::session::Session,
    /// The figures that were asked for last.
    FiguresAtPlayhead,
    /// The scenario that was asked for last, as text and as an object.
    (String, JsValue),
);

#[wasm_bindgen]
impl Session {
    /// Parses a scenario and starts at its beginning. Throws a `ParseErrorFrame`.
    pub fn open(text: &str) -> Result<Session, JsValue> {
        let session = raft_session::session::Session::open(runnable_scenario(text)?);
        Ok(session.into())
    }

    /// Moves the playhead forward to a time and simulates what is not known yet, for about `budget_ms` of real time. Stops at the first
    /// violation whose event has the number `from_seq` or a higher one. Returns the time that it reached.
    #[wasm_bindgen(js_name = playTo)]
    pub fn play_to(&mut self, at_us: f64, budget_ms: f64, from_seq: Option<u32>) -> f64 {
        let (at, deadline) = (time(at_us), now() + budget_ms);
        let from = Seq(from_seq.unwrap_or(u32::MAX));
        while self.0.play_until_violation(at, from, STEPS_PER_CLOCK_CHECK) && now() < deadline {}
        self.0.at().0 as f64
    }

    /// Simulates beyond the playhead until a time, for about `budget_ms` of real time, and leaves the playhead where it is. Returns the time
    /// until which the run is known. A command replaces the events that the playhead has never reached.
    #[wasm_bindgen(js_name = lookAhead)]
    pub fn look_ahead(&mut self, until_us: f64, budget_ms: f64) -> f64 {
        let (until, deadline) = (time(until_us), now() + budget_ms);
        while self.0.look_ahead(until, STEPS_PER_CLOCK_CHECK) && now() < deadline {}
        self.0.known_until().0 as f64
    }

    /// If the scenario has ended at the playhead, continues as if it had no `end`, until the playhead moves back to that time. The
    /// scenario does not change. Returns whether the run continues.
    #[wasm_bindgen(js_name = runPastEnd)]
    pub fn run_past_end(&mut self) -> bool {
        self.0.run_past_end()
    }

    /// Whether the last call of `playTo` stopped at a violation.
    #[wasm_bindgen(js_name = stoppedAtViolation)]
    pub fn stopped_at_violation(&self) -> bool {
        self.0.stopped_at_violation()
    }

    /// Moves the playhead to any time and simulates what is not known yet.
    pub fn seek(&mut self, at_us: f64) {
        self.0.seek(time(at_us));
    }

    /// Moves the playhead to just after the next event. Returns false if there is none.
    #[wasm_bindgen(js_name = stepForward)]
    pub fn step_forward(&mut self) -> bool {
        self.0.step_forward()
    }

    /// Moves the playhead to just before the last event. Returns false at the beginning.
    #[wasm_bindgen(js_name = stepBack)]
    pub fn step_back(&mut self) -> bool {
        self.0.step_back()
    }

    /// Moves the playhead to the beginning.
    #[wasm_bindgen(js_name = toStart)]
    pub fn to_start(&mut self) {
        self.0.to_start();
    }

    /// Moves the playhead to the end of the known history.
    #[wasm_bindgen(js_name = toEnd)]
    pub fn to_end(&mut self) {
        self.0.to_end();
    }

    /// Executes commands at the playhead. A command in the past starts a new branch. Throws a `ParseErrorFrame`, or an `Error` if a command
    /// is not possible at this moment.
    pub fn give(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "readonly Command[]")] commands: JsValue,
    ) -> Result<bool, JsValue> {
        self.command(&lines(commands, self.0.scenario())?)
    }

    /// Like `give`, for commands that somebody has written: one per line, as in a scenario but without a time. A line can begin with a
    /// delay, such as `+80ms`. Returns whether the rest of the script was dropped.
    pub fn command(&mut self, lines: &str) -> Result<bool, JsValue> {
        self.0.command(lines).map_err(refusal)
    }

    /// Adds commands to the script, at a time that is not simulated yet. Throws like `give`.
    pub fn schedule(
        &mut self,
        at_us: f64,
        #[wasm_bindgen(unchecked_param_type = "readonly Command[]")] commands: JsValue,
    ) -> Result<(), JsValue> {
        let lines = lines(commands, self.0.scenario())?;
        self.0.schedule(time(at_us), &lines).map_err(refusal)
    }

    /// Like `give`, but always starts a new branch without the rest of the script.
    #[wasm_bindgen(js_name = branchWith)]
    pub fn branch_with(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "readonly Command[]")] commands: JsValue,
    ) -> Result<bool, JsValue> {
        let lines = lines(commands, self.0.scenario())?;
        self.0.branch_with(&lines).map_err(refusal)
    }

    /// A session of its own that continues from the playhead as a new branch would. The caller frees it.
    pub fn copy(&self) -> Session {
        self.0.copy().into()
    }

    /// Why the run cannot be played move by move from the playhead. This copies the scenario, so do not call it in every frame.
    #[wasm_bindgen(js_name = forkRefusal, unchecked_return_type = "'program' | 'twoPhaseCommit' | 'tooLong' | undefined")]
    pub fn fork_refusal(&self) -> Option<String> {
        let name = match self.0.forked().err()? {
            ForkRefusal::Program => "program",
            ForkRefusal::TwoPhaseCommit => "twoPhaseCommit",
            ForkRefusal::TooLong => "tooLong",
        };
        Some(name.into())
    }

    /// The run up to the playhead, followed by a fork. After an existing fork, the moves that have begun stay. Throws an `Error` if there is
    /// a `forkRefusal`.
    #[wasm_bindgen(js_name = forkedText)]
    pub fn forked_text(&self) -> Result<String, JsValue> {
        let refusal = |_| plain_error("This run cannot be played move by move.");
        Ok(self.0.forked().map_err(refusal)?.to_string())
    }

    /// The timed form of the run up to the playhead, from where the timers run again.
    #[wasm_bindgen(js_name = unforkedText)]
    pub fn unforked_text(&self) -> String {
        self.0.unforked().to_string()
    }

    /// Like `open`, but shares the history that both runs have in common. The playhead is that of this session, or just before the runs
    /// differ if that is earlier. The caller frees the new session.
    pub fn reopen(&self, text: &str) -> Result<Session, JsValue> {
        Ok(self.0.reopen(runnable_scenario(text)?).into())
    }

    /// Like `reopen`, but this session goes on with the other text.
    #[wasm_bindgen(js_name = changeTo)]
    pub fn change_to(&mut self, text: &str) -> Result<(), JsValue> {
        self.0.change_to(runnable_scenario(text)?);
        Ok(())
    }

    /// What becomes of the read with which these commands end, if `branchWith` is given them. The session does not change. Throws as
    /// `give` does.
    #[wasm_bindgen(js_name = tryRead, unchecked_return_type = "TriedRead")]
    pub fn try_read(
        &self,
        #[wasm_bindgen(unchecked_param_type = "readonly Command[]")] commands: JsValue,
    ) -> Result<JsValue, JsValue> {
        let lines = lines(commands, self.0.scenario())?;
        Ok(to_object(&self.0.try_read(&lines).map_err(refusal)?))
    }

    /// The commands that were given last.
    #[wasm_bindgen(js_name = lastCommands, unchecked_return_type = "Command[]")]
    pub fn last_commands(&self) -> JsValue {
        to_object(&self.0.last_commands().map(CommandFrame::from).collect::<Vec<_>>())
    }

    /// The commands that wait for the cluster at the playhead. This repeats part of the run, so do not call it in every frame.
    #[wasm_bindgen(unchecked_return_type = "Procedure[]")]
    pub fn procedures(&self) -> JsValue {
        let procedures = self.0.procedures().into_iter();
        to_object(&procedures.map(ProcedureFrame::from).collect::<Vec<_>>())
    }

    /// Whether an expectation such as `leader S1` holds at the playhead.
    pub fn holds(&self, expectation: &str) -> bool {
        self.0.holds(expectation)
    }

    /// The logs that the disks have at the playhead.
    #[wasm_bindgen(js_name = diskLogs, unchecked_return_type = "DiskLogs")]
    pub fn disk_logs(&self) -> JsValue {
        to_object(&self.0.disk_logs())
    }

    /// All entries that a server has at the playhead, including those that its snapshot has replaced.
    #[wasm_bindgen(js_name = wholeLog, unchecked_return_type = "LogCell[]")]
    pub fn whole_log(&self, server: u32) -> JsValue {
        to_object(&self.0.whole_log(NodeId(server)))
    }

    /// What becomes of the entry that a server has at the playhead. `null` if it has no such entry.
    #[wasm_bindgen(js_name = entryFate, unchecked_return_type = "EntryFate | null")]
    pub fn entry_fate(&self, server: u32, index: u32) -> JsValue {
        to_object(&self.0.entry_fate(NodeId(server), Index(index.into())))
    }

    /// The analysis of the position at the playhead. `null` unless the servers run the built-in Raft.
    #[wasm_bindgen(unchecked_return_type = "Analysis | null")]
    pub fn analysis(&self) -> JsValue {
        to_object(&self.0.analysis())
    }

    /// The analysis for playback. It reuses recent trials, so its words can depend on earlier calls.
    #[wasm_bindgen(js_name = analysisWhilePlaying, unchecked_return_type = "Analysis | null")]
    pub fn analysis_while_playing(&self) -> JsValue {
        to_object(&self.0.analysis_while_playing())
    }

    /// Who has led before the playhead, and why the last leader stopped working.
    #[wasm_bindgen(js_name = leaderHistory, unchecked_return_type = "LeaderHistory")]
    pub fn leader_history(&self) -> JsValue {
        to_object(&self.0.leader_history())
    }

    /// The fates of all writes that have begun before the playhead, in that order.
    #[wasm_bindgen(js_name = writeFates, unchecked_return_type = "WriteFate[]")]
    pub fn write_fates(&self) -> JsValue {
        to_object(&self.0.write_fates())
    }

    /// The time of the playhead.
    #[wasm_bindgen(js_name = atUs)]
    pub fn at_us(&self) -> f64 {
        self.0.at().0 as f64
    }

    /// The number of the next event after the playhead.
    pub fn seq(&self) -> u32 {
        self.0.seq().0
    }

    /// The number of the current branch.
    pub fn branch(&self) -> u32 {
        self.0.branch()
    }

    /// Whether a server leads at the playhead.
    #[wasm_bindgen(js_name = hasLeader)]
    pub fn has_leader(&self) -> bool {
        self.0.has_leader()
    }

    /// Whether the run cannot continue from the playhead, because the scenario has ended or the history has reached its limit.
    #[wasm_bindgen(js_name = isOver)]
    pub fn is_over(&self) -> bool {
        self.0.is_over()
    }

    /// The whole state at the playhead. Each log has at most `log_count` entries, from index `log_from` on; 0 for `log_from` means the last
    /// `log_count - 2` entries of the longest log. `in_motion` leaves out the messages in flight, which are most of the data.
    #[wasm_bindgen(unchecked_return_type = "Frame")]
    pub fn frame(&self, log_from: u32, log_count: u32, in_motion: Option<bool>) -> JsValue {
        let log_from = Index(log_from.into());
        frame_to_object(if in_motion == Some(true) {
            self.0.frame_without_messages(log_from, log_count)
        } else {
            self.0.frame(log_from, log_count)
        })
    }

    /// The fingerprint of the trace up to the playhead: 16 hexadecimal digits.
    pub fn fingerprint(&self) -> String {
        self.0.fingerprint().to_string()
    }

    /// The figures of the run up to the playhead. Later calls read only what has happened since.
    #[wasm_bindgen(unchecked_return_type = "Figures")]
    pub fn figures(&mut self) -> JsValue {
        to_object(&self.1.of(&self.0))
    }

    /// The number of the event at which a server learned that the entry at `index` is committed, or `undefined` if it has not learned it
    /// before the playhead. Servers count from 1.
    pub fn committed(&self, server: u32, index: u32) -> Option<u32> {
        let seq = self.0.committed(NodeId(server), Index(index.into()))?;
        Some(seq.0)
    }

    /// At most `count` events of the current branch, from the number `from_seq` on.
    #[wasm_bindgen(unchecked_return_type = "TraceEvent[]")]
    pub fn events(&self, from_seq: u32, count: u32) -> JsValue {
        to_object(&self.0.events(Seq(from_seq), count))
    }

    /// How many events of the current branch are known.
    #[wasm_bindgen(js_name = eventCount)]
    pub fn event_count(&self) -> u32 {
        self.0.trace().len()
    }

    /// The messages in flight at any moment between two times, as rows of ten numbers: number of the event that sent it, message number,
    /// sender's lane, receiver's lane (servers from 0, then clients), kind (position in `MESSAGES`; plus 100 if the reply rejects the
    /// request; plus 200 for a duplicate; plus 400 for a heartbeat), term or 0, times of sending and arrival (µs), fate (0 in flight,
    /// 1 delivered, 2 lost half way, 3 lost on arrival), number of entries. With `seen_us`, nothing after that time is known.
    pub fn arrows(&self, from_us: f64, to_us: f64, seen_us: Option<f64>) -> Vec<f64> {
        self.0
            .arrows_seen(time(from_us), time(to_us), time(seen_us.unwrap_or(f64::MAX)))
    }

    /// What servers, clients and the scenario's author did between two times.
    #[wasm_bindgen(unchecked_return_type = "Lanes")]
    pub fn lanes(&self, from_us: f64, to_us: f64) -> JsValue {
        to_object(&self.0.lanes(time(from_us), time(to_us)))
    }

    /// What the picture `timeline` shows between two times.
    #[wasm_bindgen(js_name = timelineLanes, unchecked_return_type = "TimelineLanes")]
    pub fn timeline_lanes(&self, from_us: f64, to_us: f64, with_timers: bool) -> JsValue {
        to_object(&self.0.timeline_lanes(time(from_us), time(to_us), with_timers))
    }

    /// Of those lanes, only the marks of violations.
    #[wasm_bindgen(js_name = violationMarks, unchecked_return_type = "Lanes['marks']")]
    pub fn violation_marks(&self, from_us: f64, to_us: f64) -> JsValue {
        to_object(&self.0.violation_marks(time(from_us), time(to_us)))
    }

    /// A client's operation, or `null` if there is none with this number.
    #[wasm_bindgen(unchecked_return_type = "WordedOperation | null")]
    pub fn operation(&self, op: u32) -> JsValue {
        to_object(&self.0.operation(OpId(op)))
    }

    /// The number of the event that starts a client's `nth` operation, if that is known. Both count from 1.
    pub fn invocation(&self, client: u32, nth: u32) -> Option<u32> {
        Some(self.0.invocation(ClientId(client), nth)?.0)
    }

    /// The setting that an event has changed, or `null` if it is another kind of event.
    #[wasm_bindgen(js_name = changedSetting, unchecked_return_type = "Setting | null")]
    pub fn changed_setting(&self, seq: u32) -> JsValue {
        to_object(&self.0.changed_setting(Seq(seq)).as_ref().map(SettingFrame::from))
    }

    /// The servers, entries and events involved in the violations of an event.
    #[wasm_bindgen(js_name = violationContext, unchecked_return_type = "ViolationContext")]
    pub fn violation_context(&self, seq: u32) -> JsValue {
        to_object(&self.0.violation_context(Seq(seq)))
    }

    /// The state of another variation at the playhead's time, or at the time that one call can reach.
    #[wasm_bindgen(unchecked_return_type = "BranchComparison")]
    pub fn compare(&self, other: &mut Session) -> JsValue {
        to_object(&self.0.compare(&mut other.0, 10 * STEPS_PER_CLOCK_CHECK))
    }

    /// The scenario as text, in canonical form.
    pub fn text(&self) -> String {
        self.0.scenario().to_string()
    }

    /// The scenario. Returns the same object until the scenario changes.
    #[wasm_bindgen(unchecked_return_type = "Scenario")]
    pub fn scenario(&mut self) -> JsValue {
        let text = self.text();
        if text != self.2.0 {
            self.2 = (text, to_object(&ScenarioFrame::from(self.0.scenario())));
        }
        self.2.1.clone()
    }
}

impl From<raft_session::session::Session> for Session {
    fn from(session: raft_session::session::Session) -> Session {
        Session(session, FiguresAtPlayhead::default(), Default::default())
    }
}

/// Why a command was not carried out, as a `ParseErrorFrame` or an `Error`.
pub(crate) fn refusal(error: CommandError) -> JsValue {
    match error {
        CommandError::Parse(error) => parse_error(&error),
        CommandError::Refused(sentence) => plain_error(sentence),
    }
}
