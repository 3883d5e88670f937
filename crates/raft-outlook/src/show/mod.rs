//! Turns an answer into an ordinary scenario, which shows it in the real engine.

mod captions;
mod script;

use crate::question::{Cell, LogsQuestion};
use crate::reign::Reign;
use raft_core::{Index, NodeId, Term};
use raft_scenario::{Begin, Expected, ExpectedOfLogs, Scenario, limits};
use raft_trace::Fate;
use script::{Script, Staged};
use serde::{Deserialize, Serialize};

/// What a scenario is to show.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "type")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub enum Showing {
    /// The servers begin with the logs, and are left alone.
    Logs,
    /// A server stands for election, and wins or fails.
    Election {
        /// The candidate.
        server: NodeId,
    },
    /// An entry is lost.
    Lost(Cell),
    /// An entry is kept.
    Kept(Cell),
    /// The logs arise from empty disks.
    Story {
        /// The reigns of their origin.
        reigns: Vec<Reign>,
    },
}

/// A scenario that shows an answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Shown {
    /// The scenario, in its canonical form.
    pub text: String,
    /// When each election begins.
    pub starts_us: Vec<u64>,
}

impl LogsQuestion {
    /// A scenario that shows this. `None` if it cannot happen, or no scenario can hold it.
    #[must_use]
    pub fn show(&self, what: &Showing) -> Option<Shown> {
        self.show_without(what, &[])
    }

    /// The same while these servers are down. As in the [answers](Self::outlook_without), they take part in an entry's fate and in the story.
    #[must_use]
    pub fn show_without(&self, what: &Showing, down: &[NodeId]) -> Option<Shown> {
        let down: Vec<NodeId> = self.servers().filter(|server| down.contains(server)).collect();
        let Staged { scenario, starts } = self.staged(what, &down)?;
        let text = scenario.to_string();
        let fits = scenario.script.len() <= limits::COMMANDS
            && scenario.expects.len() <= limits::EXPECTS
            && text.len() <= limits::TEXT;
        let starts_us = starts.iter().map(|start| start.0).collect();
        fits.then_some(Shown { text, starts_us })
    }

    fn staged(&self, what: &Showing, down: &[NodeId]) -> Option<Staged> {
        let fits = self.logs.iter().all(|log| log.len() <= limits::LOG)
            && self.logs.len() <= limits::SERVERS as usize
            && self.highest_term().0 <= limits::TERM;
        if !fits || self.voters().next().is_none() || self.broken_rule().is_some() {
            return None;
        }
        let order: Vec<NodeId> = self
            .voters()
            .chain(self.servers().filter(|one| !self.is_voter(*one)))
            .collect();
        if !order.is_sorted() {
            return self.show_in_order(what, down, &order);
        }
        match what {
            Showing::Logs => Some(Staged {
                scenario: script::with_crashed(self.beginning("From these logs".into()), down),
                starts: Vec::new(),
            }),
            Showing::Election { server } => self.show_election(*server, down),
            Showing::Lost(cell) => self.show_entry(*cell, false),
            Showing::Kept(cell) => self.show_entry(*cell, true),
            Showing::Story { reigns } => self.show_story(reigns),
        }
    }

    /// The voters of a scenario are its first servers, so the servers get other names.
    fn show_in_order(&self, what: &Showing, down: &[NodeId], order: &[NodeId]) -> Option<Staged> {
        let renamed = |server| Some(NodeId(order.iter().position(|one| *one == server)? as u32 + 1));
        let cell = |Cell { server, index }| {
            Some(Cell {
                server: renamed(server)?,
                index,
            })
        };
        let question = LogsQuestion {
            logs: order.iter().map(|server| self.log(*server).to_vec()).collect(),
            learners: self.learners.iter().copied().filter_map(renamed).collect(),
            term: self.term,
        };
        let what = match *what {
            Showing::Logs => Showing::Logs,
            Showing::Election { server } => Showing::Election {
                server: renamed(server)?,
            },
            Showing::Lost(asked) => Showing::Lost(cell(asked)?),
            Showing::Kept(asked) => Showing::Kept(cell(asked)?),
            Showing::Story { .. } => return None,
        };
        let down: Vec<NodeId> = down.iter().copied().filter_map(renamed).collect();
        let mut staged = question.staged(&what, &down)?;
        script::open_with(&mut staged.scenario, &captions::renamed(order));
        Some(staged)
    }

