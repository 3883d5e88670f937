//! Runs one scenario with a library, and judges the run.

use super::adapter::Adapter;
use super::answer::are_alike;
use super::driver::Driver;
use super::error::AdapterError;
use super::host::{Host, Shared};
use super::progress::ProgressNotJudged;
use super::unfit::unfit;
use raft_import::{Check, FailedTest, JudgedRun, SimulatedLine, judge_simulated};
use raft_scenario::{Expect, Expected, Scenario};
use raft_trace::{Gravity, Property, SafeForm, WorldTime};
use serde_json::value::RawValue;
use std::cell::RefCell;
use std::mem;
use std::rc::Rc;
use std::sync::Arc;

/// What came of a scenario.
#[derive(Debug)]
pub struct LibraryRun {
    /// What is wrong, the gravest first.
    pub findings: Vec<LibraryFinding>,
    /// The steps that depart from a rule, and are safe.
    pub notes: Vec<LibraryNote>,
    /// The run as the judge of traces has read it.
    pub trace: JudgedRun,
    /// Whether all servers committed something new after the last fault.
    pub has_recovered: bool,
    /// The same, but a minority may have stayed down or cut off.
    pub has_majority_recovered: bool,
    /// Why Progress has no verdict. `None` if it holds or is violated.
    pub progress_not_judged: Option<ProgressNotJudged>,
    /// For each `expect` line: why it does not hold.
    pub refutations: Vec<Option<String>>,
    /// Each event with its answer.
    pub exchanges: Vec<(String, String)>,
    /// What the servers did.
    pub lines: Vec<SimulatedLine>,
    /// The body of each message, by its id.
    pub bodies: Vec<Arc<RawValue>>,
}

/// Something that is wrong with a library.
#[derive(Clone, Debug)]
pub struct LibraryFinding {
    /// What kind of thing.
    pub kind: FindingKind,
    /// When.
    pub at: WorldTime,
    /// What happened.
    pub sentence: String,
}

/// A step of a library that departs from a rule in a form that is safe.
#[derive(Clone, Debug)]
pub struct LibraryNote {
    /// Says why it is safe, and what it can cost.
    pub form: SafeForm,
    /// When.
    pub at: WorldTime,
    /// What happened.
    pub sentence: String,
}

/// The kinds of findings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum FindingKind {
    /// A property or a step rule is broken.
    Broken(Check),
    /// The library has panicked, or its process has ended.
    Panic,
    /// Its messages multiply.
    Flood,
}

impl FindingKind {
    /// `StateMachineSafety`, `vote-stands`, `Panic` or `Flood`.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            FindingKind::Broken(check) => check.name(),
            FindingKind::Panic => "Panic",
            FindingKind::Flood => "Flood",
        }
    }

    /// Its place on the scale of all verdicts. A panic or a flood keeps the cluster from working, so it counts like a violation of Progress.
    #[must_use]
    pub fn gravity(self) -> Gravity {
        match self {
            FindingKind::Broken(check) => check.gravity(),
            FindingKind::Panic | FindingKind::Flood => Gravity::Violation,
        }
    }

    /// The lower, the graver: first what clients can notice, then other properties, then what keeps a cluster from working, then wrong steps.
    #[must_use]
    pub fn rank(self) -> u8 {
        use Property::*;
        match self {
            FindingKind::Broken(Check::Property(StateMachineSafety | ReadFreshness | Durability)) => 0,
            FindingKind::Broken(Check::Property(ElectionSafety | LeaderCompleteness | LogMatching)) => 1,
            FindingKind::Broken(Check::Property(Progress)) | FindingKind::Panic | FindingKind::Flood => 2,
            FindingKind::Broken(Check::Property(
                LeaderAppendOnly | ExactlyOnce | MonotonicTerm | OneVotePerTerm | MonotonicCommit
                | QuorumDurability | ConfigurationOverlap | Atomicity | Linearizability,
            )) => 3,
            FindingKind::Broken(Check::Step(_)) => 4,
        }
    }
}

