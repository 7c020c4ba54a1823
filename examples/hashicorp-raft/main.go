// An adapter with the subject nodes for hashicorp/raft, a library with its own goroutines and timers.
// This file reads the requests. bubble.go turns the goroutines into steps, and node.go is the application.
//
//	quorate test --adapter -- go run -C examples/hashicorp-raft .

// Without this setting, rand.Seed does nothing.
//
//go:debug randseednop=0
package main

import (
	"bufio"
	"encoding/json"
	"flag"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"testing"
)

var fastHeartbeats = flag.Bool("fast-heartbeats", false, "handle heartbeats outside the main loop, as the library's TCP transport does")
var barrierReads = flag.Bool("barrier-reads", false, "confirm each read with Barrier instead of VerifyLeader")
var lateCalls = flag.Bool("late-calls", false, "send the calls that a deposed leader still makes, which makes runs less repeatable")
var showsLogs = flag.Bool("text", false, "show each node's log in counterexamples")

func main() {
	// On one thread, goroutines nearly always run in the same order, and no idle thread spins.
	runtime.GOMAXPROCS(1)
	debug.SetGCPercent(400)
	// synctest needs a *testing.T, so the program runs as one test. testing.Main also parses the flags.
	matchAll := func(_, _ string) (bool, error) { return true, nil }
	testing.Main(matchAll, []testing.InternalTest{{Name: "adapter", F: serve}}, nil, nil)
}

func serve(t *testing.T) {
	in, out := bufio.NewReaderSize(os.Stdin, 1<<16), bufio.NewWriterSize(os.Stdout, 1<<16)
	clusters, responses := map[int]*cluster{}, json.NewEncoder(out)
	for line, err := in.ReadBytes('\n'); err == nil; line, err = in.ReadBytes('\n') {
		var r request
		must(json.Unmarshal(line, &r))
		must(responses.Encode(response{ID: r.ID, Result: handle(t, clusters, r)}))
		if in.Buffered() == 0 {
			must(out.Flush())
		}
	}
	// If the test returned, it would print PASS.
	os.Exit(0)
}

func handle(t *testing.T, clusters map[int]*cluster, r request) any {
	switch r.Op {
	case "describe":
		return description
	case "start":
		if finished := clusters[r.Cluster]; finished != nil {
			finished.stop()
		}
		clusters[r.Cluster] = newCluster(t, r.Nodes, r.Seed)
	case "steps":
		outputs := make([]*output, len(r.Steps))
		for at, s := range r.Steps {
			outputs[at] = clusters[r.Cluster].take(s)
		}
		return outputs
	}
	return nil
}

// An exit is an error of the adapter, and a panic is the failure of a node.
func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
