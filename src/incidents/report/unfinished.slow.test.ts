// Shutdowns and requests that meet a controller which cannot complete them.

import { describe, expect, test } from "vitest"
import { load } from "../../../test/helpers/incidents.ts"
import { describeEnding } from "./ending-text.ts"

function runOf(model: string, kafka: object, ...events: readonly (string | readonly string[])[]) {
  const { incident } = load({ model, config: { kafka }, events }, [])
  const notes = incident.events.flatMap((event) => event.notes)
  const actions = incident.steps.map(({ action }) => action)
  return { notes, actions, ending: describeEnding(incident, true).join(" ") }
}

test("the reassignment of a deleted topic stays in ZooKeeper, until another controller is elected", () => {
  const kafka = { brokers: 4, profile: "2.0", topics: ["events", "other"] }
  const events = ["hold 4", "reassign events-0 1 2 4", "delete-topic events", "release 4"]
  const next = "reassign other-0 2 3 1"
  expect(runOf("cluster", kafka, ...events, next).ending).toMatch(
    /reassignment of events-0 stays in \/admin\/reassign_partitions.*other-0 was accepted, but has never taken effect/,
  )
  const { ending } = runOf("cluster", kafka, ...events, "delete-controller-znode", next)
  expect(ending).not.toContain("reassignment")
  expect(ending).toContain("other-0 is on brokers 2,3,1")
})

describe("a leader that is stopped", () => {
  const withoutZooKeeper = ["crash-zookeeper 1", "crash-zookeeper 2"]
  const offline = "orders-0 is offline: its leader, broker 1, is down"

  test("while ZooKeeper has no quorum gives up after three attempts", () => {
    const { actions, ending } = runOf("cluster", { profile: "3.9" }, ...withoutZooKeeper, "stop 1")
    expect(actions.filter((action) => action === "ControlledShutdownTimesOut")).toHaveLength(3)
    expect(ending).toContain(offline)
    expect(runOf("cluster", { profile: "3.9" }, ...withoutZooKeeper, "restart 1").notes).toEqual([])
  })

  test("runs on without ZooKeeper before Kafka 3.0, and the ending says so", () => {
    const { ending } = runOf("cluster", { profile: "2.8" }, ...withoutZooKeeper, "stop 1")
    expect(ending).toMatch(/The shutdown of broker 1 has not ended: .*KAFKA-9189/)
  })

  test("asks the next controller if the first one has lost ZooKeeper", () => {
    const { actions } = runOf("cluster", {}, ["partition-network 1 zookeeper", "stop 2"])
    expect(actions).toEqual(expect.arrayContaining(["ControlledShutdownTimesOut", "HandleControlledShutdownResponse"]))
    expect(actions).not.toContain("StopWithoutController")
  })

  test("gives up on a KRaft controller that leads without a majority", () => {
    const { ending } = runOf("kraft", { profile: "3.3" }, "crash-controller 2", "crash-controller 3", "stop 1")
    expect(ending).toContain("has no majority behind its leader")
    expect(ending).toContain(offline)
  })
})