impl LibraryRun {
    /// The gravest finding.
    #[must_use]
    pub fn worst(&self) -> Option<&LibraryFinding> {
        self.findings.first()
    }
}

/// How far a scenario runs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Until {
    /// Its commands are done, and the cluster has recovered or is stuck.
    Decided,
    End,
}

/// The scenario with `expect no-violation` as its only expectation. So a find is a test that fails.
#[must_use]
pub fn as_test(scenario: Scenario) -> Scenario {
    let expects = vec![Expect {
        what: Expected::NoViolation,
        at: None,
    }];
    Scenario { expects, ..scenario }
}

impl Adapter {
    /// Runs a scenario until the cluster has recovered from the last fault, or is stuck.
    pub fn try_out(&mut self, scenario: &Scenario) -> Result<LibraryRun, AdapterError> {
        self.run(scenario, Until::Decided)
    }

    /// The same, and once more in a new process. Fails if the library does not answer alike.
    pub fn try_out_twice(&mut self, scenario: &Scenario) -> Result<LibraryRun, AdapterError> {
        self.twice(scenario, Until::Decided)
    }

    /// The same, but both runs go to the end of the scenario.
    pub fn run_twice(&mut self, scenario: &Scenario) -> Result<LibraryRun, AdapterError> {
        self.twice(scenario, Until::End)
    }

    /// Runs a scenario to its end.
    pub fn run_once(&mut self, scenario: &Scenario) -> Result<LibraryRun, AdapterError> {
        self.run(scenario, Until::End)
    }

    fn twice(&mut self, scenario: &Scenario, until: Until) -> Result<LibraryRun, AdapterError> {
        let first = self.run(scenario, until)?;
        let second = self.clone().run(scenario, until)?;
        let mut both = first.exchanges.iter().zip(second.exchanges);
        match both.find(|((_, one), (_, other))| !are_alike(one, other)) {
            Some(((event, one), (_, other))) => Err(AdapterError::Changed {
                event: event.clone(),
                answers: [one.clone(), other],
            }),
            None => Ok(first),
        }
    }

    /// Removes everything from a scenario that a finding of this kind does not need, and tells `shorter` of each step and its run. If the
    /// adapter is stopped, the result is the shortest scenario so far. `None` if no run has had such a finding.
    pub fn shrink(
        &mut self,
        scenario: &Scenario,
        kind: FindingKind,
        mut shorter: impl FnMut(&Scenario, LibraryRun),
    ) -> Result<Option<Scenario>, AdapterError> {
        let mut first_error = None;
        let shortest = raft_hunt::shrink_while(scenario, None, &mut |candidate| {
            let run = first_error.is_none().then(|| self.run(candidate, Until::End))?;
            let run = run.map_err(|error| first_error = Some(error)).ok()?;
            let at = run.findings.iter().find(|finding| finding.kind == kind)?.at;
            shorter(candidate, run);
            Some(at)
        });
        match first_error {
            None | Some(AdapterError::Stopped) => Ok(shortest.map(as_test)),
            Some(error) => Err(error),
        }
    }

