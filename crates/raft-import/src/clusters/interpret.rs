//! Turns the lines of one test into runs. It finds out how the program counts, replays the rows, and tries another reading if that may
//! explain them better.

use super::printed_logs::Lists;
use super::replay::{Cluster, Context};
use super::role_numbers::Roles;
use super::style::{Sign, Style};
use super::{half_steps, own_vote, processes};
use crate::lines::error::LineError;
use crate::lines::line::PrintedRole;
use crate::lines::row::{Fate, Names, Row};
use crate::lines::transcript::Transcript;
use crate::options::Options;
use crate::questions::{Answers, Habit, Question};
use crate::verdict::coverage::{self, Shown};
use crate::verdict::finding::{Check, TraceFinding};
use crate::verdict::run::{BrokenLine, JudgedRun, Source, locate, place};
use crate::words::{label, listed};
use raft_trace::Gravity;
use raft_trace::Property;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::mem;

/// The properties of the paper's Figure 3.
const FIGURE_3: [Property; 5] = [
    Property::ElectionSafety,
    Property::LeaderAppendOnly,
    Property::LogMatching,
    Property::LeaderCompleteness,
    Property::StateMachineSafety,
];

/// Interprets the tests of one file.
#[derive(Debug, Default)]
pub(crate) struct Interpreter {
    roles: Roles,
}

/// One test, ready to be replayed.
struct Test<'a> {
    transcript: &'a Transcript,
    sources: &'a [Source],
    names: &'a Names,
    shows_roles: bool,
    options: &'a Options,
}

/// Finds the clusters of a test, and the rows that show no whole step. Returns the positions at which a new cluster may begin.
fn separate(transcript: &mut Transcript, names: &Names) -> Vec<usize> {
    processes::mark_unread_disks(&mut transcript.rows, names);
    let starts = processes::new_clusters(&transcript.rows, names);
    // A test that fails after all its servers have started anew has rather lost their disks.
    let is_one_cluster = transcript.is_one_test && transcript.failure.is_some();
    if !is_one_cluster && !starts.is_empty() {
        processes::split(&mut transcript.rows, &starts);
    }
    for rows in transcript.rows.chunk_by_mut(|_, next| !next.begins_cluster) {
        processes::follow_clocks(rows, names);
        half_steps::smooth(rows);
    }
    starts
}

impl Interpreter {
    /// Replaces the numbers of roles in these transcripts. Returns the question if the numbers are not clear.
    pub(crate) fn name_roles(
        &mut self,
        mut all: Vec<&mut Transcript>,
        answers: &Answers,
    ) -> Option<Question> {
        all.iter()
            .for_each(|transcript| self.roles.learn(&transcript.rows));
        let questions = all
            .iter_mut()
            .filter_map(|one| self.roles.name(&mut one.rows, answers.leader));
        questions.fold(None, |first, question| first.or(Some(question)))
    }

    pub(crate) fn runs(
        &mut self,
        mut transcript: Transcript,
        sources: &[Source],
        names: &Names,
        options: &Options,
    ) -> Vec<JudgedRun> {
        let answers = &options.answers;
        // Only old processes print in this test, so it uses the cluster of the test before.
        if transcript.name.is_some() && transcript.rows.iter().all(|row| row.fate == Fate::Killed) {
            transcript.rows.iter_mut().for_each(|row| row.fate = Fate::Judged);
        }
        processes::mark_killed(&mut transcript.rows);
        let mut question = self.name_roles(vec![&mut transcript], answers);
        let mut broken = refuse_stray_numbers(&mut transcript.rows, sources);
        question = question.filter(|_| broken.is_empty());
        let starts = match options.is_simulated {
            true => Vec::new(),
            false => separate(&mut transcript, names),
        };
        let test = Test {
            transcript: &transcript,
            sources,
            names,
            shows_roles: question.is_none(),
            options,
        };
        let (style, mut runs) = test.best_reading(answers, &mut question);
        test.try_killed_lines(style, &mut runs);
        test.explain(&mut runs, style, &starts);
        for run in &mut runs {
            run.name.clone_from(&transcript.name);
            run.question.clone_from(&question);
            run.take_quotes(&mut transcript.quotes);
        }
        if let Some(first) = runs.first_mut() {
            first.broken.append(&mut broken);
        }
        runs
    }
}

/// Among roles with names, a number whose meaning is unknown is an error in that line.
fn refuse_stray_numbers(rows: &mut [Row], sources: &[Source]) -> Vec<BrokenLine> {
    let role = |row: &Row| row.live().map(|state| state.role);
    if !rows
        .iter()
        .any(|row| matches!(role(row), Some(PrintedRole::Named(_))))
    {
        return Vec::new();
    }
    let refuse = |row: &mut Row| {
        let PrintedRole::Number(found) = role(row)? else {
            return None;
        };
        row.fate = Fate::NoState;
        let (source, number) = locate(sources, row.line);
        Some(BrokenLine {
            file: source.file,
            number,
            why: LineError::Role(found.to_string()),
        })
    };
    rows.iter_mut().filter_map(refuse).collect()
}

