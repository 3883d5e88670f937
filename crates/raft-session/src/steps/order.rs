//! Puts the parts of a result into the order in which they happened, so that no effect is told before its cause.

use super::player::Player;
use super::witness::timeline::{END, MomentNumber, START, writer_of};
use raft_core::{NodeId, Note, Role};
use raft_scenario::{Account, Aside, Headline, Obstacle, Reason, ServerChange};
use raft_trace::Event;

/// The order of the asides of one moment.
#[derive(PartialEq, PartialOrd)]
enum Rank {
    Cause,
    Change,
    Standing,
    Consequence,
    Harm,
}

fn rank(aside: &Aside) -> Rank {
    use Aside as A;
    match aside {
        A::Changes(..) | A::Committed { .. } => Rank::Change,
        A::Write(..) | A::MembershipChange(..) | A::AwaitsOwnTerm(..) => Rank::Standing,
        A::WriteLost(..) | A::Overtaken(..) | A::Violates { .. } => Rank::Harm,
        A::Answered { .. } | A::TakesSnapshot(..) | A::Retires(_) => Rank::Consequence,
        _ if is_conclusion(aside) => Rank::Consequence,
        _ => Rank::Cause,
    }
}

/// Whether this describes the end of the step, and no event.
fn is_conclusion(aside: &Aside) -> bool {
    use Aside as A;
    matches!(
        aside,
        A::Rival(_)
            | A::StillLeads(..)
            | A::Unanswered(_)
            | A::StillOpen(..)
            | A::TakesEffectOnce
            | A::ServedBy(..)
            | A::CouldHaveWon(_)
            | A::OtherFate(..)
            | A::TooFarBehind(_)
            | A::More
    )
}

impl Player {
    /// Sorts the asides, and counts those that precede the headline. Each comes with the moment at which it was noted.
    pub(super) fn in_order(
        &self,
        noted: Vec<(MomentNumber, Aside)>,
        accounts: &[Account],
    ) -> (Vec<Aside>, usize) {
        let (mut keys, mut asides) = (Vec::new(), Vec::new());
        for (moment, aside) in noted {
            let key = (self.moment_of_aside(&aside).unwrap_or(moment), rank(&aside));
            let place = keys.partition_point(|other| *other <= key);
            keys.insert(place, key);
            asides.insert(place, aside);
        }
        let own = self.moment_of_accounts(accounts, &asides).unwrap_or(END);
        (asides, keys.partition_point(|(moment, _)| *moment < own))
    }

    /// One sentence about several commits has the place of the last. So it is split wherever a leader steps down in between.
    pub(super) fn split_commits(&self, aside: Aside, noted: &[(MomentNumber, Aside)]) -> Vec<Aside> {
        let Aside::Committed {
            ref entries,
            with_own,
        } = aside
        else {
            return vec![aside];
        };
        let part = |first, last, with_own| Aside::Committed {
            entries: self.entry_range(first, last, &|index| self.run.monitor().committed_term(index)),
            with_own,
        };
        let (mut parts, mut first) = (Vec::new(), entries.first);
        for (moment, other) in noted {
            if matches!(
                other,
                Aside::Deposed(..) | Aside::LosesQuorum(_) | Aside::Retires(_)
            ) {
                let through = self.witness.timeline.committed_by(*moment);
                if (first..entries.last).contains(&through) {
                    parts.push(part(first, through, false));
                    first = through.next();
                }
            }
        }
        if parts.is_empty() {
            return vec![aside];
        }
        parts.push(part(first, entries.last, with_own));
        parts
    }

    /// `None` if the aside was noted when it happened.
    fn moment_of_aside(&self, aside: &Aside) -> Option<MomentNumber> {
        let timeline = &self.witness.timeline;
        match aside {
            Aside::Changes(ids, change) => self.moment_of_change(ids, change),
            Aside::Committed { entries, .. } => timeline.committed(entries.last),
            Aside::Resent(_, index, ids) => Some(timeline.written(ids, *index)? - 1),
            Aside::WinsAfterSilence(id, term) => timeline.became(&[*id], Role::Candidate, *term),
            _ => is_conclusion(aside).then_some(END),
        }
    }

