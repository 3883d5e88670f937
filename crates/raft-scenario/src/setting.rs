//! The settings. Each has one row, and the rest follows from the rows: the parser, the printer, the values in force, the tables in
//! `docs/reference/settings.md`, and the controls and the editor of the page.

use crate::kind::{Choice, InPpm, Kind, Or, Share};
use crate::limits::{self, CLIENT, DISK, LATENCY, RATE, TIMER};
use crate::scope::{PerLink, PerServer, Scopes, Stored};
use crate::text::cursor::Cursor;
use crate::{Contact, Delay, DiskMode, ParseError, Ppm, Rate, Region, Scope, Storage, Value, links_between};
use raft_core::{Duration, ReadMode, Repair, Rule, Rules, Span};
use raft_trace::Protocol;

/// What follows the word of a setting.
pub(crate) struct Syntax {
    /// What can stand before the value.
    pub(crate) scopes: Option<Scopes>,
    /// Reads the value for this link or server.
    pub(crate) read: fn(Scope, &mut Cursor<'_>) -> Result<Setting, ParseError>,
}

macro_rules! settings {
    ($(
        $variant:ident $(($scope:ident in $scopes:ident))? $field:ident $word:literal
        $type:ty = $default:expr, $kind:expr, $protocol:ident, $group:ident $label:literal $sentence:literal $($more:literal)?;
    )*) => {
        /// One setting: the link or server for which it is, if there can be one, and its value.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
        pub enum Setting {
            $(#[doc = concat!("`", $word, "`: ", $sentence)] $variant($($scope,)? $type),)*
            /// `off own-term-commit`, `on own-term-commit`: whether a rule of the protocol is enforced.
            Rule(Rule, bool),
        }

        /// The words that can follow `set`.
        pub(crate) const SETTINGS: &[(&str, Syntax)] = &[$(($word, Syntax {
            scopes: [$(Scopes::$scopes)?].first().copied(),
            read: |_scope, cursor| Ok(Setting::$variant($({ let scope: $scope = _scope; scope },)? Kind::<$type>::read(&$kind, cursor)?)),
        }),)*];

        impl Setting {
            /// The word after `set`.
            #[must_use]
            pub fn word(&self) -> &'static str {
                match self { $(Setting::$variant(..) => $word,)* Setting::Rule(..) => "rule" }
            }

            /// The value, as in a scenario.
            #[must_use]
            pub fn value(&self) -> String {
                match *self {
                    $(Setting::$variant(.., value) => Kind::<$type>::write(&$kind, value),)*
                    Setting::Rule(_, on) => ON_OFF.write(on),
                }
            }

            /// The value, without its type.
            #[must_use]
            pub fn any_value(&self) -> Value {
                match *self {
                    $(Setting::$variant(.., value) => Kind::<$type>::pack(&$kind, value),)*
                    Setting::Rule(_, on) => ON_OFF.pack(on),
                }
            }

            /// The setting with this word. `None` if there is none, or if it has another kind of value. This checks no limits.
            #[must_use]
            pub fn new(word: &str, scope: Scope, value: &Value) -> Option<Setting> {
                Some(match word {
                    $($word => Setting::$variant($({ let scope: $scope = scope; scope },)? Kind::<$type>::unpack(&$kind, value)?),)*
                    _ => return None,
                })
            }

            /// The only protocol that has this setting. `None` if all have it.
            #[must_use]
            pub fn protocol(&self) -> Option<Protocol> {
                match self { $(Setting::$variant(..) => $protocol,)* Setting::Rule(..) => RAFT }
            }

            pub(crate) fn scope_mut(&mut self) -> Option<&mut Scope> {
                match self {
                    $($(Setting::$variant(scope, _) => { let scope: &mut $scope = scope; Some(scope) })?)*
                    _ => None,
                }
            }
        }

        /// The values of all settings at one point of a run.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub struct Settings {
            $(#[doc = $sentence] pub $field: stored!($type $(, $scopes)?),)*
            /// The rules of the protocol that are enforced.
            pub rules: Rules,
            pub(crate) regions: Vec<Region>,
        }

        impl Settings {
            /// The defaults for a cluster of this size.
            #[must_use]
            pub fn new(servers: u32) -> Settings {
                Settings {
                    $($field: Stored::<$type>::new($default, servers),)*
                    rules: Rules::ALL,
                    regions: Vec::new(),
                }
            }

            /// Whether this setting is already in force.
            #[must_use]
            pub fn has(&self, setting: &Setting) -> bool {
                let scope = setting.scope();
                if let Scope::Regions(a, b) = scope {
                    let links = links_between(&self.regions, a, b);
                    return links.into_iter().all(|link| self.has(&setting.with_scope(Scope::Link(link))));
                }
                match *setting {
                    $(Setting::$variant(.., value) => self.$field.has(scope, value),)*
                    Setting::Rule(rule, is_on) => self.rules.enforces(rule) == is_on,
                }
            }

            /// Changes one setting. A setting without a link or server applies to all of them, and also replaces values that
            /// were set for a single one.
            pub fn apply(&mut self, setting: &Setting) {
                let scope = setting.scope();
                if let Scope::Regions(a, b) = scope {
                    let links = links_between(&self.regions, a, b);
                    return links.into_iter().for_each(|link| self.apply(&setting.with_scope(Scope::Link(link))));
                }
                match *setting {
                    $(Setting::$variant(.., value) => self.$field.set(scope, value),)*
                    Setting::Rule(rule, true) => self.rules = self.rules.with(rule),
                    Setting::Rule(rule, false) => self.rules = self.rules.without(rule),
                }
            }
        }

        /// The rows of the table.
        #[cfg(test)]
        pub(crate) fn rows() -> Vec<Row> {
            vec![$(Row {
                word: $word,
                scopes: [$(Scopes::$scopes)?].first().copied(),
                form: Kind::<$type>::form(&$kind),
                initial: Kind::<$type>::write(&$kind, $default),
                default: Kind::<$type>::pack(&$kind, $default),
                protocol: $protocol,
                group: stringify!($group),
                label: $label,
                sentence: $sentence,
                more: concat!($($more)?),
            },)*]
        }
    };
}

/// The type in which [`Settings`] has the value of a setting.
macro_rules! stored {
    ($type:ty) => { $type };
    ($type:ty, Links) => { PerLink<$type> };
    ($type:ty, LinksOrRegions) => { PerLink<$type> };
    ($type:ty, $servers:ident) => { PerServer<$type> };
}

const RAFT: Option<Protocol> = Some(Protocol::Raft);
const TWO_PHASE: Option<Protocol> = Some(Protocol::TwoPhaseCommit);
const BOTH: Option<Protocol> = None;

// The columns: the name in Rust, and whether it can be for a single link or server; the field of `Settings`; the word of the language; the
// type, the default and the kind of the value with its limits; the protocol that has it; the group of controls on the page, and the label
// there; a sentence for readers; and what else the manual says.
settings! {
    ElectionTimeout(Scope in Servers) election_timeout "election-timeout" Span = millis(150, 300), TIMER, RAFT, timing "Election timeout"
        "How long a server waits for a leader before it starts an election. Each wait is a new random value (§5.2)."
        "A leader takes the length of its lease from its own timeout, so a server with a shorter one can make reads stale.";
    Heartbeat heartbeat "heartbeat" Duration = Duration::millis(50), TIMER, RAFT, timing "Heartbeat"
        "The time between heartbeats of a leader. It must be much shorter than the election timeout (§5.2).";
    MaxEntries max_entries "max-entries" u32 = 64, 1..=limits::MAX_ENTRIES, RAFT, log "Entries per message"
        "The largest number of entries in one AppendEntries (§5.3).";
    Inflight inflight "inflight" u32 = 1, 1..=limits::INFLIGHT, RAFT, log "Messages in flight"
        "How many AppendEntries a leader sends to a follower before it waits for a reply (thesis 10.2.2).";
    Repair repair "repair" Repair = Repair::StepBack, REPAIRS, RAFT, log "Log repair"
        "How a leader finds the point up to which a follower’s log matches. After each refusal it goes back one entry (step-back) or at least one term (conflict-hint) (§5.3).";
    PreVote pre_vote "pre-vote" bool = false, ON_OFF, RAFT, timing "PreVote"
        "Before a server increases its term, it asks whether it could win an election (thesis 9.6).";
    Apply apply "apply" Span = millis(0, 0), limits::APPLY, RAFT, log "Apply an entry"
        "How long a server needs to apply an entry to its state machine. Replies wait for this."
        "It applies one entry after another. Reads wait too, but replication continues.";
    SnapshotEvery snapshot_every "snapshot-every" Option<u32> = None, Or("never", 1..=limits::SNAPSHOT_EVERY), RAFT, log "Snapshot every"
        "A server takes a snapshot when this many applied entries can leave its log (§7).";
    SnapshotKeep snapshot_keep "snapshot-keep" u32 = 0, 0..=limits::SNAPSHOT_EVERY, RAFT, log "Entries kept"
        "How many of the latest applied entries stay in the log after a snapshot. A follower that is not further behind needs no snapshot."
        "The snapshot ends before these entries. The command `snapshot` keeps none.";
    Restore restore "restore" Duration = Duration(0), limits::RESTORE, RAFT, log "Snapshot restore"
        "How long a server needs to restore a received snapshot. It acknowledges the snapshot only then."
        "Until then it keeps its old state.";
    CheckQuorum check_quorum "check-quorum" bool = false, ON_OFF, RAFT, timing "CheckQuorum"
        "A leader steps down if no majority has replied for an election timeout (thesis 6.2).";
    QuorumTimeout quorum_timeout "quorum-timeout" Option<Duration> = None, Or("auto", TIMER), RAFT, timing "Quorum timeout"
        "With CheckQuorum, a leader steps down as soon as no majority has replied for this long, like LeaderLeaseTimeout in hashicorp/raft. With auto, it checks once per election timeout."
        "It must be longer than the heartbeat interval and than a round trip. A pause of the leader counts towards it, except with auto.";
    Stickiness stickiness "stickiness" bool = false, ON_OFF, RAFT, timing "Leader stickiness"
        "A server that hears from a leader refuses requests for its vote. Leases need this (thesis 4.2.3).";
    StickyUntil sticky_until_timeout "sticky-until" bool = false, STICKY_UNTIL, RAFT, timing "Sticky until"
        "How long a follower refuses other candidates after it last heard from its leader. min-timeout: for the shortest election timeout. own-timeout: until its own timer fires, as in hashicorp/raft."
        "This applies to pre-votes, and with `stickiness` to votes. With own-timeout, an election succeeds only after a majority has timed out.";
    FollowerTimer follower_polls "follower-timer" bool = false, FOLLOWER_TIMER, RAFT, timing "Follower’s timer"
        "How a follower detects a silent leader. reset: each message from the leader restarts its timer (§5.2). polling: once per election timeout, it checks whether the leader has been silent for the shortest timeout, as in hashicorp/raft."
        "With polling and `5s..10s`, detection takes 5 to 15 s. The timer in the trace ends at the first check that would fail.";
    ResumeOrder random_resume "resume-order" bool = false, RESUME_ORDER, RAFT, timing "Order after a pause"
        "What a paused server handles first when it resumes. timers-first: expired timers, then messages in order of arrival. random: timers and connections race, as in a server with several threads."
        "With random, the timers run before or after the waiting messages, with equal probability. The senders are served in random order, and each sender’s messages keep their order.";
    PromoteAt promote_at "promote-at" Ppm = Ppm::ALL, Share, RAFT, log "Learner catch-up"
        "What percentage of the committed entries a learner needs before it can become a voter. Under load it hardly ever has all of them (thesis 4.2.1).";
    Membership changes_when_applied "membership" bool = false, MEMBERSHIP, RAFT, log "Membership takes effect"
        "When a server adopts a membership change. when-appended: as soon as its log has the entry (§6). when-applied: when it has applied the entry, as in etcd."
        "With when-applied, the old voters must commit the change, so a cluster without a majority cannot remove a voter. A server that has a committed change does not start an election until it has applied it. If you switch to when-applied during a run, only the changes above the last one in any server’s log are affected.";
    Noop noop "no-op" bool = true, ON_OFF, RAFT, log "New leader’s no-op"
        "A leader begins its term with an entry without a command. Without it, the leader commits nothing until a client writes (§8)."
        "Until then, it cannot commit entries from earlier terms, answer linearizable reads or change the membership.";
    DriftBound drift_bound "drift-bound" Ppm = Ppm(0), InPpm, RAFT, reads "Maximum clock drift"
        "How far each clock's rate may be from the true rate. Leases are shortened by about twice this percentage (thesis 6.4.1)."
        "The bound applies to each clock, not to their difference: the leader’s clock may run slow while a follower’s runs fast, and either can break a lease.";
    Reads reads "reads" Option<ReadMode> = None, READS, RAFT, reads "Default read mode"
        "How a get without a mode reads. log: as a command in the log. stale: from any server. leader-local: from a server that believes it is the leader. read-index: from the leader, after a round of heartbeats. lease: from the leader, without that round while its lease lasts (thesis 6.4).";
    MessageCost message_cost "message-cost" Duration = Duration(0), limits::MESSAGE_COST, BOTH, timing "Cost of a message"
        "How long a server needs to handle a message that it receives, one after another. Messages wait while the server is busy."
        "So a leader with many followers or clients can be too busy to lead. A waiting message survives a cut, but not a crash. A process that is paused or waits for its disk handles none, and afterwards starts over with the interrupted one.";
    VoteTimeout vote_timeout "vote-timeout" Duration = Duration::millis(300), TIMER, TWO_PHASE, timing "Vote timeout"
        "How long the coordinator waits for votes before it aborts, and how long a participant that has voted waits for the decision before it asks.";
    AskAgain ask_again "ask-again" Duration = Duration::millis(100), TIMER, TWO_PHASE, timing "Retry after"
        "The time before an unanswered message is sent again.";
    Cooperative cooperative "cooperative-termination" bool = true, ON_OFF, TWO_PHASE, timing "Cooperative termination"
        "A participant that has voted asks all others for the decision, not only the coordinator.";
    ClientTimeout client_timeout "client-timeout" Duration = Duration::secs(2), CLIENT, BOTH, clients "Client timeout"
        "How long a client tries one operation.";
    ClientRetry client_retry "client-retry" Option<Duration> = Some(Duration::millis(400)), Or("never", CLIENT), BOTH, clients "Client retry"
        "How long a client waits for a reply before it tries another server. With never, it sends each operation only once."
        "If a server refuses because it knows no leader, the client waits an eighth of this time. The servers keep client sessions, so they apply a retried write only once (thesis 6.3).";
    ClientWindow client_window "client-window" u32 = 1, 1..=limits::CLIENT_WINDOW, BOTH, clients "Operations at once"
        "How many operations a client can have in flight. The others wait."
        "A few clients with many operations can keep a cluster busy.";
    Contact contact "contact" Contact = Contact::Leader, CONTACTS, BOTH, clients "Asks first"
        "The server that a client tries first: the leader that it last knew, or for each operation a random server or the one with the lowest latency.";
    Forwarding forwarding "forwarding" bool = false, ON_OFF, RAFT, clients "Forwarding"
        "A follower forwards a client’s request to the leader that it knows, and relays the answer. Otherwise it refuses and names the leader (§8)."
        "This applies to put, del and reads through the log, as in CockroachDB and Consul. If such an operation ends without success, its client does not know whether it took effect.";
    ReadForwarding read_forwarding "read-forwarding" bool = false, ON_OFF, RAFT, clients "Read forwarding"
        "A follower forwards leader-local and lease reads to the leader that it knows, and relays the answer, as in Consul. Otherwise it refuses them and names the leader.";
    Latency(Scope in LinksOrRegions) latency "latency" Delay = millis(10, 15).into(), LATENCY, BOTH, network "Latency"
        "How long a message takes to arrive. Add “sometimes 500ms 1%”, and one in a hundred takes that long."
        "A link carries at most 128 messages in each direction. Further messages are lost. In place of a link, `europe<->us` stands for all links between these regions, in both directions, and `us<->us` for those within one.";
    Loss(Scope in Links) loss "loss" Ppm = Ppm(0), Share, BOTH, network "Loss"
        "The percentage of messages that are lost.";
    Duplicate(Scope in Links) duplicate "duplicate" Ppm = Ppm(0), Share, BOTH, network "Duplication"
        "The percentage of messages that arrive twice.";
    Bandwidth(Scope in Links) bandwidth "bandwidth" Option<Rate> = None, Or("unlimited", RATE), BOTH, network "Bandwidth"
        "How fast a link accepts messages, one after another. A message has 100 bytes plus its content."
        "The content is 16 bytes and the text for each entry, a whole snapshot, or a client’s request. The latency is added. Snapshots travel on a connection of their own, one at a time, so heartbeats and entries do not wait for them. The queue belongs to the link, like a router’s buffer, so its messages still arrive after their sender has lost power.";
    Write(Scope in Servers) write "write" Delay = micros(100, 200).into(), DISK, BOTH, disk "Write"
        "How long a disk takes to write to its cache. Add “sometimes 1s 0.1%”, and one write in a thousand takes that long.";
    Fsync(Scope in Servers) fsync "fsync" Delay = millis(1, 3).into(), DISK, BOTH, disk "Fsync"
        "How long a disk takes to sync what was written. Votes and acknowledgements wait for this (thesis 3.8). Add “sometimes 2s..5s 0.1%”, and one sync in a thousand takes that long."
        "A write and its sync together take at least 1 µs, even with `write 0ms` and `fsync 0ms`.";
    Disk(Scope in OneServer) disk "disk" DiskMode = DiskMode::Honest, DISKS, BOTH, disk "The disk"
        "lies: the disk reports writes as synced, but a power loss erases them. full: a write finds no space, and the server stops itself."
        "When a disk becomes honest again, its next sync also stores everything that it had only reported as synced.";
    TornWrites torn_writes "torn-writes" bool = false, ON_OFF, BOTH, disk "Torn writes"
        "After a power loss, the disk has the first part of the data that were not synced."
        "That is some complete writes, and some entries of the next write. Recovery removes the incomplete end. Unsynced data that the server relied on is lost completely.";
    Storage storage "storage" Storage = Storage::Parallel, STORAGE, RAFT, disk "While writing"
        "What a server does while its disk writes. parallel: everything that does not depend on the write (thesis 10.2.1). write-first: a leader sends entries only from its disk. blocking: nothing, so a slow disk delays heartbeats."
        "With blocking, timers, messages and admin commands wait too.";
    SyncEvery sync_every "sync-every" Duration = Duration(0), limits::SYNC_EVERY, BOTH, disk "Sync every"
        "How long a server may rely on a write before it syncs it. A power loss erases what is not synced. 0 ms: it syncs first."
        "Otherwise it replies as soon as the write is in the page cache.";
    Drift(Scope in OneServer) drift "drift" i32 = 0, InPpm, BOTH, clocks "Drift"
        "How much faster this server’s clock runs; negative: slower. Its timers follow the clock (thesis 6.4.1).";
}

/// What the page and the manual say about a setting.
#[cfg(test)]
pub(crate) struct Row {
    pub(crate) word: &'static str,
    pub(crate) scopes: Option<Scopes>,
    pub(crate) form: crate::kind::Form,
    pub(crate) initial: String,
    pub(crate) default: Value,
    pub(crate) protocol: Option<Protocol>,
    pub(crate) group: &'static str,
    pub(crate) label: &'static str,
    pub(crate) sentence: &'static str,
    pub(crate) more: &'static str,
}

pub(crate) const ON_OFF: Choice<bool> = Choice("either", &[("on", true), ("off", false)]);

pub(crate) const READS: Choice<Option<ReadMode>> = Choice(
    "a read mode:",
    &[
        ("log", None),
        ("stale", Some(ReadMode::Stale)),
        ("leader-local", Some(ReadMode::LeaderLocal)),
        ("read-index", Some(ReadMode::ReadIndex)),
        ("lease", Some(ReadMode::Lease)),
    ],
);

const REPAIRS: Choice<Repair> = Choice(
    "a repair method:",
    &[
        ("step-back", Repair::StepBack),
        ("conflict-hint", Repair::ConflictHint),
    ],
);

const MEMBERSHIP: Choice<bool> = Choice("either", &[("when-appended", false), ("when-applied", true)]);

const STICKY_UNTIL: Choice<bool> = Choice("either", &[("min-timeout", false), ("own-timeout", true)]);

const FOLLOWER_TIMER: Choice<bool> = Choice("either", &[("reset", false), ("polling", true)]);

const RESUME_ORDER: Choice<bool> = Choice("either", &[("timers-first", false), ("random", true)]);

const CONTACTS: Choice<Contact> = Choice(
    "the server to ask first:",
    &[
        ("leader", Contact::Leader),
        ("random", Contact::Random),
        ("nearest", Contact::Nearest),
    ],
);

const DISKS: Choice<DiskMode> = Choice(
    "a disk mode:",
    &[
        ("honest", DiskMode::Honest),
        ("lies", DiskMode::Lies),
        ("full", DiskMode::Full),
    ],
);

const STORAGE: Choice<Storage> = Choice(
    "a way to use the disk:",
    &[
        ("parallel", Storage::Parallel),
        ("write-first", Storage::WriteFirst),
        ("blocking", Storage::Blocking),
    ],
);

const fn micros(min: u64, max: u64) -> Span {
    Span {
        min: Duration(min),
        max: Duration(max),
    }
}

const fn millis(min: u64, max: u64) -> Span {
    micros(1_000 * min, 1_000 * max)
}

impl Setting {
    /// The link, server or regions for which it is.
    #[must_use]
    pub fn scope(mut self) -> Scope {
        self.scope_mut().map_or(Scope::All, |scope| *scope)
    }

