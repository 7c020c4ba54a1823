// The state machine has the last written value.

package bugs

import (
	"io"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"
)

type register struct {
	value   atomic.Value
	applied sync.Map
	// If this is set, a snapshot waits for it.
	beforePersist func()
}

func (r *register) read() string {
	value, _ := r.value.Load().(string)
	return value
}

func (r *register) hasApplied(value string) bool {
	_, has := r.applied.Load(value)
	return has
}

func (r *register) Apply(entry *raft.Log) any {
	r.value.Store(string(entry.Data))
	r.applied.Store(string(entry.Data), nil)
	return nil
}

func (r *register) Snapshot() (raft.FSMSnapshot, error) {
	return registerSnapshot{r.read(), r.beforePersist}, nil
}

func (r *register) Restore(from io.ReadCloser) error {
	value, err := io.ReadAll(from)
	r.value.Store(string(value))
	return err
}

type registerSnapshot struct {
	value         string
	beforePersist func()
}

func (s registerSnapshot) Persist(sink raft.SnapshotSink) error {
	if s.beforePersist != nil {
		s.beforePersist()
	}
	_, err := io.WriteString(sink, s.value)
	return err
}

func (registerSnapshot) Release() {}
