package raft

import (
	"sync"
	"testing"
	"time"
)

const (
	servers = 3
	// A test fails if one server is so many entries ahead of what the others should have committed.
	patience = 100
)

type cluster struct {
	sync.Mutex
	all    [servers]*Raft
	cutOff int
	writes int
}

func newCluster(t *testing.T) *cluster {
	c := &cluster{cutOff: -1}
	for me := range c.all {
		c.start(me, saved{votedFor: -1, log: []entry{{}}})
	}
	t.Cleanup(func() {
		for me := range c.all {
			c.server(me).Kill()
		}
	})
	return c
}

func (c *cluster) start(me int, disk saved) {
	c.Lock()
	defer c.Unlock()
	c.all[me] = Make(me, servers, disk, c.call)
}

func (c *cluster) server(me int) *Raft {
	c.Lock()
	defer c.Unlock()
	return c.all[me]
}

func (c *cluster) cut(me int) {
	c.Lock()
	defer c.Unlock()
	c.cutOff = me
}

func (c *cluster) call(from, to int, m message) (int, bool) {
	c.Lock()
	peer, isLost := c.all[to], from == c.cutOff || to == c.cutOff || c.all[to] == nil
	c.Unlock()
	if isLost {
		return 0, false
	}
	return peer.Receive(m)
}

// agree writes until so many servers have committed this index.
func (c *cluster) agree(t *testing.T, index, count int) {
	for began := time.Now(); time.Since(began) < 30*time.Second; time.Sleep(heartbeat) {
		done, highest := 0, 0
		for me := range c.all {
			c.writes++
			commit := c.server(me).Start(&struct{ Value int }{c.writes})
			if commit >= index {
				done++
			}
			if commit > highest {
				highest = commit
			}
		}
		if done >= count {
			return
		}
		if highest > index+patience {
			break
		}
	}
	t.Fatalf("no agreement on entry %d", index)
}

func TestAgreement(t *testing.T) {
	newCluster(t).agree(t, 1, servers)
}

func TestSnapshotsAndRestarts(t *testing.T) {
	c := newCluster(t)
	for me := range c.all {
		c.cut(me)
		c.agree(t, 20*me+15, servers-1)
		c.cut(-1)
		c.agree(t, 20*me+20, servers)
	}
	var disks [servers]saved
	for me := range c.all {
		disks[me] = c.server(me).Kill()
	}
	for me := range c.all {
		c.start(me, disks[me])
	}
	c.agree(t, disks[0].lastIncludedIndex+20, servers)
}
