// A worker that takes the lock in turns, and tries again after an error of Lock.
// Such an error can leave a node. With "fixed" it ends the session, which deletes that node.
package main

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

func takeTurns(conn *zk.Conn) error {
	for {
		// After an expiry the client silently opens another session, which does not own the lock.
		session := conn.SessionID()
		lock := zk.NewLock(conn, "/lock", zk.WorldACL(zk.PermAll))
		if err := lock.Lock(); err != nil {
			if slices.Contains(os.Args, "fixed") {
				return err
			}
			time.Sleep(300 * time.Millisecond)
			continue
		}
		for piece := 0; piece < 5 && conn.State() == zk.StateHasSession && conn.SessionID() == session; piece++ {
			fmt.Println(`{"quorate":"leading"}`)
			time.Sleep(200 * time.Millisecond)
		}
		if err := lock.Unlock(); err != nil {
			return err
		}
	}
}

func main() {
	for {
		conn, _, err := zk.Connect(strings.Split(os.Getenv("ZOOKEEPER_CONNECT"), ","), 6*time.Second)
		if err != nil {
			panic(err)
		}
		fmt.Println("ends its session:", takeTurns(conn))
		conn.Close()
		time.Sleep(300 * time.Millisecond)
	}
}
