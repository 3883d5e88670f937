//! A complete Raft for the simulated world. It needs the crates `serde` and `serde_json`.
//!
//! ```sh
//! cargo build --example own-raft
//! raft own --program target/debug/examples/own-raft
//! ```
//!
//! It reads one event a line and prints one answer a line (docs/OWN.md). Stages 1 to 10 need only the paper's Figure 2.

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;

type Id = u32;

/// The fields of all events. Each event has some of them.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Event {
    server: Id,
    event: String,
    from: Id,
    term: u64,
    command: String,
    last_log_index: usize,
    last_log_term: u64,
    vote_granted: bool,
    prev_log_index: usize,
    prev_log_term: u64,
    entries: Vec<Entry>,
    leader_commit: usize,
    success: bool,
    request: Answered,
    conflict_index: Option<usize>,
    last_included_index: usize,
    last_included_term: u64,
    data: String,
    read: u64,
    servers: Vec<Id>,
}

/// The request that a reply answers.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Answered {
    term: u64,
    prev_log_index: usize,
    entry_count: usize,
    last_included_index: usize,
    round: u64,
}

#[derive(Clone, Deserialize, Serialize)]
struct Entry {
    term: u64,
    command: Option<String>,
    servers: Option<Vec<Id>>,
}

#[derive(Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
struct Snapshot {
    last_included_index: usize,
    last_included_term: u64,
    data: String,
}

#[derive(Default, PartialEq, Deserialize, Serialize)]
#[serde(rename_all = "camelCase")]
enum Role {
    #[default]
    Follower,
    Candidate,
    Leader,
}

/// A read that waits until a majority has answered a round of heartbeats, and until an index is committed.
struct Read {
    id: u64,
    round: u64,
    index: usize,
    heard: BTreeSet<Id>,
}

/// One server. It is read from the event `Start`, and printed as the answer to each event.
#[derive(Default, Deserialize, Serialize)]
#[serde(default, rename_all = "camelCase")]
struct Server {
    #[serde(rename = "server")]
    id: Id,
    #[serde(flatten, skip_deserializing)]
    wants: Wants,
    #[serde(rename = "peers", skip_serializing)]
    members_before_log: Vec<Id>,
    // Lost in a crash:
    role: Role,
    commit_index: usize,
    votes: BTreeSet<Id>,
    next_index: BTreeMap<Id, usize>,
    match_index: BTreeMap<Id, usize>,
    #[serde(skip)]
    round: u64,
    #[serde(skip)]
    reads: Vec<Read>,
    // On disk:
    current_term: u64,
    voted_for: Option<Id>,
    snapshot: Option<Snapshot>,
    /// The entries behind the snapshot.
    log: Vec<Entry>,
}

/// What a server wants from the world after an event.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct Wants {
    save: bool,
    send: Vec<Value>,
    reply: Option<Value>,
    reset_election_timer: bool,
    answer: Vec<u64>,
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut servers: BTreeMap<Id, Server> = BTreeMap::new();
    for line in std::io::stdin().lines() {
        let line = line?;
        let event: Event = serde_json::from_str(&line)?;
        let server = servers.entry(event.server).or_default();
        if event.event == "Start" {
            *server = serde_json::from_str(&line)?;
            server.commit_index = server.base();
        }
        server.handle(event);
        println!("{}", serde_json::to_string(server)?); // Rust flushes at each line break
    }
    Ok(())
}

impl Server {
    fn handle(&mut self, event: Event) {
        self.wants = Wants::default();
        if event.term > self.current_term {
            (self.current_term, self.voted_for, self.role) = (event.term, None, Role::Follower);
            self.wants.save = true;
        }
        // A reply has the term of its sender. So only its request tells whether it is about this term.
        let is_current = event.request.term == self.current_term;
        let leads = self.role == Role::Leader;
        match event.event.as_str() {
            "ElectionTimeout" => self.campaign(),
            "RequestVote" => self.wants.reply = Some(self.request_vote(&event)),
            "RequestVoteReply" if is_current && event.vote_granted => self.count_vote(event.from),
            "Heartbeat" => self.heartbeat(),
            "Command" if leads => self.append(Some(event.command), None),
            "AppendEntries" => self.wants.reply = Some(self.append_entries(event)),
            "AppendEntriesReply" if leads && is_current => self.append_entries_reply(&event),
            "Snapshot" => self.keep_snapshot(self.members_at(event.last_included_index).to_vec(), event),
            "InstallSnapshot" => self.wants.reply = Some(self.install_snapshot(event)),
            "InstallSnapshotReply" if leads && is_current => {
                self.acknowledged(event.from, event.request.last_included_index);
            }
            "Read" if leads => self.read(event.read),
            "ChangeServers" if leads => self.change_servers(event.servers),
            _ => {}
        }
    }

