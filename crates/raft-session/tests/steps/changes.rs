//! Compares the cluster before and after each random step, as the trace shows it. A result must tell each difference that docs/STEPS.md
//! does not list as routine, must tell no other, and must not cite a rule that is off.

use super::random::{FEATURES, OTHERS, PLAIN, TIMING, random_text};
use super::{resolved, said, seeds};
use raft_core::{Configuration, Entry, Index, NodeId, Note, Payload, Role, Rule, Term};
use raft_scenario::{
    Aside, Command, EntryRange, Fault, Headline, MessageContent, Reason, Scenario, ServerChange, StepAction,
    StepOutcome, StepResult, ToldStep, Withdrawal,
};
use raft_session::Run;
use raft_session::step_wording::Audience;
use raft_trace::{ClusterState, Endpoint, Event, OpId, Request, ServerState, WorldTime};
use std::collections::{BTreeMap, BTreeSet};

/// Words that give a rule as the reason.
const CITATIONS: [(Rule, &str); 19] = [
    (Rule::UpToDateVote, "log ends"),
    (Rule::UpToDateVote, "The logs of"),
    (Rule::PreVote, "pre-vote"),
    (Rule::CheckQuorum, "CheckQuorum"),
    (Rule::CheckQuorum, "check-quorum"),
    (Rule::LogCheck, "a different entry"),
    (Rule::OwnTermChange, "not yet committed an entry"),
    (Rule::BothMajorities, "the old and the new"),
    (Rule::BothMajorities, "among the old"),
    (Rule::PromoteCaughtUp, "not caught up"),
    (
        Rule::OwnTermCommit,
        "not committed, because it is from an earlier term",
    ),
    (Rule::CommitMajority, "needs a majority"),
    (Rule::OwnTermRead, "not committed an entry of its own term"),
    (Rule::ReadRound, "no majority confirms"),
    (Rule::ReadMajority, "no majority confirms"),
    (Rule::LeaseLostByTransfer, "gave up its lease"),
    (Rule::TransferCaughtUp, "its whole log"),
    (Rule::TransferRefusesProposals, "it is handing over"),
    (Rule::ClientSession, "only once"),
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Difference {
    Process,
    Role,
    Term,
    Lost(Index),
    Gained(Index),
    Committed(Index),
    CommitFell,
    Configuration,
}

/// One step, and what the trace shows of it.
struct Observed<'a> {
    step: &'a ToldStep,
    result: &'a StepResult,
    before: &'a ClusterState,
    after: &'a ClusterState,
    events: &'a [Event],
    /// The highest commit index before the step.
    committed: Index,
    /// The configuration that each server used last before the step.
    configurations: &'a BTreeMap<NodeId, Configuration>,
    /// What each server wrote last at each index. A snapshot may have replaced it since.
    written: &'a BTreeMap<(NodeId, Index), Entry>,
}

fn has(range: &EntryRange, index: Index) -> bool {
    (range.first..=range.last).contains(&index)
}

