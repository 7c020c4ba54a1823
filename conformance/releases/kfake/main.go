// Runs kfake, the broker of franz-go's tests, on a free port of loopback, and prints its URL.
package main

import (
	"fmt"
	"log"

	"github.com/twmb/franz-go/pkg/kfake"
)

func main() {
	cluster, err := kfake.NewCluster(kfake.NumBrokers(1))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("kafka://%s\n", cluster.ListenAddrs()[0])
	select {}
}
