// The library's transport handles heartbeats outside the main loop.

package bugs

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func TestFastHeartbeat(t *testing.T) {
	expectBug(t, func(t *testing.T, heartbeatArrives bool) bool {
		c := start(t, 3, 3)
		// Node 1 gives up a transfer, and takes writes again. Then its request arrives, and node 2 takes over.
		arrives := make(chan struct{})
		c.use(func(_, _ int, request any, deliver func() error) error {
			if _, isTransfer := request.(*raft.TimeoutNowRequest); isTransfer {
				<-arrives
			}
			return deliver()
		})
		oldLeader := c.nodes[1]
		if oldLeader.LeadershipTransferToServer(serverID(2), address(2)).Error() == nil {
			t.Fatal("the transfer has not timed out")
		}
		deposed := make(chan struct{}, 1)
		c.use(func(from, to int, request any, deliver func() error) error {
			switch {
			case from == 2 && to == 3:
				return deliver()
			case from == 2 && isHeartbeat(request) && heartbeatArrives:
				defer func() { deposed <- struct{}{} }()
				return deliver()
			}
			return errLost
		})
		close(arrives)
		// The write must follow in the same instant, because the timer of the lease would wake the main loop.
		select {
		case <-deposed:
		case <-time.After(300 * time.Millisecond):
		}
		oldLeader.Apply([]byte("never committed"), 0)
		time.Sleep(time.Millisecond)

		c.use(among([]int{1, 2, 3}))
		time.Sleep(20 * time.Second)
		return oldLeader.state.hasApplied("never committed") && !c.nodes[2].state.hasApplied("never committed")
	})
}
