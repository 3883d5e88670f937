//! What a scenario cannot have if its servers run a library.

use raft_scenario::{Command, Ending, Expect, Expected, Fact, Scenario, Setting};
use raft_trace::Endpoint;

/// The first thing in a scenario that a library would ignore, or that nobody could check.
pub(super) fn unfit(scenario: &Scenario) -> Option<String> {
    let at_start = scenario.settings.iter().map(|setting| Command::Set(*setting));
    let is_of_raft = |command: &Command| match command {
        Command::Set(Setting::Reads(_)) => false,
        Command::Set(setting) => setting.protocol().is_some() || matches!(setting, Setting::Rule(..)),
        _ => false,
    };
    let mut commands = at_start.chain(scenario.script.iter().map(|timed| timed.command.clone()));
    let of_setting = commands
        .find(is_of_raft)
        .map(|set| format!("`{set}`: a library has its own settings"));
    of_setting.or_else(|| beyond_settings(scenario).map(str::to_owned))
}

fn beyond_settings(scenario: &Scenario) -> Option<&'static str> {
    let of_command = scenario.script.iter().find_map(|timed| match timed.command {
        Command::Timeout(_) => Some("`timeout`: a library keeps its own timers"),
        Command::Procedure(_) | Command::Cancel(_) => Some("commands that wait"),
        Command::Change { .. } | Command::Recover(_) | Command::Servers(..) => Some("membership changes"),
        Command::Transfer(..) => Some("`transfer`"),
        Command::Steer(_) => Some("steps: a library keeps its own timers"),
        Command::Plan(plan) | Command::PlanAll(plan)
            if plan.kind.is_some()
                && matches!((plan.from, plan.to), (Endpoint::Server(_), Endpoint::Server(_))) =>
        {
            Some("a kind of message between servers: write `hold message S1->S2`")
        }
        _ => None,
    });
    let is_checked = |expect: &Expect| match &expect.what {
        Expected::Servers { fact, .. } => matches!(fact, Fact::Role(_) | Fact::Term(_)),
        Expected::Client(_, ending) => matches!(ending, Ending::Ok | Ending::Unknown | Ending::Open),
        what => !matches!(what, Expected::Linearizable(_) | Expected::Logs(_)),
    };
    let of_header = [
        (
            scenario.program.is_some() || scenario.protocol != Scenario::default().protocol,
            "`protocol`",
        ),
        (
            !scenario.begins.is_empty(),
            "`begin`: only the library can read its disk",
        ),
        (scenario.voters.is_some(), "`voters`"),
        (
            !scenario.expects.iter().all(is_checked),
            "an `expect` about logs, values or linearizability",
        ),
    ];
    of_command.or_else(|| of_header.into_iter().find_map(|(has, what)| has.then_some(what)))
}
