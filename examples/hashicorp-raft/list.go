// The state machine: a list of numbers, to which each write appends one.

package main

import (
	"encoding/json"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

type list struct {
	mutex  sync.Mutex
	values []int
}

func (l *list) read() []int {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return append([]int{}, l.values...)
}

func (l *list) Apply(entry *raft.Log) any {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	l.values = append(l.values, number(entry.Data))
	return nil
}

func (l *list) Snapshot() (raft.FSMSnapshot, error) {
	return listSnapshot(l.read()), nil
}

func (l *list) Restore(from io.ReadCloser) error {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return json.NewDecoder(from).Decode(&l.values)
}

type listSnapshot []int

func (s listSnapshot) Persist(sink raft.SnapshotSink) error {
	if err := json.NewEncoder(sink).Encode(s); err != nil {
		return err
	}
	return sink.Close()
}

func (listSnapshot) Release() {}
