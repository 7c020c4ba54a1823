// A steady asynchronous producer with many retries. With an argument, it is idempotent.
package main

import (
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/IBM/sarama"
)

func report(what string, id any) { fmt.Printf("{\"quorate\":%q,\"id\":\"%v\"}\n", what, id) }

func main() {
	config := sarama.NewConfig()
	config.Version = sarama.V2_1_0_0
	config.Metadata.Retry.Max, config.Producer.Retry.Max = 100, 100
	config.Producer.RequiredAcks, config.Producer.Return.Successes = sarama.WaitForAll, true
	if len(os.Args) > 1 {
		config.Producer.Idempotent, config.Net.MaxOpenRequests = true, 1
	}
	producer, err := sarama.NewAsyncProducer(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ","), config)
	if err != nil {
		return
	}
	go func() {
		for number := range 10000 {
			id := fmt.Sprint(os.Getpid(), "-", number)
			report("sent", id)
			producer.Input() <- &sarama.ProducerMessage{Topic: "orders", Value: sarama.StringEncoder(id), Metadata: id}
			time.Sleep(20 * time.Millisecond)
		}
	}()
	for {
		select {
		case sent := <-producer.Successes():
			if sent.Metadata != nil {
				report("acknowledged", sent.Metadata)
			}
		case failed := <-producer.Errors():
			if errors.Is(failed.Err, sarama.ErrOutOfOrderSequenceNumber) || strings.Contains(failed.Error(), "out of sequence") {
				log.Fatal(failed)
			}
			report("failed", failed.Msg.Metadata)
		}
	}
}
