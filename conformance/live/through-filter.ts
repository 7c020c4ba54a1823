import { kafkaModel } from "../../tools/strict/kafka/index.ts"
import { parseRuleName } from "../../tools/test/catalog.ts"
import type { TestOptions } from "../../tools/test/options.ts"
import type { Divergence, TestReport } from "../../tools/test/report.ts"
import { testServer } from "../../tools/test/test-server.ts"
import { listDivergences } from "../../tools/test/verdict.ts"
import type { Address } from "../../tools/wire/dial.ts"
import { BrokerFilter } from "./filter.ts"
import type { FilterHooks, ServerMutant } from "./server-mutant.ts"

/** Tests a real broker through a filter. Throws the first mistake of a hook. */
export async function testThrough(broker: Address, hooks: FilterHooks, options: TestOptions): Promise<TestReport> {
  const filter = await BrokerFilter.start(broker, hooks)
  const report = await testServer(filter.url, { allowShared: true, ...options }).finally(() => filter.close())
  if (filter.errors.length > 0) throw filter.errors[0]
  return report
}

export interface Caught {
  readonly report: TestReport
  /** Of the rule that the wrong server breaks. It is not shrunk. */
  readonly divergence: Divergence | undefined
}

/** The features whose runs find a mutant. Undefined stands for all. */
export function featuresOf({ rule, features }: ServerMutant): TestOptions["features"] {
  const own = kafkaModel.features.find(({ rules }) => rule in rules)
  return features ?? (own && [own.name])
}

/** Tests a mutant until its rule fails. */
export async function catchWrongServer(
  broker: Address,
  server: ServerMutant,
  options: TestOptions = {},
): Promise<Caught> {
  let isFound = false
  const report = await testThrough(broker, server.hooks(), {
    features: featuresOf(server),
    runs: 100,
    timeout: 4,
    onProgress: ({ found }) => {
      isFound = found.map(parseRuleName).includes(server.rule)
    },
    shouldStop: () => isFound,
    ...options,
  })
  return { report, divergence: listDivergences(report).find(({ rule }) => rule.name === server.rule) }
}
