// What a node reports after each step. All its goroutines are blocked then, so its state can be read without locks.

package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/raft"
)

type status struct {
	Role      string    `json:"role"`
	Epoch     uint64    `json:"epoch"`
	Committed []int     `json:"committed"`
	Voters    []int     `json:"voters"`
	Learners  []int     `json:"learners"`
	Raft      raftState `json:"raft"`
	Text      string    `json:"text,omitempty"`
}

var roles = map[raft.RaftState]string{raft.Follower: "follower", raft.Candidate: "candidate", raft.Leader: "leader"}

func (n *node) status() status {
	s := status{Role: roles[n.raft.State()], Epoch: n.raft.CurrentTerm(), Committed: n.list.read(), Voters: []int{}, Learners: []int{}}
	for _, server := range n.raft.GetConfiguration().Configuration().Servers {
		if server.Suffrage == raft.Voter {
			s.Voters = append(s.Voters, number(server.ID))
		} else {
			s.Learners = append(s.Learners, number(server.ID))
		}
	}
	s.Raft = n.raftState()
	if *showsLogs {
		s.Text = describeDisk(n.disk)
	}
	return s
}

func (s status) equals(other status) bool {
	return s.Role == other.Role && s.Epoch == other.Epoch && s.Text == other.Text && s.Raft.equals(other.Raft) &&
		slices.Equal(s.Committed, other.Committed) && slices.Equal(s.Voters, other.Voters) && slices.Equal(s.Learners, other.Learners)
}

func describeDisk(d *disk) string {
	var text strings.Builder
	if len(d.snapshots.metas) > 0 {
		fmt.Fprintf(&text, "snapshot %d@%d, ", d.snapshots.metas[0].Index, d.snapshots.metas[0].Term)
	}
	text.WriteString("log:")
	for _, entry := range d.log.entries {
		if entry != nil {
			fmt.Fprintf(&text, " %d@%d", entry.Index, entry.Term)
		}
	}
	return text.String()
}