    fn send(&mut self, to: Id, kind: &str, mut message: Value) {
        message["to"] = to.into();
        message["kind"] = kind.into();
        message["term"] = self.current_term.into();
        self.wants.send.push(message);
    }

    fn base(&self) -> usize {
        self.snapshot.as_ref().map_or(0, |of| of.last_included_index)
    }

    fn last_index(&self) -> usize {
        self.base() + self.log.len()
    }

    fn term_at(&self, index: usize) -> Option<u64> {
        match index.checked_sub(self.base())? {
            0 => Some(self.snapshot.as_ref().map_or(0, |of| of.last_included_term)),
            place => Some(self.log.get(place - 1)?.term),
        }
    }

    fn members_at(&self, index: usize) -> &[Id] {
        let entries = self.log.iter().take(index.saturating_sub(self.base()));
        let named = entries.rev().find_map(|entry| entry.servers.as_ref());
        named.unwrap_or(&self.members_before_log)
    }

    /// The latest entry that names the members holds, committed or not (§6).
    fn peers(&self) -> Vec<Id> {
        let members = self.members_at(usize::MAX);
        members.iter().copied().filter(|id| *id != self.id).collect()
    }

    /// Whether this server and the peers that agree are a majority.
    fn has_majority(&self, agrees: impl Fn(&Id) -> bool) -> bool {
        let peers = self.peers();
        2 * (1 + peers.iter().copied().filter(agrees).count()) > 1 + peers.len()
    }

    // ---- Elections (§5.2, §5.4.1) ----

    fn campaign(&mut self) {
        self.current_term += 1;
        (self.role, self.voted_for, self.votes) = (Role::Candidate, Some(self.id), BTreeSet::new());
        self.wants.save = true;
        let last = self.last_index();
        for peer in self.peers() {
            let request = json!({ "lastLogIndex": last, "lastLogTerm": self.term_at(last) });
            self.send(peer, "RequestVote", request);
        }
        self.count_vote(self.id);
    }

    fn request_vote(&mut self, request: &Event) -> Value {
        let is_free = self.voted_for.is_none_or(|id| id == request.from);
        let mine = (self.term_at(self.last_index()), self.last_index());
        let is_up_to_date = (Some(request.last_log_term), request.last_log_index) >= mine;
        let granted = request.term == self.current_term && is_free && is_up_to_date;
        if granted {
            self.voted_for = Some(request.from);
            (self.wants.save, self.wants.reset_election_timer) = (true, true);
        }
        json!({ "term": self.current_term, "voteGranted": granted })
    }

    fn count_vote(&mut self, voter: Id) {
        if self.role != Role::Candidate {
            return;
        }
        self.votes.insert(voter);
        if self.has_majority(|peer| self.votes.contains(peer)) {
            let (peers, next) = (self.peers(), self.last_index() + 1);
            self.role = Role::Leader;
            self.next_index = peers.iter().map(|peer| (*peer, next)).collect();
            self.match_index = peers.iter().map(|peer| (*peer, 0)).collect();
            self.reads.clear();
            self.heartbeat();
        }
    }

    // ---- Replication (§5.3, §5.4.2) ----

    fn append(&mut self, command: Option<String>, servers: Option<Vec<Id>>) {
        let term = self.current_term;
        self.log.push(Entry {
            term,
            command,
            servers,
        });
        self.wants.save = true;
        self.heartbeat();
    }

    fn heartbeat(&mut self) {
        for peer in self.peers() {
            self.replicate(peer);
        }
        self.commit(); // the only member of a cluster gets no replies
    }

    fn replicate(&mut self, peer: Id) {
        let before = *self.next_index.entry(peer).or_insert(1) - 1;
        if before < self.base() {
            return self.send(peer, "InstallSnapshot", json!(self.snapshot));
        }
        let request = json!({
            "prevLogIndex": before,
            "prevLogTerm": self.term_at(before),
            "entries": self.log[before - self.base()..],
            "leaderCommit": self.commit_index,
            "round": self.round,
        });
        self.send(peer, "AppendEntries", request);
    }

    fn follows(&mut self, request: &Event) -> bool {
        if request.term < self.current_term {
            return false;
        }
        (self.role, self.wants.reset_election_timer) = (Role::Follower, true);
        true
    }

