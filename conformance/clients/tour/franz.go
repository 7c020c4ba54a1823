package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
)

var ctx = context.Background()

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func client(options ...kgo.Opt) *kgo.Client {
	made, err := kgo.NewClient(append(options, kgo.SeedBrokers(strings.Split(os.Getenv("KAFKA_BOOTSTRAP_SERVERS"), ",")...))...)
	check(err)
	return made
}

func send(producer *kgo.Client, value string) {
	fmt.Println("produce", value)
	record, err := producer.ProduceSync(ctx, &kgo.Record{Topic: "orders", Value: []byte(value)}).First()
	check(err)
	fmt.Println("ok", record.Offset)
}

func main() {
	plain, transactional := client(), client(kgo.TransactionalID("tour"))
	for number := range 5 {
		send(plain, fmt.Sprint("r", number))
	}
	for number, end := range []string{"commit", "abort", "commit"} {
		check(transactional.BeginTransaction())
		fmt.Println("begin")
		send(transactional, fmt.Sprint("t", number))
		fmt.Println(end)
		check(transactional.EndTransaction(ctx, end == "commit"))
		fmt.Println("ok")
	}
	send(plain, "last")

	consumer := client(kgo.ConsumerGroup("tour"), kgo.ConsumeTopics("orders"), kgo.FetchIsolationLevel(kgo.ReadCommitted()))
	for range 100 {
		consumer.PollFetches(ctx).EachRecord(func(record *kgo.Record) { fmt.Println("read", record.Offset, string(record.Value)) })
	}
}
