// The default idempotent producer, which gives a record up after one retry.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	brokers := kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...)
	client, err := kgo.NewClient(brokers, kgo.RecordRetries(1), kgo.ProduceRequestTimeout(time.Second), kgo.MetadataMinAge(100*time.Millisecond))
	if err != nil {
		log.Fatal(err)
	}
	for number := range 10000 {
		id, result := fmt.Sprint(os.Getpid(), "-", number), "acknowledged"
		fmt.Printf("{\"quorate\":\"sent\",\"id\":%q}\n", id)
		if client.ProduceSync(context.Background(), &kgo.Record{Topic: "orders", Key: []byte("key"), Value: []byte(id)}).FirstErr() != nil {
			result = "failed"
		}
		fmt.Printf("{\"quorate\":%q,\"id\":%q}\n", result, id)
		time.Sleep(50 * time.Millisecond)
	}
}