    /// The same value for another link or server.
    #[must_use]
    pub fn with_scope(mut self, scope: Scope) -> Setting {
        self.scope_mut().into_iter().for_each(|one| *one = scope);
        self
    }

    /// Whether this setting replaces an earlier one. One for all links or servers also replaces those for single ones.
    #[must_use]
    pub fn replaces(&self, old: &Setting) -> bool {
        match (self, old) {
            (Setting::Rule(one, _), Setting::Rule(other, _)) => one == other,
            _ => self.word() == old.word() && [Scope::All, old.scope()].contains(&self.scope()),
        }
    }

    /// What it sets, without the value: `heartbeat`, `loss S1->S2`, `rule own-term-commit`.
    #[must_use]
    pub fn target(&self) -> String {
        match (self, self.scope()) {
            (Setting::Rule(rule, _), _) => format!("{} {}", self.word(), rule.name()),
            (_, Scope::All) => self.word().to_owned(),
            (_, scope) => format!("{} {scope}", self.word()),
        }
    }
}

impl Settings {
    /// From the shortest to the longest time that any server waits for a leader.
    #[must_use]
    pub fn election_timeouts(&self) -> Span {
        let widen = |a: Span, b: Span| Span::new(a.min.min(b.min), a.max.max(b.max));
        let all = self.election_timeout.all().iter().copied();
        let mut waits = all.reduce(widen).unwrap_or(Span::exactly(Duration(0)));
        if self.follower_polls {
            // A check can just miss the silence, and the next one comes a whole timeout later.
            for timeout in self.election_timeout.all() {
                waits.max = waits.max.max(Duration(timeout.min.0 + timeout.max.0));
            }
        }
        waits
    }
}

#[cfg(test)]
mod tests {
    use super::{Setting, Settings, rows};
    use crate::Scenario;
    use crate::kind::Form;
    use crate::scope::Scopes;
    use raft_trace::Protocol;

