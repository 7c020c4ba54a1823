import { afterAll, expect, test } from "vitest"
import { quorumBehaviour } from "../../../src/model/kraft/quorum/behaviour.ts"
import { type Difference, formatDifference, type Tally } from "../runner.ts"
import { stepCalls } from "./calls.ts"
import { KafkaNodes } from "./nodes.ts"
import { compareQuorums } from "./suite.ts"

/** One JVM for the tests of a file. */
export function useKafkaNodes(): KafkaNodes {
  const nodes = new KafkaNodes()
  afterAll(() => nodes.close())
  return nodes
}

export const expectNoDifference = (difference: Difference | undefined): void =>
  expect(difference && formatDifference(difference)).toBeUndefined()

/** `runs` is for each kind of quorum. */
export function testRandomRuns(nodes: KafkaNodes, runs: number, seed: number): void {
  test(`${runs} static and ${runs} dynamic runs have no difference, and take every action`, async () => {
    const tally: Tally = new Map()
    for (const kind of ["static", "dynamic"] as const)
      expectNoDifference(await compareQuorums(nodes, kind, { runs, seed, tally }))
    expect(Object.keys(stepCalls).filter((action) => !tally.has(action))).toEqual([])
  })
}

/** The values that random runs cannot tell from the current rule, each with the reason. */
const unnoticed: Readonly<Record<string, string>> = {
  "checkQuorum=off": "It only takes steps away, and the comparison follows the model's steps",
  "soleVoterFlush=beforeCommit": "It only takes steps away",
  "addVoterAnswer=atCommit":
    "It takes fetches away. The resignation that follows is possible in Kafka whenever fetches are slow",
  "laterRecords=appended": "Only AnswerFetchLate reads it",
  "snapshotFlush=later": "Only LoseSnapshot reads it",
  "missingSnapshot=starts": "It matters only after DeleteSnapshot",
}

/** Checks that the comparison notices each value of a choice that has one of these labels. */
export function testOtherRules(nodes: KafkaNodes, labels: readonly string[]): void {
  const others = Object.entries(quorumBehaviour).flatMap(([name, schema]) =>
    Object.entries(schema.meta()?.labels as Record<string, string>)
      .filter(([value, label]) => labels.includes(label) && !(`${name}=${value}` in unnoticed))
      .map(([value]) => ({ name, value })),
  )
  test.each(others)("the model differs from Kafka with $name=$value", async ({ name, value }) => {
    const options = { runs: 500, seed: 1, skipsShrinking: true }
    expect(await compareQuorums(nodes, "dynamic", options, { [name]: value })).toBeDefined()
  })
}