impl Observed<'_> {
    fn differences(&self, old: &ServerState, new: &ServerState) -> Vec<Difference> {
        let mut found = Vec::new();
        let is_restored =
            |event: &Event| matches!(event, Event::BackupRestored { server, .. } if *server == new.id);
        let stays_up = old.up && new.up && !self.events.iter().any(is_restored);
        let stands_again = new.role != Role::Follower && old.term != new.term;
        for (differs, difference) in [
            (old.up != new.up, Difference::Process),
            (new.up && (old.role != new.role || stands_again), Difference::Role),
            (old.term != new.term, Difference::Term),
            (
                stays_up && new.commit_index < old.commit_index,
                Difference::CommitFell,
            ),
            (
                new.up && self.configurations[&new.id] != new.configuration,
                Difference::Configuration,
            ),
        ] {
            found.extend(differs.then_some(difference));
        }
        for index in (1..=old.log.last_index().max(new.log.last_index()).0).map(Index) {
            let (was, is) = (old.log.get(index), new.log.get(index));
            let is_replaced = was.is_some() && is.is_some() && was != is;
            if is_replaced || index > new.log.last_index() {
                found.push(Difference::Lost(index));
            }
            if is_replaced || index > old.log.last_index() {
                found.push(Difference::Gained(index));
            }
            if stays_up && old.commit_index < index && index <= new.commit_index {
                found.push(Difference::Committed(index));
            }
        }
        found
    }

    fn entry(&self, server: &ServerState, index: Index) -> Option<&Entry> {
        self.written.get(&(server.id, index))
    }

    fn request_at(&self, server: &ServerState, index: Index) -> Option<Request> {
        match &self.entry(server, index)?.payload {
            Payload::Command(command) => Request::decode(command),
            _ => None,
        }
    }

    fn headlines(&self) -> impl Iterator<Item = &Headline> {
        self.result.accounts.iter().map(|account| &account.headline)
    }

    /// The winners that the result names.
    fn winners(&self) -> Vec<(NodeId, Term)> {
        let mut winners = Vec::new();
        for headline in self.headlines() {
            match headline {
                Headline::Wins(win) | Headline::WinsWithout(win, _) | Headline::HandsOver(_, win) => {
                    winners.push((win.server, win.term));
                }
                Headline::Waited(_, leader, _) => winners.extend(*leader),
                _ => {}
            }
        }
        for aside in &self.result.asides {
            if let Aside::Wins(win) = aside {
                winners.push((win.server, win.term));
            }
        }
        winners
    }

    fn is_told(&self, server: &ServerState, difference: Difference) -> bool {
        let id = server.id;
        self.result.asides.iter().any(|aside| match (aside, difference) {
            (Aside::Changes(ids, change), _) => ids.contains(&id) && tells(change, server, difference),
            (Aside::Deposed(_, term) | Aside::Withdraws(_, _, Withdrawal::Term(term)), Difference::Term) => {
                *term == server.term
            }
            (Aside::Deposed(who, _) | Aside::LosesQuorum(who) | Aside::Retires(who), Difference::Role) => {
                *who == id && server.role == Role::Follower
            }
            (Aside::Withdraws(ids, ..), Difference::Role) => {
                ids.contains(&id) && server.role == Role::Follower
            }
            (Aside::Replaced(ids, range), Difference::Lost(index)) => {
                ids.contains(&id) && index >= range.first
            }
            (Aside::InstallsSnapshot(ids, through), Difference::Gained(index)) => {
                ids.contains(&id) && index <= *through
            }
            (Aside::Committed { entries, .. }, Difference::Committed(index)) => has(entries, index),
            _ => false,
        })
    }

    fn is_operation(&self) -> bool {
        self.step.action == StepAction::Continue
            || matches!(
                self.step.action.command(),
                Some(Command::Client { .. } | Command::Retry(..))
            )
    }

    /// Whether the line lets this server stand.
    fn is_candidate(&self, id: NodeId) -> bool {
        let names_it = |aside: &Aside| match aside {
            Aside::TimersFireFirst(ids) => ids.contains(&id),
            Aside::LostAttempt { candidate, .. } => *candidate == id,
            _ => false,
        };
        self.result.asides.iter().any(names_it)
            || match &self.step.action {
                StepAction::Elect(own) | StepAction::Leader(own) => *own == id,
                StepAction::Timeout(ids) => ids.contains(&id),
                StepAction::Continue => self.before.servers[id.0 as usize - 1].role != Role::Follower,
                action => matches!(action.command(), Some(Command::Transfer(_, target)) if *target == id),
            }
    }

    fn is_routine(&self, server: &ServerState, difference: Difference) -> bool {
        let command = self.step.action.command();
        match difference {
            Difference::Process => matches!(
                command,
                Some(Command::Fault(
                    Fault::Crash | Fault::PowerOff | Fault::Restart | Fault::RestoreBackup,
                    _
                ))
            ),
            Difference::Role => match server.role {
                Role::Leader => self.winners().contains(&(server.id, server.term)),
                Role::Candidate | Role::PreCandidate => self.is_candidate(server.id),
                Role::Follower => false,
            },
            Difference::Term => {
                let stood = |event: &Event| matches!(*event, Event::Noted { server: id, note: Note::Became { role: Role::Candidate, term } } if term == server.term && self.is_candidate(id));
                let leader_acts = self.is_operation()
                    || self.step.action == StepAction::Replicate
                    || matches!(command, Some(Command::Change { .. } | Command::Procedure(_)));
                let led = |one: &ServerState| one.role == Role::Leader && one.term == server.term;
                self.events.iter().any(stood)
                    || self.winners().iter().any(|(_, term)| *term == server.term)
                    || leader_acts && self.before.servers.iter().any(led)
            }
            Difference::Gained(index) => {
                let is_own_write = self.is_operation()
                    && self.before.servers[server.id.0 as usize - 1].role == Role::Leader
                    && self.request_at(server, index).is_some();
                let carries = |headline: &Headline| matches!(headline, Headline::Delivers(summary) if summary.to == Endpoint::Server(server.id) && matches!(summary.content, MessageContent::Entries(_, last) if index <= last));
                self.is_replicated(server, index)
                    || self.is_routine_entry(server, index)
                    || is_own_write
                    || self.headlines().any(carries)
            }
            Difference::Committed(index) if index <= self.committed => {
                let old = &self.before.servers[server.id.0 as usize - 1];
                let is_new = index > old.log.last_index() || old.log.get(index) != server.log.get(index);
                self.is_replicated(server, index) || self.is_routine_entry(server, index) || is_new
            }
            Difference::Committed(index) => {
                let is_no_op = self
                    .entry(server, index)
                    .is_some_and(|entry| entry.payload == Payload::Noop);
                self.is_routine_entry(server, index)
                    || matches!(self.result.outcome, StepOutcome::Entry(own) if own.is_committed && (own.index == index || own.index == index.next() && is_no_op))
            }
            Difference::Configuration => {
                let mut reasons = self.result.accounts.iter().flat_map(|account| &account.reasons);
                reasons.any(
                    |reason| matches!(reason, Reason::Members(told, _) if **told == server.configuration),
                )
            }
            Difference::Lost(_) | Difference::CommitFell => false,
        }
    }

    /// Whether the server has the entry that the step replicates, and this is that entry or an earlier one.
    fn is_replicated(&self, server: &ServerState, index: Index) -> bool {
        let covers = |last: Index, term| {
            index <= last && (server.log.term_at(last) == Some(term) || last < server.log.base().0)
        };
        self.headlines().any(|headline| match headline {
            Headline::Entry { spread, .. } => covers(spread.index, spread.term),
            Headline::Wins(win) if matches!(self.step.action, StepAction::Leader(_)) => {
                let log = &self.after.servers[win.server.0 as usize - 1].log;
                // Without the log check, a server can have the winner's last entry after different ones.
                let is_covered_by = |last| log.term_at(last).is_some_and(|term| covers(last, term));
                index < log.base().0 || is_covered_by(index) || is_covered_by(log.last_index())
            }
            _ => false,
        })
    }

    /// A winner's no-op, or the entry of a read.
    fn is_routine_entry(&self, server: &ServerState, index: Index) -> bool {
        let Some(entry) = self.entry(server, index) else {
            return false;
        };
        entry.payload == Payload::Noop && self.winners().iter().any(|(_, term)| *term == entry.term)
            || self.is_operation()
                && self
                    .request_at(server, index)
                    .is_some_and(|request| request.operation.reads())
    }

    /// Whether the events show the cause that this change names: the server has written the entries, or its disk has gone back.
    fn has_cause(&self, id: NodeId, change: &ServerChange) -> bool {
        let (mut has_written, mut lost_power, mut has_backup) = (false, false, false);
        for event in self.events {
            match event {
                Event::Written { server, write } if *server == id => {
                    has_written |= write.append.is_some() || write.snapshot.is_some();
                }
                Event::PoweredOff { server, .. } if *server == id => lost_power = true,
                Event::BackupRestored { server, .. } if *server == id => has_backup = true,
                _ => {}
            }
        }
        match change {
            ServerChange::Appends(_) | ServerChange::Gets(_) | ServerChange::Discards(_) => has_written,
            ServerChange::LosesUnsynced(_) | ServerChange::LosesToLyingDisk(_) => lost_power,
            ServerChange::Regains(_) => (lost_power || has_backup) && !has_written,
            _ => true,
        }
    }

    /// Only the step's own operation may end without an aside.
    fn untold_answers(&self) -> usize {
        let is_told = |id: OpId| {
            self.result.asides.iter().any(|aside| {
                *aside == Aside::More || matches!(aside, Aside::Answered { op, .. } if *op == id)
            })
        };
        let untold = self
            .events
            .iter()
            .filter(|event| matches!(event, Event::Returned { op, .. } if !is_told(*op)));
        untold.count().saturating_sub(usize::from(self.is_operation()))
    }

    /// Returns what is wrong, and collects the kinds of differences that had to be told.
    fn check(&self, kinds: &mut BTreeSet<String>) -> Result<(), String> {
        for (old, new) in self.before.servers.iter().zip(&self.after.servers) {
            let differences = self.differences(old, new);
            for &difference in differences.iter().filter(|one| !self.is_routine(new, **one)) {
                if !self.is_told(new, difference) {
                    return Err(format!("{difference:?} of {} is not told", new.id));
                }
                kinds.insert(format!("{difference:?}").split('(').next().unwrap().into());
            }
            for aside in &self.result.asides {
                if let Aside::Changes(ids, change) = aside
                    && ids.contains(&new.id)
                    && !self.has_cause(new.id, change)
                {
                    return Err(format!("{change:?} of {} has another cause", new.id));
                }
                // This oracle cannot look into a new snapshot.
                if let Aside::Changes(ids, change) = aside
                    && ids.contains(&new.id)
                    && old.log.base() == new.log.base()
                    && !differences.iter().any(|one| tells(change, new, *one))
                {
                    return Err(format!("{change:?} of {} is false", new.id));
                }
            }
        }
        match self.untold_answers() {
            0 => Ok(()),
            count => Err(format!("{count} answers are not told")),
        }
    }
}