    fn show_election(&self, candidate: NodeId, down: &[NodeId]) -> Option<Staged> {
        if down.contains(&candidate) {
            return None;
        }
        let candidacy = self.candidacy_without(self.voters().find(|voter| *voter == candidate)?, down);
        let title = match candidacy.wins {
            true => format!("{candidate} wins the next election"),
            false => format!("{candidate} stands, and fails"),
        };
        let mut script = Script::new(script::with_crashed(self.beginning(title), down), self.clone());
        script.expect_now(Expected::Logs(ExpectedOfLogs::CanWin(self.winners().collect())));
        script.last_election(&candidacy, &captions::standing(self, candidate, down));
        script.say(&captions::election(self, &candidacy));
        if candidacy.wins {
            script.repair(candidate, down, &captions::repaired(candidate, down));
        }
        script.finish()
    }

    fn show_entry(&self, cell: Cell, is_kept: bool) -> Option<Staged> {
        let (outlook, entry) = (self.entry_outlook(cell)?, self.log_through(cell)?);
        let reigns = if is_kept { outlook.kept } else { outlook.lost }?;
        let (last, before) = reigns.split_last()?;
        let end = if is_kept { "kept" } else { "lost" };
        let title = format!("Entry {} of {} is {end}", cell.index, cell.server);
        let mut script = Script::new(self.beginning(title), self.clone());
        let fact = |fate: Fate, server| {
            Expected::Logs(ExpectedOfLogs::Entry {
                index: Index(cell.index as u64),
                fate,
                on: vec![server],
            })
        };
        script.expect_now(fact(outlook.fate, cell.server));
        script.tell(&captions::holders(self, entry, &outlook.holders));
        script.reigns(before)?;
        let candidacy = script.logs().candidacy(last.leader);
        script.last_election(&candidacy, &captions::deciding(last.leader, is_kept));
        script.repair(last.leader, &[], &captions::settled(last.leader, entry, is_kept));
        if is_kept {
            script.expect_now(fact(Fate::Safe, last.leader));
        }
        script.finish()
    }

    fn show_story(&self, reigns: &[Reign]) -> Option<Staged> {
        // A spare server gets entries only after a change of members, which would be in the logs.
        if self
            .servers()
            .any(|one| !self.is_voter(one) && !self.log(one).is_empty())
        {
            return None;
        }
        let empty = LogsQuestion {
            logs: vec![Vec::new(); self.logs.len()],
            learners: self.learners.clone(),
            term: Term(0),
        };
        let mut script = Script::new(empty.beginning("How these logs can arise".into()), empty);
        script.reigns(reigns)?;
        script.say(captions::ARISEN);
        script.expect_logs();
        (script.logs().logs == self.logs).then(|| script.finish())?
    }

    /// The servers with these logs on their disks.
    fn beginning(&self, title: String) -> Scenario {
        let latest = self.logs.iter().flatten().max().copied().unwrap_or_default();
        let term = Some(self.term).filter(|term| *term > latest);
        let begin = |server| Begin {
            servers: vec![server],
            term,
            voted_for: None,
            log: self.log(server).to_vec(),
        };
        let begins = self.servers().map(begin);
        let (servers, voters) = (self.logs.len() as u32, self.voters().count() as u32);
        Scenario {
            title,
            servers,
            voters: Some(voters).filter(|voters| *voters < servers),
            begins: begins
                .filter(|begin| begin.term.is_some() || !begin.log.is_empty())
                .collect(),
            ..Scenario::default()
        }
    }
}
