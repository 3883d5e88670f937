//! Actions that help now: what an operator can do at the end of the run.

use super::trial::Trial;
use super::{Remedy, text};
use crate::diagnosis::words::{list, ms};
use crate::diagnosis::{Away, Effect, Mechanism, Quorum, Trouble, WhyUnanswered};
use raft_core::{Duration, NodeId};
use raft_scenario::{Command, Fault, Scenario, Settings, Timed};
use raft_trace::WorldTime;

/// How long an action is tried at least.
const SHORTEST_TRIAL: Duration = Duration::secs(2);

/// The actions that may remove a cause. Each has one or more commands. `voters` are those at the end of the run.
pub(super) fn actions(trouble: &Trouble, voters: &Quorum) -> Vec<Vec<Command>> {
    let one = |fault, server: &NodeId| vec![vec![Command::Fault(fault, vec![*server])]];
    match &trouble.cause {
        Mechanism::Removed { server } => one(Fault::Crash, server),
        _ if !trouble.lasts => Vec::new(),
        _ if trouble.effect == Effect::NoLeader && voters.may_fail.is_none() => {
            [bring_back(voters)].into_iter().chain(recover(voters)).collect()
        }
        Mechanism::HungDisk { leader } => one(Fault::Crash, leader),
        Mechanism::DeafLeader { .. } | Mechanism::ClientsCutOff { .. } => vec![vec![Command::Heal]],
        Mechanism::AskedServer { server, why } => match why {
            WhyUnanswered::Down => one(Fault::Restart, server),
            WhyUnanswered::Paused => one(Fault::Resume, server),
            WhyUnanswered::CutOff | WhyUnanswered::NoLeader | WhyUnanswered::Replaced => {
                vec![vec![Command::Heal]]
            }
            WhyUnanswered::SlowLink
            | WhyUnanswered::LossyLink
            | WhyUnanswered::Disk
            | WhyUnanswered::Busy
            | WhyUnanswered::Applies
            | WhyUnanswered::Behind
            | WhyUnanswered::WaitsForLeader
            | WhyUnanswered::Refuses => Vec::new(),
        },
        Mechanism::NoMajority { .. }
        | Mechanism::LeaderStopped { .. }
        | Mechanism::LeaderPaused { .. }
        | Mechanism::LeaderCutOff { .. }
        | Mechanism::Returned { .. }
        | Mechanism::Deaf { .. }
        | Mechanism::Apart { .. }
        | Mechanism::StoodStill { .. }
        | Mechanism::SilentDisk { .. }
        | Mechanism::RareHeartbeats
        | Mechanism::LostMessages
        | Mechanism::SlowLinks
        | Mechanism::SlowDisks
        | Mechanism::SplitVotes
        | Mechanism::LateReplies { .. }
        | Mechanism::SlowFollowers { .. }
        | Mechanism::Snapshot { .. }
        | Mechanism::NeverCatchesUp { .. }
        | Mechanism::SlowApply { .. }
        | Mechanism::Overloaded { .. }
        | Mechanism::HandingOver { .. }
        | Mechanism::NotAsked { .. }
        | Mechanism::SilentFollowers { .. }
        | Mechanism::VotersAway { .. }
        | Mechanism::VotersDisks { .. }
        | Mechanism::CandidateStopped { .. }
        | Mechanism::CandidateBehind { .. }
        | Mechanism::VoterHearsLeader { .. }
        | Mechanism::NoLeaderYet
        | Mechanism::CatchingUp { .. }
        | Mechanism::LostEntries { .. }
        | Mechanism::SlowReplication { .. }
        | Mechanism::NoOwnEntry { .. }
        | Mechanism::Unknown => Vec::new(),
    }
}

fn bring_back(voters: &Quorum) -> Vec<Command> {
    let commands = [
        Command::Fault(Fault::Restart, voters.those(Away::Down)),
        Command::Fault(Fault::Resume, voters.those(Away::Paused)),
    ];
    let names_servers = |command: &Command| matches!(command, Command::Fault(_, ids) if !ids.is_empty());
    let heal = (!voters.those(Away::CutOff).is_empty()).then_some(Command::Heal);
    commands.into_iter().filter(names_servers).chain(heal).collect()
}

/// A new cluster of the voters that are up, if they cannot be a majority without one that is down.
fn recover(voters: &Quorum) -> Option<Vec<Command>> {
    let down = voters.those(Away::Down);
    let up =
        |list: &[NodeId]| -> Vec<NodeId> { list.iter().copied().filter(|id| !down.contains(id)).collect() };
    let is_short = |list: &[NodeId]| !list.is_empty() && 2 * up(list).len() <= list.len();
    let mut left = [up(&voters.voters), up(&voters.outgoing)].concat();
    left.sort_unstable();
    left.dedup();
    let heal = (!voters.those(Away::CutOff).is_empty()).then_some(Command::Heal);
    let is_only_way = !left.is_empty() && (is_short(&voters.voters) || is_short(&voters.outgoing));
    is_only_way.then(|| heal.into_iter().chain([Command::Recover(left)]).collect())
}

/// Tries an action after the end of the run. Returns it if it halves the time that is lost.
pub(super) fn try_action(
    (scenario, until): (&Scenario, WorldTime),
    (trouble, voters): (&Trouble, &Quorum),
    commands: &[Command],
    left: &mut u64,
) -> Option<Remedy> {
    let longest = Settings::of(scenario).election_timeouts().max;
    let end = until + SHORTEST_TRIAL.max(Duration(10 * longest.0));
    let mut run = |commands: &[Command]| {
        let mut longer = scenario.clone();
        longer.expects.clear();
        let script = &mut longer.script;
        script.retain(|timed| timed.at <= until && !matches!(timed.command, Command::End));
        let at = until + Duration::micros(1);
        script.extend(commands.iter().map(|command| Timed::new(at, command.clone())));
        script.push(Timed::new(end, Command::End));
        Trial::of(&longer, until, end, left)
    };
    let (without, with) = (run(&[])?, run(commands)?);
    let of_client = trouble.effect == Effect::NoAnswer;
    let time_lost = |trial: &Trial| trial.time_lost(|effect| (effect == Effect::NoAnswer) == of_client);
    if time_lost(&without).0 == 0 || 2 * time_lost(&with).0 > time_lost(&without).0 {
        return None;
    }
    let recovers = matches!(commands.last(), Some(Command::Recover(_)));
    let loses = with
        .violated
        .iter()
        .any(|property| !without.violated.contains(property));
    Some(Remedy {
        commands: text(commands.iter().cloned()),
        is_setting: false,
        result: format!(
            "in the next {}, {} without {} instead of {}",
            ms(end - until),
            ms(time_lost(&with)),
            if of_client { "answers" } else { "service" },
            ms(time_lost(&without))
        ),
        risk: recovers.then(|| risk_of_recovery(&voters.those(Away::Down), loses)),
    })
}

fn risk_of_recovery(down: &[NodeId], loses: bool) -> String {
    let (are, have, they) = match down {
        [_] => ("is", "has", "it starts again with its"),
        _ => ("are", "have", "they start again with their"),
    };
    let (down, here) = (list(down), if loses { " In this run, that happens." } else { "" });
    format!(
        "Do this only if {down} {are} lost for good. Committed entries that only {down} {have} are lost.{here} If {they} old data, there can be two clusters."
    )
}
