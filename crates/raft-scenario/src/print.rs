//! Writes a scenario in its canonical form: times in whole ms or else in µs, shares in percent, commands aligned.

pub(crate) mod cases;
mod steps;

use crate::command::ANY_MESSAGE;
use crate::fork::FORK;
use crate::protocol::{OWN, PROGRAM};
use crate::text::spelling::{Name, Range, Time, quoted};
use crate::{
    AnnotationTarget, CaptionSubject, Command, Ending, Expect, Expected, ExpectedOfLogs, Fact, Keys, Link,
    Load, LoadKind, Pace, Scenario, Setting, Timed, TimedPast,
};
use raft_core::{Change, Duration, NodeId, Role, Span};
use raft_trace::{Endpoint, MessageId, PacketKind, Plan, Protocol};
use std::borrow::Cow;
use std::fmt::{self, Display, Formatter};

/// Writes a text that parses to the same scenario. It ends in a newline.
impl Display for Scenario {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.lines(self.width())
            .iter()
            .try_for_each(|line| writeln!(f, "{line}"))?;
        let program = self.program.as_ref();
        program.map_or(Ok(()), |program| write!(f, "{PROGRAM}\n{}", program.text))
    }
}

impl Scenario {
    /// The same on a single line, with `;` between the lines. Without the program of `protocol own`, which needs its lines.
    #[must_use]
    pub fn one_line(&self) -> String {
        self.lines(0).join(";")
    }

    /// The length of the longest time of a command.
    pub(crate) fn width(&self) -> usize {
        let times = self.timed_commands().iter().map(|timed| time_of(timed).len());
        let fork = self.past().map(|past| time_of_fork(past).len());
        times.max().max(fork).unwrap_or(0)
    }

    fn timed_commands(&self) -> &[Timed] {
        self.past().map_or(&self.script, |past| &past.script)
    }

    pub(crate) fn lines(&self, width: usize) -> Vec<String> {
        let mut lines = vec!["raft 1".to_owned()];
        if !self.title.is_empty() {
            lines.push(format!("title {}", self.title));
        }
        if let Some(program) = &self.program {
            let auto_save = if program.auto_save { " auto-save" } else { "" };
            lines.push(format!("protocol {OWN}{auto_save}"));
        } else if self.protocol != Protocol::Raft {
            lines.push(format!("protocol {}", self.protocol.name()));
        }
        lines.push(match self.names.len() == self.servers as usize {
            true => format!("servers {}", self.names.join(" ")),
            false => format!("servers {}", self.servers),
        });
        let first_with_servers = lines.len();
        lines.extend(self.voters.map(|voters| format!("voters {voters}")));
        lines.push(format!("clients {}", cases::shared_clients(self)));
        lines.push(format!("seed {}", self.seed));
        lines.extend(self.regions.iter().map(ToString::to_string));
        lines.extend(self.begins.iter().map(ToString::to_string));
        let mut settings = Cow::Borrowed(&self.settings);
        if let Some(experiment) = &self.experiment {
            lines.extend(experiment.to_string().lines().map(str::to_owned));
            settings = Cow::Owned(experiment.other_settings(&settings));
        }
        if let Some(cases) = &self.cases {
            lines.extend(cases::lines(self, cases));
        } else if !self.steps.is_empty() && self.past().is_none() {
            lines.extend(steps::setting_lines(&settings));
            lines.extend(self.steps.iter().map(ToString::to_string));
        } else {
            lines.extend(settings.iter().map(|setting| Command::Set(*setting).to_string()));
            lines.extend(
                self.timed_commands()
                    .iter()
                    .map(|timed| format!("{:width$} {}", time_of(timed), timed.command)),
            );
            if let Some(past) = self.past() {
                lines.push(fork_line(past, width));
                lines.extend(self.steps[1..].iter().map(ToString::to_string));
            } else {
                lines.extend(self.expects.iter().map(|expect| format!("expect {expect}")));
            }
        }
        if self.names.len() == self.servers as usize {
            for line in &mut lines[first_with_servers..] {
                *line = self.with_names(line);
            }
        }
        lines
    }
}

pub(crate) fn fork_line(past: &TimedPast, width: usize) -> String {
    format!("{:width$} {FORK}", time_of_fork(past))
}

fn time_of_fork(past: &TimedPast) -> String {
    format!("@{}", Time(Duration(past.until.0)))
}

fn time_of(timed: &Timed) -> String {
    let [min, max] = [timed.at, timed.latest()].map(|at| Duration(at.0));
    format!("@{}", Range(Span { min, max }))
}

