// It commits each record, and starts again after any error.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	"github.com/segmentio/kafka-go"
)

func main() {
	brokers := strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")
	reader := kafka.NewReader(kafka.ReaderConfig{Brokers: brokers, GroupID: "billing", Topic: "orders", MaxWait: time.Second})
	for {
		record, err := reader.FetchMessage(context.Background())
		if err == nil {
			fmt.Printf("{\"quorate\":\"processed\",\"id\":%q}\n", record.Key)
			err = reader.CommitMessages(context.Background(), record)
		}
		if err != nil {
			log.Fatal(err)
		}
	}
}