fn tells(change: &ServerChange, server: &ServerState, difference: Difference) -> bool {
    use ServerChange as Told;
    match (change, difference) {
        (Told::Stops, Difference::Process) => !server.up,
        (Told::Restarts, Difference::Process) => server.up,
        (Told::Becomes(role, _), Difference::Role) => *role == server.role,
        (
            Told::Becomes(Role::Candidate | Role::Leader, term)
            | Told::TermRises(term)
            | Told::TermFalls(term),
            Difference::Term,
        ) => *term == server.term,
        (
            Told::Loses(range)
            | Told::Discards(range)
            | Told::LosesUnsynced(range)
            | Told::LosesToLyingDisk(range),
            Difference::Lost(index),
        ) => (range.first..=range.last).contains(&index),
        (Told::Appends(range) | Told::Gets(range) | Told::Regains(range), Difference::Gained(index))
        | (Told::MarksCommitted(range), Difference::Committed(index)) => has(range, index),
        (Told::CommitFalls(index), Difference::CommitFell) => *index == server.commit_index,
        (Told::Reconfigures(told) | Told::LeavesJoint(told), Difference::Configuration) => {
            *told == server.configuration
        }
        _ => false,
    }
}

/// Checks the reasons of a result against the rule that is off, its counts against its verdict, and its length.
fn check_reasons(scenario: &Scenario, result: &StepResult, off: Option<Rule>) -> Result<(), String> {
    let mut own = result.clone();
    own.asides
        .retain(|aside| !matches!(aside, Aside::Violates { .. }));
    let words = said(&own, Audience::Author, scenario);
    if CITATIONS
        .iter()
        .any(|(rule, part)| Some(*rule) == off && words.contains(part))
    {
        return Err("it cites the rule that is off".into());
    }
    let short = said(result, Audience::Reader, scenario);
    let is_wait = result
        .accounts
        .iter()
        .any(|account| matches!(account.headline, Headline::Waited(..)));
    let most = if is_wait { 45 } else { 33 };
    if short.split(' ').count() > most || short.matches("is violated").count() > 1 {
        return Err(format!("readers get too much: {short}"));
    }
    if off.is_none()
        && own
            .asides
            .iter()
            .any(|aside| matches!(aside, Aside::WriteLost(..)))
    {
        return Err("Raft loses no write".into());
    }
    let is_majority = |(copies, voters): (usize, usize)| 2 * copies > voters;
    for reason in result.accounts.iter().flat_map(|account| &account.reasons) {
        if let (Reason::JointCopies(count), StepOutcome::Entry(entry), None) = (reason, &result.outcome, off)
            && entry.is_committed
            && !(is_majority(count.voters) && count.outgoing.is_some_and(is_majority))
        {
            return Err("a minority has committed".into());
        }
    }
    match result.outcome {
        StepOutcome::Limit => Err("it does not end".into()),
        _ => Ok(()),
    }
}

