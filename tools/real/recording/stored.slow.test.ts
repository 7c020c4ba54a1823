import { describe, expect, it } from "vitest"
import type { RuleSelection } from "../../../src/driver/instance/instance.ts"
import type { KafkaRecording } from "../../../src/driver/instance/recording.ts"
import { listStoredRecordings } from "../../../src/formats/spec/stored-recordings.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { knownDifferences } from "../../../test/helpers/real-replay/known-differences.ts"
import { testRecordings } from "../../../test/helpers/real-replay/stored-recordings.ts"
import { compareRecording, listTopics } from "../compare/compare.ts"
import { readRecording } from "./read.ts"

const tapes = listStoredRecordings(packageRoot).filter(({ system }) => system !== "zookeeper")

const differsInState = (recording: KafkaRecording, topic: string, rules: RuleSelection): boolean =>
  compareRecording(recording, { ...rules, topics: (name) => name === topic }).differences.some(
    ({ kind }) => kind === "state",
  )

/** Whether some stored topic agrees with the rules of its release, and not with the wrong ones. */
const isNoticed = (release: string, system: string, wrong: RuleSelection): boolean =>
  tapes
    .filter((stored) => stored.release === release && stored.system === system)
    .some(({ file }) => {
      const recording = readRecording(file)
      return listTopics(recording).some(
        (topic) => differsInState(recording, topic, wrong) && !differsInState(recording, topic, {}),
      )
    })

testRecordings("sample")

describe("the stored tapes", () => {
  it.each<readonly [string, string, string]>([
    ["kafka-4.4.0", "kraft", "kafka-4.2"],
    ["kafka-3.9.1", "cluster", "kafka-2.0"],
    ["kafka-4.3.0", "kraft", "kafka-4.2"],
  ])("of %s show that the model %s has the wrong profile %s", (release, system, profile) => {
    expect(isNoticed(release, system, { profile })).toBe(true)
  })

  it.each<readonly [string, string, string]>([
    ["kafka-4.4.0", "kraft", "kraft.uncleanStop=unnoticed"],
    ["kafka-3.9.1", "cluster", "kafka.offlineIsr=emptied"],
    ["kafka-4.2.1", "kraft", "kraft.elrOnNewDisk=kept"],
  ])("of %s show that the model %s has the wrong rule %s", (release, system, rule) => {
    expect(isNoticed(release, system, { set: [rule] })).toBe(true)
  })

  it.each(["kafka-4.4.0-kraft", "kafka-3.9.1-zookeeper"])(
    "of %s show that a leader in a minority must not acknowledge acks=all",
    (name) => {
      const recording = readRecording(`${packageRoot}/spec/tapes/${name}-partitions.jsonl`)
      const [first] = recording.rounds.flatMap(({ requests = {}, topics }, round) =>
        Object.entries(requests).flatMap(([topic, write]) => {
          if (write.is !== "write" || write.acks === 1) return []
          const view = topics?.[topic]?.[write.partition ?? 0]
          return view?.leader && view.staleLeaders?.[write.to ?? 0] !== undefined ? [{ topic, round }] : []
        }),
      )
      const { differences } = compareRecording(
        { ...recording, rounds: recording.rounds.slice(0, (first?.round ?? 0) + 1) },
        { topics: (topic) => topic === first?.topic, replaced: { acknowledge: () => "acknowledge" } },
      )
      expect(differences.at(-1)).toMatchObject({
        ...first,
        real: { answer: "REQUEST_TIMED_OUT" },
        model: { answer: "NONE" },
      })
    },
  )

  it("have the tape of each known difference", () => {
    expect(
      knownDifferences.filter(
        ({ tape: recording }) => !listStoredRecordings(packageRoot).some(({ name }) => name === recording),
      ),
    ).toEqual([])
  })
})
