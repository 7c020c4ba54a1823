// Voter changes that leave a connected majority without a leader.

package bugs

import (
	"testing"
	"time"
)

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
