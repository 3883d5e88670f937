//! Once all faults are over, some leader must commit a write on every member, and every member must answer a read.

use super::cluster::{Cluster, position};
use raft_core::{Raft, ReadMode, Role};

/// Restarts all servers, and lets them time out in turn. Returns whether the cluster works again.
pub(super) fn recover(cluster: &mut Cluster) -> bool {
    let servers = cluster.servers.len();
    for i in 0..servers {
        cluster.start(i);
    }
    settle(cluster);
    for turn in 0..20 * servers {
        if (0..servers).any(|i| serves_all_members(cluster, i)) {
            return true;
        }
        // A server may need one election to learn the latest term, and a second one to win.
        cluster.time_out(turn / 2 % servers);
        settle(cluster);
    }
    false
}

/// Whether the cluster has met the documented limit of changes that count when they are applied. Two servers disagree on whether the one
/// with the longer log is a voter, because only one has applied a change. That server starts no election, and the other needs its vote.
pub(super) fn is_deadlock_of_applied_changes(cluster: &Cluster) -> bool {
    let last_entry = |raft: &Raft| (raft.log().last_term(), raft.log().last_index());
    let blocks = |passive: &Raft, candidate: &Raft| {
        !passive.configuration().is_voter(passive.id())
            && candidate.configuration().is_voter(passive.id())
            && (candidate.change_to_apply().is_some() || passive.change_to_apply().is_some())
            && last_entry(passive) > last_entry(candidate)
    };
    let all = || cluster.servers.iter().map(|server| &server.raft);
    cluster.settings.changes_when_applied
        && all().all(|raft| raft.role() != Role::Leader)
        && all().any(|passive| all().any(|candidate| blocks(passive, candidate)))
}

fn serves_all_members(cluster: &mut Cluster, leader: usize) -> bool {
    let old_end = cluster.servers[leader].raft.log().last_index();
    // A lost snapshot is sent again after six heartbeats, and a transfer is cancelled after three.
    for _ in 0..12 {
        if cluster.servers[leader].raft.role() != Role::Leader {
            return false;
        }
        cluster.propose(leader, 1);
        settle(cluster);
        cluster.wait(50);
        cluster.heartbeat(leader);
        settle(cluster);
        let raft = &cluster.servers[leader].raft;
        let Some(configuration) = raft.settled_configuration() else {
            continue;
        };
        let members: Vec<usize> = configuration.members().map(position).collect();
        if members
            .iter()
            .all(|&i| cluster.servers[i].raft.commit_index() > old_end)
        {
            let first_read = cluster.reads.len();
            for i in members {
                cluster.read(i, ReadMode::ReadIndex);
            }
            settle(cluster);
            return cluster.reads[first_read..].iter().all(|read| read.is_answered);
        }
    }
    assert_ne!(
        cluster.servers[leader].raft.role(),
        Role::Leader,
        "a leader stays, but leaves a member behind"
    );
    false
}

/// Completes all writes and delivers all messages, until nothing is left.
fn settle(cluster: &mut Cluster) {
    for _ in 0..100_000 {
        for i in 0..cluster.servers.len() {
            while cluster.sync(i) || cluster.apply_change(i) {}
        }
        let Some(number) = cluster.in_flight.pop_front() else {
            return;
        };
        cluster.deliver(number);
    }
    panic!("the servers never stop sending messages");
}