    fn run(&mut self, scenario: &Scenario, until: Until) -> Result<LibraryRun, AdapterError> {
        unfit(scenario).map_or(Ok(()), |what| Err(AdapterError::Unfit(what)))?;
        self.forget_printed();
        // The world owns its library, so the process goes there for the time of the run.
        let lent = mem::replace(self, self.clone());
        let host = Host::new(lent, scenario.servers, scenario.seed);
        let mut driver = Driver::new(scenario, Rc::new(Shared(RefCell::new(host))));
        let refutations = driver.drive(scenario, until == Until::Decided);
        let (end, mut host) = (driver.run.now(), driver.host.0.borrow_mut());
        mem::swap(self, &mut host.adapter);
        let broken_off = host
            .error
            .take()
            .map(|error| finding_of(error, end))
            .transpose()?;
        let kind = FindingKind::Broken(Check::Property(Property::Progress));
        let stuck =
            (driver.progress.stuck.clone()).map(|(at, sentence)| LibraryFinding { kind, at, sentence });
        let of_world: Vec<LibraryFinding> = stuck.into_iter().chain(broken_off).collect();
        let mut trace = judge(&mut host)?;
        let stuck_at = of_world
            .first()
            .filter(|first| first.kind == kind)
            .map(|first| first.at);
        trace.name = Some(scenario.title.clone()).filter(|title| !title.is_empty());
        trace.simulation = Some(driver.witness.finish(scenario, end, stuck_at));
        trace.failure = of_world.first().map(|finding| FailedTest {
            test: Some(finding.kind.name().into()),
            file: 0,
            line: host.lines.partition_point(|line| line.at <= finding.at) as u32,
            output: finding.sentence.lines().map(str::to_owned).collect(),
        });
        let found = trace.findings.iter().map(|finding| LibraryFinding {
            kind: FindingKind::Broken(finding.check),
            at: host.time_of(trace.line_of(finding.seq)),
            sentence: trace.with_names(&finding.why),
        });
        let mut findings: Vec<LibraryFinding> = found.chain(of_world).collect();
        findings.sort_by_key(|finding| (finding.kind.rank(), finding.at));
        let notes = trace.safe_steps.iter().map(|step| LibraryNote {
            form: step.form,
            at: host.time_of(trace.line_of(step.finding.seq)),
            sentence: trace.with_names(&step.finding.why),
        });
        let notes = notes.collect();
        let refute =
            |(expect, of_world): (&Expect, Option<String>)| refuted_by(&findings, expect).or(of_world);
        Ok(LibraryRun {
            refutations: scenario.expects.iter().zip(refutations).map(refute).collect(),
            has_recovered: driver.progress.have_all_recovered(&host),
            has_majority_recovered: driver.progress.has_majority_recovered(&host),
            progress_not_judged: driver.progress.not_judged(&driver.run, &host),
            exchanges: mem::take(&mut host.exchanges),
            lines: mem::take(&mut host.lines),
            bodies: host.bodies(),
            findings,
            notes,
            trace,
        })
    }
}

/// A panic or a flood is a finding about the library. Any other error is one of its adapter.
fn finding_of(error: AdapterError, at: WorldTime) -> Result<LibraryFinding, AdapterError> {
    let kind = match error {
        AdapterError::Panic { .. } | AdapterError::Ended { .. } => FindingKind::Panic,
        AdapterError::Flood { .. } => FindingKind::Flood,
        _ => return Err(error),
    };
    Ok(LibraryFinding {
        kind,
        at,
        sentence: error.to_string(),
    })
}

fn judge(host: &mut Host) -> Result<JudgedRun, AdapterError> {
    judge_simulated(&host.lines, mem::take(&mut host.commands)).map_err(|broken| {
        let (event, answer) = host.origin_of(broken.number);
        AdapterError::nonsense(format!("state: {}", broken.why), event, answer)
    })
}

fn refuted_by(findings: &[LibraryFinding], expect: &Expect) -> Option<String> {
    let mut so_far = findings
        .iter()
        .filter(|finding| expect.at.is_none_or(|at| finding.at <= at));
    match expect.what {
        Expected::Violation(property) => {
            let is_violated =
                so_far.any(|finding| finding.kind == FindingKind::Broken(Check::Property(property)));
            (!is_violated).then(|| format!("{property} was not violated"))
        }
        Expected::NoViolation => so_far
            .next()
            .map(|finding| format!("{}: {}", finding.kind.name(), finding.sentence)),
        // The run has ended early.
        _ => so_far
            .find(|finding| !matches!(finding.kind, FindingKind::Broken(_)))
            .map(|finding| finding.sentence.clone()),
    }
}
