import { describe, expect, test } from "vitest"
import type { z } from "zod"
import { exhaustive, explore } from "../../src/engine/index.ts"
import type { Property } from "../../src/engine/property.ts"
import { tolerated } from "../../src/model/quorum/index.ts"
import {
  defaultZooKeeperBehaviour,
  type ZooKeeperState,
  zooKeeper,
  zooKeeperConfig,
} from "../../src/model/zookeeper/index.ts"
import { expectFixed } from "../../test/helpers/control.ts"
import {
  acknowledgedWritesSurvive,
  anElectionIsRefused,
  anOldLeaderLingers,
  noSplitBrainInZooKeeper,
  treesConverge,
  watchesFireOnceAndFirst,
  zooKeeperFailsOver,
  zooKeeperProperties,
} from "./index.ts"
import { countToleratedCrashes } from "./odd-ensembles.ts"

type Given = z.input<typeof zooKeeperConfig>

const model = (given: Given) => zooKeeper(zooKeeperConfig.parse(given))
const check = (given: Given, ...properties: readonly Property<ZooKeeperState>[]) =>
  exhaustive(model(given), properties, { healing: false })
const properties = zooKeeperProperties.filter(({ kind }) => kind === "always" || kind === "alwaysNext")

/**
 * A property, a wrong choice, a configuration in which that choice violates the property, and the number of steps of a
 * shortest trace.
 */
interface Wrong {
  readonly property: Property<ZooKeeperState>
  readonly wrong: NonNullable<Given["zookeeper"]>
  readonly given: Given
  readonly steps: number
}

const four: Given = { servers: 4, clients: 0, budgets: { serverCrashes: 1, writes: 0 } }
const fourWithAClient: Given = { servers: 4, budgets: { serverCrashes: 2 } }
const losingTails: Given = { budgets: { serverCrashes: 2, serverTailLosses: 1 } }
const watching: Given = { budgets: { serverCrashes: 0, writes: 2, watches: 1 } }

const wrongModels: readonly Wrong[] = [
  { property: noSplitBrainInZooKeeper, wrong: { electionQuorum: "half" }, given: four, steps: 4 },
  { property: noSplitBrainInZooKeeper, wrong: { writeQuorum: "half" }, given: fourWithAClient, steps: 4 },
  { property: acknowledgedWritesSurvive, wrong: { writeQuorum: "half" }, given: fourWithAClient, steps: 4 },
  { property: acknowledgedWritesSurvive, wrong: { flush: "afterAck" }, given: losingTails, steps: 7 },
  { property: watchesFireOnceAndFirst, wrong: { watches: "replyFirst" }, given: watching, steps: 9 },
  { property: watchesFireOnceAndFirst, wrong: { watches: "everyTime" }, given: watching, steps: 13 },
]

describe("mutants", () => {
  test.each(wrongModels)("$property.name is violated by $wrong", ({ property, wrong, given, steps }) => {
    const { verdict, violation } = check({ ...given, zookeeper: wrong }, property)
    expect([verdict, violation?.length]).toEqual(["violated", steps])
  })

  test.each(wrongModels)("$property.name holds without $wrong", ({ property, wrong, given }) => {
    const properties = [property]
    expectFixed({ model: model({ ...given, zookeeper: wrong }), properties }, { model: model(given), properties })
    expect(explore(model(given), properties, { runs: 150 }).verdict).toBe("passed")
  })

  test("with a majority of lost disks, acknowledged writes are lost even without a wrong choice", () => {
    const { violation } = check({ budgets: { serverCrashes: 2, serverDiskLosses: 1 } }, acknowledgedWritesSurvive)
    expect(violation?.where).toMatchObject({ what: "a leader is without it" })
  })
})

describe("the right model", () => {
  test.each([
    ["one crash of three", { budgets: { serverCrashes: 1 } }, 4722],
    ["three crashes of five", { servers: 5, clients: 0, budgets: { serverCrashes: 3, writes: 0 } }, 19_146],
    ["one cut", { clients: 0, budgets: { cuts: 3, serverCrashes: 0, writes: 0 } }, null],
  ] as const)("satisfies every property: %s", (_what, given, states) => {
    const report = check(given, ...properties)
    expect(report.verdict).toBe("holds")
    if (states !== null) expect(report.states.distinct).toBe(states)
  })

  test("passes random runs with every fault except lost disks, and reaches every goal", () => {
    const budgets = { serverCrashes: 2, cuts: 3, sessionExpiries: 1, clientCrashes: 1, writes: 2, creates: 2, reads: 2 }
    const busy = model({
      clients: 2,
      inFlight: "either",
      zookeeper: { electors: "anyQuorum" },
      budgets: { ...budgets, watches: 2 },
    })
    expect(explore(busy, zooKeeperProperties, { runs: 1_000 }).verdict).toBe("passed")
  })

  test("recovers from every state", () => {
    expect(exhaustive(model({}), [treesConverge]).verdict).toBe("holds")
  })

  test("fails over, rejects an election, and has an old leader that does not notice", () => {
    const goals = [zooKeeperFailsOver, anElectionIsRefused, anOldLeaderLingers]
    const given = { clients: 0, budgets: { serverCrashes: 2, cuts: 2, writes: 0 } }
    expect(check(given, ...goals).verdict).toBe("holds")
  })
})

describe("odd ensembles", () => {
  const half = { electionQuorum: "half", writeQuorum: "half" } as const

  test("with half as a quorum, four servers would survive two crashes, at the price of a split brain", () => {
    expect(countToleratedCrashes(4, { ...defaultZooKeeperBehaviour, ...half })).toBe(2)
    expect(countToleratedCrashes(4)).toBe(1)
  })

  test.each([1, 2, 3, 4, 5, 6, 7])("an ensemble of %i tolerates as many crashes as arithmetic says", (size) => {
    expect(countToleratedCrashes(size)).toBe(tolerated(size))
  })

  test.each([4, 2, 6])("an ensemble of %i tolerates no more crashes than one with a server less", (size) => {
    expect(countToleratedCrashes(size)).toBe(countToleratedCrashes(size - 1))
  })

  describe.each(["server", "zab"] as const)("with grain %s", (grain) => {
    const behaviour = { ...defaultZooKeeperBehaviour, grain, election: "oracle" } as const

    test.each([3, 4, 5])("an ensemble of %i tolerates as many crashes as arithmetic says", (size) => {
      expect(countToleratedCrashes(size, behaviour)).toBe(tolerated(size))
    })

    test("with half as a quorum, four servers would survive two crashes", () => {
      expect(countToleratedCrashes(4, { ...behaviour, ...half })).toBe(2)
    })
  })
})
