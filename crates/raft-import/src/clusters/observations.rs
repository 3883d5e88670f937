//! Describes a cluster at the moment at which its test fails, and what Raft demands next that has not happened. These are observations,
//! not violations: the test may have cut links or stopped servers, and a trace does not show that.

use super::server::ReplayedServer;
use crate::verdict::run::Ending;
use crate::verdict::summary::{LAST_ENTRIES, Summary, term_and_command};
use crate::words::{label, listed};
use raft_core::{NodeId, Role};
use raft_trace::WorldTime;

/// A server is silent if it has printed nothing for so long, in µs.
const SILENT_US: u64 = 2_000_000;

/// Without times, it is silent if there are so many lines for each other server since its last one.
const SILENT_LINES: u32 = 10;

/// What is known at that moment.
pub(crate) struct Moment<'a> {
    pub(crate) servers: &'a [ReplayedServer],
    /// The highest term that had a leader.
    pub(crate) led: u64,
    /// The time, if the lines have times.
    pub(crate) now: Option<WorldTime>,
    pub(crate) lines: u32,
    pub(crate) shows_roles: bool,
    pub(crate) shows_logs: bool,
    pub(crate) shows_commits: bool,
}

impl Moment<'_> {
    pub(crate) fn ending(&self) -> Ending {
        let leader = self
            .seen()
            .filter(|server| server.role == Role::Leader)
            .max_by_key(|server| server.term);
        let mut observations = Vec::new();
        if self.shows_roles {
            observations.extend(self.election(leader));
            observations.extend(self.other_terms(leader));
        }
        if let Some(leader) = leader {
            // A server that is just making progress is only a step behind. That matters if nothing else is stuck.
            let stuck = self.replication(leader, |step| !self.is_recent(step));
            let is_all = observations.is_empty() && stuck.is_empty();
            observations.extend(if is_all {
                self.replication(leader, |_| true)
            } else {
                stuck
            });
        }
        observations.extend(self.silence());
        if let Some(leader) = leader.filter(|_| observations.is_empty()) {
            let (name, term) = (label(&leader.name), leader.term);
            observations.push(format!(
                "{name} leads term {term}, and the lines show nothing that Raft still has to do. Look at what they do not show, such as how entries are applied."
            ));
        }
        let mut servers: Vec<_> = self
            .seen()
            .map(|server| (label(&server.name), self.summary(server)))
            .collect();
        servers.sort_by_key(|(name, _)| (name.len(), name.clone()));
        Ending {
            servers,
            observations,
        }
    }

    /// What the leader and its followers have not done. `counts` decides by the time of a server's last progress whether it is named.
    fn replication(&self, leader: &ReplayedServer, counts: impl Fn(Option<u32>) -> bool) -> Vec<String> {
        let of_leader = self.shows_logs && self.shows_commits && counts(leader.committed_step);
        let followers = |step: fn(&ReplayedServer) -> Option<u32>| -> Vec<&ReplayedServer> {
            let all = self
                .seen()
                .filter(|server| server.term == leader.term && server.role == Role::Follower);
            all.filter(|server| counts(step(server))).collect()
        };
        let found = [
            of_leader.then(|| self.leader_does_not_commit(leader)),
            Some(self.followers_do_not_commit(leader, followers(|server| server.committed_step))),
            (self.shows_logs)
                .then(|| logs_are_not_repaired(leader, &followers(|server| server.appended_step))),
        ];
        found.into_iter().flatten().flatten().collect()
    }

    fn is_recent(&self, step: Option<u32>) -> bool {
        let servers = self.servers.len() as u32; // at most 101
        step.is_some_and(|step| self.lines.saturating_sub(step) < SILENT_LINES * servers)
    }

    fn seen(&self) -> impl Iterator<Item = &ReplayedServer> + Clone {
        self.servers.iter().filter(|server| server.seen)
    }

    fn summary(&self, server: &ReplayedServer) -> Summary {
        let log_len = if self.shows_logs { server.log.len() } else { 0 };
        let end = server.log.iter_from(log_len.saturating_sub(LAST_ENTRIES));
        Summary {
            role: server.role,
            term: server.term,
            vote: server.vote.map(|vote| label(&self.server(vote).name)),
            commit: server.commit,
            log_len,
            log_end: end.take(log_len as usize).map(term_and_command).collect(),
        }
    }

    fn server(&self, id: NodeId) -> &ReplayedServer {
        &self.servers[id.0 as usize - 1]
    }

    /// The servers whose majority this server needs.
    fn voters<'s>(&'s self, server: &ReplayedServer) -> Vec<&'s ReplayedServer> {
        match server.voters.is_empty() {
            true => self.servers.iter().collect(),
            false => server.voters.iter().map(|id| self.server(*id)).collect(),
        }
    }

    /// Why nobody leads the highest term.
    fn election(&self, leader: Option<&ReplayedServer>) -> Option<String> {
        let top = self.seen().map(|server| server.term).max()?;
        let is_led = |leader: &ReplayedServer| {
            2 * self.seen().filter(|other| other.term > leader.term).count() < self.seen().count()
        };
        if leader.is_some_and(is_led) {
            return None;
        }
        let candidates = || self.seen().filter(|server| server.role == Role::Candidate);
        for candidate in candidates() {
            let all = self.voters(candidate);
            let is_for = |voter: &&&ReplayedServer| {
                voter.term == candidate.term
                    && voter
                        .vote
                        .is_some_and(|vote| self.server(vote).name == candidate.name)
            };
            if 2 * all.iter().filter(is_for).count() > all.len() {
                let (name, voters) = (label(&candidate.name), names(all.iter().filter(is_for).copied()));
                return Some(format!(
                    "{name} has the votes of {voters} in term {}, and is still a candidate. With the votes of a majority, a candidate becomes leader (§5.2).",
                    candidate.term
                ));
            }
        }
        Some(if top > self.led + 1 {
            format!(
                "The term rose from {} to {top} without a winner. A server grants its vote to the first candidate whose log is up to date, and random timeouts keep candidates apart (§5.2).",
                self.led
            )
        } else if candidates().next().is_some() {
            format!(
                "Nobody has won term {top}. A candidate without a majority times out and starts the next election (§5.2)."
            )
        } else {
            format!(
                "Nobody leads term {top}, and no server is a candidate. A follower that hears from no leader starts an election (§5.2)."
            )
        })
    }

    /// The servers that are not followers in the leader's term.
    fn other_terms(&self, leader: Option<&ReplayedServer>) -> Vec<String> {
        let Some(leader) = leader else { return Vec::new() };
        let (name, term) = (label(&leader.name), leader.term);
        let those = |is: &dyn Fn(&ReplayedServer) -> bool| {
            Some(names(self.seen().filter(|server| is(server)))).filter(|all| !all.is_empty())
        };
        let ahead = those(&|server| server.term > term).map(|all| {
            format!("{name} still leads term {term}, but {all} reached a later term. A leader that hears of a later term steps down (§5.1).")
        });
        let behind = those(&|server| server.term < term || server.term == term && server.role == Role::Candidate).map(|all| {
            format!("{name} leads term {term}, but {all} did not become its follower. A leader sends heartbeats to all servers, and they adopt its term (§5.2).")
        });
        ahead.into_iter().chain(behind).collect()
    }

    fn leader_does_not_commit(&self, leader: &ReplayedServer) -> Option<String> {
        let voters = self.voters(leader);
        let mut lengths: Vec<u64> = voters.iter().map(|voter| common(leader, voter)).collect();
        lengths.sort_unstable();
        let index = *lengths
            .get(lengths.len().checked_sub(1)? / 2)
            .filter(|index| **index > leader.commit)?;
        let holders = names(voters.into_iter().filter(|voter| common(leader, voter) >= index));
        let (name, commit, term) = (
            label(&leader.name),
            leader.commit,
            leader.log.get(index - 1)?.term.0,
        );
        let demand = match term == leader.term {
            true => "A leader commits an entry of its own term once a majority has it (§5.3).".into(),
            false => format!(
                "That entry has the earlier term {term}, so it is committed only with a later entry of term {} (§5.4.2).",
                leader.term
            ),
        };
        Some(format!(
            "A majority has entry {index}: {holders}. But the leader {name} stays at commit index {commit}. {demand}"
        ))
    }

    fn followers_do_not_commit(
        &self,
        leader: &ReplayedServer,
        mut late: Vec<&ReplayedServer>,
    ) -> Option<String> {
        let has_entries =
            |server: &ReplayedServer| !self.shows_logs || common(leader, server) >= leader.commit;
        late.retain(|server| server.commit < leader.commit && has_entries(server));
        let (least, most) = (
            late.iter().map(|one| one.commit).min()?,
            late.iter().map(|one| one.commit).max()?,
        );
        let (have, stay) = if late.len() == 1 {
            ("has", "stays")
        } else {
            ("have", "stay")
        };
        let entries = if self.shows_logs {
            format!("{have} the entries and ")
        } else {
            String::new()
        };
        Some(format!(
            "The leader {} has committed {}. {} {entries}{stay} at commit index {most}{}. A follower takes the commit index from each AppendEntries that it accepts, also from a heartbeat (Figure 2).",
            label(&leader.name),
            leader.commit,
            names(late.into_iter()),
            if least < most { " or below" } else { "" },
        ))
    }

    fn silence(&self) -> Option<String> {
        let others = (self.seen().count() as u32).saturating_sub(1); // at most 101
        let is_silent = |server: &&ReplayedServer| match self.now {
            Some(now) => now.0 - server.last_at.0 >= SILENT_US,
            None => self.lines.saturating_sub(server.last_step) > SILENT_LINES * others.max(1),
        };
        let silent = || self.seen().filter(is_silent);
        let last = silent().max_by_key(|server| server.last_step)?;
        let span = match self.now {
            Some(now) => format!("{} s", (now.0 - last.last_at.0) / 1_000_000),
            None => format!("{} lines of the trace", self.lines - last.last_step),
        };
        Some(format!(
            "{} printed nothing in the last {span}. A running server sends heartbeats, gets them or times out. A silent one may be stopped, or wait for a lock.",
            names(silent())
        ))
    }
}