    fn append_entries(&mut self, request: Event) -> Value {
        if !self.follows(&request) {
            return json!({ "term": self.current_term, "success": false });
        }
        let before = request.prev_log_index;
        if self.term_at(before) != Some(request.prev_log_term) {
            // Say where the log ends, or where the wrong term begins. What is committed is right.
            let mut index = before.min(self.last_index() + 1).max(self.commit_index + 1);
            while index > self.commit_index + 1 && self.term_at(index - 1) == self.term_at(before) {
                index -= 1;
            }
            return json!({ "term": self.current_term, "success": false, "conflictIndex": index });
        }
        let last = before + request.entries.len();
        for (index, entry) in (before + 1..).zip(request.entries) {
            // An old message must not cut the log.
            if self.term_at(index) != Some(entry.term) {
                self.log.truncate(index - self.base() - 1);
                self.log.push(entry);
                self.wants.save = true;
            }
        }
        self.commit_index = self.commit_index.max(request.leader_commit.min(last));
        json!({ "term": self.current_term, "success": true })
    }

    fn append_entries_reply(&mut self, reply: &Event) {
        let (peer, request) = (reply.from, &reply.request);
        let is_latest = self.next_index.get(&peer) == Some(&(request.prev_log_index + 1));
        if reply.success {
            for read in self.reads.iter_mut().filter(|read| read.round <= request.round) {
                read.heard.insert(peer);
            }
            self.acknowledged(peer, request.prev_log_index + request.entry_count);
        } else if let Some(index) = reply.conflict_index.filter(|_| is_latest) {
            self.next_index.insert(peer, index);
            self.replicate(peer);
        }
    }

    fn acknowledged(&mut self, peer: Id, index: usize) {
        let matched = self.match_index.entry(peer).or_default();
        *matched = index.max(*matched);
        self.next_index.insert(peer, *matched + 1);
        self.commit();
    }

    fn commit(&mut self) {
        for index in self.commit_index + 1..=self.last_index() {
            let holds = |peer: &Id| self.match_index.get(peer) >= Some(&index);
            if self.term_at(index) == Some(self.current_term) && self.has_majority(holds) {
                self.commit_index = index;
            }
        }
        while self.reads.first().is_some_and(|read| self.is_ready(read)) {
            self.wants.answer.push(self.reads.remove(0).id);
        }
    }

    // ---- Snapshots (§7) ----

    fn keep_snapshot(&mut self, members: Vec<Id>, event: Event) {
        let (index, term) = (event.last_included_index, event.last_included_term);
        self.log = match self.term_at(index) == Some(term) {
            true => self.log.split_off(index - self.base()),
            false => Vec::new(),
        };
        self.snapshot = Some(Snapshot {
            last_included_index: index,
            last_included_term: term,
            data: event.data,
        });
        self.members_before_log = members;
        self.commit_index = self.commit_index.max(index);
        self.wants.save = true;
    }

    fn install_snapshot(&mut self, request: Event) -> Value {
        if self.follows(&request) && request.last_included_index > self.commit_index {
            self.keep_snapshot(request.servers.clone(), request);
        }
        json!({ "term": self.current_term })
    }

    // ---- Reads (§8) ----

    fn read(&mut self, id: u64) {
        self.round += 1;
        // Only after an entry of its own term does a leader know what is committed.
        match self.term_at(self.last_index()) == Some(self.current_term) {
            true => self.heartbeat(),
            false => self.append(None, None),
        }
        self.reads.push(Read {
            id,
            round: self.round,
            index: self.last_index(),
            heard: BTreeSet::new(),
        });
    }

    fn is_ready(&self, read: &Read) -> bool {
        read.index <= self.commit_index && self.has_majority(|peer| read.heard.contains(peer))
    }

    // ---- Members (§6), one change at a time ----

    fn change_servers(&mut self, servers: Vec<Id>) {
        let uncommitted = &self.log[self.commit_index - self.base()..];
        let is_changing = uncommitted.iter().any(|entry| entry.servers.is_some());
        let has_committed = self.term_at(self.commit_index) == Some(self.current_term);
        if servers.contains(&self.id) && has_committed && !is_changing {
            // A new member may have been one before.
            let peers = self.peers();
            for added in servers.iter().filter(|id| **id != self.id && !peers.contains(id)) {
                self.next_index.insert(*added, 1);
                self.match_index.insert(*added, 0);
            }
            self.append(None, Some(servers));
        }
    }
}
