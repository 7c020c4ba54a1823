// A correct forwarder with the default timers and retries. Automatic commits cover only earlier polls.
package main

import (
	"context"
	"log"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

func main() {
	brokers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	client, err := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.ConsumerGroup("billing"), kgo.ConsumeTopics("orders"))
	for err == nil {
		var invoices []*kgo.Record
		for _, order := range client.PollFetches(context.Background()).Records() {
			invoices = append(invoices, &kgo.Record{Topic: "invoices", Key: order.Key, Value: order.Value})
		}
		err = client.ProduceSync(context.Background(), invoices...).FirstErr()
	}
	log.Fatal(err)
}
