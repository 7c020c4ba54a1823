import { expect, test } from "vitest"
import { parseReleaseName } from "./release-names.ts"

test.each([
  ["3.6", "7.6.1", "7.6.1-ccs", "CP 7.6", "confluentinc/cp-kafka:7.6.1.arm64", "confluent-community-7.6.1.tar.gz"],
  ["2.5", "5.5.0", "confluent-5.5.0-2.12.zip", "kafka_2.12-5.5.1-ce.jar", "2.5-IV0"],
  ["1.1", "Confluent Platform 4.1"],
  ["2.8.2", "2.8.2.tiered", "MSK 2.8.2", "Amazon MSK 2.8.2"],
  ["2.4.1", "2.4.1.1"],
  ["3.7", "3.7.x.kraft"],
  ["3.6.1", "2.13-3.6.1", "downloads/kafka_2.13-3.6.1.tgz", "kafka-3.6.1-src.tgz", "0.39.0-kafka-3.6.1"],
  ["3.6.1", "bitnami/kafka:3.6.1-debian-11-r0", "strimzi/kafka:0.39.0-kafka-3.6.1", "debezium/kafka:2.5"],
  ["3.8.4", "apache-zookeeper-3.8.4-bin.tar.gz", "zookeeper:3.8.4-jre-17", "3.8.4-9316c2a"],
])("%s can be written as %s, with a note", (version, ...spellings) => {
  for (const text of spellings)
    expect(parseReleaseName(text), text).toMatchObject({ version, note: expect.stringContaining(version) })
})

test.each(["3.9", "v3.9", "Apache Kafka 3.9", "kafka-3.9.x"])("%s needs no note", (text) => {
  expect(parseReleaseName(text)).toEqual({ product: /kafka/i.test(text) ? "kafka" : undefined, version: "3.9" })
})

test.each([
  "apache/kafka:latest",
  "redpandadata/redpanda:v23.1.1",
  "confluentinc/cp-zookeeper:7.6.1",
  "spring-kafka-3.1.0",
])("%s names no Apache release", (text) => expect(parseReleaseName(text)).toBeUndefined())
