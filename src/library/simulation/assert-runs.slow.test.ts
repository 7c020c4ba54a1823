import * as fc from "fast-check"
import {
  alwaysForEach,
  assertRuns,
  clusterRuns,
  clusterSetups,
  leaderOf,
  type Simulation,
  simulate,
  violationsOf,
} from "quorate"
import { describe, expect, test } from "vitest"
import { safeLastInIsr, unsafeRules } from "../../../test/helpers/library/unsafe-rules.ts"
import { expectFailureTranscript } from "../../../test/helpers/transcript.ts"

const small = { brokers: 2, "default.replication.factor": 2, "min.insync.replicas": 1 }

/** A suite whose only run is this one. */
const only = (cluster: Simulation<"kraft">) => fc.constant(cluster)
const once = { seed: 1, numRuns: 1, cover: { always: [1, () => true] } } as const

test("a suite that names no property checks liveness too", () => {
  const suite = (kafka: object) => () =>
    assertRuns(clusterRuns(clusterSetups({ model: "cluster", config: { kafka } })), { seed: 1 })
  expect(suite({ highWatermarkOnIsrChange: "left" })).toThrow("Property replicas-catch-up is violated")
})

test("the basic search has only the events that released checks know, each with the id of its broker", () => {
  const names =
    "write read crash stop restart isolate partition-network heal delete-topic create-topic reassign elect-preferred"
  const check = ({ results }: Simulation) =>
    results.every(
      ({ event, parsed }) => names.split(" ").includes(parsed.name) && !parsed.race && !event.includes("leader"),
    )
  assertRuns(clusterRuns({ model: "kraft" }), { seed: 1, numRuns: 30, check })

  const crashesOneLeader = ({ history }: Simulation<"kraft">) =>
    history.filter(({ result }, at) => result.event === `crash ${at && leaderOf(history[at - 1] as never, "orders-0")}`)
      .length < 2
  const runs = clusterRuns(
    { model: "kraft" },
    { weights: { write: 1, crash: 1, restart: 1 }, otherWeights: 0, fast: 0 },
  )
  expect(() => assertRuns(runs, { seed: 1, check: (cluster) => check(cluster) && crashesOneLeader(cluster) })).toThrow(
    '"events":["crash 1","crash 2"]',
  )
})

describe("a known bug", () => {
  const events = ["remove-replica orders-0 1 until read-metadata broker=1", "load-snapshot 1"] as const
  const hit = simulate({ model: "kraft", config: { kafka: small } }, events)

  test("fails no suite, and the result names it", () => {
    expect(violationsOf(hit)).toEqual([])
    expect(assertRuns(only(hit), once)).toMatchObject({
      runsWithKnownBugs: 1,
      knownBugs: [{ id: "stray-after-snapshot" }],
    })
    expect(assertRuns(only(hit), { ...once, strict: ["missed-epoch", "allowed-losses"] }).runs).toBe(1)
  })

  test.each([[true], [["known-bugs"]], [["stray-after-snapshot"]]])("fails a suite with strict: %j", async (strict) => {
    const suite = () => assertRuns(only(hit), { ...once, strict })
    expect(await expectFailureTranscript("transcripts/strict-known-bug.txt", suite)).toContain(
      "removed-replicas-stop is violated",
    )
  })

  test("is among the violations of a property that the setup names", () => {
    const named = simulate({ model: "kraft", config: { kafka: small }, properties: ["removed-replicas-stop"] }, events)
    expect(violationsOf(named).map(({ property }) => property)).toEqual(["removed-replicas-stop"])
  })

  test("hides no other bug, not even a stall that its own violation keeps from being checked", async () => {
    const rules = { electLeader: () => null }
    const both = simulate({ model: "kraft", config: { kafka: small }, rules }, [...events, "restart 2"])
    const message = await expectFailureTranscript("transcripts/hidden-by-known-bug.txt", () =>
      assertRuns(only(both), once),
    )
    expect(message).toContain(" is violated")
  })

  test("of an older release fails a suite only where it matters to the user", () => {
    const suite = (...properties: string[]) => {
      const setup = { model: "cluster", config: { kafka: { ...small, profile: "2.8" } }, properties } as const
      return assertRuns(fc.constant(simulate(setup, ["hold 2", "write acks=1", "remove-broker 2"])), once)
    }
    expect(suite().knownBugs).toMatchObject([{ id: "KAFKA-13091" }])
    expect(() => suite("replicas-catch-up")).toThrow("known bug KAFKA-13091")
  })
})

describe("an allowed loss", () => {
  test("is named, and fails a strict suite", async () => {
    const lost = only(simulate({ model: "kraft", config: { kafka: small } }, ["crash 2", "write", "lose-disk 1"]))
    const name = "a-lost-disk-costs-an-acknowledged-record"
    expect(assertRuns(lost, once).allowedLosses).toMatchObject([{ name, runs: 1 }])
    for (const strict of [true, [name]]) {
      const suite = () => assertRuns(lost, { ...once, strict })
      expect(await expectFailureTranscript("transcripts/strict-allowed-loss.txt", suite)).toContain("Lost: r1")
    }
  })

  test("by an unclean election is exempt in the full search, which injects it unasked", () => {
    const start = simulate({ model: "kraft", config: { kafka: small } }, ["crash 2", "write", "crash 1", "restart 2"])
    const suite = (search: "basic" | "full") => () =>
      assertRuns(clusterRuns(start, { search, weights: { "elect-unclean": 1 }, otherWeights: 0 }), once)
    expect(suite("basic")).toThrow("acknowledged-records-survive is violated")
    expect(suite("full")().allowedLosses.map(({ name }) => name)).toContain("uncleanElections")
  })
})

