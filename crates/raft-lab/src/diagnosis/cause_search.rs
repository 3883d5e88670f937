//! Finds the lines of a scenario that bring a trouble about, by running it without the others.
//!
//! Any line shifts what follows it, so one run can lose a trouble by chance. Therefore a line counts as needed only if the trouble stays
//! away without it with several seeds. These seeds take over at the first fault, so that the same server leads when it happens.
//!
//! * Faults are tried first, then loads and disk and link speeds, then other settings. In the header, message loss and a single bad
//!   disk, link or clock count as faults.
//! * Recovery commands such as `restart` are kept, and a `timeout` that ends an outage is not blamed for the next.
//! * Simultaneous cuts count as one line, and so do identical loads that start together. An omitted load becomes two operations per second.
//! * Lines that changed the run are preferred, such as the first of two crashes without a restart.
//! * A problem of one follower must recur on that follower, unless the faults hit all servers alike.

use super::cause::Cause;
use super::lines::{LineGroup, LineKind, ScenarioLine};
use super::mechanism::{Fit, Mechanism};
use super::not_judged::{OpenQuestion, SearchLimit};
use super::reruns::{Luck, Reruns};
use super::service::Service;
use super::sign::Sign;
use super::trial::TooLong;
use super::trouble::Trouble;
use crate::shorten;
use raft_core::{Duration, NodeId};
use raft_scenario::Settings;
use raft_trace::{Endpoint, WorldTime};

/// With how many seeds a set of lines is tried, if the run is short enough.
const SEEDS: u64 = 4;
/// The same for a trouble that comes at random times.
const SEEDS_IF_ERRATIC: u64 = 8;
/// The budget should last for so many sets of lines. Otherwise each gets fewer seeds.
const USUAL_SETS: u64 = 5;
/// So many sets of lines are named, of which each alone brings the trouble about.
const MOST_SETS: usize = 3;

/// A trouble to look for in trials, and the seeds with which to look. The first is the scenario's own.
struct Question<'a> {
    sign: Sign<'a>,
    lucks: Vec<Luck>,
    /// Whether the trouble happens with none of the other seeds.
    is_fluke: bool,
}

impl Question<'_> {
    /// Asks for another sign, with the same seeds.
    fn with<'t>(&self, sign: Sign<'t>) -> Question<'t> {
        Question {
            sign,
            lucks: self.lucks.clone(),
            is_fluke: self.is_fluke,
        }
    }
}

impl<'a> Reruns<'a> {
    /// What causes this trouble of the real run.
    pub(super) fn cause(
        &mut self,
        trouble: &Trouble,
        real: &Service,
        healthy: Option<&Service>,
    ) -> Result<Cause, TooLong> {
        let lines = self.lines;
        let faults: LineGroup<'a> = lines.of_kind(LineKind::Fault).collect();
        let later = &faults[faults.partition_point(|line| line.at <= Some(trouble.last))..];
        let question = self.question(trouble, later, real, healthy)?;
        let suspects = |kind| by_suspicion(lines.groups(kind, trouble.last), trouble.first);
        let mut sets = self.acting_sets(&question, suspects(LineKind::Fault), later, real)?;
        if let Some(set) = sets.first_mut() {
            // Of several faults, a fluke does not show which do harm and which only shift the random values.
            if question.is_fluke && set.iter().any(|line| line.at != set[0].at) {
                return Ok(Cause::Chance);
            }
            match self.without_mere_delays(&question, trouble, real, set) {
                Ok(fewer) => *set = fewer,
                Err(TooLong) => self
                    .skipped
                    .push((OpenQuestion::BlamedLines, SearchLimit::TooLong)),
            }
            self.add_conditions(&question, &trouble.mechanism, set)?;
        } else {
            sets = self.sufficient_sets(&question, suspects(LineKind::Condition), &faults)?;
        }
        if sets.is_empty() {
            if question.sign.is_erratic && trouble.occurrences.len() == 1 {
                return Ok(Cause::Chance);
            }
            // Settings of the protocol depend on each other. Without two of them, a run can have another trouble that looks the same.
            let needed = self.each_needed(&question, lines.of_kind(LineKind::Tuning), &faults)?;
            if needed.is_empty() {
                return Ok(Cause::NoLine);
            }
            sets.push(needed);
        }
        for set in &mut sets {
            // A trial needs such a line to elect the leader that a later fault hits, but it does no harm itself.
            if set.iter().any(|line| !line.ends_outage) {
                set.retain(|line| !line.ends_outage);
            }
            set.sort_by_key(|line| line.place);
        }
        sets.sort_by_key(|set| last_place(set));
        Ok(Cause::Lines(
            sets.into_iter()
                .map(|set| set.into_iter().cloned().collect())
                .collect(),
        ))
    }

