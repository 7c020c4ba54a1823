// Snapshots in memory. As in the library's store for files, a snapshot counts once it is closed, and the highest term and index come first.

package main

import (
	"bytes"
	"cmp"
	"io"
	"slices"
	"strconv"
	"sync"

	"github.com/hashicorp/raft"
)

type snapshotStore struct {
	mutex    sync.Mutex
	metas    []*raft.SnapshotMeta // the newest first
	contents [][]byte             // by id
}

type snapshotSink struct {
	bytes.Buffer
	meta  raft.SnapshotMeta
	store *snapshotStore
}

func (s *snapshotStore) Create(version raft.SnapshotVersion, index, term uint64, voters raft.Configuration, votersIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	meta := raft.SnapshotMeta{Version: version, Index: index, Term: term, Configuration: voters, ConfigurationIndex: votersIndex}
	return &snapshotSink{store: s, meta: meta}, nil
}

func (s *snapshotStore) List() ([]*raft.SnapshotMeta, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	return slices.Clone(s.metas), nil
}

func (s *snapshotStore) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	at := slices.IndexFunc(s.metas, func(meta *raft.SnapshotMeta) bool { return meta.ID == id })
	return s.metas[at], io.NopCloser(bytes.NewReader(s.contents[number(id)])), nil
}

func (s *snapshotStore) add(meta *raft.SnapshotMeta, content []byte) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	meta.ID, meta.Size = strconv.Itoa(len(s.contents)), int64(len(content))
	s.contents = append(s.contents, content)
	s.metas = slices.Insert(s.metas, 0, meta)
	slices.SortStableFunc(s.metas, func(a, b *raft.SnapshotMeta) int {
		return cmp.Or(cmp.Compare(b.Term, a.Term), cmp.Compare(b.Index, a.Index))
	})
}

func (s *snapshotSink) ID() string    { return s.meta.ID }
func (s *snapshotSink) Cancel() error { return nil }

func (s *snapshotSink) Close() error {
	if s.meta.ID == "" {
		s.store.add(&s.meta, s.Bytes())
	}
	return nil
}
