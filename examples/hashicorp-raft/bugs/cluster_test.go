// A cluster without Quorate and without the adapter. It has the library's own network transport on pipes, its stores in memory,
// and its default timeouts on one fake clock. A test can lose or delay each call.

package bugs

import (
	"errors"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// This is a hundred of the longest election timeouts.
const longTime = 200 * time.Second

// A snapshot leaves so many entries in the log. The default is 10,240.
const trailingLogs = 2

var errLost = errors.New("lost")

// A network decides what happens to a call. To let it through, it calls deliver, which returns with the response.
type network func(from, to int, request any, deliver func() error) error

func only(isAllowed func(from, to int, request any) bool) network {
	return func(from, to int, request any, deliver func() error) error {
		if isAllowed(from, to, request) {
			return deliver()
		}
		return errLost
	}
}

// among connects the nodes within each group.
func among(groups ...[]int) network {
	groupOf := map[int]int{}
	for at, group := range groups {
		for _, id := range group {
			groupOf[id] = at + 1
		}
	}
	return only(func(from, to int, _ any) bool { return groupOf[from] != 0 && groupOf[from] == groupOf[to] })
}

type cluster struct {
	t       *testing.T
	nodes   map[int]*node
	pipes   sync.Map // a *pipeListener by address
	network atomic.Value
}

type node struct {
	*raft.Raft
	state     *register
	transport *transport
}

// start runs nodes 1 to size, of which the first ones are voters. Node 1 leads, because only it may make calls for now.
func start(t *testing.T, voters, size int) *cluster {
	c := &cluster{t: t, nodes: map[int]*node{}}
	c.use(only(func(from, _ int, _ any) bool { return from == 1 }))
	var first raft.Configuration
	for id := 1; id <= voters; id++ {
		first.Servers = append(first.Servers, raft.Server{ID: serverID(id), Address: address(id)})
	}
	for id := 1; id <= size; id++ {
		config := raft.DefaultConfig()
		config.LocalID, config.Logger = serverID(id), hclog.NewNullLogger()
		config.TrailingLogs = trailingLogs
		store, snapshots, link, state := raft.NewInmemStore(), raft.NewInmemSnapshotStore(), c.newTransport(id), &register{}
		if id <= voters {
			c.must(raft.BootstrapCluster(config, store, store, snapshots, link, first))
		}
		r, err := raft.NewRaft(config, state, store, store, snapshots, link)
		c.must(err)
		c.nodes[id] = &node{r, state, link}
	}
	t.Cleanup(c.stop)
	time.Sleep(5 * time.Second)
	c.write(1, "first")
	time.Sleep(time.Second)
	return c
}

func (c *cluster) use(n network) { c.network.Store(n) }

func (c *cluster) write(id int, value string) {
	c.t.Helper()
	c.must(c.nodes[id].Apply([]byte(value), 0).Error())
}

// leaderAmong returns 0 if none of these nodes leads.
func (c *cluster) leaderAmong(ids ...int) int {
	for _, id := range ids {
		if c.nodes[id].State() == raft.Leader {
			return id
		}
	}
	return 0
}

func (c *cluster) must(err error) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *cluster) stop() {
	c.use(among())
	for _, n := range c.nodes {
		c.must(n.Shutdown().Error())
		c.must(n.transport.Close())
	}
	c.pipes.Range(func(_, listener any) bool { listener.(*pipeListener).closeConnections(); return true })
}

func serverID(id int) raft.ServerID     { return raft.ServerID(strconv.Itoa(id)) }
func address(id int) raft.ServerAddress { return raft.ServerAddress(strconv.Itoa(id)) }
