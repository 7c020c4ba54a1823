// The application: it configures the library, and calls it for each request of a client. All of this runs inside the node's bubble.

package main

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing/synctest"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

const (
	// A tick is long, because the library's backoff after failed calls is fixed, and grows to ten seconds.
	tick         = time.Second
	timeoutTicks = 4
	// A follower checks every one to two timeouts whether its leader has been silent for a whole one.
	electionTicks = 3 * timeoutTicks
	// The leader takes a voter change at once, or the application gives up.
	changeTimeout = time.Nanosecond
)

type node struct {
	raft      *raft.Raft
	transport *transport
	disk      *disk
	list      *list
	// The last term in which a barrier has finished at this node.
	barrierTerm atomic.Uint64

	mutex     sync.Mutex
	responses []clientResponse
}

func newConfig(id int, seed int64) *raft.Config {
	config := raft.DefaultConfig()
	config.LocalID = serverID(id)
	config.Logger = hclog.NewNullLogger()
	config.NoLegacyTelemetry = true
	config.HeartbeatTimeout = timeoutTicks * tick
	config.ElectionTimeout = timeoutTicks * tick
	// Timers of the same instant fire in random order. A lease of whole ticks would often end together with a backoff.
	config.LeaderLeaseTimeout = timeoutTicks*tick - time.Millisecond
	config.CommitTimeout = 2 * tick
	config.ShutdownOnRemove = false
	config.MaxAppendEntries = []int{1, 2, 2, 64}[seed%4]
	// Without trailing entries, the known bugs end many runs, so only one run in eight has none.
	config.TrailingLogs = []uint64{0, 2, 2, 2, 2, 2, 2, 2}[seed/4%8]
	// Quorate asks for each snapshot.
	config.SnapshotInterval = 1000 * time.Hour
	return config
}

func startNode(id, firstVoters int, seed int64, d *disk) *node {
	n := &node{disk: d, list: &list{}}
	n.transport = newTransport(id, n.leads)
	config := newConfig(id, seed)
	if d.starts == 1 && id <= firstVoters {
		var first raft.Configuration
		for voter := 1; voter <= firstVoters; voter++ {
			first.Servers = append(first.Servers, raft.Server{ID: serverID(voter), Address: address(voter)})
		}
		must(raft.BootstrapCluster(config, d.log, d.stable, d.snapshots, n.transport, first))
	}
	var err error
	if n.raft, err = raft.NewRaft(config, n.list, d.log, d.stable, d.snapshots, n.transport); err != nil {
		panic(err)
	}
	return n
}

func (n *node) leads(term uint64) bool {
	return n.raft.State() == raft.Leader && n.raft.CurrentTerm() == term
}

// A call that waits for other nodes needs a goroutine, because the clock would advance while the step is blocked.
func (n *node) take(s step) {
	switch s.Op {
	case "tick":
		time.Sleep(tick)
	case "write":
		go func() { n.respond(s.Request, n.write(s.Request)) }()
	case "read":
		go func() { n.respond(s.Request, n.read()) }()
	case "snapshot":
		n.raft.Snapshot()
	case "transferLeadership":
		n.raft.LeadershipTransferToServer(serverID(s.Target), address(s.Target))
	case "addVoter":
		n.raft.AddVoter(serverID(s.Target), address(s.Target), 0, changeTimeout)
	case "addLearner":
		n.raft.AddNonvoter(serverID(s.Target), address(s.Target), 0, changeTimeout)
	case "removeVoter":
		n.raft.RemoveServer(serverID(s.Target), 0, changeTimeout)
	}
}

func (n *node) write(value int) string {
	err := n.raft.Apply([]byte(strconv.Itoa(value)), 0).Error()
	switch {
	case err == nil:
		return "acknowledged"
	case errors.Is(err, raft.ErrNotLeader), errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return "rejected"
	default:
		return "unknown"
	}
}

// A new leader may not have applied all committed entries yet, so its first read waits for a barrier.
// Later reads in that term only confirm that it still leads.
func (n *node) read() any {
	term := n.raft.CurrentTerm()
	needsBarrier := *barrierReads || n.barrierTerm.Load() != term
	var confirmation raft.Future
	if needsBarrier {
		confirmation = n.raft.Barrier(0)
	} else {
		confirmation = n.raft.VerifyLeader()
	}
	if confirmation.Error() != nil || n.raft.CurrentTerm() != term {
		return "rejected"
	}
	n.barrierTerm.Store(term)
	return n.list.read()
}

func (n *node) respond(request int, result any) {
	n.mutex.Lock()
	defer n.mutex.Unlock()
	n.responses = append(n.responses, clientResponse{request, result})
}

// takeResponses sorts them, because goroutines finish in no fixed order.
func (n *node) takeResponses() []clientResponse {
	responses := n.responses
	n.responses = nil
	slices.SortFunc(responses, func(a, b clientResponse) int { return cmp.Compare(a.Request, b.Request) })
	return responses
}

func (n *node) shutDown() {
	n.raft.Shutdown()
	// The leader's loop must end a leadership transfer first. Otherwise that transfer retries its failing calls without a pause.
	synctest.Wait()
	close(n.transport.closed)
}

func serverID(id int) raft.ServerID { return raft.ServerID(strconv.Itoa(id)) }

func address(id int) raft.ServerAddress { return raft.ServerAddress(strconv.Itoa(id)) }

func number[Text ~string | ~[]byte](text Text) int {
	parsed, err := strconv.Atoi(string(text))
	must(err)
	return parsed
}
