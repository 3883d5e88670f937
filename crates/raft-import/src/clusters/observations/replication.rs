//! Why a cluster with a leader does not agree: what is not copied or committed, and how long that takes.

use super::history::When;
use super::{Moment, Seen, names};
use crate::words::counted;
use raft_core::Role;

/// The pace of a follower is that of its last so many gains.
const LAST_GAINS: usize = 10;

/// So many entries are a long way back for a leader.
const FAR_BACK: u64 = 10;

/// A commit is slow if it takes so many µs.
const SLOW_US: u64 = 500_000;

/// A leader and its followers.
pub(super) struct Reign<'a> {
    moment: &'a Moment<'a>,
    pub(super) leader: Seen<'a>,
    elected: When,
    /// Each follower in its term, with the number of entries that it has in common with the leader.
    followers: Vec<(Seen<'a>, u64)>,
}

impl<'a> Reign<'a> {
    pub(super) fn of(moment: &'a Moment<'a>, leader: Seen<'a>) -> Reign<'a> {
        let won = moment.history.wins.iter().rfind(|(term, _)| *term == leader.term);
        let follows = |server: &Seen| server.term == leader.term && server.role == Role::Follower;
        let followers = moment.seen().filter(follows);
        Reign {
            moment,
            leader,
            elected: won.map_or(moment.now, |(_, when)| *when),
            followers: followers.map(|server| (server, common(leader, server))).collect(),
        }
    }

    /// What has not happened. `counts` decides by the moment at which it became due whether it is named.
    pub(super) fn undone(&self, counts: &dyn Fn(When) -> bool) -> Vec<String> {
        let found = [
            self.leader_does_not_commit(counts),
            self.logs_are_behind(counts),
            self.followers_do_not_commit(counts),
        ];
        found.into_iter().flatten().collect()
    }

    /// Since when the leader has had this entry to send.
    fn offered(&self, index: u64) -> When {
        (self.leader.history.has_had(index)).map_or(self.elected, |had| had.max(self.elected))
    }

    fn leader_does_not_commit(&self, counts: &dyn Fn(When) -> bool) -> Option<String> {
        let Reign { moment, leader, .. } = *self;
        let voters = moment.voters(leader).into_iter();
        let mut copies: Vec<(u64, Seen)> = voters.map(|voter| (common(leader, voter), voter)).collect();
        copies.sort_by_key(|(length, _)| *length);
        let (index, _) = *copies.get(copies.len().checked_sub(1)? / 2)?;
        if index <= leader.commit || !moment.shows_logs || !moment.shows_commits {
            return None;
        }
        copies.retain(|(length, _)| *length >= index);
        let had = (copies.iter()).filter_map(|(_, holder)| holder.history.has_had(leader.commit + 1));
        let mut had: Vec<When> = had.collect();
        had.sort();
        let due = had
            .get(moment.voters(leader).len() / 2)
            .map_or(self.elected, |had| self.elected.max(*had));
        let demand = match leader.log.get(index - 1)?.term.0 {
            term if term == leader.term => {
                "A leader commits an entry of its own term once a majority has it (§5.3).".into()
            }
            term => format!(
                "That entry has the earlier term {term}, so it is committed only with a later entry of term {} (§5.4.2).",
                leader.term
            ),
        };
        counts(due).then(|| {
            format!(
                "A majority has entry {index}: {}. But the leader {} stays at commit index {}{}. {demand}",
                names(copies.into_iter().map(|(_, holder)| holder)),
                leader.label(),
                leader.commit,
                moment
                    .overdue(due)
                    .map(|age| format!(" for {age}"))
                    .unwrap_or_default(),
            )
        })
    }

    fn followers_do_not_commit(&self, counts: &dyn Fn(When) -> bool) -> Option<String> {
        let Reign { moment, leader, .. } = *self;
        // Once a snapshot index is lost, it is unknown whether a follower can accept the leader's messages.
        if !moment.shows_logs && moment.seen().any(|server| server.lost_snapshot_index.is_some()) {
            return None;
        }
        let due = |server: Seen| {
            let next = server.commit + 1;
            let committed = leader.history.has_committed(next).max(Some(self.elected));
            committed.max(server.history.has_had(next)).unwrap_or_default()
        };
        // A follower that is catching up learns of each commit with its next entries.
        let is_late = |(server, same): &&(Seen, u64)| {
            let has_entries =
                !moment.shows_logs || *same >= leader.commit && self.pace(*server, *same).is_none();
            // With a wrong snapshot term on either side, the consistency check may fail although the logs match.
            let can_accept = server.lost_snapshot_term.is_none() && leader.lost_snapshot_term.is_none();
            server.commit < leader.commit && has_entries && can_accept && counts(due(*server))
        };
        let late: Vec<Seen> = self
            .followers
            .iter()
            .filter(is_late)
            .map(|(server, _)| *server)
            .collect();
        let commits = || late.iter().map(|server| server.commit);
        let (least, most) = (commits().min()?, commits().max()?);
        let (have, stay) = if late.len() == 1 {
            ("has", "stays")
        } else {
            ("have", "stay")
        };
        let entries = match moment.shows_logs {
            true => format!("{have} the entries and "),
            false => String::new(),
        };
        Some(format!(
            "The leader {} has committed {}. {} {entries}{stay} at commit index {most}{}. A follower takes the commit index from each AppendEntries that it accepts, including heartbeats (Figure 2).",
            leader.label(),
            leader.commit,
            names(late.iter().copied()),
            if least < most { " or below" } else { "" },
        ))
    }

    fn logs_are_behind(&self, counts: &dyn Fn(When) -> bool) -> Option<String> {
        let Reign { moment, leader, .. } = *self;
        let last = leader.log.len();
        let lacks = |(server, same): &&(Seen, u64)| {
            server.shows_log && *same < last && counts(self.offered(same + 1))
        };
        let (mut gaining, mut stuck): (Vec<(_, Vec<Seen>)>, Vec<_>) = Default::default();
        for &(server, same) in self.followers.iter().filter(lacks).filter(|_| moment.shows_logs) {
            let Some(pace) = self.pace(server, same).map(|pace| (pace, last - same)) else {
                stuck.push((server, same));
                continue;
            };
            match gaining.iter_mut().find(|(known, _)| *known == pace) {
                Some((_, servers)) => servers.push(server),
                None => gaining.push((pace, vec![server])),
            }
        }
        let gains = gaining.iter().map(|((pace, behind), servers)| {
            let (gain, are) = if servers.len() == 1 {
                ("gains", "is")
            } else {
                ("gain", "are")
            };
            let (names, behind) = (names(servers.iter().copied()), counted(*behind, "entry"));
            format!("{names} {gain} {pace}, and {are} {behind} behind.")
        });
        let facts: Vec<String> = gains
            .chain(stuck.iter().map(|(server, same)| self.lack(*server, *same)))
            .collect();
        let mut demands = Vec::new();
        if !gaining.is_empty() {
            demands.push("A leader can send all missing entries in one message, and need not wait for its next heartbeat (§5.3).".into());
        }
        if !stuck.is_empty() {
            demands.push("A leader goes back in its log and sends again until each follower has all its entries (§5.3).".into());
            demands.extend(self.way_back(&stuck));
        }
        if 2 * stuck.len() > moment.voters(leader).len() {
            demands.extend(self.if_unheard(stuck.iter().map(|(server, _)| *server)));
        }
        (!facts.is_empty()).then(|| {
            let (name, facts, demands) = (leader.label(), facts.join(" "), demands.join(" "));
            format!("The leader {name} has entries up to index {last}. {facts} {demands}")
        })
    }

    /// What a follower lacks that does not gain entries.
    fn lack(&self, server: Seen, same: u64) -> String {
        let (name, next) = (server.label(), same + 1);
        let changed = server.history.lengths.last().map(|(when, _)| *when);
        let what = if same < self.leader.base {
            format!("{name} lacks entry {next}, which the leader has only in its snapshot (§7).")
        } else if same < server.log.len() {
            format!("The log of {name} differs from index {next} on.")
        } else {
            format!("The log of {name} ends at index {same}.")
        };
        match self
            .moment
            .overdue(changed.unwrap_or_default().max(self.offered(next)))
        {
            Some(age) => format!("{what} That has not changed for {age}."),
            None => what,
        }
    }

    /// How far the leader has to go back from the end of the log with which it was elected.
    fn way_back(&self, stuck: &[(Seen, u64)]) -> Option<String> {
        let start = (self.leader.log).partition_point(|entry| entry.term.0 < self.leader.term);
        let same = stuck
            .iter()
            .map(|(_, same)| *same)
            .filter(|same| *same >= self.leader.base)
            .min()?;
        let steps = start.checked_sub(same).filter(|steps| *steps >= FAR_BACK)?;
        Some(format!(
            "One entry at a time, that takes {steps} round trips. It can skip a whole term at once."
        ))
    }

    /// Who should have stood if these followers do not hear from the leader.
    pub(super) fn if_unheard(&self, followers: impl Iterator<Item = Seen<'a>>) -> Option<String> {
        let overdue = self.moment.should_have_stood(followers)?;
        Some(format!("If {} is cut off, {overdue}", self.leader.label()))
    }

    pub(super) fn followers(&self) -> impl Iterator<Item = Seen<'a>> {
        self.followers.iter().map(|(server, _)| *server)
    }

