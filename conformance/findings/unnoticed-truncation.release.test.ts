import { expect, test } from "vitest"
import { truncate } from "./unnoticed-truncation.ts"

test("the Java consumer misses a truncation only if an older epoch of the new leader reaches its position", async () => {
  const outcomes = await truncate({ release: "kafka-4.4.0", isControl: false, say: () => {} }, ["orders", "control"])

  expect(outcomes).toMatchObject([
    { isViolated: true, logs: ["the leader has a b d e", "the consumer got a c d e"] },
    { isViolated: false, logs: ["the leader has a d e", "the consumer got a c LogTruncationException"] },
  ])
})