    /// Finds out what the trouble looks like with other seeds. The `later` faults cannot be its cause.
    fn question<'t>(
        &mut self,
        trouble: &'t Trouble,
        later: &[&ScenarioLine],
        real: &Service,
        healthy: Option<&'t Service>,
    ) -> Result<Question<'t>, TooLong> {
        let from = self
            .first_fault
            .filter(|at| *at <= trouble.first)
            .unwrap_or_default();
        // An overload needs most of its loads, and each needed line takes about two sets to prove.
        let sets = match self.first_fault {
            Some(_) => USUAL_SETS,
            None => USUAL_SETS.max(2 * self.lines.groups(LineKind::Condition, self.until).len() as u64),
        };
        let most = (self.affordable / sets).max(1);
        let others = |count: u64| (1..count.min(most)).map(|n| Luck(from, n));
        let mut sign = Sign::at_same_time(trouble, real, healthy);
        // Steps set a scene in which several things are about to go wrong. Without one of them, another is not the same trouble.
        sign.needs_mechanism = self.lines.has_steps;
        let mut lucks: Vec<Luck> = [Luck::OWN].into_iter().chain(others(SEEDS)).collect();
        let mut runs = self.services(later, &lucks[1..], &sign)?;
        runs.push(real.clone());
        if !runs.iter().all(|run| sign.has_trace_in(run)) {
            sign = sign.at_any_time(real);
            lucks.splice(1.., others(SEEDS_IF_ERRATIC));
            runs = self.services(later, &lucks, &sign)?;
        }
        if most < if sign.is_erratic { SEEDS_IF_ERRATIC } else { SEEDS } {
            self.skipped
                .push((OpenQuestion::OtherSeeds, SearchLimit::TooLong));
        }
        let is_fluke = sign.is_erratic && !runs[1..].iter().any(|run| sign.has_trace_in(run));
        let sign = sign.typical_of(&runs);
        Ok(Question {
            sign,
            lucks,
            is_fluke,
        })
    }

    /// Sufficient sets of faults. If a line of the earliest set did nothing in the real run, the search begins again without it.
    ///
    /// A second `crash S1` does nothing there. But in a trial without the first one, it does the same harm and would get the blame.
    fn acting_sets(
        &mut self,
        question: &Question<'_>,
        mut suspects: Vec<LineGroup<'a>>,
        later: &[&'a ScenarioLine],
        real: &Service,
    ) -> Result<Vec<LineGroup<'a>>, TooLong> {
        let mut idle = LineGroup::new();
        loop {
            let sets = self.sufficient_sets(question, suspects.clone(), &[later, &idle].concat())?;
            let Some(named) = sets.iter().min_by_key(|set| last_place(set)) else {
                return Ok(sets);
            };
            // The search has then run the scenario without each of these lines alone, and the real run's trouble was gone.
            let holds_all = suspects.iter().all(|group| named.contains(&group[0]));
            if holds_all && question.sign.is_in(real) {
                return Ok(sets);
            }
            let is_idle = |group: &LineGroup<'a>| {
                named.contains(&group[0]) && self.changes_nothing(&[&idle[..], group].concat(), real)
            };
            match suspects.iter().position(is_idle) {
                Some(place) => idle.extend(suspects.remove(place)),
                None => return Ok(sets),
            }
        }
    }

    /// Whether a trial shows that the run is the same without these lines. False if the budget is used up.
    fn changes_nothing(&mut self, lines: &[&ScenarioLine], real: &Service) -> bool {
        let trial = self.service(lines, Luck::OWN, self.until);
        if trial.is_err() {
            self.skipped
                .push((OpenQuestion::BlamedLines, SearchLimit::TooLong));
        }
        trial.is_ok_and(|service| service.is_same_run(real))
    }

    /// Sets of suspects that bring the trouble about while the `absent` lines are left out. No set if it happens without all suspects.
    fn sufficient_sets(
        &mut self,
        question: &Question<'_>,
        mut suspects: Vec<LineGroup<'a>>,
        absent: &[&'a ScenarioLine],
    ) -> Result<Vec<LineGroup<'a>>, TooLong> {
        let mut absent = absent.to_vec();
        if suspects.is_empty() || self.happens(question, &[absent.clone(), suspects.concat()].concat())? {
            return Ok(Vec::new());
        }
        let mut sets = vec![self.smallest_set(question, &suspects, &absent)?];
        // Other lines may do the same.
        let question = question.with(question.sign.without_onset());
        while let Some(found) = sets.last() {
            suspects.retain(|group| !found.contains(&group[0]));
            if sets.len() == MOST_SETS {
                if !suspects.is_empty() {
                    self.skipped
                        .push((OpenQuestion::OtherCauses, SearchLimit::TooMany));
                }
                break;
            }
            absent.extend(found);
            match self.further_set(&question, &suspects, &absent) {
                Ok(Some(set)) => sets.push(set),
                Ok(None) => break,
                Err(TooLong) => {
                    self.skipped
                        .push((OpenQuestion::OtherCauses, SearchLimit::TooLong));
                    break;
                }
            }
        }
        Ok(sets)
    }

    /// A set of the remaining suspects that brings the trouble about too.
    fn further_set(
        &mut self,
        question: &Question<'_>,
        suspects: &[LineGroup<'a>],
        absent: &[&'a ScenarioLine],
    ) -> Result<Option<LineGroup<'a>>, TooLong> {
        let lucks = &question.lucks[..question.lucks.len().min(2)];
        let runs = self.services(absent, lucks, &question.sign)?;
        if !runs.iter().all(|run| question.sign.is_in(run))
            || self.happens(question, &[absent, &suspects.concat()].concat())?
        {
            return Ok(None);
        }
        self.smallest_set(question, suspects, absent).map(Some)
    }

    /// Leaves out suspects as long as the trouble stays.
    fn smallest_set(
        &mut self,
        question: &Question<'_>,
        suspects: &[LineGroup<'a>],
        absent: &[&'a ScenarioLine],
    ) -> Result<LineGroup<'a>, TooLong> {
        let (mut kept, mut absent, mut result) = (suspects.to_vec(), absent.to_vec(), Ok(()));
        shorten(kept.len(), |part| {
            let fewer = [absent.clone(), kept[part.clone()].concat()].concat();
            let stays = result.and_then(|()| self.happens(question, &fewer));
            result = stays.map(|_| ());
            stays.unwrap_or(false).then(|| {
                absent = fewer;
                kept.drain(part);
                kept.len()
            })
        });
        let kept = kept.concat();
        // Loads and speeds add up, so they are worth naming even if one of them could go. Of faults, most are innocent.
        if result.is_err() && kept.iter().all(|line| line.kind == LineKind::Condition) {
            self.skipped
                .push((OpenQuestion::BlamedLines, SearchLimit::TooLong));
            return Ok(kept);
        }
        result.map(|()| kept)
    }

    /// Leaves out the faults of a set that only decide when the others bring the trouble about.
    fn without_mere_delays(
        &mut self,
        question: &Question<'_>,
        trouble: &Trouble,
        real: &Service,
        set: &LineGroup<'a>,
    ) -> Result<LineGroup<'a>, TooLong> {
        let mut suspects = self.lines.groups(LineKind::Fault, trouble.last);
        suspects.retain(|group| set.contains(&group[0]));
        if suspects.len() < 2 || set.iter().any(|line| line.at > Some(trouble.first)) {
            return Ok(set.clone());
        }
        let mut sign = question.sign.clone().at_any_time(real);
        // If the faults hit all servers alike, chance picks the follower, and any line can change that pick.
        let is_named = |id| {
            set.iter()
                .any(|line| line.resolved().names(Endpoint::Server(NodeId(id))))
        };
        sign.on_any_server = !(1..=self.lines.scenario.all_servers()).any(is_named);
        let question = question.with(sign);
        self.smallest_set(&question, &suspects, &self.other_faults(set))
    }

    fn other_faults(&self, set: &[&ScenarioLine]) -> LineGroup<'a> {
        let faults = self.lines.of_kind(LineKind::Fault);
        faults.filter(|line| !set.contains(line)).collect()
    }

    /// Adds the lines of the header that the mechanism points to, if the faults need them: a crash does more harm if all disks are slow.
    fn add_conditions(
        &mut self,
        question: &Question<'_>,
        mechanism: &Mechanism,
        set: &mut LineGroup<'a>,
    ) -> Result<(), TooLong> {
        let lines = self.lines;
        let header = lines.of_kind(LineKind::Condition);
        let pointed_to =
            header.filter(|line| line.at.is_none() && mechanism.fit(&line.command) == Fit::Suspect);
        let others = self.other_faults(set);
        set.extend(self.each_needed(question, pointed_to, &others)?);
        Ok(())
    }

    /// Those of the lines without which the trouble does not happen, while the `absent` ones are left out too.
    fn each_needed(
        &mut self,
        question: &Question<'_>,
        lines: impl Iterator<Item = &'a ScenarioLine>,
        absent: &[&'a ScenarioLine],
    ) -> Result<LineGroup<'a>, TooLong> {
        let mut needed = Vec::new();
        for line in lines {
            if !self.happens(question, &[absent, &[line]].concat())? {
                needed.push(line);
            }
        }
        Ok(needed)
    }

    /// Whether the trouble happens without these lines, with any of the seeds.
    fn happens(&mut self, question: &Question<'_>, absent: &[&ScenarioLine]) -> Result<bool, TooLong> {
        for luck in &question.lucks {
            if question
                .sign
                .is_in(&self.service(absent, *luck, self.horizon(&question.sign))?)
            {
                return Ok(true);
            }
        }
        Ok(false)
    }

    fn services(
        &mut self,
        absent: &[&ScenarioLine],
        lucks: &[Luck],
        sign: &Sign<'_>,
    ) -> Result<Vec<Service>, TooLong> {
        let until = self.horizon(sign);
        lucks
            .iter()
            .map(|luck| self.service(absent, *luck, until))
            .collect()
    }

    /// Until when a trial must run. A spell is noticed only when a timeout has passed.
    fn horizon(&self, sign: &Sign<'_>) -> WorldTime {
        let settings = Settings::of(&self.lines.scenario);
        let delay = Duration(2 * settings.election_timeouts().max.0 + settings.client_timeout.0);
        self.until.min(sign.period.end + delay)
    }
}

/// Where the scenario has the last line of a set.
fn last_place(set: &[&ScenarioLine]) -> Option<usize> {
    set.iter().map(|line| line.place).max()
}

/// Puts those first that are least likely to be the cause: lines after the trouble began, and then those long before it.
fn by_suspicion(mut groups: Vec<LineGroup<'_>>, began: WorldTime) -> Vec<LineGroup<'_>> {
    let earlier = groups.partition_point(|group| group[0].at <= Some(began));
    groups[earlier..].reverse();
    groups.rotate_left(earlier);
    groups
}