fn check_text(text: &str, off: Option<Rule>, kinds: &mut BTreeSet<String>) -> Result<(), String> {
    let scenario = resolved(text);
    let (mut run, mut cluster) = (Run::new(&scenario), ClusterState::default());
    run.observe_until(WorldTime(0), |event| cluster.apply(event));
    let (mut committed, mut configurations, mut written) = (Index(0), BTreeMap::new(), BTreeMap::new());
    for (number, step) in scenario.steps.iter().enumerate() {
        let (before, mut events) = (cluster.clone(), Vec::new());
        for server in before.servers.iter().filter(|server| server.up) {
            configurations.insert(server.id, server.configuration.clone());
            committed = committed.max(server.commit_index);
        }
        let result = step.result.as_ref().unwrap();
        run.observe_until(result.to, |event| {
            cluster.apply(event);
            if let Event::Written { server, write } = &event.event
                && let Some(append) = &write.append
            {
                let places = (append.first.0..).map(|index| (*server, Index(index)));
                written.extend(places.zip(append.entries.iter().cloned()));
            }
            events.push(event.event.clone());
        });
        let observed = Observed {
            step,
            result,
            before: &before,
            after: &cluster,
            events: &events,
            committed,
            configurations: &configurations,
            written: &written,
        };
        if let Err(why) = check_reasons(&scenario, result, off).and_then(|()| observed.check(kinds)) {
            return Err(format!(
                "{off:?}, step {number}, {step}: {why}: {}\n  {text}",
                said(result, Audience::Author, &scenario)
            ));
        }
        for event in events {
            if let Event::Committed { through, .. } = event {
                committed = committed.max(through);
            }
        }
    }
    Ok(())
}

