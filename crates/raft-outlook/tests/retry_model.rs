//! A model of three servers and a client with two writes, one of which it retries. The model shares no code with the verdict.
//!
//! A request can reach any leader at any time. Terms are renumbered after each step, so only the length of the logs limits a search, and
//! not the number of elections.

use std::collections::{BTreeSet, VecDeque};

/// A no-op, or another client's write.
pub(crate) const FILLER: u8 = 0;
pub(crate) const FIRST: u8 = 1;
pub(crate) const SECOND: u8 = 2;

#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct ModelServer {
    /// Two hexadecimal digits for each entry, its term and its content: `0x1021` is a filler of term 1, then `FIRST` in term 2.
    pub(crate) log: u32,
    pub(crate) term: u8,
    pub(crate) leads: bool,
}

pub(crate) type ModelCluster = [ModelServer; 3];

fn length(log: u32) -> u32 {
    (u32::BITS - log.leading_zeros()).div_ceil(8)
}

/// The term and the content of each entry.
pub(crate) fn entries(log: u32) -> impl Iterator<Item = (u8, u8)> {
    let bytes = log.to_be_bytes().into_iter().filter(|byte| *byte > 0);
    bytes.map(|byte| (byte >> 4, byte & 15))
}

fn appended(log: u32, term: u8, content: u8) -> u32 {
    log << 8 | u32::from(term << 4 | content)
}

fn starts_with(mut log: u32, prefix: u32) -> bool {
    while log > prefix {
        log >>= 8;
    }
    log == prefix
}

/// The log up to its last entry with this content, or 0.
fn through(mut log: u32, content: u8) -> u32 {
    while log > 0 && log & 15 != u32::from(content) {
        log >>= 8;
    }
    log
}

pub(crate) fn latest_term([a, b, c]: &ModelCluster) -> u8 {
    a.term.max(b.term).max(c.term)
}

/// Everything that can happen next: an election, a crash, a new entry, or one AppendEntries with any prefix of a leader's log.
fn successors(cluster: &ModelCluster, contents: &[u8], longest: u32) -> Vec<ModelCluster> {
    let mut found = Vec::new();
    let mut reach = |changes: &[(usize, u32, u8, bool)]| {
        let mut next = *cluster;
        for &(server, log, term, leads) in changes {
            next[server] = ModelServer { log, term, leads };
        }
        found.push(renumbered(next));
    };
    let new_term = latest_term(cluster) + 1;
    for (own, &ModelServer { log, term, leads }) in cluster.iter().enumerate() {
        if leads {
            reach(&[(own, log, term, false)]);
        }
        if leads && length(log) < longest {
            for &content in contents {
                reach(&[(own, appended(log, term, content), term, true)]);
            }
        }
        for peer in [(own + 1) % 3, (own + 2) % 3] {
            let theirs = cluster[peer].log;
            if (theirs & 0xf0, length(theirs)) <= (log & 0xf0, length(log)) {
                reach(&[(own, log, new_term, true), (peer, theirs, new_term, false)]);
            }
            let mut sent = log;
            while leads && cluster[peer].term <= term && !starts_with(theirs, sent) {
                reach(&[(peer, sent, term, false)]);
                sent >>= 8;
            }
        }
    }
    found
}

/// Closes the gaps between the terms, because only their order matters.
fn renumbered(mut cluster: ModelCluster) -> ModelCluster {
    let mut used = 0u32;
    for server in &cluster {
        used |= 1 << server.term;
        let mut rest = server.log;
        while rest > 0 {
            used |= 1 << (rest >> 4 & 15);
            rest >>= 8;
        }
    }
    let rank = |term: u32| (used >> 1 & ((1 << term) - 1)).count_ones();
    for server in &mut cluster {
        server.term = rank(server.term.into()) as u8;
        for shift in &[4, 12, 20, 28] {
            let term = server.log >> shift & 15;
            server.log -= (term - rank(term)) << shift;
        }
    }
    cluster
}

/// Identifies a state, regardless of the order of its servers.
fn key([a, b, c]: &ModelCluster) -> u128 {
    let bits = |it: &ModelServer| u128::from(it.log) << 8 | u128::from(it.term << 1) | u128::from(it.leads);
    let mut servers = [bits(a), bits(b), bits(c)];
    servers.sort_unstable();
    servers[0] << 80 | servers[1] << 40 | servers[2]
}

/// How many different entries have this content.
pub(crate) fn copies(cluster: &ModelCluster, content: u8) -> usize {
    let mut found = Vec::new();
    for server in cluster {
        let mut prefix = through(server.log, content);
        while prefix > 0 && !found.contains(&prefix) {
            found.push(prefix);
            prefix = through(prefix >> 8, content);
        }
    }
    found.len()
}

/// Every reachable state with logs up to this length, and at most this many different terms.
pub(crate) fn positions(longest: u32, terms: u8) -> Vec<ModelCluster> {
    let (mut seen, mut found) = (BTreeSet::new(), Vec::new());
    let mut open = vec![ModelCluster::default()];
    while let Some(cluster) = open.pop() {
        let has_retried = copies(&cluster, FIRST) > 1 || copies(&cluster, SECOND) > 1;
        let mut contents = vec![FILLER, FIRST, SECOND];
        contents.retain(|it| *it == FILLER || !has_retried || copies(&cluster, *it) == 0);
        for next in successors(&cluster, &contents, longest) {
            if latest_term(&next) <= terms && seen.insert(key(&next)) {
                open.push(next);
            }
        }
        found.push(cluster);
    }
    found
}

/// Makes `FIRST` of each entry at which the state machine executes this write, and a filler of every other entry.
fn executions(mut cluster: ModelCluster, write: u8) -> ModelCluster {
    for server in &mut cluster {
        let (mut log, mut last_executed) = (0, FILLER);
        for (term, content) in entries(server.log) {
            let executes = content == write && content > last_executed;
            log = appended(log, term, if executes { FIRST } else { FILLER });
            last_executed = last_executed.max(content);
        }
        server.log = log;
    }
    cluster
}

/// Looks for a leader of the latest term that keeps a write, or for one that loses it. Such a leader can commit its log.
pub(crate) struct EndingSearch {
    keeps: bool,
    longest: u32,
    possible: BTreeSet<u128>,
    impossible: BTreeSet<u128>,
}

impl EndingSearch {
    pub(crate) fn new(keeps: bool, longest: u32) -> EndingSearch {
        EndingSearch {
            keeps,
            longest,
            possible: BTreeSet::new(),
            impossible: BTreeSet::new(),
        }
    }

    pub(crate) fn is_possible(&mut self, position: ModelCluster, write: u8) -> bool {
        let start = executions(position, write);
        let (mut seen, mut open) = (BTreeSet::from([key(&start)]), VecDeque::from([start]));
        while let Some(cluster) = open.pop_front() {
            let ends = |server: &ModelServer| {
                server.leads
                    && server.term == latest_term(&cluster)
                    && (through(server.log, FIRST) > 0) == self.keeps
            };
            if cluster.iter().any(ends) || self.possible.contains(&key(&cluster)) {
                self.possible.insert(key(&start));
                return true;
            }
            // No step can remove an entry that all logs have, or bring back one that none has.
            let [a, b, c] = cluster.map(|server| through(server.log, FIRST));
            if (a == b && b == c && (a > 0) != self.keeps) || self.impossible.contains(&key(&cluster)) {
                continue;
            }
            for next in successors(&cluster, &[FILLER], self.longest) {
                if seen.insert(key(&next)) {
                    open.push_back(next);
                }
            }
        }
        self.impossible.extend(seen);
        false
    }
}
