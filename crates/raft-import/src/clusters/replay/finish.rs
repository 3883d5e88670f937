//! Ends a cluster: numbers its events, judges them, and says what was checked.

use super::Cluster;
use crate::clusters::observations::{AtFailure, TraceClock, When};
use crate::clusters::server::ReplayedServer;
use crate::lines::failed_test::ExplainedFailure;
use crate::rules::state_rules::UncheckedMajority;
use crate::verdict::coverage::{Coverage, Shown};
use crate::verdict::finding::{Check, TraceFinding};
use crate::verdict::run::{Ending, JudgedRun, place};
use crate::words::label;
use raft_trace::{Event, LostBecause, Property, Seq, StepRule, WorldTime};
use std::mem;

impl Cluster<'_> {
    /// The cluster as it is now.
    pub(crate) fn ending(&self, failure: &ExplainedFailure) -> Ending {
        let cluster = AtFailure {
            servers: &self.servers,
            led: self.led,
            clock: match self.began {
                _ if self.context.sources.len() > 1 => TraceClock::None,
                Some(_) => TraceClock::Times,
                None => TraceClock::Lines,
            },
            now: When {
                line: self.line,
                at: self.now,
            },
            steps: self.steps,
            shows_votes: self.shows_votes,
            shows_roles: self.context.shows_roles,
            shows_logs: self.logs_until.is_none() && self.shows_logs() && self.without_log().is_none(),
            shows_commits: self.shows_commits,
        };
        cluster.ending(&self.events, failure)
    }

    fn shows_logs(&self) -> bool {
        self.servers.iter().any(|server| server.shows_log)
    }

    /// A server whose log matters, and that has never printed it.
    fn without_log(&self) -> Option<&ReplayedServer> {
        self.servers
            .iter()
            .find(|server| server.needs_log && !server.shows_log)
    }

    /// The whole run.
    pub(crate) fn finish(mut self) -> JudgedRun {
        let mut run = JudgedRun::default();
        if let Some(name) = self.without_log().map(|server| label(&server.name)) {
            self.logs_until = Some(0);
            self.gap = self.shows_logs().then(|| {
                format!("{name} does not print its log. So only terms, leaders, votes and commit indices are judged. Make every server print `log`.")
            });
        }
        self.gap.take().into_iter().for_each(|gap| run.add_gap(gap));
        run.notes
            .extend(self.remarks.drain(..).map(|(_, sentence)| sentence));
        run.coverage = Coverage::of(|shown| self.shows(shown));
        let is_missing = |field: &Shown| !self.shows(*field) && (*field != Shown::Logs || !self.shows_logs());
        run.missing = [Shown::Votes, Shown::Commits, Shown::Logs]
            .into_iter()
            .filter(is_missing)
            .collect();
        let servers = self.servers.len() as u32; // at most `MOST_SERVERS`
        let unchecked = self.rules.unchecked_majorities(servers);
        let (mut findings, mut safe_steps) = mem::take(&mut self.rules).finish(servers);
        safe_steps.retain(|step| run.coverage.checked.contains(&step.finding.check));
        findings.extend(self.reads.stale.take());
        findings.retain(|found| run.coverage.checked.contains(&found.check));
        findings.extend([self.lost.take(), self.stale_base.take()].into_iter().flatten());
        let mut run = JudgedRun {
            servers: self.servers.drain(..).map(|server| server.name).collect(),
            steps: self.steps,
            skipped: self.skipped,
            sources: self.context.sources.into(),
            broken: mem::take(&mut self.broken),
            services: mem::take(&mut self.services),
            is_simulated: self.context.is_simulated,
            has_times: self.began.is_some(),
            messages: mem::take(&mut self.messages.details),
            ..run
        };
        for majority in unchecked {
            if !run.is_simulated && findings.iter().all(|found| found.check != majority.check) {
                self.report_unchecked(&mut run, &majority);
            }
        }
        let of_safe_steps = safe_steps.iter_mut().map(|step| &mut step.finding);
        self.number_events(&mut run, findings.iter_mut().chain(of_safe_steps));
        (run.findings, run.safe_steps) = (merged(&run, findings), safe_steps);
        run
    }

    /// Takes the rule off the list of those that were checked, and says why.
    fn report_unchecked(&self, run: &mut JudgedRun, majority: &UncheckedMajority) {
        let check = majority.check;
        if !run.coverage.checked.contains(&check) {
            return;
        }
        run.coverage.checked.retain(|other| *other != check);
        run.coverage
            .lacking
            .push((check, "a line from each server at its start, or `voters`"));
        let (line, ..) = self.events[majority.seq.0 as usize];
        let sentence = format!(
            "In {}, {}. So {} was not checked there. Make each server print when it starts, or print `voters`.",
            place(self.context.sources, line),
            run.with_names(&majority.why),
            check.name()
        );
        if majority.is_suspect {
            run.add_gap(sentence);
        } else {
            run.notes.push(sentence);
        }
    }

    fn shows(&self, shown: Shown) -> bool {
        match shown {
            Shown::Roles => self.context.shows_roles,
            Shown::Votes => self.shows_votes,
            Shown::Commits => self.shows_commits,
            Shown::Logs => self.shows_logs() && self.logs_until != Some(0),
            Shown::Majorities => {
                self.servers.len() > 2 || self.servers.iter().any(|server| !server.voters.is_empty())
            }
            Shown::Reads => self.reads.has_answers,
            Shown::Order => self.context.is_ordered,
        }
    }

    /// Moves the events to the run, and adds the loss of each message that nobody received. So the findings get new positions.
    fn number_events<'f>(self, run: &mut JudgedRun, findings: impl Iterator<Item = &'f mut TraceFinding>) {
        let servers = run.servers.len() as u32; // at most `MOST_SERVERS`
        let began = Event::Began {
            servers,
            voters: servers,
            clients: 0,
        };
        let first = self.events.first().map_or(self.line, |(line, ..)| *line);
        let lost = self.messages.lost();
        run.events.reserve_exact(1 + self.events.len() + lost.len());
        run.push(first, WorldTime(0), began);
        for (place, (line, at, event)) in self.events.into_iter().enumerate() {
            run.push(line, at, event);
            if let Some(&message) = lost.get(&place) {
                let because = LostBecause::Loss;
                run.push(line, at, Event::Lost { message, because });
            }
        }
        let moved = |place: usize| Seq((1 + place + lost.range(..place).count()) as u32); // there are fewer events
        run.logs_until = self.logs_until.map(moved);
        for found in findings {
            found.seq = moved(found.seq.0 as usize);
            found.contradicts = found.contradicts.map(|seq| moved(seq.0 as usize));
        }
    }
}

/// The violations of properties and these other findings, in order. In one line, a property comes before a step rule.
fn merged(run: &JudgedRun, others: Vec<TraceFinding>) -> Vec<TraceFinding> {
    let violations = run.judge();
    let needs_roles = |found: &TraceFinding| found.check == Check::Property(Property::OneVotePerTerm);
    let mut findings: Vec<TraceFinding> = violations
        .iter()
        .map(|violation| run.finding(violation))
        .collect();
    findings.retain(|found| !needs_roles(found) || run.coverage.checked.contains(&found.check));
    for other in others {
        let line = run.number_of(other.seq);
        let is_in_line = |found: &&TraceFinding| run.number_of(found.seq) == line;
        let says_the_same = other.check == Check::Step(StepRule::VoteStands)
            && findings.iter().filter(is_in_line).any(needs_roles);
        if !says_the_same {
            findings.insert(findings.partition_point(|found| found.seq <= other.seq), other);
        }
    }
    findings
}