test("a quorum that has lost its majority with a disk excuses a leader that has not learned of a new setting", () => {
  const config = { kafka: small, kraft: { controllers: 2 } }
  const lost = simulate({ model: "kraft", config }, [
    "set-min-isr orders 2 delaying read-metadata",
    "lose-controller-disk 1",
  ])
  expect(assertRuns(only(lost), once).allowedLosses).toMatchObject([{ name: "controllerDiskLosses" }])
})

describe("a changed rule", () => {
  const suiteOf =
    (rules: object, options: object = {}) =>
    () =>
      assertRuns(clusterRuns({ model: "kraft", config: { kafka: options === once ? small : { brokers: 3 } }, rules }), {
        seed: 1,
        ...options,
      })

  test("is tested with races, which the user's check does not see", () => {
    const setup = { model: "kraft", config: { kafka: small }, rules: unsafeRules["join-one-behind"] } as const
    const check = ({ results }: Simulation) => results.every(({ parsed }) => parsed.race === undefined)
    // The usual number of runs needs the usual evidence, also if it is written out.
    expect(() => assertRuns(clusterRuns(setup), { seed: 1, check, numRuns: 100 })).toThrow(/^Property .* is violated/)
  })

  test("passes only with enough runs in which it makes a difference", async () => {
    expect(suiteOf(safeLastInIsr, { numRuns: 30 })().changedRules.electLeader).toBeGreaterThanOrEqual(10)
    expect(
      await expectFailureTranscript("transcripts/rule-rarely-tested.txt", suiteOf(safeLastInIsr, { numRuns: 5 })),
    ).toContain("undecided")
    expect(suiteOf(safeLastInIsr, once)).toThrow("undecided")
  })

  test("of the configuration needs that evidence too", () => {
    const setup = { model: "kraft", config: { kafka: { ...small, retention: "belowLogEnd" } } } as const
    expect(() => assertRuns(clusterRuns(setup), { seed: 1, numRuns: 12 })).toThrow(
      "kafka.retention=belowLogEnd made a difference in 0 runs",
    )
  })
})

test("an event with a weight must be generated, also if the given simulation has it", async () => {
  const start = simulate({ model: "kraft" }, ["write", "crash 1", "add-broker 4"])
  const runs = clusterRuns(start, { weights: { "add-broker": 5, write: 1 }, otherWeights: 0, maxEvents: 2 })
  const suite = () => assertRuns(runs, { seed: 1, numRuns: 2 })
  expect(await expectFailureTranscript("transcripts/event-never-generated.txt", suite)).toContain("undecided")
})

test("an alwaysForEach that never had an item is a doubt", () => {
  const empty = alwaysForEach({ name: "nothing-fails", says: "Nothing fails", each: () => [], broken: () => ({}) })
  expect(() => assertRuns(clusterRuns({ model: "kraft", properties: [empty] }), { seed: 1, numRuns: 3 })).toThrow(
    "no run exercised nothing-fails",
  )
})

test("a suite has the notes of its setup, and as many runs as fast-check's global setting", () => {
  const kafka = { "min.insync.replicas": 1, topics: { orders: { minInsyncReplicas: 2 } } }
  const before = fc.readConfigureGlobal()
  fc.configureGlobal({ ...before, numRuns: 7 })
  try {
    const { runs, notes } = assertRuns(clusterRuns({ model: "kraft", config: { kafka } }), { seed: 1 })
    expect([runs, notes]).toEqual([
      7,
      [expect.stringContaining("min.insync.replicas"), expect.stringMatching(/^Assumed/)],
    ])
  } finally {
    fc.configureGlobal(before)
  }
})

test.each([
  [() => assertRuns(clusterRuns({ model: "kraft" }), { strict: ["mised-epoch"] }), "did you mean missed-epoch?"],
  [() => assertRuns(clusterRuns({ model: "kraft" }), { strict: "all" as never }), "true, false or a list"],
  [() => assertRuns(clusterRuns({ model: "kraft" }), { runs: 1, numRuns: 2 }), "found both"],
  [() => assertRuns(fc.constant({}) as never), "use assertScenario or assertModel"],
  [() => simulate({ model: "kraft" }, "write" as never), "expected a list of events"],
  [() => simulate({ model: "kraft", properties: "none" as never }), "properties: expected a list"],
  [() => clusterSetups(undefined as never), "expected a setup"],
  [() => clusterRuns({ model: "kraft" }, { search: "deep" as never }), 'expected "basic" or "full"'],
])("a wrong argument is refused: %#", (work, says) => {
  expect(work).toThrow(says)
})
