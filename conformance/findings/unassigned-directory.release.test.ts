import { test } from "vitest"
import { unassignedDirectory } from "./unassigned-directory.ts"

const attempt = { release: "kafka-4.4.0", say: () => {} } as const

test.concurrent("a replica that a reassignment added stays the leader after its disk fails", async ({ expect }) => {
  expect(await unassignedDirectory.reproduce({ ...attempt, isControl: false })).toMatchObject({
    isViolated: true,
    result: [expect.stringMatching(/broker 2 still leads .* KAFKA_STORAGE_ERROR/)],
  })
})

test.concurrent("a replica that was created with its topic is replaced as the leader", async ({ expect }) => {
  expect(await unassignedDirectory.reproduce({ ...attempt, isControl: true })).toMatchObject({
    isViolated: false,
    result: [expect.stringContaining("broker 1 leads")],
  })
})
