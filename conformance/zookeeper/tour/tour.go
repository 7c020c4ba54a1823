package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func main() {
	conn, _, err := zk.Connect(strings.Split(os.Getenv("ZOOKEEPER_CONNECT"), ","), 30*time.Second)
	check(err)
	defer conn.Close()
	acl := zk.WorldACL(zk.PermAll)
	check(zk.NewLock(conn, "/locks/tour", acl).Lock())
	_, err = conn.Multi(
		&zk.CreateRequest{Path: "/config", Data: []byte("old"), Acl: acl},
		&zk.CreateRequest{Path: "/member", Acl: acl, Flags: zk.FlagEphemeral},
	)
	check(err)
	_, _, changed, err := conn.GetW("/config")
	check(err)
	fmt.Println("ready")
	<-changed
	data, _, err := conn.Get("/config")
	check(err)
	fmt.Println("saw", string(data))
}
