import { describe, expect, it } from "vitest"
import type {
  ClusterShape,
  PartitionView,
  RecordedRound,
  ServerEvent,
  TopicRequest,
} from "../../../src/driver/instance/recording.ts"
import { compareRecording } from "./compare.ts"
import { signatureOf } from "./difference.ts"
import { formatComparisonLines } from "./report.ts"

const cluster: ClusterShape = { release: "kafka-4.4.0", mode: "kraft", brokers: 2, quorum: 1 }

const fresh: PartitionView = {
  ...{ leader: 2, epoch: 0, isr: [1, 2], replicas: [2, 1] },
  ...{ adding: [], removing: [], elr: [], logs: { 1: [], 2: [] }, end: 0 },
}
const written: PartitionView = { ...fresh, logs: { 1: [7], 2: [7] }, end: 1 }
const alone: PartitionView = { ...written, leader: 1, epoch: 1, isr: [1], elr: [2], logs: { 1: [7] } }

/** The same happens to the topics a and b. `ofB` is what the recording claims for b. */
const both = (view: PartitionView, ofB: Partial<PartitionView> = {}) => ({ a: [view], b: [{ ...view, ...ofB }] })
const asked = (request: TopicRequest, answer: string, topics: RecordedRound["topics"]): RecordedRound => ({
  requests: { a: request, b: request },
  answers: { a: answer, b: answer },
  ...(topics && { topics }),
})
const broker = (is: ServerEvent["is"], id: number): ServerEvent => ({ is, role: "broker", id })

const roundsWith = (ofB: Partial<PartitionView> = {}): readonly RecordedRound[] => [
  asked({ is: "create", assignment: [[2, 1]], minInsyncReplicas: 2, uncleanElection: false }, "NONE", both(fresh)),
  asked({ is: "write", record: 7 }, "NONE", both(written)),
  { server: broker("kill", 2), topics: both(alone, ofB) },
  asked({ is: "write", record: 8 }, "NOT_ENOUGH_REPLICAS", both(alone, ofB)),
]

const signatures = (rounds: readonly RecordedRound[]): readonly string[] =>
  compareRecording({ cluster, rounds }).differences.map((one) => `${one.topic}: ${signatureOf(one)}`)

describe("compareRecording", () => {
  it("counts the event of a server once for each topic, and once for all", () => {
    expect(compareRecording({ cluster, rounds: roundsWith() })).toMatchObject({
      differences: [],
      counts: { topics: 2, events: 8, changing: 6, distinct: 7, ofServers: 1, dropped: 0, unseen: 0 },
    })
  })

  it.each<Partial<PartitionView>>([
    ...[{ leader: null }, { isr: [1, 2] }, { replicas: [1, 2] }, { adding: [1] }],
    ...[{ removing: [1] }, { elr: [] }, { logs: { 1: [8] } }, { end: 0 }],
  ])("notices %j, and drops the topic", (wrong) => {
    const { differences, counts } = compareRecording({ cluster, rounds: roundsWith(wrong) })
    expect(differences).toMatchObject([{ kind: "state", topic: "b", round: 2, fields: Object.keys(wrong) }])
    expect(counts).toMatchObject({ events: 7, dropped: 1 })
  })

  it("counts a leader epoch once, and goes on", () => {
    expect(signatures(roundsWith({ epoch: 2 }))).toEqual(["b: epoch after kill"])
  })

  it("compares answers by name, also while nobody can describe the cluster", () => {
    const rounds = [
      ...roundsWith(),
      { server: { is: "kill", role: "quorum", id: 1 } } as const,
      { requests: { a: { is: "write", record: 9 } }, answers: { a: "NO_LEADER" } } as const,
    ]
    expect(signatures(rounds)).toEqual(["a: answer after write (Kafka NO_LEADER, model NOT_ENOUGH_REPLICAS)"])
    expect(compareRecording({ cluster, rounds }).counts).toMatchObject({ events: 8, unseen: 3 })
  })

  it("notices a topic that changes without an event, and one that is gone", () => {
    const idle: RecordedRound = { requests: {}, answers: {}, topics: { a: [{ ...alone, elr: [] }] } }
    expect(signatures([...roundsWith(), idle])).toEqual([
      "a: state after nothing: elr",
      "b: state after nothing: exists",
    ])
  })

  it("notices a lock-out that the model of no topic has", () => {
    const lockedOut: RecordedRound = { server: broker("start", 2), topics: both(alone), lockedOut: [2] }
    expect(signatures([...roundsWith(), lockedOut])).toEqual(["null: state after start: lockedOut"])
  })

  it("reports an event that cannot happen in the model", () => {
    const again: RecordedRound = { server: broker("kill", 2), topics: both(alone) }
    expect(signatures([...roundsWith(), again])).toContain("a: state after kill: event")
  })

  it("tells the story of a difference", () => {
    expect(formatComparisonLines([compareRecording({ cluster, rounds: roundsWith({ elr: [] }) })]).slice(0, 7)).toEqual(
      [
        "1 × state after kill: elr",
        "  Topic b, up to round 3:",
        "    create assignment=[[2,1]] minInsyncReplicas=2 uncleanElection=false → leader 2 epoch 0 isr [1,2] replicas [2,1] end 0 1:[] 2:[]",
        "    write record=7 → leader 2 epoch 0 isr [1,2] replicas [2,1] end 1 1:[7] 2:[7]",
        "    kill broker 2 → leader 1 epoch 1 isr [1] replicas [2,1] end 1 1:[7]",
        "  Kafka: leader 1 epoch 1 isr [1] replicas [2,1] end 1 1:[7]",
        "  Model: leader 1 epoch 1 isr [1] replicas [2,1] elr [2] end 1 1:[7]",
      ],
    )
  })

  it("refuses a profile that the mode does not have", () => {
    expect(() => compareRecording({ cluster, rounds: roundsWith() }, { profile: "kafka-2.0" })).toThrow(
      /no model can follow/,
    )
  })
})
