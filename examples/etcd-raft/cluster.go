package main

import (
	cryptorand "crypto/rand"
	"encoding/binary"
	"io"
	"log"
	"math/rand"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

const (
	electionTicks = 3
	// Enough for an old leader to step down, and for several elections.
	settleTicks = 8 * electionTicks
	// Enough for an election and its first commit. With a planted bug, nodes can argue forever.
	deliveryRounds = 12
)

// cluster runs all nodes in one goroutine, with a simulated clock and network.
type cluster struct {
	nodes  []*node
	cutOff []uint64
}

type node struct {
	id uint64
	// Stands for the disk, so it survives a crash.
	storage *raft.MemoryStorage
	// Nil while the node is down.
	raft    *raft.RawNode
	applied []uint64
}

func newCluster(size uint64, seed int64) cluster {
	// The library takes its election timeouts from here. With a seed, each run can be repeated.
	cryptorand.Reader = rand.New(rand.NewSource(seed))
	var members raftpb.ConfState
	for id := uint64(1); id <= size; id++ {
		if *bug == "half-quorum" && id == size && size%2 == 0 {
			// The last node does not count, so two of four are enough.
			members.Learners = []uint64{id}
		} else {
			members.Voters = append(members.Voters, id)
		}
	}
	one := new(uint64(1))
	formatted := &raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{ConfState: &members, Index: one, Term: one}}
	var c cluster
	for id := uint64(1); id <= size; id++ {
		n := &node{id: id, storage: newStorage(formatted, &raftpb.HardState{Term: one, Commit: one})}
		n.start()
		c.nodes = append(c.nodes, n)
	}
	return c
}

func (c *cluster) node(id uint64) *node { return c.nodes[id-1] }

func (c *cluster) write(n *node, value uint64) string {
	if n.raft.Propose(binary.BigEndian.AppendUint64(nil, value)) != nil {
		return "rejected"
	}
	c.deliver()
	if slices.Contains(n.applied, value) || *bug == "early-ack" {
		return "acknowledged"
	}
	return "unknown"
}

func (c *cluster) settle() {
	for range settleTicks {
		for _, n := range c.nodes {
			if n.raft != nil {
				n.raft.Tick()
				c.deliver()
			}
		}
	}
}

func (c *cluster) leaders() []map[string]uint64 {
	claims := []map[string]uint64{}
	for _, n := range c.nodes {
		if n.raft != nil && n.raft.BasicStatus().RaftState == raft.StateLeader {
			claims = append(claims, map[string]uint64{"node": n.id, "epoch": n.raft.BasicStatus().GetTerm()})
		}
	}
	return claims
}

// deliver passes messages on until none is left.
func (c *cluster) deliver() {
	for round := 0; round < deliveryRounds && slices.ContainsFunc(c.nodes, (*node).isReady); round++ {
		for _, from := range c.nodes {
			for _, m := range from.advance() {
				to := c.node(m.GetTo())
				if to.raft != nil && slices.Contains(c.cutOff, m.GetFrom()) == slices.Contains(c.cutOff, m.GetTo()) {
					to.receive(proto.CloneOf(m))
				}
			}
		}
	}
}

func (n *node) isReady() bool { return n.raft != nil && n.raft.HasReady() }

func (n *node) start() {
	started, err := raft.NewRawNode(&raft.Config{
		ID: n.id, Storage: n.storage, ElectionTick: electionTicks, HeartbeatTick: 1,
		MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 64, CheckQuorum: true, PreVote: true,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	must(err)
	n.raft, n.applied = started, []uint64{}
}

func (n *node) crash() {
	n.raft = nil
	if *bug == "volatile-log" {
		formatted, _ := n.storage.Snapshot()
		state, _, _ := n.storage.InitialState()
		n.storage = newStorage(formatted, &raftpb.HardState{Term: state.Term, Vote: state.Vote, Commit: formatted.Metadata.Index})
	}
}

func (n *node) receive(m *raftpb.Message) {
	if *bug == "volatile-log" && m.GetType() == raftpb.MsgHeartbeat {
		// Otherwise the library notices the lost log itself, and panics.
		m.Commit = nil
	}
	// An error means that the message was dropped, as the network may do too.
	_ = n.raft.Step(m)
}

// advance stores and applies what is ready, and returns the messages to send.
func (n *node) advance() []*raftpb.Message {
	if !n.isReady() {
		return nil
	}
	ready := n.raft.Ready()
	must(n.storage.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		must(n.storage.SetHardState(ready.HardState))
	}
	for _, entry := range ready.CommittedEntries {
		// A new leader appends an empty entry.
		if len(entry.Data) > 0 {
			n.applied = append(n.applied, binary.BigEndian.Uint64(entry.Data))
		}
	}
	n.raft.Advance(ready)
	return ready.Messages
}

func newStorage(snapshot *raftpb.Snapshot, state *raftpb.HardState) *raft.MemoryStorage {
	storage := raft.NewMemoryStorage()
	must(storage.ApplySnapshot(snapshot))
	must(storage.SetHardState(state))
	return storage
}
