// One run: the disks, the running nodes, and all messages that they have sent.

package main

import (
	"math/rand"
	"testing"
)

type cluster struct {
	t        *testing.T
	voters   int // at the start
	seed     int64
	disks    map[int]*disk
	nodes    map[int]*process
	messages []*message
}

// A process is one start of a node, until its crash.
type process struct {
	*node
	bubble     *bubble
	random     *rand.Rand
	lastStatus status
}

func newCluster(t *testing.T, voters int, seed int64) *cluster {
	return &cluster{t: t, voters: voters, seed: seed, disks: map[int]*disk{}, nodes: map[int]*process{}}
}

func (c *cluster) take(s step) *output {
	switch s.Op {
	case "crash":
		c.crash(s.Node)
		return nil
	case "boot":
		c.boot(s.Node)
	case "receive":
		p := c.nodes[s.Node]
		p.run(func() { p.transport.receive(c.messages[s.Message], s.From) })
	default:
		p := c.nodes[s.Node]
		p.run(func() { p.take(s) })
	}
	return c.collect(c.nodes[s.Node], s)
}

func (c *cluster) boot(id int) {
	if c.disks[id] == nil {
		c.disks[id] = newDisk()
	}
	d := c.disks[id]
	d.starts++
	p := &process{bubble: newBubble(c.t), random: rand.New(rand.NewSource(c.seed*1000 + int64(d.starts*10+id)))}
	p.run(func() { p.node = startNode(id, c.voters, c.seed, d) })
	c.nodes[id] = p
}

// The library takes its timeouts from the global generator, which all nodes and clusters share. So each step seeds it anew.
func (p *process) run(work func()) {
	rand.Seed(p.random.Int63())
	p.bubble.run(work)
}

// collect returns what a step has done, or nil for a tick that has done nothing.
func (c *cluster) collect(p *process, s step) *output {
	out := &output{status: p.status(), Responses: p.takeResponses()}
	for _, m := range p.transport.takeSent() {
		out.Sent = append(out.Sent, envelope{To: m.to, Label: m.label, Message: len(c.messages)})
		c.messages = append(c.messages, m)
	}
	if s.Op == "tick" && out.Sent == nil && out.Responses == nil && out.status.equals(p.lastStatus) {
		return nil
	}
	p.lastStatus = out.status
	return out
}

// The node is idle, so its shutdown writes nothing to the disk. Nobody collects what it still sends.
func (c *cluster) crash(id int) {
	p := c.nodes[id]
	p.bubble.run(p.shutDown)
	p.bubble.close()
	delete(c.nodes, id)
}

func (c *cluster) stop() {
	for id := range c.nodes {
		c.crash(id)
	}
}
