// Harm that violates no property, and that no partition of the model shows.

import { expect, test } from "vitest"
import { load } from "../../../test/helpers/incidents.ts"
import { describeEnding } from "./ending-text.ts"

const endingOf = (config: object, ...events: readonly string[]): string =>
  describeEnding(load({ model: "cluster", config, events }, []).incident, true).join(" ")

test("a lost disk takes the committed offsets of which it had the only replica", () => {
  const withReplicas = (count: number) =>
    endingOf({ kafka: { "offsets.topic.replication.factor": count, "min.insync.replicas": 1 } }, "write", "lose-disk 1")
  expect(withReplicas(1)).toMatch(/on broker 1, so any offsets .* are gone.*No record of these events is lost/)
  expect(withReplicas(2)).toContain("Nothing is lost")
  const stated = { transactions: { offsetsTopic: { replicas: [[2], [1, 3]] } } }
  expect(endingOf(stated, "lose-disk 1")).toContain("Nothing is lost")
  expect(endingOf(stated, "lose-disk 2")).toContain("are gone")
})

test("the ending names a producer that has had a fatal error", () => {
  const events = ["process-input", "poll-input", "hold-leader 3", "expire-transaction", "process-input", "heal"]
  expect(
    endingOf(
      { kafka: { profile: "2.5", "auto.offset.reset": "earliest", "isolation.level": "read_committed" } },
      ...events,
    ),
  ).toContain("Producer 1 has had a fatal error (PRODUCER_FENCED)")
})