    #[test]
    fn every_setting_is_written_as_it_is_read() {
        for row in rows() {
            let protocol = row.protocol.unwrap_or(Protocol::Raft).name();
            let scopes = match row.scopes {
                None => vec![""],
                Some(Scopes::Links) => vec!["", "S1->S2 "],
                Some(Scopes::LinksOrRegions) => vec!["", "S1->C1 ", "a<->b "],
                Some(Scopes::Servers) => vec!["", "S2 "],
                Some(Scopes::OneServer) => vec!["S2 "],
            };
            let Form(_, values) = row.form;
            for value in values.iter().chain([&row.initial]) {
                for scope in &scopes {
                    let head = format!("raft 1\nprotocol {protocol}\nregion a S1\nregion b S2");
                    let text = format!("{head}\nset {} {scope}{value}", row.word);
                    let scenario = Scenario::parse(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
                    let printed = scenario.to_string();
                    assert_eq!(Scenario::parse(&printed).as_ref(), Ok(&scenario), "{printed}");
                    let setting = scenario.settings[0];
                    let again = Setting::new(row.word, setting.scope(), &setting.any_value());
                    assert_eq!(again, Some(setting));
                    assert_eq!(
                        setting.to_string(),
                        format!("{}{}", text_of(&text), setting.value())
                    );
                    if *value == row.initial {
                        let defaults = Settings::new(scenario.servers);
                        let mut same = Settings::of(&scenario);
                        same.regions.clear();
                        assert_eq!(same, defaults, "{text}");
                    }
                }
            }
        }
    }

    /// What stands between `set` and the value.
    fn text_of(text: &str) -> String {
        let words: Vec<&str> = text.lines().last().unwrap_or_default().split(' ').collect();
        words[1..words.len() - 1]
            .iter()
            .map(|word| format!("{word} "))
            .collect()
    }
}
