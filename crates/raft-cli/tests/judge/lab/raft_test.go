package raft

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
	"time"
)

type step struct {
	server             int
	role               string
	term, vote, commit int
	terms              string
}

// reign elects a leader, which commits one more entry on all servers.
func reign(leader, term, commit int, terms string) []step {
	a, b, longer := (leader+1)%3, (leader+2)%3, terms+strconv.Itoa(term)
	return []step{
		{leader, "candidate", term, leader, commit, terms},
		{a, "follower", term, leader, commit, terms},
		{leader, "leader", term, leader, commit, longer},
		{a, "follower", term, leader, commit, longer},
		{b, "follower", term, -1, commit, longer},
		{leader, "leader", term, leader, len(longer), longer},
		{a, "follower", term, leader, len(longer), longer},
		{b, "follower", term, -1, len(longer), longer},
	}
}

func newCluster() []*Raft {
	peers := []*end{{make(chan struct{})}}
	return []*Raft{Make(peers, 0, saved{}), Make(peers, 1, saved{}), Make(peers, 2, saved{})}
}

func (s step) takeIn(cluster []*Raft) {
	cluster[s.server].step(s.role, s.term, s.vote, s.commit, s.terms)
}

func elected() []*Raft {
	cluster := newCluster()
	for _, s := range reign(0, 1, 0, "") {
		s.takeIn(cluster)
	}
	return cluster
}

// TestMain is a server if the tests have started it as one. It reads steps, and confirms each on standard error.
func TestMain(m *testing.M) {
	if os.Getenv("IS_SERVER") == "" {
		os.Exit(m.Run())
	}
	cluster := newCluster()
	for s := (step{}); ; fmt.Fprint(os.Stderr, ".") {
		if _, err := fmt.Scanf("%d %s %d %d %d %q\n", &s.server, &s.role, &s.term, &s.vote, &s.commit, &s.terms); err != nil {
			return
		}
		s.takeIn(cluster)
	}
}

// inProcesses takes these steps with a new process for each server, and kills them all.
func inProcesses(t *testing.T, steps []step) {
	var in [3]io.Writer
	var out [3]io.Reader
	for server := range in {
		process := exec.Command(os.Args[0])
		process.Env, process.Stdout = append(os.Environ(), "IS_SERVER=1"), os.Stdout
		in[server], _ = process.StdinPipe()
		out[server], _ = process.StderrPipe()
		if err := process.Start(); err != nil {
			t.Fatal(err)
		}
		defer process.Wait()
		defer process.Process.Kill()
	}
	for _, s := range steps {
		fmt.Fprintf(in[s.server], "%d %s %d %d %d %q\n", s.server, s.role, s.term, s.vote, s.commit, s.terms)
		if _, err := out[s.server].Read(make([]byte, 1)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestRestarts(t *testing.T) {
	long := strings.Repeat("1", 100)
	inProcesses(t, reign(0, 1, 0, ""))
	inProcesses(t, reign(1, 2, 0, long))
	inProcesses(t, reign(2, 3, 0, long+"2"))
}

func TestRestartsLoseLogs(t *testing.T) {
	inProcesses(t, reign(0, 1, 0, ""))
	inProcesses(t, reign(1, 2, 0, ""))
}

// The two parallel tests take turns. The first one fails while the other one goes on.
var turns, firstEnded = make(chan bool), make(chan bool)

func TestParallelFails(t *testing.T) {
	t.Parallel()
	t.Cleanup(func() { close(firstEnded) })
	cluster := newCluster()
	for _, s := range reign(0, 1, 0, "")[:5] {
		s.takeIn(cluster)
		turns <- true
	}
	// Wait for the commit, as a real tester does. The judge treats less than 200 ms as normal lag.
	time.Sleep(400 * time.Millisecond)
	t.Fatal("no agreement")
}

func TestParallelPasses(t *testing.T) {
	t.Parallel()
	cluster := newCluster()
	for i, s := range append(reign(1, 1, 0, ""), reign(2, 2, 1, "1")...) {
		if i < 5 {
			<-turns
		} else {
			<-firstEnded
		}
		s.takeIn(cluster)
	}
}

func TestPanics(t *testing.T) {
	elected()[1].AppendEntries(7)
}

func TestHangs(t *testing.T) {
	elected()[0].heartbeat()
}