    /// When the first of these servers changed.
    fn moment_of_change(&self, ids: &[NodeId], change: &ServerChange) -> Option<MomentNumber> {
        use ServerChange as C;
        let timeline = &self.witness.timeline;
        match change {
            C::Becomes(role, term) => timeline.became(ids, *role, *term),
            C::Appends(range) | C::Gets(range) => timeline.written(ids, range.first),
            C::TermRises(term) => timeline.first(&|event| match event {
                Event::Written { server, write } => {
                    ids.contains(server) && write.hard_state.is_some_and(|state| state.term == *term)
                }
                _ => false,
            }),
            C::MarksCommitted(range) => timeline.first(&|event| match event {
                Event::Committed { server, through } => ids.contains(server) && *through >= range.last,
                _ => false,
            }),
            // Here the last server counts, because each must first have received the entry.
            C::Reconfigures(new) | C::LeavesJoint(new) => timeline.last(&|event| match event {
                Event::Noted {
                    server,
                    note: Note::ConfigurationChanged { configuration, .. },
                } => ids.contains(server) && **configuration == *new,
                _ => false,
            }),
            // The witness has noted the entries that an AppendEntries replaced. What remains is due to a fault or a snapshot.
            C::Stops
            | C::Restarts
            | C::TermFalls(_)
            | C::CommitFalls(_)
            | C::Loses(_)
            | C::Discards(_)
            | C::LosesUnsynced(_)
            | C::LosesToLyingDisk(_)
            | C::Regains(_) => timeline.first(&|event| match event {
                Event::Written { server, write } => {
                    ids.contains(server) && write.snapshot.is_some() && *change != C::Stops
                }
                Event::Crashed { server }
                | Event::PoweredOff { server, .. }
                | Event::BackupRestored { server, .. }
                | Event::Restarted { server } => ids.contains(server),
                _ => false,
            }),
        }
    }

    /// A step that fails goes on to tell what happened instead, and that event decides its place.
    fn moment_of_accounts(&self, accounts: &[Account], asides: &[Aside]) -> Option<MomentNumber> {
        let first = accounts.first()?;
        if let Some(Reason::StepsDownFirst(id)) = first.reasons.first() {
            return self.witness.timeline.first(&|event| {
                matches!(event, Event::Noted { server, note: Note::Became { role: Role::Follower, .. } } if server == id)
            });
        }
        let told = match first.headline {
            Headline::Unfinished | Headline::EndsBefore(_) => accounts.get(1)?,
            _ => first,
        };
        self.moment_of_headline(&told.headline, asides)
    }

    /// `None` if the headline describes the end of the step.
    fn moment_of_headline(&self, headline: &Headline, asides: &[Aside]) -> Option<MomentNumber> {
        use Headline as H;
        let timeline = &self.witness.timeline;
        match headline {
            H::Wins(victory) | H::WinsWithout(victory, _) => {
                timeline.became(&[victory.server], Role::Leader, victory.term)
            }
            // The handover comes before the old leader steps down.
            H::HandsOver(_, victory) => timeline.became(&[victory.server], Role::Candidate, victory.term),
            // Unless an aside tells the win, the verdict does.
            H::Waited(_, Some((leader, term)), _)
                if !asides
                    .iter()
                    .any(|aside| matches!(aside, Aside::WinsAfterSilence(..))) =>
            {
                timeline.became(&[*leader], Role::Leader, *term)
            }
            H::Entry {
                obstacle: Some(Obstacle::SteppedDown(_)),
                ..
            } => None,
            H::Entry { spread, .. } => {
                let last_copy =
                    timeline.last(&|event| writer_of(event, spread.index, Some(spread.term)).is_some());
                let is_new_commit = spread.is_committed && spread.index > self.before.committed;
                let commit = if is_new_commit {
                    timeline.committed(spread.index)
                } else {
                    None
                };
                commit.or(last_copy).or(Some(START))
            }
            H::Reads { .. } | H::Succeeds(_) | H::NotServed(..) | H::GivesUp(_) => timeline
                .first(&|event| matches!(*event, Event::Returned { op, .. } if Some(op) == self.own_op)),
            H::BeginsHandover(..)
            | H::OnlyHeartbeats(_)
            | H::Plans(_)
            | H::Handles(..)
            | H::PlansAll(_)
            | H::Delivers(_)
            | H::DeliversAll(..)
            | H::Isolated(_)
            | H::CarriedOut(_) => Some(START),
            _ => None,
        }
    }
}
