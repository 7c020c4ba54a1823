import { expect, inject, test } from "vitest"
import { type Portion, selectPortion } from "../../test/helpers/sample.ts"
import { kafkaModel } from "../../tools/strict/kafka/index.ts"
import { listDivergences } from "../../tools/test/verdict.ts"
import { concurrentServerMutants } from "./mutants/concurrency.ts"
import { serverMutants } from "./mutants/index.ts"
import { noisyHooks } from "./noise.ts"
import { catchWrongServer, featuresOf, testThrough } from "./through-filter.ts"

const features = kafkaModel.features.map(({ name }) => name)

/** Tests a real broker behind a filter, which adds one bug at a time. */
export function testServerMutants(portion: Portion): void {
  const broker = inject("sharedBroker")
  const select = <Mutant extends { readonly wrong: string }>(all: readonly Mutant[]) =>
    selectPortion(portion, all, ({ wrong }) => wrong, 8)
  /** The most runs that a mutant has needed, by the features of its test. */
  const runsNeeded = new Map<string, number>()

  // This also makes the broker create its internal topics, which would take too long for the short timeout of a wrong server.
  test("passes if the filter changes nothing", async () => {
    const report = await testThrough(broker, {}, { features, runs: 3 * features.length })
    expect(report).toMatchObject({ verdict: "passed", violations: [], tolerated: [], leftovers: [] })
  })

  test.concurrent.for(select(serverMutants).map((server) => [server.rule, server.wrong, server] as const))(
    "breaks %s if it %s",
    async ([, , server], { expect }) => {
      const { divergence, report } = await catchWrongServer(broker, server)
      const tested = featuresOf(server)?.join() ?? ""
      runsNeeded.set(tested, Math.max(report.runs, runsNeeded.get(tested) ?? 0))
      expect(divergence?.lines.at(-1)?.answer).toMatch(server.shows ?? /./)
    },
  )

  test("the runs that found those mutants pass if the filter changes nothing", async () => {
    expect(runsNeeded.size).toBeGreaterThan(0)
    for (const [tested, runs] of runsNeeded) {
      const report = await testThrough(broker, {}, { features: tested === "" ? undefined : tested.split(","), runs })
      expect(listDivergences(report), tested).toEqual([])
    }
  })

  test.concurrent.for(select(concurrentServerMutants).map((server) => [server.rule, server.wrong, server] as const))(
    "breaks %s for concurrent clients if it %s",
    async ([rule, , { hooks, restarts }], { expect }) => {
      const machine = { hasRestarted: false }
      const fault = async (): Promise<void> => {
        machine.hasRestarted = true
      }
      const options = { features: ["concurrency"], ...(restarts && { fault, faults: 1, timeout: 1 }) }
      const divergences = listDivergences(await testThrough(broker, hooks(machine), options))
      expect(divergences.map(({ id }) => id)).toContain(rule)
    },
  )

  // This one cannot clean up after itself, so no test of the gate shares a broker with it.
  if (portion === "rest")
    test("gives findings, and no crash, if random fields of its answers are wrong", async () => {
      const report = await testThrough(broker, noisyHooks(1), { features, budget: 5, timeout: 1 })
      expect(report.verdict).toBe("violated")
    })
}
