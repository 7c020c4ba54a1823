// Bugs of hashicorp/raft v1.7.3, without Quorate. docs/findings/hashicorp-raft.md explains them.
// Each test asserts that its bug shows with the trigger, and that it does not show without it.

// Without this setting, rand.Seed does nothing.
//
//go:debug randseednop=0
package bugs

import (
	"flag"
	"math/rand"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"
)

var seed = flag.Int64("seed", 1, "the seed of the library's random timeouts")

func expectBug(t *testing.T, shows func(t *testing.T, hasTrigger bool) bool) {
	for name, hasTrigger := range map[string]bool{"bug": true, "control": false} {
		t.Run(name, func(t *testing.T) {
			rand.Seed(*seed)
			synctest.Test(t, func(t *testing.T) {
				if shown := shows(t, hasTrigger); shown != hasTrigger {
					t.Errorf("the bug shows: %v", shown)
				}
			})
		})
	}
}

func isSnapshot(request any) bool {
	_, is := request.(*raft.InstallSnapshotRequest)
	return is
}

func isHeartbeat(request any) bool {
	appended, is := request.(*raft.AppendEntriesRequest)
	return is && appended.PrevLogEntry == 0 && len(appended.Entries) == 0
}
