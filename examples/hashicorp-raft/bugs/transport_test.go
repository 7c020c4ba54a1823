// The library's NetworkTransport on pipes, with the cluster's network in front of each call.

package bugs

import (
	"io"
	"net"
	"strconv"
	"sync"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// Each call takes some time, because the fake clock would stand still in an endless exchange.
const latency = 5 * time.Millisecond

type transport struct {
	*raft.NetworkTransport
	id      int
	cluster *cluster
}

func (c *cluster) newTransport(id int) *transport {
	listener := &pipeListener{address: address(id), all: &c.pipes, incoming: make(chan net.Conn), closed: make(chan struct{})}
	c.pipes.Store(address(id), listener)
	// Without pipelining, each append is a call.
	config := &raft.NetworkTransportConfig{Stream: listener, Logger: hclog.NewNullLogger(), MaxPool: 3, MaxRPCsInFlight: 1, Timeout: 10 * time.Second}
	return &transport{raft.NewNetworkTransportWithConfig(config), id, c}
}

func (t *transport) call(target raft.ServerID, request any, deliver func() error) error {
	to, _ := strconv.Atoi(string(target))
	time.Sleep(latency)
	return t.cluster.network.Load().(network)(t.id, to, request, deliver)
}

func (t *transport) AppendEntries(id raft.ServerID, to raft.ServerAddress, request *raft.AppendEntriesRequest, into *raft.AppendEntriesResponse) error {
	return t.call(id, request, func() error { return t.NetworkTransport.AppendEntries(id, to, request, into) })
}

func (t *transport) RequestPreVote(id raft.ServerID, to raft.ServerAddress, request *raft.RequestPreVoteRequest, into *raft.RequestPreVoteResponse) error {
	return t.call(id, request, func() error { return t.NetworkTransport.RequestPreVote(id, to, request, into) })
}

func (t *transport) RequestVote(id raft.ServerID, to raft.ServerAddress, request *raft.RequestVoteRequest, into *raft.RequestVoteResponse) error {
	return t.call(id, request, func() error { return t.NetworkTransport.RequestVote(id, to, request, into) })
}

func (t *transport) TimeoutNow(id raft.ServerID, to raft.ServerAddress, request *raft.TimeoutNowRequest, into *raft.TimeoutNowResponse) error {
	return t.call(id, request, func() error { return t.NetworkTransport.TimeoutNow(id, to, request, into) })
}

func (t *transport) InstallSnapshot(id raft.ServerID, to raft.ServerAddress, request *raft.InstallSnapshotRequest, into *raft.InstallSnapshotResponse, data io.Reader) error {
	return t.call(id, request, func() error { return t.NetworkTransport.InstallSnapshot(id, to, request, into, data) })
}

type pipeListener struct {
	address     raft.ServerAddress
	all         *sync.Map
	incoming    chan net.Conn
	closed      chan struct{}
	connections sync.Map
}

func (l *pipeListener) Dial(to raft.ServerAddress, _ time.Duration) (net.Conn, error) {
	found, _ := l.all.Load(to)
	target := found.(*pipeListener)
	near, far := net.Pipe()
	l.connections.Store(near, nil)
	select {
	case target.incoming <- far:
		return near, nil
	case <-target.closed:
		return nil, net.ErrClosed
	}
}

func (l *pipeListener) Accept() (net.Conn, error) {
	select {
	case connection := <-l.incoming:
		return connection, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

func (l *pipeListener) Addr() net.Addr { return &net.UnixAddr{Name: string(l.address)} }

func (l *pipeListener) Close() error {
	close(l.closed)
	return nil
}

func (l *pipeListener) closeConnections() {
	l.connections.Range(func(connection, _ any) bool { connection.(net.Conn).Close(); return true })
}
