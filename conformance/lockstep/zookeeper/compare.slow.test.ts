import { join } from "node:path"
import { expect, test } from "vitest"
import { listStoredRecordings } from "../../../src/formats/spec/stored-recordings.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { compareEnsemble } from "./compare.ts"
import { readEnsembleRecording } from "./recording.ts"
import { symptomOf } from "./report.ts"

const stored = listStoredRecordings(packageRoot).filter(({ system }) => system === "zookeeper")

test.each(stored)("the model of ZooKeeper follows $name", ({ file }) => {
  const recording = readEnsembleRecording(file)
  expect(compareEnsemble(recording)).toEqual({ events: recording.rounds.length, differences: [] })
})

test.each([
  [{ logOnDisk: "tooLarge" }, "after start: zxid"],
  [{ newEpochZxid: "hidden" }, "after start: zxid"],
] as const)("the comparison notices the rule %o", (rules, symptom) => {
  const recording = readEnsembleRecording(join(packageRoot, "spec/tapes/zookeeper-3.9.4-3-servers.jsonl"))
  expect(compareEnsemble(recording, rules).differences.map(symptomOf)).toEqual([symptom])
})

test("the comparison notices a mutant in which a minority can commit, because its leader stays", () => {
  const recording = readEnsembleRecording(join(packageRoot, "spec/tapes/zookeeper-3.9.4-partitions.jsonl"))
  const { differences } = compareEnsemble(recording, { replaced: { zabCommitQuorum: ({ acks }) => acks.length > 0 } })
  expect(differences).toMatchObject([
    { real: { server: { is: "cut", id: 2 } }, model: { serving: { 2: { role: "leader" }, 3: { role: "leader" } } } },
  ])
})
