import { describe, expect, test } from "vitest"
import {
  clusterIn,
  interpretOne,
  threeReplicas,
  withZooKeeper,
} from "../../../../test/helpers/survive/operator-files.ts"
import { listCheckedVerdicts } from "../../../commands/survive/verdict.ts"
import { findImageRelease } from "../../../formats/spec/images.ts"

describe("the version in an image's tag", () => {
  test.each([
    ["apache/kafka:3.9.0", "3.9.0"],
    ["docker.io/bitnami/kafka:3.4.1-debian-11-r0", "3.4.1"],
    ["wurstmeister/kafka:2.13-2.8.1", "2.8.1"],
    ["registry:5000/confluentinc/cp-kafka:7.6.1", "3.6"],
    ["confluentinc/cp-server:6.2.0-ubi8", "2.8"],
    ["confluentinc/cp-kafka:3.3.1", "0.11.0"],
    ["quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", "3.9.0"],
    ["zookeeper:3.8", "3.8"],
    ["apache/kafka@sha256:0a1b2.3", undefined],
    ["confluentinc/cp-zookeeper:7.6.1", undefined],
    ["apache/kafka:latest", undefined],
    ["quay.io/debezium/kafka:1.9.7.Final", "3.2.0"],
    ["debezium/zookeeper:2.7", undefined],
    ["hyperledger/fabric-kafka:0.4.18", "1.0.2"],
    ["hyperledger/fabric-kafka:x86_64-0.4.6", "1.0.0"],
    ["hyperledger/fabric-zookeeper:0.4.18", undefined],
    ["gcr.io/google_containers/kubernetes-kafka:1.0-10.2.1", "0.10.2.1"],
    ["confluentinc/confluent-local:7.4.1", "3.4"],
  ])("%s", (image, release) => {
    expect(findImageRelease(image)).toBe(release)
  })

  const compose = (...images: readonly string[]) =>
    `services:\n  zoo: { image: "zookeeper:3.8" }\n${images
      .map((image, id) => `  k${id}: { image: "${image}", environment: { KAFKA_BROKER_ID: ${id} } }\n`)
      .join("")}`

  test("during an upgrade the older rules apply, and both releases are named", () => {
    const { cluster, reading: reader } = interpretOne([compose("apache/kafka:3.9.0", "apache/kafka:3.7.0")])
    expect(cluster.profiles).toEqual({ kafka: "kafka-3.7", zookeeper: "zookeeper-3.8.0" })
    expect(reader.notes.join()).toMatch(/:4: Kafka 3\.7\.0: other servers run 3\.9\.0/)
  })

  test.each([
    ["apache/kafka:latest", /:3: apache\/kafka:latest does not show its version, so the latest behaviour/],
    ["apache/kafka:4.0.0", /:3: Kafka 4\.0\.0: .*Kafka 4 has no ZooKeeper.* The latest behaviour is assumed/],
  ])("%s has no rules for this cluster, and a note says so", (image, says) => {
    const { cluster, reading: reader } = interpretOne([compose(image)])
    expect(cluster.profiles).toEqual({ zookeeper: "zookeeper-3.8.0" })
    expect(reader.notes.join()).toMatch(says)
  })

  test("Kafka 0.10 elects unclean leaders, unless a setting forbids it", () => {
    const text = compose("wurstmeister/kafka:0.10.2.1")
    expect(clusterIn(text)).toMatchObject({ uncleanElection: true })
    expect(interpretOne([text], { uncleanElection: false }).cluster).toMatchObject({ uncleanElection: false })
  })
})

test.each([
  ["confluentinc/cp-kafka:latest", false],
  ["confluentinc/cp-kafka", false],
  ["confluentinc/cp-kafka:7.9.0", true],
])("%s with ZooKeeper gets a ✓: %s", (image, isMet) => {
  const services = withZooKeeper(3, threeReplicas, image)
  expect(listCheckedVerdicts(interpretOne([JSON.stringify({ services })]), [])[0]?.isMet).toBe(isMet)
})
