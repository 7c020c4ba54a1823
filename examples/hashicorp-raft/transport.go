// A raft.Transport whose requests and responses are Quorate's messages. It does only what calls over TCP can do:
//
//   - A request arrives at most once, but maybe long after its caller has given up.
//   - A response reaches only the call that waits for it, and so neither a later call nor a restarted node.

package main

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

const (
	// This is shorter than the leader's lease, so that one lost heartbeat does not depose it.
	replicationTimeout = 2 * tick
	// Quorate may give a candidate several more ticks before it delivers its requests.
	electionCallTimeout = electionTicks * tick
)

var errNoResponse = errors.New("no response")

type call struct {
	label     string
	request   any
	snapshot  []byte
	caller    *transport
	responses chan raft.RPCResponse
	delivered bool
}

// A message is the request of a call, unless it has a response.
type message struct {
	to       int
	label    string
	call     *call
	response *raft.RPCResponse
}

type transport struct {
	id              int
	requests        chan raft.RPC
	handleHeartbeat func(raft.RPC)
	leads           func(term uint64) bool
	closed          chan struct{}

	mutex sync.Mutex
	sent  []*message
}

func newTransport(id int, leads func(term uint64) bool) *transport {
	return &transport{id: id, leads: leads, requests: make(chan raft.RPC), closed: make(chan struct{})}
}

// invoke sends a request, and blocks until a later step brings its response or its timeout.
func invoke[Response any](t *transport, target raft.ServerID, c *call, timeout time.Duration, into *Response) error {
	to := number(target)
	c.caller, c.responses = t, make(chan raft.RPCResponse, 1)
	t.send(&message{to: to, label: c.label, call: c})
	// Timers of the same instant fire in random order, so each peer's timeout differs by a nanosecond.
	timer := time.After(timeout - time.Duration(to))
	select {
	case result := <-c.responses:
		if result.Error == nil {
			*into = *result.Response.(*Response)
		}
		return result.Error
	case <-timer:
	case <-t.closed:
	}
	return errNoResponse
}

// replicate is invoke for the calls of a leader. Once it is deposed, a random select decides whether it makes further ones.
// Those hang, as if they could not connect, so that both choices look the same.
func replicate[Response any](t *transport, term uint64, target raft.ServerID, c *call, into *Response) error {
	if *lateCalls || t.leads(term) {
		return invoke(t, target, c, replicationTimeout, into)
	}
	<-t.closed
	return errNoResponse
}

func (t *transport) receive(m *message, from int) {
	switch {
	case m.response == nil && !m.call.delivered:
		m.call.delivered = true
		go t.serve(m.call, from)
	case m.response != nil && m.call.caller == t:
		select {
		case m.call.responses <- *m.response:
		default: // a repeated response
		}
	}
}

func (t *transport) serve(c *call, from int) {
	responses := make(chan raft.RPCResponse, 1)
	rpc := raft.RPC{Command: c.request, Reader: bytes.NewReader(c.snapshot), RespChan: responses}
	if *fastHeartbeats && c.label == "Heartbeat" {
		t.handleHeartbeat(rpc)
	} else {
		select {
		case t.requests <- rpc:
		case <-t.closed:
		}
	}
	select {
	case result := <-responses:
		t.send(&message{to: from, label: c.label + "Response", call: c, response: &result})
	case <-t.closed:
	}
}

func (t *transport) send(m *message) {
	t.mutex.Lock()
	defer t.mutex.Unlock()
	t.sent = append(t.sent, m)
}

// takeSent sorts the messages, because the library wakes its goroutines in the random order of a map.
func (t *transport) takeSent() []*message {
	sent := t.sent
	t.sent = nil
	slices.SortStableFunc(sent, func(a, b *message) int {
		return cmp.Or(cmp.Compare(a.to, b.to), cmp.Compare(a.label, b.label))
	})
	return sent
}

func (t *transport) AppendEntries(id raft.ServerID, _ raft.ServerAddress, request *raft.AppendEntriesRequest, into *raft.AppendEntriesResponse) error {
	label := "Append"
	if request.PrevLogEntry == 0 && len(request.Entries) == 0 && request.LeaderCommitIndex == 0 {
		label = "Heartbeat"
	}
	// The library reuses the request for its next call.
	return replicate(t, request.Term, id, &call{label: label, request: new(*request)}, into)
}

func (t *transport) RequestPreVote(id raft.ServerID, _ raft.ServerAddress, request *raft.RequestPreVoteRequest, into *raft.RequestPreVoteResponse) error {
	return invoke(t, id, &call{label: "PreVote", request: request}, electionCallTimeout, into)
}

func (t *transport) RequestVote(id raft.ServerID, _ raft.ServerAddress, request *raft.RequestVoteRequest, into *raft.RequestVoteResponse) error {
	return invoke(t, id, &call{label: "Vote", request: request}, electionCallTimeout, into)
}

func (t *transport) TimeoutNow(id raft.ServerID, _ raft.ServerAddress, request *raft.TimeoutNowRequest, into *raft.TimeoutNowResponse) error {
	return invoke(t, id, &call{label: "TimeoutNow", request: request}, electionCallTimeout, into)
}

func (t *transport) InstallSnapshot(id raft.ServerID, _ raft.ServerAddress, request *raft.InstallSnapshotRequest, into *raft.InstallSnapshotResponse, data io.Reader) error {
	snapshot, err := io.ReadAll(data)
	if err != nil {
		return err
	}
	return replicate(t, request.Term, id, &call{label: "Snapshot", request: request, snapshot: snapshot}, into)
}

func (t *transport) AppendEntriesPipeline(raft.ServerID, raft.ServerAddress) (raft.AppendPipeline, error) {
	return nil, raft.ErrPipelineReplicationNotSupported
}

func (t *transport) Consumer() <-chan raft.RPC                               { return t.requests }
func (t *transport) SetHeartbeatHandler(handle func(raft.RPC))               { t.handleHeartbeat = handle }
func (t *transport) LocalAddr() raft.ServerAddress                           { return address(t.id) }
func (t *transport) EncodePeer(_ raft.ServerID, a raft.ServerAddress) []byte { return []byte(a) }
func (t *transport) DecodePeer(encoded []byte) raft.ServerAddress            { return raft.ServerAddress(encoded) }
