import { expect, test } from "vitest"
import type { PartitionView, RecordedRound } from "../../../src/driver/instance/recording.ts"
import { upTo } from "../../../src/model/up-to.ts"
import { chanceFrom } from "../chance.ts"
import { kafka } from "./subject.ts"

const view: PartitionView = {
  leader: 1,
  epoch: 0,
  isr: [1, 2],
  replicas: [1, 2],
  adding: [],
  removing: [],
  elr: [],
  logs: {},
  end: 0,
}

/** An episode on servers whose topics never change. Each of its moves must be playable. */
function episode(seed: number): readonly RecordedRound[] {
  const shape = { release: "kafka-4.4.0", mode: "kraft", brokers: 4, quorum: seed % 2 === 0 ? 1 : 3 } as const
  const rounds: RecordedRound[] = []
  for (const move of kafka.draw(chanceFrom(seed), shape, { topics: 3, faults: 12 }, rounds)) {
    expect(kafka.whyUnplayable(shape, rounds, move)).toBeUndefined()
    rounds.push({ ...move, topics: { t1: [view], t2: [view] } })
  }
  return rounds
}

test("a seed draws the same episode again, and another seed draws another", () => {
  expect(episode(1)).toEqual(episode(1))
  expect(episode(1)).not.toEqual(episode(3))
})

test("episodes have every kind of event", () => {
  const rounds = upTo(10).flatMap(episode)
  const ofServers = (role: string) => new Set(rounds.flatMap(({ server }) => (server?.role === role ? server.is : [])))
  const requests = rounds.flatMap((round) => Object.values(round.requests ?? {}))
  expect(ofServers("broker")).toEqual(new Set(["kill", "stop", "start", "start-empty", "pause", "resume"]))
  expect(ofServers("quorum")).toEqual(new Set(["kill", "stop", "start", "pause", "resume"]))
  expect(new Set(requests.map(({ is }) => is))).toEqual(
    new Set([
      "create",
      "write",
      "reassign",
      "cancel",
      "elect-preferred",
      "elect-unclean",
      "configure",
      "add-partition",
      "delete",
    ]),
  )
  const sizes = requests.flatMap((request) => (request.is === "reassign" ? request.replicas.length : []))
  expect(new Set(sizes)).toEqual(new Set([0, 1, 2, 3]))
})
