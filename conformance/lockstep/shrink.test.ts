import { describe, expect, test } from "vitest"
import type { LockstepMove, RecordedRound, ServerEvent, TopicRequest } from "../../src/driver/instance/recording.ts"
import { findRecurring, shrinkRecording } from "./examine.ts"
import { type KafkaLockstepTypes, kafka } from "./kafka/subject.ts"
import { findOutages } from "./shrink.ts"
import type { DifferenceLocation, LockstepSubject } from "./subject.ts"

const cluster = { release: "kafka-4.4.0", mode: "kraft", brokers: 4, quorum: 1 } as const
const on = (is: ServerEvent["is"], id: number, role: ServerEvent["role"] = "broker"): LockstepMove => ({
  server: { is, role, id },
})
const to = (request: TopicRequest): LockstepMove => ({ requests: { orders: request } })
const write = (record: number): LockstepMove => to({ is: "write", record })
const create = to({ is: "create", assignment: [[1, 2]], minInsyncReplicas: 1, uncleanElection: false })
const cancel = to({ is: "cancel" })
const election = to({ is: "elect-unclean" })

const timeline = [
  ...[create, write(1), on("stop", 1), write(2), write(3), on("start", 1), on("pause", 3), write(4), on("kill", 2)],
  ...[
    write(5),
    election,
    write(6),
    on("resume", 3),
    on("kill", 4),
    write(7),
    write(8),
    cancel,
    write(9),
    on("start", 2),
  ],
]

type Types = Omit<KafkaLockstepTypes, "comparison"> & {
  readonly comparison: { readonly differences: readonly DifferenceLocation[] }
}

/** Servers that differ from their model at a cancellation, if an unclean election ran after broker 2 was killed. */
function differencesIn(rounds: readonly RecordedRound[]): readonly DifferenceLocation[] {
  const kill = rounds.findIndex(({ server }) => server?.is === "kill" && server.id === 2)
  const isElected = (topic: string, round: number): boolean =>
    kill >= 0 && rounds.slice(kill, round).some(({ requests }) => requests?.[topic]?.is === "elect-unclean")
  return rounds.flatMap(({ requests = {} }, round) =>
    Object.entries(requests).flatMap(([topic, { is }]) =>
      is === "cancel" && isElected(topic, round) ? [{ topic, round }] : [],
    ),
  )
}

/** Kafka's way to build and narrow timelines, on servers that need no Java. */
function examination(runs: number, compare = differencesIn) {
  const clusters: LockstepMove[][] = []
  const subject: LockstepSubject<Types> = {
    ...kafka,
    async start() {
      const played: LockstepMove[] = []
      clusters.push(played)
      const perform = async (move: LockstepMove): Promise<RecordedRound> => {
        expect(kafka.whyUnplayable(cluster, played, move)).toBeUndefined()
        played.push(move)
        return move
      }
      return { perform, close: async () => {} }
    },
    compare: ({ rounds }) => ({ differences: compare(rounds) }),
    symptomOf: () => "cancel",
    describeDifference: () => [],
    report: () => [],
  }
  return { subject, runs, clusters }
}

const recording = { cluster, rounds: timeline }
const difference = { topic: "orders", round: timeline.indexOf(cancel) }
const names = (moves: readonly LockstepMove[]): readonly string[] =>
  moves.flatMap(({ server, requests = {} }) =>
    server ? `${server.is} ${server.id}` : Object.values(requests).map(({ is }) => is),
  )

describe("shrinking", () => {
  test("keeps only the moves that a difference needs, and starts few clusters", async () => {
    const how = examination(20)
    expect(names((await shrinkRecording(how, recording, difference)).rounds)).toEqual([
      "create",
      "kill 2",
      "elect-unclean",
      "cancel",
    ])
    expect(how.clusters.length).toBeLessThanOrEqual(7)
  })

  test("starts no more clusters than it may, and the timeline still shows the difference", async () => {
    const how = examination(1)
    const { rounds } = await shrinkRecording(how, recording, difference)
    expect(how.clusters).toHaveLength(1)
    expect(rounds.length).toBeLessThan(difference.round)
    expect(differencesIn(rounds)).toHaveLength(1)
  })

  test("keeps the timeline if no shorter one shows the difference", async () => {
    const { rounds } = await shrinkRecording(
      examination(20, () => []),
      recording,
      difference,
    )
    expect(names(rounds)).toEqual(names(timeline.slice(0, difference.round + 1)))
  })

  test("leaves out a failure together with the event that ends it", () => {
    const moves = [on("pause", 1), on("kill", 1, "quorum"), on("kill", 1), on("start-empty", 1), on("stop", 1)]
    expect(findOutages(moves).map(names)).toEqual([
      ["pause 1", "kill 1", "start-empty 1"],
      ["kill 1"],
      ["kill 1", "start-empty 1"],
      ["stop 1"],
    ])
  })
})

test("all differences of a tape run again on one cluster, and only those that show again count", async () => {
  const withOther = timeline.map((move) =>
    move.requests
      ? ({ requests: { ...move.requests, other: { is: "cancel" }, quiet: { is: "delete" } } } as const)
      : move,
  )
  const how = examination(1)
  const again = await findRecurring(how, { cluster, rounds: withOther }, [{ topic: "other", round: 3 }, difference])
  expect(again).toEqual([difference])
  expect(how.clusters.map((moves) => Object.keys(moves.at(-1)?.requests ?? {}))).toEqual([["orders", "other"]])
})
