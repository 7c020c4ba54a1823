import { assertImplementation, testImplementation } from "quorate"
import { expect, test } from "vitest"
import { raftAdapter } from "./adapter.ts"
import { type Bug, bugs } from "./raft.ts"

const allBugs = Object.keys(bugs) as Bug[]
const snapshotBugs = allBugs.filter((bug) => bug.startsWith("snapshot-"))
/** This needs a late snapshot at a follower that alone holds a write with its leader. A default check seldom gets there. */
const rareBugs: readonly Bug[] = ["snapshot-drops-suffix"]

test("the correct Raft passes", async () => {
  const { seen, notes, neverReached, withoutEffect } = await assertImplementation(raftAdapter())
  expect(seen?.overlappingWrites).toBeGreaterThan(1000)
  expect([notes, neverReached, withoutEffect]).toEqual([[], [], []])
})

test("a low threshold replaces the step snapshot", async () => {
  const { messages, leftOut } = await assertImplementation(raftAdapter(undefined, 2), { runs: 30 })
  expect(leftOut).toContain("snapshot")
  expect(messages?.snapshot).toBeGreaterThan(100)
})

test.each(allBugs.filter((bug) => !rareBugs.includes(bug)))("%s is found, shrunk and replayed", async (bug) => {
  const {
    violations: [difference],
  } = await testImplementation(raftAdapter(bug))
  expect(difference?.run.events.length).toBeLessThanOrEqual(15)
  const replay = difference?.file
  expect((await testImplementation(raftAdapter(bug), { replay })).violations[0]?.timeline).toEqual(difference?.timeline)
  expect((await testImplementation(raftAdapter(), { replay })).verdict).not.toBe("violated")
})

test.each(snapshotBugs)("%s violates a rule in a written run that the correct Raft passes", async (bug) => {
  const replay = `${import.meta.dirname}/snapshot-bugs/${bug}.json`
  expect((await testImplementation(raftAdapter(bug), { replay })).verdict).toBe("violated")
  expect((await testImplementation(raftAdapter(), { replay })).verdict).toBe("passed")
})
