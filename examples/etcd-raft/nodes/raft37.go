//go:build !raft36

// Release 3.7 has pointers to messages and to their fields, where 3.6 has values. This file and raft36.go hide that,
// so that one adapter runs with both. An adapter for a single release needs neither.

package main

import (
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

type (
	entry     = *raftpb.Entry
	hardState = *raftpb.HardState
	message   = *raftpb.Message
	snapshot  = *raftpb.Snapshot
)

// ref gives a message or a field the form that the library takes.
func ref[T any](pointer *T) *T { return pointer }

// get reads a field.
func get[T any](field *T) (value T) {
	if field != nil {
		value = *field
	}
	return value
}

func singleChange(kind raftpb.ConfChangeType, id uint64) *raftpb.ConfChangeSingle {
	return &raftpb.ConfChangeSingle{Type: &kind, NodeId: &id}
}

func membersOf(s snapshot) *raftpb.ConfState { return s.GetMetadata().GetConfState() }

func marshal(m message) ([]byte, error) { return proto.Marshal(m) }

func unmarshal(data []byte, into proto.Message) error { return proto.Unmarshal(data, into) }
