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
	"go.etcd.io/raft/v3/tracker"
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
	synced  hardState

	raft    *raft.RawNode
	members *raftpb.ConfState
	applied uint64
	values  []int
	writes  map[int]bool
	reads   []raft.ReadState
}

// The seed also chooses the batch size, and CheckQuorum, PreVote or both.
func newCluster(size uint64, seed int64) *cluster {
	c := &cluster{random: rand.New(rand.NewSource(seed)), nodes: map[uint64]*node{}, config: raft.Config{
		ElectionTick: electionTick, HeartbeatTick: 1, MaxInflightMsgs: 8, StepDownOnRemoval: true,
		PreVote: seed&1 != 0, CheckQuorum: seed&3 != 1, MaxSizePerMsg: uint64(seed&4)<<10 + 1, MaxCommittedSizePerReady: 1 << 20,
		Logger: quietLogger{&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)}},
	}}
	// The default is valid too, but needs a check of its own, because a majority with a new voter can stall. stuck-voter.json shows that.
	if *defaults {
		c.config.CheckQuorum, c.config.PreVote = false, false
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
		must(unmarshal(c.messages[s.Message], &m))
		_ = n.raft.Step(ref(&m))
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
	out.Role, out.Epoch, out.Committed, out.Voters = roles[status.RaftState], get(status.Term), n.values, n.voters()
	out.Raft = n.raftState(status)
	return &out
}

// Each step stores all that is ready, so the storage has the whole log.
func (n *node) raftState(status raft.BasicStatus) raftState {
	first, _ := n.storage.FirstIndex()
	last, _ := n.storage.LastIndex()
	terms := make([]uint64, last-first+2)
	for at := range terms {
		terms[at], _ = n.storage.Term(first - 1 + uint64(at))
	}
	state := raftState{VotedFor: get(status.Vote), SnapshotIndex: first - 1, SnapshotTerm: terms[0], Terms: terms[1:], CommitIndex: get(status.Commit)}
	if status.RaftState == raft.StateLeader {
		state.MatchIndex = map[uint64]uint64{}
		n.raft.WithProgress(func(id uint64, _ raft.ProgressType, peer tracker.Progress) { state.MatchIndex[id] = peer.Match })
	}
	return state
}

func (n *node) changeVoters(kind raftpb.ConfChangeType, id uint64) {
	var change raftpb.ConfChangeV2
	change.Changes = append(change.Changes, ref(singleChange(kind, id)))
	if *joint {
		change.Transition = ref(raftpb.ConfChangeTransitionJointImplicit.Enum())
	}
	_ = n.raft.ProposeConfChange(&change)
}

// A joint configuration has two sets.
func (n *node) voters() []uint64 {
	both := append([]uint64{}, slices.Concat(n.members.Voters, n.members.VotersOutgoing)...)
	slices.Sort(both)
	return slices.Compact(both)
}

func (c *cluster) boot(id uint64) *node {
	n := &node{storage: raft.NewMemoryStorage(), members: &raftpb.ConfState{}, writes: map[int]bool{}}
	if old := c.nodes[id]; old != nil {
		n.storage, n.synced = old.storage, old.synced
	} else if slices.Contains(c.voters, id) {
		n.format(c.voters)
	}
	// A node that joins later starts with no peers, and learns them from the leader.
	if stored, _ := n.storage.Snapshot(); !raft.IsEmptySnap(stored) {
		n.restore(stored)
	}
	config := c.config
	config.ID, config.Storage, config.Applied = id, n.storage, n.applied
	started, err := raft.NewRawNode(&config)
	must(err)
	n.raft, c.nodes[id] = started, n
	return n
}

// format stores the first voters in a snapshot, which the library recommends over Bootstrap.
func (n *node) format(voters []uint64) {
	one := ref(new(uint64(1)))
	first := &raftpb.SnapshotMetadata{ConfState: ref(&raftpb.ConfState{Voters: voters}), Index: one, Term: one}
	must(n.storage.ApplySnapshot(ref(&raftpb.Snapshot{Metadata: ref(first), Data: []byte("[]")})))
	must(n.storage.SetHardState(ref(&raftpb.HardState{Term: one, Commit: one})))
	n.sync()
}

func (c *cluster) send(n *node, messages []message, out *output) {
	for _, m := range messages {
		bytes, err := marshal(m)
		must(err)
		out.Sent = append(out.Sent, envelope{get(m.To), m.Type.String(), len(c.messages)})
		c.messages = append(c.messages, bytes)
		if get(m.Type) == raftpb.MsgSnap {
			n.raft.ReportSnapshot(get(m.To), raft.SnapshotFinish)
		}
	}
}

// advance stores and applies what is ready, and returns the messages to send.
func (n *node) advance(out *output) []message {
	ready := n.raft.Ready()
	n.store(ready)
	if !raft.IsEmptySnap(ready.Snapshot) {
		n.restore(ready.Snapshot)
	}
	for _, e := range ready.CommittedEntries {
		n.apply(e, out)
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

// store writes the hard state after the entries, because its commit index may refer to them.
// A snapshot comes first, because MemoryStorage replaces its whole log with it.
func (n *node) store(ready raft.Ready) {
	hasSnapshot := !raft.IsEmptySnap(ready.Snapshot)
	if hasSnapshot {
		must(n.storage.ApplySnapshot(ready.Snapshot))
	}
	must(n.storage.Append(ready.Entries))
	if !raft.IsEmptyHardState(ready.HardState) {
		must(n.storage.SetHardState(ready.HardState))
	}
	if hasSnapshot || ready.MustSync && (*bug != "no-sync" || len(ready.Entries) > 0) {
		n.sync()
	}
}

func (n *node) apply(e entry, out *output) {
	n.applied = get(e.Index)
	if get(e.Type) == raftpb.EntryConfChangeV2 {
		// The bug assumes that an entry of an earlier term is one that the node has applied before.
		if *bug == "stale-voters" && get(e.Term) < get(n.raft.BasicStatus().Term) {
			return
		}
		var change raftpb.ConfChangeV2
		must(unmarshal(e.Data, &change))
		n.members = n.raft.ApplyConfChange(&change)
		// A new voter refuses a snapshot that does not list it.
		n.snapshot()
	} else if value, err := strconv.Atoi(string(e.Data)); err == nil {
		n.values = append(n.values, value)
		if n.writes[value] {
			out.Responses = append(out.Responses, clientResponse{value, "acknowledged"})
		}
	}
}

func (n *node) snapshot() {
	n.sync()
	data, _ := json.Marshal(n.values)
	_, _ = n.storage.CreateSnapshot(n.applied, n.members, data)
}

func (n *node) restore(s snapshot) {
	n.values, n.applied, n.members = nil, get(s.Metadata.Index), membersOf(s)
	must(json.Unmarshal(s.Data, &n.values))
}

func (n *node) sync() { n.synced, _, _ = n.storage.InitialState() }

// The default logger formats its lines even if nobody reads them.
type quietLogger struct{ raft.Logger }

func (quietLogger) Infof(string, ...any) {}