fn logs_are_not_repaired(leader: &ReplayedServer, followers: &[&ReplayedServer]) -> Option<String> {
    let (name, last) = (label(&leader.name), leader.log.len());
    let lacks = |server: &ReplayedServer| {
        let (same, own) = (common(leader, server), label(&server.name));
        (same < last).then(|| match same {
            _ if same < leader.base => format!(
                "{own} lacks entry {}, which the leader has only in its snapshot (§7).",
                same + 1
            ),
            _ if same < server.log.len() => {
                format!("The log of {own} differs from index {} on.", same + 1)
            }
            _ => format!("The log of {own} ends at index {same}."),
        })
    };
    let all: Vec<String> = followers
        .iter()
        .copied()
        .filter(|server| server.shows_log)
        .filter_map(lacks)
        .collect();
    (!all.is_empty()).then(|| {
            format!(
                "The leader {name} has entries up to index {last}. {} A leader goes back in its log and sends again until each follower has all its entries (§5.3).",
                all.join(" ")
            )
        })
}

fn names<'s>(servers: impl Iterator<Item = &'s ReplayedServer>) -> String {
    let mut names: Vec<String> = servers.map(|server| label(&server.name)).collect();
    names.sort_by_key(|name| (name.len(), name.clone()));
    listed(names)
}

/// How many entries two logs have in common.
fn common(one: &ReplayedServer, other: &ReplayedServer) -> u64 {
    let pairs = one.log.iter().zip(other.log.iter());
    pairs.take_while(|(one, other)| one == other).count() as u64
}
