// Steps for code that has its own goroutines and timers. Nothing here depends on Raft.

package main

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
)

// A bubble is a group of goroutines with a fake clock of its own. That clock advances only while all of them are blocked
// on something inside the bubble. These two channels are made outside, so the clock stands still between steps.
type bubble struct {
	work chan func()
	idle chan struct{}
}

func newBubble(t *testing.T) *bubble {
	b := &bubble{work: make(chan func()), idle: make(chan struct{})}
	go func() {
		defer close(b.idle)
		defer ignoreBlockedGoroutines()
		synctest.Test(t, func(*testing.T) {
			for work := range b.work {
				work()
				synctest.Wait()
				b.idle <- struct{}{}
			}
		})
	}()
	return b
}

// run calls work inside the bubble, and returns once all its goroutines are blocked again.
func (b *bubble) run(work func()) {
	b.work <- work
	<-b.idle
}

func (b *bubble) close() {
	close(b.work)
	<-b.idle
}

// synctest panics if a goroutine outlives its bubble. That is no failure of a node, because a real crash would end it.
func ignoreBlockedGoroutines() {
	problem := recover()
	if problem != nil && !strings.Contains(fmt.Sprint(problem), "main bubble goroutine has exited") {
		panic(problem)
	}
}
