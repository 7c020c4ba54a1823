// The part of the status with which Quorate checks Raft's own invariants. Most of it is on the node's disk.

package main

import (
	"maps"
	"reflect"
	"slices"

	"github.com/hashicorp/raft"
)

type raftState struct {
	VotedFor      int            `json:"votedFor,omitempty"`
	SnapshotIndex uint64         `json:"snapshotIndex,omitempty"`
	SnapshotTerm  uint64         `json:"snapshotTerm,omitempty"`
	Terms         []uint64       `json:"terms"`
	CommitIndex   uint64         `json:"commitIndex"`
	MatchIndex    map[int]uint64 `json:"matchIndex,omitempty"`
}

func (n *node) raftState() raftState {
	s := raftState{VotedFor: n.votedFor(), CommitIndex: n.raft.CommitIndex()}
	if snapshots := n.disk.snapshots.metas; len(snapshots) > 0 {
		s.SnapshotIndex, s.SnapshotTerm = snapshots[0].Index, snapshots[0].Term
	}
	entries := n.disk.log.entries
	for index := int(s.SnapshotIndex) + 1; index < len(entries) && entries[index] != nil; index++ {
		s.Terms = append(s.Terms, entries[index].Term)
	}
	if n.raft.State() == raft.Leader {
		s.MatchIndex = n.matchIndexes()
	}
	return s
}

func (n *node) votedFor() int {
	term, _ := n.disk.stable.GetUint64([]byte("LastVoteTerm"))
	candidate, err := n.disk.stable.Get([]byte("LastVoteCand"))
	if err != nil || term != n.raft.CurrentTerm() {
		return 0
	}
	return number(candidate)
}

// The library does not export these, but reflection may read them.
func (n *node) matchIndexes() map[int]uint64 {
	commitment := reflect.ValueOf(n.raft).Elem().FieldByName("leaderState").FieldByName("commitment").Elem()
	indexes := map[int]uint64{}
	for id, index := range commitment.FieldByName("matchIndexes").Seq2() {
		indexes[number(id.String())] = index.Uint()
	}
	return indexes
}

func (s raftState) equals(other raftState) bool {
	return s.VotedFor == other.VotedFor && s.SnapshotIndex == other.SnapshotIndex && s.SnapshotTerm == other.SnapshotTerm &&
		s.CommitIndex == other.CommitIndex && slices.Equal(s.Terms, other.Terms) && maps.Equal(s.MatchIndex, other.MatchIndex)
}
