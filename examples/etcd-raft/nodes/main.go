// An adapter with the subject nodes for etcd's Raft library. This file has the protocol, and node.go drives the library.
//
//	quorate test --adapter -- go run -C examples/etcd-raft ./nodes
package main

import (
	"bufio"
	cryptorand "crypto/rand"
	"encoding/json"
	"flag"
	"fmt"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
)

var bug = flag.String("bug", "", "misuse the library: lease-read, no-sync or stale-voters")
var defaults = flag.Bool("defaults", false, "leave CheckQuorum and PreVote off, as the library does by default")
var joint = flag.Bool("joint", false, "change the voters through a joint configuration")

type request struct {
	ID      int
	Op      string
	Cluster int
	Nodes   uint64
	Seed    int64
	Steps   []step
}

type step struct {
	Op               string
	Node, Target     uint64
	Request, Message int
}

type output struct {
	Role      string           `json:"role"`
	Epoch     uint64           `json:"epoch"`
	Committed []int            `json:"committed"`
	Voters    []uint64         `json:"voters"`
	Raft      raftState        `json:"raft"`
	Sent      []envelope       `json:"sent,omitempty"`
	Responses []clientResponse `json:"responses,omitempty"`
}

type raftState struct {
	VotedFor      uint64            `json:"votedFor"`
	SnapshotIndex uint64            `json:"snapshotIndex"`
	SnapshotTerm  uint64            `json:"snapshotTerm"`
	Terms         []uint64          `json:"terms"`
	CommitIndex   uint64            `json:"commitIndex"`
	MatchIndex    map[uint64]uint64 `json:"matchIndex,omitempty"`
}

// Message is an index, so the bytes stay in this process.
type envelope struct {
	To      uint64 `json:"to"`
	Label   string `json:"label"`
	Message int    `json:"message"`
}

type clientResponse struct {
	Request int `json:"request"`
	Result  any `json:"result"`
}

type response struct {
	ID      int    `json:"id"`
	Result  any    `json:"result"`
	Failure string `json:"failure,omitempty"`
}

func main() {
	flag.Parse()
	if !slices.Contains([]string{"", "lease-read", "no-sync", "stale-voters"}, *bug) {
		log.Fatalf("unknown bug %q", *bug)
	}
	// Idle threads of the runtime would spin after each request.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(400)
	in, out := bufio.NewReaderSize(os.Stdin, 1<<16), bufio.NewWriterSize(os.Stdout, 1<<16)
	clusters, responses := map[int]*cluster{}, json.NewEncoder(out)
	for line, err := in.ReadBytes('\n'); err == nil; line, err = in.ReadBytes('\n') {
		var r request
		must(json.Unmarshal(line, &r))
		must(responses.Encode(handle(clusters, r)))
		if in.Buffered() == 0 {
			must(out.Flush())
		}
	}
}

func handle(clusters map[int]*cluster, r request) (reply response) {
	reply.ID = r.ID
	defer func() {
		if problem := recover(); problem != nil {
			reply.Failure = fmt.Sprint(problem)
		}
	}()
	switch r.Op {
	case "describe":
		operations := []string{"read", "crash", "powerLoss", "snapshot", "transferLeadership", "addVoter", "removeVoter"}
		reply.Result = map[string]any{"subject": "nodes", "electionTicks": 2 * electionTick, "operations": operations, "manyClusters": true}
	case "start":
		clusters[r.Cluster] = newCluster(r.Nodes, r.Seed)
	case "steps":
		c := clusters[r.Cluster]
		// The library takes its election timeouts from here.
		cryptorand.Reader = c.random
		outputs := make([]*output, len(r.Steps))
		for at, s := range r.Steps {
			outputs[at] = c.take(s)
		}
		reply.Result = outputs
	}
	return reply
}

// An exit is an error of the adapter, and a panic is the failure of a node.
func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
