// Measures the library's simulations in one process, and prints a table in Markdown. `speed.ts` runs it from the built code.

import { newChance, newSeededRandom } from "../../src/engine/random/generate/chance.ts"
import {
  assertRuns,
  clusterRuns,
  type EventOf,
  type SimulatedModel,
  simulate,
  step,
  violationsOf,
} from "../../src/index.ts"
import { upTo } from "../../src/model/up-to.ts"
import { markdown, median } from "./table.ts"

const rounds = Number(process.argv[2])
const models: readonly SimulatedModel[] = ["kraft", "cluster", "zookeeper"]

const cpuSeconds = (): number => process.cpuUsage().user / 1e6

function measure(work: () => unknown): number {
  const start = cpuSeconds()
  work()
  return cpuSeconds() - start
}

/** 100 runs of 20 events that are all possible: a write, or the crash or restart of one of three servers. */
function listRuns(): readonly (readonly EventOf<SimulatedModel>[])[] {
  const chance = newChance(newSeededRandom(1))
  return upTo(100).map(() => {
    const down = new Set<number>()
    return upTo(20).map((): EventOf<SimulatedModel> => {
      const id = 1 + chance.below(3)
      if (chance.happens(0.4)) return "write"
      return down.delete(id) ? `restart ${id}` : down.add(id) && (`crash ${id}` as const)
    })
  })
}

const runs = listRuns()
const count = runs.flat().length

const rows = models.map((model) => {
  // The first suite pays for building the model and for compiling, as in a test.
  const setup = { model, extends: "recommended" }
  const suite = measure(() => assertRuns(clusterRuns(setup), { seed: 1 }))
  const start = simulate(setup)
  const times = upTo(rounds).map(() => [
    measure(() => runs.map((events) => events.reduce(step, start).result)),
    measure(() => runs.map((events) => violationsOf(events.reduce(step, start)))),
  ])
  const [plain = 1, checked = 1] = [0, 1].map((at) => median(times.map((both) => both[at] ?? 0)))
  return [
    `\`${model}\``,
    (count / plain).toFixed(0),
    (count / checked).toFixed(0),
    (checked / plain).toFixed(2),
    suite.toFixed(1),
  ]
})
const head = [
  "Model",
  "Events a CPU second",
  "With the usual properties",
  "Their cost, times",
  "CPU seconds of a default suite",
]
console.log(markdown([head, ["---", "--:", "--:", "--:", "--:"], ...rows]).join("\n"))
