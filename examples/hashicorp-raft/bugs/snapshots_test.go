// What a snapshot does to its node.

package bugs

import (
	"testing"
	"time"
)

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

func TestCompactedPredecessor(t *testing.T) {
	expectBug(t, func(t *testing.T, takesSnapshot bool) bool {
		c := start(t, 3, 3)
		c.use(among([]int{2, 3}))
		for range trailingLogs {
			c.nodes[1].Apply([]byte("never committed"), 0)
		}
		time.Sleep(20 * time.Second)
		if takesSnapshot {
			c.must(c.nodes[1].Snapshot().Error())
		}
		c.write(c.leaderAmong(2, 3), "second")

		c.use(among([]int{1, 2, 3}))
		time.Sleep(20 * time.Second)
		return c.nodes[1].state.read() != "second"
	})
}

// Node 3 stores all entries, but its responses are lost, so leader 1 sends it a snapshot that it does not need.
func (c *cluster) loseResponsesOfNode3(othersGetEntries bool) {
	c.use(func(from, to int, request any, deliver func() error) error {
		switch {
		case isHeartbeat(request), to != 3 && othersGetEntries:
			return deliver()
		case to == 3 && !isSnapshot(request):
			deliver()
		}
		return errLost
	})
}

func TestForgottenChange(t *testing.T) {
	expectBug(t, func(t *testing.T, getsSnapshot bool) bool {
		c := start(t, 3, 4)
		c.loseResponsesOfNode3(true)
		for range 4 {
			c.write(1, "in the snapshot")
		}
		c.loseResponsesOfNode3(false)
		c.nodes[1].AddVoter(serverID(4), address(4), 0, 0)
		time.Sleep(time.Second)
		if getsSnapshot {
			c.must(c.nodes[1].Snapshot().Error())
		}
		// An append from before the snapshot may be under way. If it succeeded, node 3 would need no snapshot.
		time.Sleep(2 * latency)

		c.use(among([]int{1, 2, 3, 4}))
		c.write(1, "second")
		time.Sleep(20 * time.Second)
		if c.nodes[3].state.read() != "second" {
			t.Fatal("node 3 has not caught up")
		}
		return len(c.nodes[3].GetConfiguration().Configuration().Servers) != 4
	})
}

func TestOldSnapshot(t *testing.T) {
	expectBug(t, func(t *testing.T, getsSnapshot bool) bool {
		c := start(t, 3, 3)
		c.loseResponsesOfNode3(true)
		for range 4 {
			c.write(1, "old")
		}
		// The leader's snapshot ends here, but it takes a while to store.
		stored := make(chan struct{})
		c.nodes[1].state.beforePersist = func() { <-stored }
		snapshot := c.nodes[1].Snapshot()
		time.Sleep(time.Millisecond)
		for range 4 {
			c.write(1, "new")
		}
		time.Sleep(time.Second)
		c.must(c.nodes[3].Snapshot().Error())
		close(stored)
		c.must(snapshot.Error())

		// With the next commit, node 3 would panic, and so end all tests. This one stops at the cause.
		c.use(only(func(_, to int, request any) bool { return isHeartbeat(request) || isSnapshot(request) && getsSnapshot }))
		time.Sleep(20 * time.Second)
		return c.nodes[3].state.read() == "old"
	})
}
