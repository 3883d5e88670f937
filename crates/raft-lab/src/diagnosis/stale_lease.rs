//! The lease that has allowed a stale read, and which commands can have let it outlast its voters' promises.

use raft_core::{NodeId, Note, ReadMode, Role};
use raft_scenario::{Command, Fault, Scenario, Scope, Setting, Settings};
use raft_session::Run;
use raft_trace::{Event, Evidence, Operation, Violation, WorldTime};

pub(super) struct StaleLease {
    /// The leader that answered the read.
    holder: NodeId,
    /// When the holder was elected.
    since: WorldTime,
    /// The other voters.
    voters: Vec<NodeId>,
}

impl StaleLease {
    /// `None` unless the violation is a stale read with a lease. Nothing else depends on clocks and timers.
    pub(super) fn of(scenario: &Scenario, violation: &Violation) -> Option<StaleLease> {
        let Evidence::ReadStale {
            server: holder,
            op: read,
            ..
        } = violation.evidence
        else {
            return None;
        };
        let (mut uses_lease, mut since) = (false, WorldTime(0));
        let mut run = Run::new(scenario).without_checks();
        run.observe_until(violation.at, |event| match event.event {
            Event::Invoked {
                op,
                operation: Operation::Read { mode, .. },
                ..
            } if op == read => uses_lease = mode == ReadMode::Lease,
            Event::Noted {
                server,
                note: Note::Became {
                    role: Role::Leader, ..
                },
            } if server == holder => since = event.at,
            _ => {}
        });
        let state = run.state();
        let configuration = &state.server(holder)?.configuration;
        let ids = state.servers.iter().map(|server| server.id);
        let voters = ids.filter(|id| *id != holder && configuration.is_voter(*id));
        uses_lease.then(|| StaleLease {
            holder,
            since,
            voters: voters.collect(),
        })
    }

    /// Whether the lease can depend on a promise that this server has made by this time.
    pub(super) fn relies_on(&self, id: NodeId, at: WorldTime) -> bool {
        at >= self.since && self.voters.contains(&id)
    }

    /// Whether a command makes the lease longer, or a voter's promise shorter. The opposite is safe.
    pub(super) fn is_endangered_by(
        &self,
        command: &Command,
        at: Option<WorldTime>,
        settings: &Settings,
    ) -> bool {
        let is_elected = at >= Some(self.since);
        let shortest = |id| settings.election_timeout.of(id).min;
        match command {
            Command::ClockJump(id, by) if *id == self.holder => is_elected && *by < 0,
            Command::ClockJump(id, by) => is_elected && *by > 0 && self.voters.contains(id),
            Command::Fault(Fault::Freeze, ids) => is_elected && ids.contains(&self.holder),
            Command::Set(setting @ Setting::Drift(_, drift)) if *drift < 0 => {
                applies_to(setting, self.holder)
            }
            Command::Set(setting @ Setting::Drift(..)) => {
                self.voters.iter().any(|id| applies_to(setting, *id))
            }
            Command::Set(setting @ Setting::ElectionTimeout(..)) => self.voters.iter().any(|&id| {
                shortest(id) < shortest(self.holder)
                    && (applies_to(setting, id) || applies_to(setting, self.holder))
            }),
            _ => false,
        }
    }
}

fn applies_to(setting: &Setting, id: NodeId) -> bool {
    [Scope::All, Scope::Server(id)].contains(&setting.scope())
}
