//! When things happened in the current step. A comparison of two states shows a change, but not its place among the others.

use raft_core::{Index, NodeId, Note, Role, Term};
use raft_trace::{Endpoint, Event};

/// Counts the moments of a step. Times would not do, because `deliver all` hands over many messages at the same time.
pub(crate) type MomentNumber = u32;

/// Before the first event of a step.
pub(crate) const START: MomentNumber = 0;

/// After its last event.
pub(crate) const END: MomentNumber = MomentNumber::MAX;

#[derive(Clone, Default)]
pub(crate) struct StepTimeline {
    pub(crate) events: Vec<(MomentNumber, Event)>,
}

impl StepTimeline {
    pub(super) fn observe(&mut self, now: MomentNumber, event: &Event, is_wait: bool) {
        let is_needed = match event {
            Event::Noted { note, .. } => !matches!(note, Note::Progress { .. }),
            Event::Sent { .. } => !is_wait,
            Event::Written { .. }
            | Event::Committed { .. }
            | Event::Returned { .. }
            | Event::Crashed { .. }
            | Event::PoweredOff { .. }
            | Event::BackupRestored { .. }
            | Event::Restarted { .. } => true,
            _ => false,
        };
        if is_needed {
            self.events.push((now, event.clone()));
        }
    }

    pub(crate) fn first(&self, is_it: &dyn Fn(&Event) -> bool) -> Option<MomentNumber> {
        Some(self.events.iter().find(|(_, event)| is_it(event))?.0)
    }

    pub(crate) fn last(&self, is_it: &dyn Fn(&Event) -> bool) -> Option<MomentNumber> {
        Some(self.events.iter().rfind(|(_, event)| is_it(event))?.0)
    }

    /// When the first of these servers took this role in this term.
    pub(crate) fn became(&self, ids: &[NodeId], role: Role, term: Term) -> Option<MomentNumber> {
        self.first(&|event| match *event {
            Event::Noted {
                server,
                note: Note::Became { role: new, term: of },
            } => ids.contains(&server) && (new, of) == (role, term),
            _ => false,
        })
    }

    /// When a commit index first reached this index.
    pub(crate) fn committed(&self, index: Index) -> Option<MomentNumber> {
        self.first(&|event| matches!(*event, Event::Committed { through, .. } if through >= index))
    }

    /// The highest index that the step has committed up to and including this moment.
    pub(crate) fn committed_by(&self, moment: MomentNumber) -> Index {
        let mut highest = Index(0);
        for (_, event) in self.events.iter().take_while(|(at, _)| *at <= moment) {
            if let Event::Committed { through, .. } = *event {
                highest = highest.max(through);
            }
        }
        highest
    }

    /// When the first of these servers wrote the entry that it now has at this index.
    pub(crate) fn written(&self, ids: &[NodeId], index: Index) -> Option<MomentNumber> {
        ids.iter()
            .filter_map(|id| self.last(&|event| writer_of(event, index, None) == Some(*id)))
            .min()
    }

    pub(crate) fn has_sent(&self, from: NodeId, to: NodeId) -> bool {
        let link = (Endpoint::Server(from), Endpoint::Server(to));
        self.first(
            &|event| matches!(event, Event::Sent { packet, .. } if (packet.from(), packet.to()) == link),
        )
        .is_some()
    }
}

/// The server that appends an entry at this index with this event. If a term is given, the entry must have it.
pub(crate) fn writer_of(event: &Event, index: Index, term: Option<Term>) -> Option<NodeId> {
    let Event::Written { server, write } = event else {
        return None;
    };
    let append = write.append.as_ref()?;
    let entry = append
        .entries
        .get(index.0.checked_sub(append.first.0)? as usize)?;
    term.is_none_or(|term| term == entry.term).then_some(*server)
}
