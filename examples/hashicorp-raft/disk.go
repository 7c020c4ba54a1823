// What survives a crash. The library expects each write to be durable when it returns, so a power loss would lose nothing more.

package main

import (
	"slices"
	"sync"

	"github.com/hashicorp/raft"
)

type disk struct {
	log       *logStore
	stable    raft.StableStore
	snapshots *snapshotStore
	starts    int
}

func newDisk() *disk {
	return &disk{log: &logStore{}, stable: raft.NewInmemStore(), snapshots: &snapshotStore{}}
}

// A logStore may have gaps, like the usual store on BoltDB. The library's InmemStore reports wrong bounds for such a log.
type logStore struct {
	mutex sync.Mutex
	// By index, with nil for a missing entry. The last element is never nil.
	entries []*raft.Log
}

func (s *logStore) FirstIndex() (uint64, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	first := slices.IndexFunc(s.entries, func(entry *raft.Log) bool { return entry != nil })
	return uint64(max(first, 0)), nil
}

func (s *logStore) LastIndex() (uint64, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return uint64(max(len(s.entries)-1, 0)), nil
}

func (s *logStore) GetLog(index uint64, into *raft.Log) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	if index >= uint64(len(s.entries)) || s.entries[index] == nil {
		return raft.ErrLogNotFound
	}
	*into = *s.entries[index]
	return nil
}

func (s *logStore) StoreLog(entry *raft.Log) error {
	return s.StoreLogs([]*raft.Log{entry})
}

func (s *logStore) StoreLogs(entries []*raft.Log) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for _, entry := range entries {
		for uint64(len(s.entries)) <= entry.Index {
			s.entries = append(s.entries, nil)
		}
		s.entries[entry.Index] = new(*entry)
	}
	return nil
}

func (s *logStore) DeleteRange(first, last uint64) error {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	for index := first; index <= last && index < uint64(len(s.entries)); index++ {
		s.entries[index] = nil
	}
	for len(s.entries) > 0 && s.entries[len(s.entries)-1] == nil {
		s.entries = s.entries[:len(s.entries)-1]
	}
	return nil
}