    /// `1 entry every 2 s`, for a follower that is behind, and gains entries without catching up.
    fn pace(&self, server: Seen, same: u64) -> Option<String> {
        if same != server.log.len() || same == self.leader.log.len() {
            return None;
        }
        let is_behind = |(when, length): &&(When, u64)| *length <= same && self.offered(length + 1) <= *when;
        let latest = server.history.lengths.iter().rev().take_while(is_behind);
        let gains: Vec<&(When, u64)> = latest.take(LAST_GAINS).collect();
        let (&[&(last, _), .., &(first, start)], steps) = (&gains[..], gains.len().saturating_sub(1) as u64)
        else {
            return None;
        };
        let gain = (same - start + steps / 2) / steps;
        let pause = self.moment.span(first, last)?.divided(steps);
        let goes_on =
            self.moment.span(last, self.moment.now)?.divided(3) <= pause || !self.moment.is_old(last);
        (gain > 0 && goes_on).then(|| format!("{} every {pause}", counted(gain, "entry")))
    }

    /// How long the leader's last commit took, and whether that is slow.
    pub(super) fn last_commit(&self) -> Option<(String, bool)> {
        let Reign { moment, leader, .. } = *self;
        let index =
            Some(leader.commit).filter(|commit| *commit > 0 && moment.has_times() && moment.shows_logs)?;
        leader
            .log
            .get(index - 1)
            .filter(|entry| entry.term.0 == leader.term)?;
        let (got, committed) = (self.offered(index), leader.history.has_committed(index)?);
        let learned =
            (self.followers()).filter_map(|server| Some((server.history.has_committed(index)?, server)));
        let latest = learned
            .max_by_key(|(when, _)| *when)
            .filter(|(when, _)| when.at.0 >= committed.at.0 + 1000);
        let mut sentence = format!(
            "The last commit took {}: {} got entry {index} in line {}, and committed it in line {}.",
            moment.span(got, committed).filter(|_| got < committed)?,
            leader.label(),
            got.line,
            committed.line,
        );
        if let Some((when, server)) = latest {
            sentence += &format!(
                " {} committed it {} later.",
                server.label(),
                moment.span(committed, when)?
            );
        }
        let end = latest.map_or(committed, |(when, _)| when);
        Some((sentence, end.at.0 - got.at.0 >= SLOW_US))
    }
}

/// How many entries two logs have in common.
fn common(one: Seen, other: Seen) -> u64 {
    let pairs = one.log.iter().zip(other.log.iter());
    pairs.take_while(|(one, other)| one == other).count() as u64
}
