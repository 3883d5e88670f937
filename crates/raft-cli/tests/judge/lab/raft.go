// A stand-in for a solution of the labs, before the edits that trace.go asks for. Its tests tell each server which steps to take.

package raft

import "sync"

// end is a link to a peer. All links of one network share their channel.
type end struct{ ch chan struct{} }

type entry struct {
	Term, PrevTerm int
	Command        interface{}
}

// Raft is one server.
type Raft struct {
	peers []*end
	mu    sync.Mutex
	me    int
	saved
	role                                string
	commitIndex                         int
	lastIncludedIndex, lastIncludedTerm int
}

type saved struct {
	currentTerm, votedFor int
	log                   []entry
}

// Make starts a server.
func Make(peers []*end, me int, disk saved) *Raft {
	return &Raft{peers: peers, me: me, saved: disk, role: "follower"}
}

// step enters a state. Each digit of terms is the term of an entry.
func (rf *Raft) step(role string, term, vote, commit int, terms string) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.role, rf.currentTerm, rf.votedFor, rf.commitIndex = role, term, vote, commit
	rf.log = logOf(terms)
}

func logOf(terms string) []entry {
	log := []entry{{}}
	for _, digit := range terms {
		log = append(log, entry{Term: int(digit - '0'), PrevTerm: log[len(log)-1].Term, Command: len(log)})
	}
	return log
}

// AppendEntries does not check its index.
func (rf *Raft) AppendEntries(prevLogIndex int) int {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	return rf.log[prevLogIndex].Term
}

// heartbeat locks the mutex twice.
func (rf *Raft) heartbeat() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.AppendEntries(0)
}