impl Display for Command {
    #[expect(clippy::too_many_lines, reason = "one arm for each command")]
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Command::Fault(fault, servers) => write!(f, "{} {}", fault.word(), names(servers)),
            Command::Stall(server, by) => write!(f, "stall {} {}", name(*server), Time(*by)),
            Command::ClockJump(server, by) => {
                let sign = if *by < 0 { '-' } else { '+' };
                write!(
                    f,
                    "clock-jump {} {sign}{}",
                    name(*server),
                    Time(Duration(by.unsigned_abs()))
                )
            }
            Command::Timeout(server) => write!(f, "timeout {}", name(*server)),
            Command::Transfer(from, to) => write!(f, "transfer {}->{}", name(*from), name(*to)),
            Command::Change { change, via } => change_of_members(change, *via, f),
            Command::Procedure(procedure) => procedure.fmt(f),
            Command::Cancel(procedure) => write!(f, "cancel {procedure}"),
            Command::Recover(servers) => write!(f, "recover {}", names(servers)),
            Command::Snapshot(server) => write!(f, "snapshot {}", name(*server)),
            Command::Partition(groups) => {
                let groups: Vec<_> = groups
                    .iter()
                    .map(|group| spaced(group.iter().map(|one| Name(*one))))
                    .collect();
                write!(f, "partition {}", groups.join(" | "))
            }
            Command::Servers(count, None) => write!(f, "servers {count}"),
            Command::Clients(count, None) => write!(f, "clients {count}"),
            Command::Servers(count, Some(region)) => write!(f, "servers {count} in {region}"),
            Command::Clients(count, Some(region)) => write!(f, "clients {count} in {region}"),
            Command::Isolate(servers) => write!(f, "isolate {}", names(servers)),
            Command::Heal => f.write_str("heal"),
            Command::Cut(link) => write!(f, "cut {link}"),
            Command::Mend(link) => write!(f, "mend {link}"),
            Command::Plan(plan) => {
                let kind = plan.kind.map_or(ANY_MESSAGE, PacketKind::name);
                let (from, to) = (plan.from, plan.to);
                write!(f, "{} {kind} {}", plan.handling, Link { from, to })
            }
            &Command::PlanAll(Plan {
                handling,
                kind,
                from,
                to,
            }) => {
                write!(f, "{handling} all ")?;
                if let Some(kind) = kind {
                    write!(f, "{} ", kind.name())?;
                }
                Link { from, to }.fmt(f)
            }
            Command::Handle(handling, MessageId(n)) => write!(f, "{handling} m{n}"),
            Command::Client {
                client,
                operation,
                via,
                within,
                words,
            } => {
                write!(f, "{client} {operation}")?;
                if let Some(words) = words {
                    write!(f, " as {}", quoted(words))?;
                }
                how_to_ask(*via, *within, f)
            }
            Command::Retry(client, via) => {
                write!(f, "{client} retry")?;
                how_to_ask(*via, None, f)
            }
            Command::Steer(Some(steering)) => steering.fmt(f),
            Command::Steer(None) => f.write_str("steer off"),
            Command::Load { client, load } => write!(f, "load {client} {load}"),
            Command::LoadStop(client) => write!(f, "load {client} stop"),
            Command::Set(rule @ Setting::Rule(..)) => rule.fmt(f),
            Command::Set(setting) => write!(f, "set {setting}"),
            Command::Say(text, condition, subjects) => {
                write!(f, "say {}", quoted(text))?;
                for (i, subject) in subjects.iter().enumerate() {
                    f.write_str(if i == 0 { " about " } else { " " })?;
                    subject.fmt(f)?;
                }
                condition
                    .as_ref()
                    .map_or(Ok(()), |condition| write!(f, " while {condition}"))
            }
            Command::Annotate(target, text) => write_annotation(f, *target, text),
            Command::End => f.write_str("end"),
        }
    }
}

fn write_annotation(f: &mut Formatter<'_>, target: AnnotationTarget, text: &str) -> fmt::Result {
    f.write_str("note")?;
    match target {
        AnnotationTarget::Instant => {}
        AnnotationTarget::Endpoint(endpoint) => write!(f, " {}", Name(endpoint))?,
        AnnotationTarget::Link(link) => write!(f, " {link}")?,
        AnnotationTarget::Entries(server, first, last) => {
            match server {
                Some(server) => write!(f, " {}:{}", Name(Endpoint::Server(server)), first.0)?,
                None => write!(f, " entry {}", first.0)?,
            }
            if first != last {
                write!(f, "..{}", last.0)?;
            }
        }
    }
    write!(f, " {}", quoted(text))
}

impl Display for CaptionSubject {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match *self {
            CaptionSubject::Endpoint(endpoint) => Name(endpoint).fmt(f),
            CaptionSubject::Link(link) => link.fmt(f),
            CaptionSubject::Entry(Some(server), index) => write!(f, "{server}:{}", index.0),
            CaptionSubject::Entry(None, index) => write!(f, "entry {}", index.0),
        }
    }
}

/// Writes what follows `set`, or a whole line for a rule.
impl Display for Setting {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Setting::Rule(rule, _) => write!(f, "{} {}", self.value(), rule.name()),
            _ => write!(f, "{} {}", self.target(), self.value()),
        }
    }
}

impl Display for Expect {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.what.fmt(f)?;
        self.at
            .map_or(Ok(()), |at| write!(f, " at {}", Time(Duration(at.0))))
    }
}

