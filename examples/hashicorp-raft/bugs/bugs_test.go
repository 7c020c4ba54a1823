// Bugs of hashicorp/raft v1.7.3, without Quorate. docs/findings/hashicorp-raft.md explains them.
// Each test asserts that its bug shows with the trigger, and that it does not show without it.

package bugs

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

func expectBug(t *testing.T, shows func(t *testing.T, hasTrigger bool) bool) {
	for name, hasTrigger := range map[string]bool{"bug": true, "control": false} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				if shown := shows(t, hasTrigger); shown != hasTrigger {
					t.Errorf("the bug shows: %v", shown)
				}
			})
		})
	}
}

func isSnapshot(request any) bool {
	_, is := request.(*raft.InstallSnapshotRequest)
	return is
}

func isHeartbeat(request any) bool {
	appended, is := request.(*raft.AppendEntriesRequest)
	return is && appended.PrevLogEntry == 0 && len(appended.Entries) == 0
}

func TestDeadLeader(t *testing.T) {
	expectBug(t, func(t *testing.T, snapshotComesLast bool) bool {
		c := start(t, 3, 3)
		c.use(among([]int{1, 2}))
		for range 4 {
			c.write(1, "in the snapshot")
		}
		c.must(c.nodes[1].Snapshot().Error())
		c.write(1, "after the snapshot")
		time.Sleep(5 * time.Second) // node 3 becomes a candidate

		c.use(only(func(from, to int, request any) bool {
			return from == 1 && (to == 2 || isSnapshot(request) || isHeartbeat(request) && !snapshotComesLast)
		}))
		time.Sleep(15 * time.Second)
		c.must(c.nodes[1].Shutdown().Error())

		c.use(among([]int{2, 3}))
		time.Sleep(longTime)
		return c.leaderAmong(2, 3) == 0
	})
}

func TestStaleTail(t *testing.T) {
	expectBug(t, func(t *testing.T, tailPassesSnapshot bool) bool {
		c := start(t, 3, 3)
		c.use(among([]int{2, 3}))
		tail := 1
		if tailPassesSnapshot {
			tail = 10
		}
		for range tail {
			c.nodes[1].Apply([]byte("never committed"), 0)
		}
		time.Sleep(20 * time.Second)
		leader := c.leaderAmong(2, 3)
		for range 4 {
			c.write(leader, "in the snapshot")
		}
		c.must(c.nodes[leader].Snapshot().Error())
		c.write(leader, "after the snapshot")

		c.use(among([]int{1, 2, 3}))
		time.Sleep(20 * time.Second)
		return c.nodes[1].state.read() != "after the snapshot"
	})
}

func TestRemovedLeader(t *testing.T) {
	expectBug(t, func(t *testing.T, removesItself bool) bool {
		c := start(t, 2, 2)
		removed := 2
		if removesItself {
			removed = 1
		}
		c.use(among())
		c.nodes[1].RemoveServer(serverID(removed), 0, 0)
		time.Sleep(time.Second)

		c.use(among([]int{1, 2}))
		time.Sleep(longTime)
		return c.leaderAmong(1, 2) == 0
	})
}

func TestUnknownVoter(t *testing.T) {
	expectBug(t, func(t *testing.T, missesChange bool) bool {
		c := start(t, 3, 4)
		if missesChange {
			c.use(among([]int{1, 2, 4}))
		}
		c.must(c.nodes[1].AddVoter(serverID(4), address(4), 0, 0).Error())
		time.Sleep(100 * time.Millisecond)
		c.use(among([]int{1, 4}))
		c.nodes[1].Apply([]byte("reaches only node 4"), 0)
		time.Sleep(100 * time.Millisecond)
		c.must(c.nodes[1].Shutdown().Error())

		c.use(among([]int{2, 3, 4}))
		time.Sleep(longTime)
		return c.leaderAmong(2, 3, 4) == 0
	})
}

// replaceLeader makes node 2 the leader, and has it acknowledge a write. If node 1 hears none of it, it leads until its lease ends.
func (c *cluster) replaceLeader(otherCalls network) {
	c.use(func(from, to int, request any, deliver func() error) error {
		if _, isTransfer := request.(*raft.TimeoutNowRequest); isTransfer || from == 2 && to == 3 {
			return deliver()
		}
		return otherCalls(from, to, request, deliver)
	})
	c.nodes[1].LeadershipTransferToServer(serverID(2), address(2))
	time.Sleep(50 * time.Millisecond)
	c.write(2, "second")
}

func (c *cluster) readsStaleValue(id int) bool {
	return c.nodes[id].VerifyLeader().Error() == nil && c.nodes[id].state.read() != "second"
}

func TestNonVoterRead(t *testing.T) {
	expectBug(t, func(t *testing.T, reachesNonVoter bool) bool {
		c := start(t, 3, 4)
		c.must(c.nodes[1].AddNonvoter(serverID(4), address(4), 0, 0).Error())
		time.Sleep(time.Second)
		c.replaceLeader(only(func(from, to int, _ any) bool { return from == 1 && to == 4 && reachesNonVoter }))
		return c.readsStaleValue(1)
	})
}

func TestEarlyResponse(t *testing.T) {
	expectBug(t, func(t *testing.T, responseArrives bool) bool {
		c := start(t, 3, 3)
		responded := make(chan struct{}, 1)
		c.use(func(_, to int, request any, deliver func() error) error {
			err := deliver()
			if to == 3 && isHeartbeat(request) {
				responded <- struct{}{}
				time.Sleep(100 * time.Millisecond)
				if !responseArrives {
					return errLost
				}
			}
			return err
		})
		<-responded
		c.replaceLeader(among())
		return c.readsStaleValue(1)
	})
}
