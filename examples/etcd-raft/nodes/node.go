package main

import (
	"encoding/json"
	"io"
	"log"
	"math/rand"
	"slices"
	"strconv"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// The library waits between one and two times so many ticks.
const electionTick = 5

var roles = map[raft.StateType]string{
	raft.StateFollower: "follower", raft.StatePreCandidate: "candidate", raft.StateCandidate: "candidate", raft.StateLeader: "leader",
}

type cluster struct {
	config   raft.Config
	random   *rand.Rand
	voters   []uint64
	nodes    map[uint64]*node
	messages [][]byte
}

type node struct {
	// These two stand for the disk.
	storage *raft.MemoryStorage
	synced  raftpb.HardState

	raft    *raft.RawNode
	members raftpb.ConfState
	applied uint64
	values  []int
	writes  map[int]bool
	reads   []raft.ReadState
}

// The seed also chooses the settings, so that one check covers them all.
func newCluster(size uint64, seed int64) *cluster {
	c := &cluster{random: rand.New(rand.NewSource(seed)), nodes: map[uint64]*node{}, config: raft.Config{
		ElectionTick: electionTick, HeartbeatTick: 1, MaxInflightMsgs: 8, StepDownOnRemoval: true,
		PreVote: seed&1 != 0, CheckQuorum: seed&2 != 0, MaxSizePerMsg: uint64(seed&4)<<10 + 1, MaxCommittedSizePerReady: 1 << 20,
		Logger: quietLogger{&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}},
	}}
	// With neither setting, a node ignores a leader of an older term, and relies on its own campaign. A new voter that has not
	// read its addition never campaigns, so a majority that needs it stalls. stuck-voter.json shows that.
	if !c.config.PreVote && *bug != "no-check-quorum" {
		c.config.CheckQuorum = true
	}
	if *bug == "lease-read" {
		c.config.CheckQuorum, c.config.ReadOnlyOption = true, raft.ReadOnlyLeaseBased
	}
	for id := range size {
		c.voters = append(c.voters, id+1)
	}
	return c
}

// An error of the library means that it has dropped a message or a request, as the network may do too.
func (c *cluster) take(s step) *output {
	var out output
	n, data := c.nodes[s.Node], []byte(strconv.Itoa(s.Request))
	switch s.Op {
	case "boot":
		n = c.boot(s.Node)
	case "crash":
		return nil
	case "powerLoss":
		must(n.storage.SetHardState(n.synced))
		return nil
	case "tick":
		n.raft.Tick()
		if !n.raft.HasReady() {
			return nil
		}
	case "receive":
		var m raftpb.Message
		must(m.Unmarshal(c.messages[s.Message]))
		_ = n.raft.Step(m)
	case "write":
		n.writes[s.Request] = true
		if n.raft.Propose(data) != nil {
			out.Responses = []clientResponse{{s.Request, "rejected"}}
		}
	case "read":
		n.raft.ReadIndex(data)
	case "snapshot":
		n.snapshot()
		_ = n.storage.Compact(n.applied)
	case "transferLeadership":
		n.raft.TransferLeader(s.Target)
	case "addVoter":
		n.changeVoters(raftpb.ConfChangeAddNode, s.Target)
	case "removeVoter":
		n.changeVoters(raftpb.ConfChangeRemoveNode, s.Target)
	}
	for n.raft.HasReady() {
		c.send(n, n.advance(&out), &out)
	}
	status := n.raft.BasicStatus()
	out.Role, out.Epoch, out.Committed, out.Voters = roles[status.RaftState], status.Term, n.values, n.voters()
	return &out
}

func (n *node) changeVoters(kind raftpb.ConfChangeType, id uint64) {
	change := raftpb.ConfChangeV2{Changes: []raftpb.ConfChangeSingle{{Type: kind, NodeID: id}}}
	if *joint {
		change.Transition = raftpb.ConfChangeTransitionJointImplicit
	}
	_ = n.raft.ProposeConfChange(change)
}

