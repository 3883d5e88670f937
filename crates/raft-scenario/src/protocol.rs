//! Determines which parts of the language belong to a single protocol. The parser rejects them in scenarios of the
//! other protocol.

use crate::{Command, Expected, Fact, LEADER, Scenario};
use raft_trace::{Endpoint, Operation, PacketKind, Plan, Property, Protocol};

/// The protocol of a scenario that comes with a program.
pub(crate) const OWN: &str = "own";

/// The line before the program, after the last line of the scenario.
pub(crate) const PROGRAM: &str = "program";

impl Scenario {
    /// Lets the servers run another protocol. Removes what it does not have, and what was about the other run: expectations, the disks
    /// and voters at the start, and commands for messages.
    pub fn change_protocol(&mut self, protocol: Protocol) {
        let fits = |only: Option<Protocol>| only.is_none_or(|only| only == protocol);
        (self.protocol, self.program, self.voters) = (protocol, None, None);
        self.begins.clear();
        self.expects.clear();
        self.clear_steps();
        self.settings.retain(|setting| fits(setting.protocol()));
        self.script.retain(|timed| match &timed.command {
            Command::Plan(_) | Command::PlanAll(_) | Command::Handle(..) => false,
            Command::Say(_, Some(condition), _) => fits(condition.protocol()),
            command => fits(command.protocol()),
        });
    }
}

impl Command {
    /// The only protocol that has this command. `None` if all have it.
    #[must_use]
    pub fn protocol(&self) -> Option<Protocol> {
        match self {
            _ if self.names(Endpoint::Server(LEADER)) => Some(Protocol::Raft),
            Command::Recover(_)
            | Command::Timeout(_)
            | Command::Transfer(..)
            | Command::Change { .. }
            | Command::Procedure(_)
            | Command::Cancel(_)
            | Command::Retry(..)
            | Command::Steer(_)
            | Command::Servers(..)
            | Command::Snapshot(_)
            | Command::Client {
                operation: Operation::Read { .. } | Operation::LeaderWrite { .. },
                ..
            } => Some(Protocol::Raft),
            Command::Fault(fault, _) => fault.protocol(),
            Command::Load { load, .. } if load.acknowledged_by_leader => Some(Protocol::Raft),
            Command::Set(setting) => setting.protocol(),
            Command::Plan(Plan { kind, .. }) | Command::PlanAll(Plan { kind, .. }) => {
                kind.and_then(PacketKind::protocol)
            }
            _ => None,
        }
    }
}

impl Expected {
    /// The only protocol that has this expectation. `None` if all have it.
    #[must_use]
    pub fn protocol(&self) -> Option<Protocol> {
        match self {
            Expected::Leader(_) | Expected::NoLeader | Expected::Logs(_) => Some(Protocol::Raft),
            Expected::Violation(Property::Atomicity) => Some(Protocol::TwoPhaseCommit),
            Expected::Violation(Property::Durability) => None,
            Expected::Violation(_) => Some(Protocol::Raft),
            Expected::Servers { fact, .. } => match fact {
                Fact::Role(_) | Fact::Term(_) | Fact::VotedFor(_) | Fact::Log(_) | Fact::Committed(_) => {
                    Some(Protocol::Raft)
                }
                Fact::Blocked | Fact::NotBlocked => Some(Protocol::TwoPhaseCommit),
                Fact::State(..) | Fact::NoState(_) => None,
            },
            _ => None,
        }
    }
}