/// Lines of several clusters break rules that none of the clusters breaks.
fn withdraw_findings(run: &mut JudgedRun) {
    run.safe_steps.clear();
    if let Some(found) = mem::take(&mut run.findings).first() {
        let (name, line) = (found.check.name(), run.place_of(found.seq));
        run.add_gap(format!(
            "Tests ran at the same time, and their lines do not say which test printed them. As one cluster, they would break {name} in {line}. Print `cluster`, print with `t.Log`, or run `go test -parallel 1`."
        ));
    }
}

/// How badly a reading explains the lines: the later the first line that does not fit and the fewer such lines, the better. `None` is best.
fn misfit(runs: &[JudgedRun]) -> Option<(Reverse<(usize, u64)>, usize)> {
    let first = (runs.iter().enumerate()).find_map(|(place, run)| Some((place, run.first_misfit()?)))?;
    let amount = |run: &JudgedRun| run.findings.len() + run.broken.len() + run.gaps.len();
    Some((Reverse(first), runs.iter().map(amount).sum()))
}

/// `None` without a finding. Otherwise whether one of them is a violation.
fn harm(runs: &[JudgedRun]) -> Option<bool> {
    let findings = runs.iter().flat_map(|run| &run.findings);
    findings
        .map(|found| found.check.gravity() == Gravity::Violation)
        .max()
}