/// Every other text has a rule off.
fn check_texts(seeds: impl Iterator<Item = u64>) {
    let (mut kinds, mut wrong) = (BTreeSet::new(), Vec::new());
    for seed in seeds {
        let off = (seed % 2 == 1).then(|| Rule::ALL[seed as usize / 2 % Rule::ALL.len()]);
        let mut text = random_text(
            seed,
            &format!("{TIMING};{FEATURES}"),
            &format!("{PLAIN};{OTHERS};voters $ % until stored"),
        );
        if let Some(rule) = off {
            text = format!("off {}; {text}", rule.name());
        }
        wrong.extend(check_text(&text, off, &mut kinds).err());
    }
    assert!(wrong.is_empty(), "{} texts:\n{}", wrong.len(), wrong.join("\n"));
    assert!(kinds.len() >= 7, "{kinds:?}");
}

#[test]
fn no_change_is_left_untold_with_each_rule_off_once() {
    check_texts(0..2 * Rule::ALL.len() as u64);
}

/// Random steps seldom undo a truncation.
#[test]
fn entries_that_a_disk_brings_back_are_not_told_as_received() {
    let diverged = "servers A B C; leader A; put x=1 to nobody; put x=2 to nobody; backup A; elect B by C";
    let mut wrong = Vec::new();
    for repair in [
        "replicate to A until received",
        "replicate to A",
        "set disk A lies; replicate to A",
        "set sync-every 1s; replicate to A",
        "set torn-writes on; replicate to A until received",
        "put y=1 to C; put y=2 to C; put y=3 to C; snapshot B; set disk A lies; replicate to A",
    ] {
        for fault in [
            "power-off A",
            "crash A; power-off A",
            "crash A; restart A",
            "restore-backup A",
            "power-off A; restore-backup A",
        ] {
            let text = format!("{diverged}; {repair}; {fault}");
            wrong.extend(check_text(&text, None, &mut BTreeSet::new()).err());
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

mod long {
    use super::*;

    #[test]
    fn no_change_is_left_untold_in_many_texts() {
        let count = if option_env!("SWEEP").is_some() {
            2_000
        } else {
            400
        };
        // The extra seeds have rare cases, such as two leaders of one term, or servers that commit different entries.
        check_texts(seeds(count).chain([9639, 11269, 18905, 19769, 25741, 30493, 34639]));
    }
}
