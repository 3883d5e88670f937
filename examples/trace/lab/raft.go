// A small Raft in the shape of the labs, with goroutines, numbered roles and snapshots. It shows how to use trace.go.
//
//	go test -v | raft judge                      # no broken rule
//	BUG=erases-vote go test -v | raft judge      # a broken rule in a test that passes
//	BUG=never-commits go test -v | raft judge    # a test that fails, and no broken rule

package raft

import (
	"math/rand"
	"os"
	"sync"
	"sync/atomic"
	"time"
)

const (
	leader = iota
	candidate
	follower
)

const (
	heartbeat     = 10 * time.Millisecond
	timeout       = 100 * time.Millisecond
	snapshotEvery = 5
)

var bug = os.Getenv("BUG")

type entry struct {
	term    int
	command interface{}
}

// saved is what survives a restart. log[0] is the last entry of the snapshot.
type saved struct {
	currentTerm, votedFor               int
	lastIncludedIndex, lastIncludedTerm int
	log                                 []entry
}

// message asks for a vote, or carries the entries after the one at index.
type message struct {
	from, term, index, logTerm, commit int
	asksForVote, isSnapshot            bool
	entries                            []entry
}

// Raft is one server.
type Raft struct {
	me   int
	mu   TracedMutex
	_    sync.Mutex
	dead int32
	saved
	role, commitIndex, votes int
	next, match              []int
	deadline                 time.Time
	// call returns the term of the peer and its answer. The term is 0 if the message is lost.
	call func(from, to int, m message) (int, bool)
}

// Make starts a server.
func Make(me, servers int, disk saved, call func(from, to int, m message) (int, bool)) *Raft {
	rf := &Raft{me: me, role: follower, call: call, next: make([]int, servers), match: make([]int, servers)}
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.saved, rf.commitIndex = disk, disk.lastIncludedIndex
	rf.wait()
	go rf.tick()
	return rf
}

// Kill stops the server, and returns its disk.
func (rf *Raft) Kill() saved {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	atomic.StoreInt32(&rf.dead, 1)
	disk := rf.saved
	disk.log = append([]entry{}, rf.log...)
	return disk
}

// Start appends a command if the server leads, and returns its commit index in any case.
func (rf *Raft) Start(command interface{}) int {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role == leader {
		rf.log = append(rf.log, entry{rf.currentTerm, command})
	}
	return rf.commitIndex
}

func (rf *Raft) killed() bool { return atomic.LoadInt32(&rf.dead) == 1 }

func (rf *Raft) last() int { return rf.lastIncludedIndex + len(rf.log) - 1 }

func (rf *Raft) termAt(index int) int { return rf.log[index-rf.lastIncludedIndex].term }

func (rf *Raft) wait() {
	rf.deadline = time.Now().Add(timeout + time.Duration(rand.Int63n(int64(timeout))))
}

func (rf *Raft) adopt(term int) {
	if term > rf.currentTerm {
		rf.currentTerm, rf.role, rf.votedFor = term, follower, -1
	}
}

func (rf *Raft) tick() {
	for ; !rf.killed(); time.Sleep(heartbeat) {
		rf.mu.Lock()
		stands := rf.role != leader && time.Now().After(rf.deadline)
		if stands {
			rf.currentTerm, rf.role, rf.votedFor, rf.votes = rf.currentTerm+1, candidate, rf.me, 1
			rf.wait()
		}
		if rf.commitIndex >= rf.lastIncludedIndex+snapshotEvery {
			rf.log = rf.log[rf.commitIndex-rf.lastIncludedIndex:]
			rf.lastIncludedIndex, rf.lastIncludedTerm = rf.commitIndex, rf.log[0].term
		}
		for peer := range rf.next {
			if peer != rf.me && (stands || rf.role == leader) {
				go rf.send(peer, rf.messageFor(peer))
			}
		}
		rf.mu.Unlock()
	}
}

func (rf *Raft) messageFor(peer int) message {
	m := message{from: rf.me, term: rf.currentTerm, index: rf.last(), commit: rf.commitIndex, asksForVote: rf.role != leader}
	if rf.role == leader {
		m.index = rf.next[peer] - 1
		if m.index < rf.lastIncludedIndex {
			m.index, m.isSnapshot = rf.lastIncludedIndex, true
		}
		m.entries = append(m.entries, rf.log[m.index-rf.lastIncludedIndex+1:]...)
	}
	m.logTerm = rf.termAt(m.index)
	return m
}

func (rf *Raft) send(peer int, m message) {
	term, agrees := rf.call(rf.me, peer, m)
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.adopt(term)
	switch {
	case term != m.term || term != rf.currentTerm:
	case m.asksForVote:
		if agrees && rf.role == candidate {
			rf.countVote()
		}
	case !agrees:
		rf.next[peer] = rf.match[peer] + 1
	case m.index+len(m.entries) > rf.match[peer]:
		rf.match[peer] = m.index + len(m.entries)
		rf.next[peer] = rf.match[peer] + 1
		rf.countCopies(rf.match[peer])
	}
}

func (rf *Raft) countVote() {
	if rf.votes++; rf.votes > len(rf.next)/2 {
		rf.role = leader
		for peer := range rf.next {
			rf.next[peer], rf.match[peer] = rf.last()+1, 0
		}
		if bug == "erases-vote" {
			rf.votedFor = -1
		}
	}
}

func (rf *Raft) countCopies(index int) {
	copies := 1
	for _, match := range rf.match {
		if match >= index {
			copies++
		}
	}
	if index > rf.commitIndex && copies > len(rf.match)/2 && rf.termAt(index) == rf.currentTerm {
		rf.commitIndex = index
	}
}

// Receive handles a message, and returns the server's term and whether it agrees.
func (rf *Raft) Receive(m message) (int, bool) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.killed() {
		return 0, false
	}
	rf.adopt(m.term)
	if m.term < rf.currentTerm {
		return rf.currentTerm, false
	}
	if !m.asksForVote {
		return rf.currentTerm, rf.follow(m)
	}
	own := rf.termAt(rf.last())
	grants := rf.votedFor == -1 && (m.logTerm > own || m.logTerm == own && m.index >= rf.last())
	if grants {
		rf.votedFor = m.from
		rf.wait()
	}
	return rf.currentTerm, grants
}

func (rf *Raft) follow(m message) bool {
	rf.role = follower
	rf.wait()
	if m.index >= rf.lastIncludedIndex && (m.index > rf.last() || rf.termAt(m.index) != m.logTerm) {
		if !m.isSnapshot {
			return false
		}
		rf.log = []entry{{term: m.logTerm}}
		rf.lastIncludedIndex, rf.lastIncludedTerm, rf.commitIndex = m.index, m.logTerm, m.index
	}
	for i, e := range m.entries {
		index := m.index + 1 + i
		if index > rf.last() || index > rf.lastIncludedIndex && rf.termAt(index) != e.term {
			rf.log = append(rf.log[:index-rf.lastIncludedIndex], e)
		}
	}
	// The entries reach to the end of the leader's log, so its commit index is not beyond them.
	if m.commit > rf.commitIndex && bug != "never-commits" {
		rf.commitIndex = m.commit
	}
	return true
}