impl Test<'_> {
    fn best_reading(&self, answers: &Answers, question: &mut Option<Question>) -> (Style, Vec<JudgedRun>) {
        let (mut style, signs) = Style::of(&self.transcript.rows, self.names, answers);
        let mut runs = self.replay(style, false);
        let is_open = |habit: &Habit| matches!(signs[*habit as usize], Sign::Likely | Sign::Unlikely);
        let mut open: Vec<Habit> = Habit::ALL.into_iter().filter(is_open).collect();
        // A question comes last, because another habit may explain the lines without one.
        open.sort_by_key(|habit| *habit == Habit::CountsFromZero);
        for habit in open {
            if misfit(&runs).is_none() {
                break;
            }
            let other = self.replay(style.flipped(habit), false);
            // Counting from 0 can hide a real mistake by one, so the user decides.
            let asks = habit == Habit::CountsFromZero;
            // A guess must not cause a finding, or make a violation of a wrong step.
            let accuses = harm(&other) > harm(&runs);
            if misfit(&other) < misfit(&runs) && !accuses && (!asks || misfit(&other).is_none()) {
                (style, runs) = (style.flipped(habit), other);
                if asks {
                    question.get_or_insert_with(Question::about_first_index);
                }
            }
        }
        (style, runs)
    }

    /// Gives each cluster its rows. `with_killed` takes each line of a killed process for a restart of its server.
    fn replay(&self, style: Style, with_killed: bool) -> Vec<JudgedRun> {
        let mut lists = Lists::default();
        let mut failure = self.transcript.failure.as_ref();
        let mut clusters = self
            .transcript
            .rows
            .chunk_by(|_, next| !next.begins_cluster)
            .peekable();
        let mut runs = Vec::new();
        while let Some(rows) = clusters.next() {
            let next = clusters.peek().map(|next| next[0].line);
            let failure = failure.take_if(|failure| next.is_none_or(|next| next > failure.test.line));
            let fails_at = failure.map(|failure| self.rows_before(rows, failure.test.line));
            let context = Context::of(
                rows,
                self.names,
                self.sources,
                style,
                self.shows_roles,
                self.options,
            );
            let mut cluster = Cluster::new(&context);
            let mut ending = None;
            for (place, row) in rows.iter().enumerate() {
                cluster.add(row, lists.follow(row, with_killed), with_killed);
                if fails_at == Some(place + 1) {
                    ending = failure.map(|failure| cluster.ending(failure));
                }
            }
            let mut run = cluster.finish();
            if !self.options.is_simulated
                && let Some((line, sentence)) = own_vote::missing(rows, self.names)
            {
                run.notes
                    .push(format!("In {}, {sentence}", place(self.sources, line)));
            }
            if let Some(ending) = &ending {
                run.notes.retain(|note| !ending.observations.contains(note));
            }
            (run.failure, run.ending) = (failure.map(|failure| failure.test.clone()), ending);
            runs.push(run);
        }
        runs
    }

    /// How many rows were printed up to this line.
    fn rows_before(&self, rows: &[Row], line: u32) -> usize {
        if self.sources.len() > 1 {
            return rows.len();
        }
        // A row that stands for several lines has the number of the last one.
        let later = rows.iter().position(|row| row.line > line && row.count == 1);
        later.filter(|later| *later > 0).unwrap_or(rows.len())
    }

    /// Finds out whether the lines of killed processes would break a rule. A process that was really killed has old entries and asks for
    /// votes in vain, but it breaks none of these.
    fn try_killed_lines(&self, style: Style, runs: &mut [JudgedRun]) {
        if runs.iter().all(|run| run.skipped == 0) {
            return;
        }
        for (run, other) in runs.iter_mut().zip(self.replay(style, true)) {
            let is_real = |found: &&TraceFinding| match found.check {
                Check::Property(Property::OneVotePerTerm) => {
                    let mut candidates = found.election.iter().flat_map(|(_, candidates)| candidates);
                    candidates.all(|candidate| !found.servers.contains(candidate))
                }
                Check::Property(property) => FIGURE_3.contains(&property),
                Check::Step(_) => false,
            };
            if let Some(found) = other
                .findings
                .iter()
                .find(is_real)
                .filter(|_| run.findings.is_empty())
            {
                let (name, line) = (found.check.name(), other.place_of(found.seq));
                run.add_gap(format!(
                    "Lines of a `process` that seemed killed were skipped. With them, {name} would be violated in {line}. If a new process had the same address, print a counter as `process`, or add `started`."
                ));
            }
        }
    }

    /// Says what was assumed, and which fields may be meant.
    fn explain(&self, runs: &mut [JudgedRun], style: Style, starts: &[usize]) {
        let Transcript { rows, unknown, .. } = self.transcript;
        let start = |place_in_rows: &usize| place(self.sources, rows[*place_in_rows].line);
        if let ([run], Some(line)) = (&mut *runs, starts.first().map(start)) {
            run.notes.push(format!(
                "From {line} on, the servers start with term 0 again. The test failed, so this is read as one cluster that has lost its disks. If the test starts a new cluster there, print `cluster`."
            ));
        }
        for (run, line) in runs.iter_mut().skip(1).zip(starts.iter().map(start)) {
            run.notes.push(format!(
                "From {line} on, the servers start with term 0 again. This is read as a new cluster. If it is the old one, it has lost its disks."
            ));
        }
        if let Some(run) = runs.first_mut() {
            self.explain_skipped_lines(run);
        }
        for run in runs {
            run.notes.extend(self.transcript.layout.note().map(String::from));
            if self.transcript.has_unused_slots {
                run.notes.push("Entries of term 0 at the end of `log` look like unused capacity, and are ignored. To leave them out, print only the used part, such as `rf.log[:n]`.".into());
            }
            let habits = Habit::ALL.into_iter().filter(|habit| style.has(*habit));
            run.notes.extend(habits.map(|habit| habit.note().into()));
            let missing = mem::take(&mut run.missing);
            let misnamed: Vec<String> = missing
                .iter()
                .filter_map(|field: &Shown| coverage::misnamed(*field, unknown))
                .collect();
            if misnamed.is_empty() && !missing.is_empty() {
                run.notes.extend(coverage::unknown_fields(unknown));
            }
            misnamed.into_iter().for_each(|gap| run.add_gap(gap));
            if self.transcript.may_be_mixed {
                withdraw_findings(run);
            }
            self.explain_files(run);
        }
    }

    /// A logger's message may have a server and a term. That is harmless only if a line of the trace shows this server in this term.
    fn explain_skipped_lines(&self, run: &mut JudgedRun) {
        let Transcript {
            rows, without_role, ..
        } = self.transcript;
        if without_role.is_empty() {
            return;
        }
        let shown: BTreeSet<_> = (rows.iter())
            .filter_map(|row| Some((row.server, row.state.as_ref()?.term)))
            .collect();
        let mut missed = (without_role.iter())
            .filter(|line| line.looks_like_state || !shown.contains(&(line.server, line.term)));
        if let Some(first) = missed.next() {
            let (count, first) = (missed.count() + 1, place(self.sources, first.line));
            let lines = match count {
                1 => format!("One line has a server and a term, but no `role`, and was skipped: {first}."),
                _ => format!(
                    "{count} lines have a server and a term, but no `role`, and were skipped. The first is {first}."
                ),
            };
            run.add_gap(format!(
                "{lines} Print `role` in such lines: follower, candidate or leader."
            ));
        }
    }

    fn explain_files(&self, run: &mut JudgedRun) {
        if self.sources.len() > 1 {
            let files: BTreeSet<_> = (self.transcript.rows.iter())
                .map(|row| (&locate(self.sources, row.line).0.name, row.server))
                .collect();
            let each = files
                .iter()
                .map(|(file, server)| format!("{} in {file}", label(self.names.text(*server))));
            run.notes
                .push(format!("The files are judged as one cluster: {}.", listed(each)));
        } else if self.sources[0].is_unmatched {
            run.add_gap("This file has only one server, and several files have the same one. Name the files of one run, one for each server.".into());
        } else if let (Some(only), true) = (
            self.transcript.only_server(),
            run.findings.is_empty() && run.steps > 1,
        ) {
            let name = label(self.names.text(only));
            run.notes.push(format!(
                "Only {name} prints. If the other servers have files of their own, judge all files together."
            ));
        }
    }
}