// A joint configuration has two sets.
func (n *node) voters() []uint64 {
	both := slices.Concat(n.members.Voters, n.members.VotersOutgoing)
	slices.Sort(both)
	return slices.Compact(both)
}

func (c *cluster) boot(id uint64) *node {
	n := &node{writes: map[int]bool{}}
	if old := c.nodes[id]; old != nil {
		n.storage, n.synced = old.storage, old.synced
	} else {
		n.storage, n.synced = raft.NewMemoryStorage(), raftpb.HardState{Term: 1, Commit: 1}
		first := raftpb.SnapshotMetadata{ConfState: raftpb.ConfState{Voters: c.voters}, Index: 1, Term: 1}
		must(n.storage.ApplySnapshot(raftpb.Snapshot{Metadata: first, Data: []byte("[]")}))
		must(n.storage.SetHardState(n.synced))
	}
	snapshot, _ := n.storage.Snapshot()
	n.restore(snapshot)
	config := c.config
	config.ID, config.Storage, config.Applied = id, n.storage, n.applied
	started, err := raft.NewRawNode(&config)
	must(err)
	n.raft, c.nodes[id] = started, n
	return n
}

func (c *cluster) send(n *node, messages []raftpb.Message, out *output) {
	for _, m := range messages {
		bytes, err := m.Marshal()
		must(err)
		out.Sent = append(out.Sent, envelope{m.To, m.Type.String(), len(c.messages)})
		c.messages = append(c.messages, bytes)
		if m.Type == raftpb.MsgSnap {
			n.raft.ReportSnapshot(m.To, raft.SnapshotFinish)
		}
	}
}

// advance stores and applies what is ready, and returns the messages to send.
func (n *node) advance(out *output) []raftpb.Message {
	ready := n.raft.Ready()
	if !raft.IsEmptyHardState(ready.HardState) {
		must(n.storage.SetHardState(ready.HardState))
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		must(n.storage.ApplySnapshot(ready.Snapshot))
		n.restore(ready.Snapshot)
		n.sync()
	}
	must(n.storage.Append(ready.Entries))
	if ready.MustSync && (*bug != "no-sync" || len(ready.Entries) > 0) {
		n.sync()
	}
	for _, entry := range ready.CommittedEntries {
		n.apply(entry, out)
	}
	n.reads = slices.DeleteFunc(append(n.reads, ready.ReadStates...), func(read raft.ReadState) bool {
		if read.Index <= n.applied {
			request, _ := strconv.Atoi(string(read.RequestCtx))
			out.Responses = append(out.Responses, clientResponse{request, n.values})
		}
		return read.Index <= n.applied
	})
	n.raft.Advance(ready)
	return ready.Messages
}

func (n *node) apply(entry raftpb.Entry, out *output) {
	n.applied = entry.Index
	if entry.Type == raftpb.EntryConfChangeV2 {
		// The bug assumes that an entry of an earlier term is one that the node has applied before.
		if *bug == "stale-voters" && entry.Term < n.raft.BasicStatus().Term {
			return
		}
		var change raftpb.ConfChangeV2
		must(change.Unmarshal(entry.Data))
		n.members = *n.raft.ApplyConfChange(change)
		// A new voter refuses a snapshot that does not list it.
		n.snapshot()
	} else if value, err := strconv.Atoi(string(entry.Data)); err == nil {
		n.values = append(n.values, value)
		if n.writes[value] {
			out.Responses = append(out.Responses, clientResponse{value, "acknowledged"})
		}
	}
}

func (n *node) snapshot() {
	n.sync()
	data, _ := json.Marshal(n.values)
	_, _ = n.storage.CreateSnapshot(n.applied, &n.members, data)
}

func (n *node) restore(snapshot raftpb.Snapshot) {
	n.values, n.applied, n.members = nil, snapshot.Metadata.Index, snapshot.Metadata.ConfState
	must(json.Unmarshal(snapshot.Data, &n.values))
}

func (n *node) sync() { n.synced, _, _ = n.storage.InitialState() }

// The default logger formats its lines even if nobody reads them.
type quietLogger struct{ raft.Logger }

func (quietLogger) Infof(string, ...any) {}
