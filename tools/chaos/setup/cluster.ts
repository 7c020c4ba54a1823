import { checkOptions } from "../../../src/support/validate.ts"
import { readClusterOption } from "../../serve/plan.ts"
import type { ChaosOptions } from "../options/types.ts"
import { optionsSchema } from "./schema.ts"

/** Replaces the option `cluster` with what its files say, as `startCluster` reads them. */
export async function withClusterOption(given: ChaosOptions): Promise<ChaosOptions> {
  checkOptions(optionsSchema, given)
  const { cluster, ...options } = given
  if (cluster === undefined) return options
  const own = { brokers: options.brokers, kafka: options.kafka, topics: options.topics, set: options.set }
  const { brokers, kafka, topics, set } = (await readClusterOption({ ...own, cluster })).options
  return { ...options, brokers, kafka, topics, set }
}
