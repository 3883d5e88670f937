//! Checks how many voters may fail, by crashing each set of them in one of the analysis's trials.
//!
//! `reserve.rs` only estimates that number from the state, and names the reasons. A voter that is behind may catch up as soon as it is
//! needed, and one that looks healthy may be too slow to vote.

use super::quorum::{Away, Quorum};
use raft_core::NodeId;
use raft_session::analysis::commits_without;
use raft_sim::World;
use raft_trace::majority_of;

/// Nine voters need 256 trials. With more, the estimate stands.
const MAX_VOTERS: usize = 9;

/// How many events all trials together may have.
const MAX_EVENTS: u32 = 400_000;

/// Replaces the estimate and its reasons if the trials contradict it.
pub(super) fn try_crashes(quorum: &mut Quorum, world: &World) {
    let Some(estimate) = quorum.may_fail.filter(|_| !quorum.minority_may_decide) else {
        return;
    };
    let stopped = [quorum.those(Away::Down), quorum.those(Away::Paused)].concat();
    let (mut running, mut most) = (Vec::new(), usize::MAX);
    for voters in [&quorum.voters, &quorum.outgoing] {
        let mut count = 0usize;
        for id in voters.iter().filter(|id| !stopped.contains(id)) {
            count += 1;
            if !running.contains(id) {
                running.push(*id);
            }
        }
        if !voters.is_empty() {
            most = most.min(count.saturating_sub(majority_of(voters.len())));
        }
    }
    // Only the built-in Raft is tried. A recording has no answers beyond its run, and a program may run in another process.
    if running.iter().any(|id| world.raft(*id).is_none()) {
        return;
    }
    // While the servers disagree about the voters, the others may go on with another configuration.
    let configuration = |id: &NodeId| world.raft(*id).map(raft_core::Raft::configuration);
    if running
        .windows(2)
        .any(|pair| configuration(&pair[0]) != configuration(&pair[1]))
    {
        most = running.len();
    }
    if running.len() > MAX_VOTERS || most == 0 {
        return;
    }
    let (may_fail, fatal_crashes) = match smallest_fatal_set(world, &running, most) {
        CrashFinding::Found(set) => (set.len().saturating_sub(1), Some(set)),
        CrashFinding::NoneUpTo(size) if size == most || size > estimate => (size, None),
        CrashFinding::NoneUpTo(_) => return,
    };
    quorum.is_lower_bound = fatal_crashes.is_none() && may_fail < most;
    if may_fail != estimate {
        let is_absent = |because| matches!(because, Away::Down | Away::Paused | Away::CutOff);
        quorum.missing.retain(|missing| is_absent(missing.because));
        (quorum.may_fail, quorum.apart, quorum.fatal_crashes) = (Some(may_fail), None, fatal_crashes);
    }
}

enum CrashFinding {
    /// The cluster stops committing without these voters.
    Found(Vec<NodeId>),
    /// The cluster survives every set up to this size. Larger ones were not tried, or a trial was cut short.
    NoneUpTo(usize),
}

fn smallest_fatal_set(world: &World, voters: &[NodeId], max_size: usize) -> CrashFinding {
    let mut budget = MAX_EVENTS;
    for size in 0..=max_size {
        for bits in (0..1u32 << voters.len()).filter(|bits| bits.count_ones() as usize == size) {
            let places = (0..voters.len()).filter(|place| bits >> place & 1 == 1);
            let set: Vec<NodeId> = places.map(|place| voters[place]).collect();
            match commits_without(world, &set, &mut budget) {
                Some(true) => {}
                Some(false) => return CrashFinding::Found(set),
                None => return CrashFinding::NoneUpTo(size.saturating_sub(1)),
            }
        }
    }
    CrashFinding::NoneUpTo(max_size)
}