impl Display for Expected {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Expected::Violation(property) => write!(f, "violation {property}"),
            Expected::NoViolation => f.write_str("no-violation"),
            Expected::Linearizable(true) => f.write_str("linearizable"),
            Expected::Linearizable(false) => f.write_str("not-linearizable"),
            Expected::Leader(server) => write!(f, "leader {server}"),
            Expected::NoLeader => f.write_str("no-leader"),
            Expected::Client(client, ending) => write!(f, "{client} {ending}"),
            Expected::Servers { fact, on } if on.is_empty() => fact.fmt(f),
            Expected::Servers { fact, on } => write!(f, "{fact} on {}", names(on)),
            Expected::Logs(expected) => expected.fmt(f),
        }
    }
}

impl Display for ExpectedOfLogs {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            ExpectedOfLogs::CanWin(servers) if servers.is_empty() => f.write_str("can-win nobody"),
            ExpectedOfLogs::CanWin(servers) => write!(f, "can-win {}", names(servers)),
            ExpectedOfLogs::Entry { index, fate, on } if on.is_empty() => {
                write!(f, "entry {} {}", index.0, fate.word())
            }
            ExpectedOfLogs::Entry { index, fate, on } => {
                write!(f, "entry {} {} on {}", index.0, fate.word(), names(on))
            }
            ExpectedOfLogs::CanArise(true) => f.write_str("can-arise"),
            ExpectedOfLogs::CanArise(false) => f.write_str("cannot-arise"),
        }
    }
}

impl Display for Ending {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Ending::Ok => f.write_str("ok"),
            Ending::Failed => f.write_str("failed"),
            Ending::Unknown => f.write_str("unknown"),
            Ending::Open => f.write_str("open"),
            Ending::Read(value) => write!(f, "read {value}"),
            Ending::ReadNothing => f.write_str("read-nothing"),
        }
    }
}

impl Display for Fact {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Fact::Role(Role::Follower) => f.write_str("role follower"),
            Fact::Role(Role::PreCandidate) => f.write_str("role pre-candidate"),
            Fact::Role(Role::Candidate) => f.write_str("role candidate"),
            Fact::Role(Role::Leader) => f.write_str("role leader"),
            Fact::Term(term) => write!(f, "term {}", term.0),
            Fact::VotedFor(Some(server)) => write!(f, "voted-for {server}"),
            Fact::VotedFor(None) => f.write_str("voted-for nobody"),
            Fact::Log(terms) if terms.is_empty() => f.write_str("log empty"),
            Fact::Log(terms) => {
                write!(f, "log {}", spaced(terms.iter().map(|term| term.0)))
            }
            Fact::Committed(index) => write!(f, "committed {index}"),
            Fact::State(key, value) => write!(f, "state {key}={value}"),
            Fact::NoState(key) => write!(f, "no-state {key}"),
            Fact::Blocked => f.write_str("blocked"),
            Fact::NotBlocked => f.write_str("not-blocked"),
        }
    }
}

impl Display for LoadKind {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            LoadKind::Put => "put",
            LoadKind::Get => "get",
            LoadKind::Del => "del",
            LoadKind::Mixed(gets) => return write!(f, "mixed {gets}"),
        })
    }
}

/// Formats `put every 50ms on x via S3`.
impl Display for Load {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        self.kind.fmt(f)?;
        match self.pace {
            Pace::Every { time, queue: 1 } => write!(f, " every {}", Time(time))?,
            Pace::Every { time, queue } => write!(f, " every {} queue {queue}", Time(time))?,
            Pace::After(pause) => write!(f, " after {}", Time(pause))?,
        }
        match &self.keys {
            Keys::InTurn => {}
            Keys::One(key) => write!(f, " on {key}")?,
            Keys::Of(count) => write!(f, " of {count} keys")?,
        }
        if self.acknowledged_by_leader {
            f.write_str(" acknowledged-by leader")?;
        }
        how_to_ask(self.via, self.within, f)
    }
}

/// Formats `add S6 via S1`.
fn change_of_members(change: &Change, via: Option<NodeId>, f: &mut Formatter<'_>) -> fmt::Result {
    match change {
        Change::AddVoter(id) => write!(f, "add {}", name(*id))?,
        Change::AddLearner(id) => write!(f, "learner {}", name(*id))?,
        Change::Remove(id) => write!(f, "remove {}", name(*id))?,
        Change::Voters(ids) => write!(f, "voters {}", names(ids))?,
    }
    how_to_ask(via, None, f)
}

/// Formats the server that a client asks first, and how long the client tries.
fn how_to_ask(via: Option<NodeId>, within: Option<Duration>, f: &mut Formatter<'_>) -> fmt::Result {
    if let Some(server) = via {
        write!(f, " via {}", name(server))?;
    }
    within.map_or(Ok(()), |time| write!(f, " within {}", Time(time)))
}

fn name(server: NodeId) -> Name {
    Name(Endpoint::Server(server))
}

fn names(servers: &[NodeId]) -> String {
    spaced(servers.iter().map(|server| name(*server)))
}

fn spaced<T: Display>(items: impl Iterator<Item = T>) -> String {
    items.map(|item| item.to_string()).collect::<Vec<_>>().join(" ")
}
