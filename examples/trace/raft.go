// A small Raft in one process that prints its trace. It needs Go 1.15 or newer.
//
//	go run raft.go | raft judge            # no broken rule
//	go run raft.go broken | raft judge     # servers vote without comparing logs
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
)

// trace prints the state of a server. Call it at the end of each step, before anything is sent.
func (s *Server) trace() {
	log := [][2]interface{}{}
	for _, entry := range s.log {
		log = append(log, [2]interface{}{entry.term, entry.command})
	}
	line, _ := json.Marshal(map[string]interface{}{
		"s":      s.me,
		"term":   s.term,
		"role":   s.role,
		"vote":   s.vote, // -1: nobody
		"commit": s.commit,
		"log":    log,
	})
	fmt.Println(string(line))
}

const servers = 3

var (
	broken  = len(os.Args) > 1 && os.Args[1] == "broken"
	network []message
	seed    = 1
)

type entry struct {
	term    int
	command string
}

// message is on its way to a server. Only some kinds of messages use the last three fields.
type message struct {
	kind           string
	from, to, term int
	log            []entry
	length, commit int
}

// Server is one server of the cluster.
type Server struct {
	me, term int
	role     string
	vote     int
	log      []entry
	commit   int
	votes    map[int]bool
	stored   map[int]int
}

// random returns a number from 0 to n - 1, the same ones in every run.
func random(n int) int {
	seed = (seed*1103515245 + 12345) % (1 << 31)
	return seed / 65536 % n
}

func min(a, b int) int {
	if a < b {
		return a
	}
	return b
}

func max(a, b int) int { return a + b - min(a, b) }

func (s *Server) send(m message) {
	m.from, m.term = s.me, s.term
	if random(10) > 0 { // the network loses every tenth message
		network = append(network, m)
	}
}

func (s *Server) sendAll(m message) {
	for m.to = 0; m.to < servers; m.to++ {
		if m.to != s.me {
			s.send(m)
		}
	}
}

func lastTerm(log []entry) int {
	if len(log) == 0 {
		return 0
	}
	return log[len(log)-1].term
}

// isCurrent tells whether a log is as up to date as that of the server.
func (s *Server) isCurrent(log []entry) bool {
	mine, theirs := lastTerm(s.log), lastTerm(log)
	return theirs > mine || theirs == mine && len(log) >= len(s.log)
}

func (s *Server) timeOut() {
	s.term, s.role, s.vote, s.votes = s.term+1, "candidate", s.me, map[int]bool{s.me: true}
	s.trace()
	s.sendAll(message{kind: "RequestVote", log: s.log})
}

func (s *Server) write(command string) {
	s.log = append(append([]entry{}, s.log...), entry{s.term, command}) // messages share the old log
	s.trace()
	s.sendAll(message{kind: "AppendEntries", log: s.log, commit: s.commit})
}

func (s *Server) receive(m message) {
	if m.term > s.term {
		s.term, s.role, s.vote = m.term, "follower", -1
	}
	reply := message{to: m.from}
	if m.term == s.term {
		switch m.kind {
		case "RequestVote":
			if (s.vote == -1 || s.vote == m.from) && (s.isCurrent(m.log) || broken) {
				s.vote = m.from
				reply.kind = "Vote"
			}
		case "Vote":
			s.countVote(m.from)
		case "AppendEntries":
			s.role = "follower"
			if len(s.log) < len(m.log) || !reflect.DeepEqual(s.log[:len(m.log)], m.log) {
				s.log = m.log
			}
			s.commit = max(s.commit, min(m.commit, len(m.log)))
			reply.kind, reply.length = "Stored", len(m.log)
		case "Stored":
			s.countCopy(m.from, m.length)
		}
	}
	s.trace()
	if reply.kind != "" {
		s.send(reply)
	}
}

func (s *Server) countVote(voter int) {
	if s.role == "candidate" {
		s.votes[voter] = true
		if len(s.votes) > servers/2 {
			s.role, s.stored = "leader", map[int]int{}
		}
	}
}

func (s *Server) countCopy(follower, length int) {
	if s.role != "leader" {
		return
	}
	s.stored[follower] = max(length, s.stored[follower])
	copies := 1
	for _, stored := range s.stored {
		if stored >= length {
			copies++
		}
	}
	if copies > servers/2 && s.log[length-1].term == s.term {
		s.commit = max(s.commit, length)
	}
}

func main() {
	cluster := []*Server{}
	for me := 0; me < servers; me++ {
		cluster = append(cluster, &Server{me: me, role: "follower", vote: -1})
		cluster[me].trace()
	}
	for step := 0; step < 1000; step++ {
		server := cluster[random(servers)]
		if random(20) == 0 && server.role != "leader" {
			server.timeOut()
		} else if random(5) == 0 && server.role == "leader" {
			server.write(fmt.Sprintf("x=%d", step))
		} else if len(network) > 0 {
			next := random(len(network))
			m := network[next]
			network = append(network[:next], network[next+1:]...)
			cluster[m.to].receive(m)
		}
	}
}
