// Lists the features and rules that `quorate test` checks for each system, without connecting to a server.

import { QuorateError } from "../../src/support/errors.ts"
import { formatSuggestion } from "../../src/support/nearest.ts"
import type { StrictFeature, StrictModel } from "../strict/core/feature.ts"
import { protocolRules, surplusRules } from "../strict/core/protocol.ts"
import type { StrictRule } from "../strict/core/rule.ts"
import { kafkaModel } from "../strict/kafka/index.ts"
import { zooKeeperModel } from "../strict/zookeeper/index.ts"
import type { ServerUrl } from "../wire/url.ts"
import { concurrency, type LiveProperties, listLiveRules } from "./concurrent/properties.ts"
import { kafkaLiveProperties } from "./kafka/concurrent/properties.ts"
import { zooKeeperLiveProperties } from "./zookeeper/concurrent/properties.ts"

export type LiveSystem = ServerUrl["system"]

export const models: Readonly<Record<LiveSystem, StrictModel>> = { kafka: kafkaModel, zookeeper: zooKeeperModel }

export const properties: Readonly<Record<LiveSystem, LiveProperties>> = {
  kafka: kafkaLiveProperties,
  zookeeper: zooKeeperLiveProperties,
}

export const liveSystems = Object.keys(models) as readonly LiveSystem[]

type Row = Pick<StrictFeature<unknown, unknown>, "name" | "rules" | "lacks">

/** The rows of the first phase. */
export function listStrictRows(system: LiveSystem): readonly Row[] {
  const rules = { ...protocolRules, ...(system === "kafka" && surplusRules) }
  return [{ name: "protocol", rules }, ...models[system].features]
}

/** The rows of a report. They hold all rules that a test of this system can check. */
function listRows(system: LiveSystem): readonly Row[] {
  return [...listStrictRows(system), { name: concurrency, rules: listLiveRules(properties[system]) }]
}

export interface ListedRule extends StrictRule {
  readonly system: LiveSystem
  readonly feature: string
}

/** The rules of some systems: all, or those of some features. */
export function selectRules(systems: readonly LiveSystem[], features?: readonly string[]): readonly ListedRule[] {
  const rows = systems.flatMap((system) => listRows(system).map((row) => ({ system, ...row })))
  const names = new Set(rows.map(({ name }) => name))
  const unknown = features?.find((name) => !names.has(name))
  if (unknown !== undefined)
    throw new QuorateError(
      "USAGE",
      `expected a feature, found ${unknown || "nothing"}${formatSuggestion(unknown, names)}`,
    )
  return rows
    .filter(({ name }) => features?.includes(name) ?? true)
    .flatMap(({ system, name, rules }) => Object.values(rules).map((rule) => ({ system, feature: name, ...rule })))
}

/**
 * The name of the rule in the id of a divergence. The id of a request without a response has a suffix, as in
 * `requests-are-answered/Fetch`.
 */
export const parseRuleName = (id: string): string => id.replace(/\/[\w-]+$/, "")
