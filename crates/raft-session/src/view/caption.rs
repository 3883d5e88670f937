//! What the author's current caption says beside its text. No event has this, so it comes from the script.

use super::frame::{CaptionSubjects, CutFrame, EntryFrame};
use super::source::View;
use crate::expected::is_true;
use raft_scenario::{CaptionSubject, Command, Expected, LEADER, Link};
use raft_trace::Endpoint;

impl View<'_> {
    /// Whether the condition of the current caption holds. `None` without a condition.
    pub(super) fn caption_holds(&self) -> Option<bool> {
        let (condition, _) = self.caption()?;
        Some(is_true(
            condition?,
            self.moment(),
            self.violations_so_far,
            self.linearizable_so_far,
        ))
    }

    /// What the current caption is about. `leader` stands for whoever leads at the playhead.
    pub(super) fn caption_subjects(&self) -> Option<CaptionSubjects> {
        let (_, subjects) = self.caption().filter(|(_, subjects)| !subjects.is_empty())?;
        let leader = self.facts().leader().map(|leader| leader.id);
        let name = |endpoint| match endpoint {
            Endpoint::Server(LEADER) => leader.map(|id| id.to_string()),
            _ => Some(endpoint.to_string()),
        };
        let mut about = CaptionSubjects::default();
        for subject in subjects {
            match *subject {
                CaptionSubject::Endpoint(endpoint) => about.names.extend(name(endpoint)),
                CaptionSubject::Link(Link { from, to }) => {
                    if let (Some(from), Some(to)) = (name(from), name(to))
                        && from != to
                    {
                        about.links.push(CutFrame { from, to });
                    }
                }
                CaptionSubject::Entry(owner, index) => {
                    for server in &self.cluster.servers {
                        if owner.is_none_or(|owner| owner == server.id) {
                            about.entries.push(EntryFrame {
                                server: server.id.to_string(),
                                index,
                            });
                        }
                    }
                }
            }
        }
        Some(about)
    }

    fn caption(&self) -> Option<(Option<&Expected>, &[CaptionSubject])> {
        let current = self.cluster.said.as_ref()?;
        let mut commands = self.scenario.script.iter().rev();
        commands.find_map(|timed| match &timed.command {
            Command::Say(text, condition, subjects) if text == current && timed.at <= self.at => {
                Some((condition.as_ref(), &subjects[..]))
            }
            _ => None,
        })
    }
}
