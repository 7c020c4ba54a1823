// VerifyLeader succeeds at a leader that has been replaced.

package bugs

import (
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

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
