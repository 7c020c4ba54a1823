// The requests and responses of Quorate's line protocol.

package main

var description = map[string]any{
	"subject":       "nodes",
	"electionTicks": electionTicks,
	"operations":    []string{"read", "crash", "snapshot", "transferLeadership", "addVoter", "removeVoter", "addLearner"},
	"preVote":       true,
	"checkQuorum":   true,
	"minVoters":     1,
	"manyClusters":  true,
}

type request struct {
	ID, Cluster, Nodes int
	Op                 string
	Seed               int64
	Steps              []step
}

type step struct {
	Op                                   string
	Node, From, Message, Request, Target int
}

type response struct {
	ID     int `json:"id"`
	Result any `json:"result"`
}

type output struct {
	status
	Sent      []envelope       `json:"sent,omitempty"`
	Responses []clientResponse `json:"responses,omitempty"`
}

// Message is an index, so the message itself stays in this process.
type envelope struct {
	To      int    `json:"to"`
	Label   string `json:"label"`
	Message int    `json:"message"`
}

type clientResponse struct {
	Request int `json:"request"`
	Result  any `json:"result"`
}
