//! `leader` in place of a server: whoever leads when the command is carried out.

use crate::{AnnotationTarget, Command, LEADER, Link, Procedure, Scope, Steering};
use raft_core::{Change, NodeId};
use raft_trace::{ClientId, Endpoint, Plan};
use std::sync::Arc;

impl Command {
    /// Whether the command names this server or client. `LEADER` is found only where the command says `leader`.
    #[must_use]
    pub fn names(&self, endpoint: Endpoint) -> bool {
        let mut found = false;
        self.clone().replace(&mut |named| {
            found |= named == endpoint;
            named
        });
        found
    }

    /// The command with this server in the place of `leader`. Where the command also names that server by its number, only `leader`
    /// counts: `partition leader | S1..S5` separates the leader from all others. `None` if nothing is left to do, as with `cut leader->S2`
    /// if S2 leads.
    #[must_use]
    pub fn led_by(&self, leader: NodeId) -> Option<Command> {
        let mut command = self.clone();
        if let Some(ids) = command.servers_mut().filter(|ids| ids.contains(&LEADER)) {
            ids.retain(|id| *id != leader);
        }
        if let Command::Partition(groups) = &mut command {
            let is_other = |endpoint: &Endpoint| *endpoint != Endpoint::Server(leader);
            groups.iter_mut().for_each(|group| group.retain(is_other));
            groups.retain(|group| !group.is_empty());
        }
        command.replace(&mut |named| match named {
            Endpoint::Server(LEADER) => Endpoint::Server(leader),
            _ => named,
        });
        let is_void = match &command {
            Command::Partition(groups) => groups.len() < 2,
            Command::Timeout(id) => *id == leader, // a leader has no election timer
            Command::Transfer(from, to) => from == to,
            Command::Cut(Link { from, to })
            | Command::Mend(Link { from, to })
            | Command::Annotate(AnnotationTarget::Link(Link { from, to }), _)
            | Command::Plan(Plan { from, to, .. })
            | Command::PlanAll(Plan { from, to, .. }) => from == to,
            Command::Set(setting) => matches!(setting.scope(), Scope::Link(Link { from, to }) if from == to),
            _ => false,
        };
        (!is_void).then_some(command)
    }

    /// The servers of a command that treats each of them in the same way.
    pub(crate) fn servers_mut(&mut self) -> Option<&mut Vec<NodeId>> {
        match self {
            Command::Fault(_, ids)
            | Command::Recover(ids)
            | Command::Isolate(ids)
            | Command::Change {
                change: Change::Voters(ids),
                ..
            } => Some(ids),
            _ => None,
        }
    }

    /// Replaces every server that the command names. Clients can be seen, but stay.
    fn replace(&mut self, by: &mut dyn FnMut(Endpoint) -> Endpoint) {
        if let Some(ids) = self.servers_mut() {
            ids.iter_mut().for_each(|id| replace_server(id, by));
        }
        match self {
            Command::Stall(id, _)
            | Command::ClockJump(id, _)
            | Command::Timeout(id)
            | Command::Procedure(Procedure::Join(id) | Procedure::Retire(id))
            | Command::Cancel(Procedure::Join(id) | Procedure::Retire(id))
            | Command::Annotate(AnnotationTarget::Entries(Some(id), ..), _)
            | Command::Snapshot(id) => {
                replace_server(id, by);
            }
            Command::Transfer(from, to) => [from, to].into_iter().for_each(|id| replace_server(id, by)),
            Command::Change { change, via } => {
                via.iter_mut().for_each(|id| replace_server(id, by));
                if let Change::AddVoter(id) | Change::AddLearner(id) | Change::Remove(id) = change {
                    replace_server(id, by);
                }
            }
            Command::Partition(groups) => groups.iter_mut().flatten().for_each(|named| *named = by(*named)),
            Command::Cut(Link { from, to })
            | Command::Mend(Link { from, to })
            | Command::Annotate(AnnotationTarget::Link(Link { from, to }), _)
            | Command::Plan(Plan { from, to, .. })
            | Command::PlanAll(Plan { from, to, .. }) => (*from, *to) = (by(*from), by(*to)),
            Command::Annotate(AnnotationTarget::Endpoint(named), _) => *named = by(*named),
            Command::Client { client, via, .. } | Command::Retry(client, via) => {
                replace_of_client(*client, via, by);
            }
            Command::Load { client, load } => replace_of_client(*client, &mut load.via, by),
            Command::Steer(Some(steering)) => {
                let Steering { among, from, to, .. } = Arc::make_mut(steering);
                for id in among.iter_mut().chain(from).chain(to) {
                    replace_server(id, by);
                }
            }
            Command::LoadStop(client) => replace_of_client(*client, &mut None, by),
            Command::Set(setting) => match setting.scope_mut() {
                Some(Scope::Server(id)) => replace_server(id, by),
                Some(Scope::Link(Link { from, to })) => (*from, *to) = (by(*from), by(*to)),
                _ => {}
            },
            _ => {}
        }
    }
}

fn replace_server(id: &mut NodeId, by: &mut dyn FnMut(Endpoint) -> Endpoint) {
    if let Endpoint::Server(new) = by(Endpoint::Server(*id)) {
        *id = new;
    }
}

fn replace_of_client(client: ClientId, via: &mut Option<NodeId>, by: &mut dyn FnMut(Endpoint) -> Endpoint) {
    by(Endpoint::Client(client));
    via.iter_mut().for_each(|id| replace_server(id, by));
}
