//go:build raft36

// The counterpart of raft37.go for release 3.6.0, which has a stale read:
//
//	quorate test --adapter -- go run -C examples/etcd-raft -modfile raft36.mod -tags raft36 ./nodes

package main

import "go.etcd.io/raft/v3/raftpb"

type (
	entry     = raftpb.Entry
	hardState = raftpb.HardState
	message   = raftpb.Message
	snapshot  = raftpb.Snapshot
)

func ref[T any](pointer *T) T { return *pointer }

func get[T any](field T) T { return field }

func singleChange(kind raftpb.ConfChangeType, id uint64) *raftpb.ConfChangeSingle {
	return &raftpb.ConfChangeSingle{Type: kind, NodeID: id}
}

func membersOf(s snapshot) *raftpb.ConfState { return &s.Metadata.ConfState }

func marshal(m message) ([]byte, error) { return m.Marshal() }

func unmarshal(data []byte, into interface{ Unmarshal([]byte) error }) error {
	return into.Unmarshal(data)
}
