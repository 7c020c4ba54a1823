// Builds the static broker settings with which a served cluster starts, from the user's and from defaults for tests.

import { loadCatalogue, loadTable } from "../../../src/deployment/kafka-settings/catalogue.ts"
import { validateValue } from "../../../src/deployment/kafka-settings/values.ts"
import { toRelease } from "../../../src/driver/release-facts.ts"
import {
  type KafkaDefaults,
  kafkaDefaults,
  recommendedSettings,
} from "../../../src/model/broker/known-settings/defaults.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { releaseOf } from "../releases.ts"
import type { ServerPlan } from "../server.ts"
import {
  allBrokers,
  type BrokerSetting,
  effectiveSettings,
  ServedSettings,
  type SettingOverrides,
} from "../settings.ts"

type Plan = Pick<ServerPlan, "rules" | "version" | "brokers">

/** The names in any release, from which a typo gets its suggestion. */
export const brokerSettingNames = (): readonly string[] => [...new Set(loadTable("broker").map(({ name }) => name))]

/** Settings of single listeners, of plugins and vendors, and of releases before KRaft. */
const uncatalogued =
  /^(listener\.name|confluent|config\.providers|rsm\.config|rlmm\.config|metrics\.(context|jmx))\.|^((advertised\.)?(host\.name|port)|cluster\.id|quota\.(producer|consumer)\.default|super\.users|allow\.everyone\.if\.no\.acl\.found|zookeeper\.sync\.time\.ms)$/

/** Whether a name can stand in the configuration of some Kafka broker. */
export const isBrokerSetting = (name: string): boolean =>
  uncatalogued.test(name) || loadTable("broker").some((one) => one.name === name)

/** What no option changes. */
const fixed: SettingOverrides = new Map([
  ["offsets.topic.num.partitions", "1"],
  ["transaction.state.log.num.partitions", "1"],
])

/**
 * The setup `recommended`, as far as the brokers allow, and short timers for quick tests. A cluster's files replace
 * all its replication settings.
 */
function testDefaults(
  { brokers, rules, version }: Plan,
  given: SettingOverrides,
): Partial<Record<BrokerSetting, number>> {
  const usual = { ...kafkaDefaults(toRelease(version)), ...recommendedSettings(toRelease(version)) }
  const fitting = (name: `${string}.replication.factor` & keyof KafkaDefaults): number => Math.min(brokers, usual[name])
  const ofState = Number(
    given.get("transaction.state.log.replication.factor") ?? fitting("transaction.state.log.replication.factor"),
  )
  // One replica must be able to fail.
  const leavingOne = (minimum: number, replicas: number): number => Math.max(1, Math.min(minimum, replicas - 1))
  // With `asConfigured`, as in older releases, the minimum ISR is not capped at the replication factor. If the user has
  // set a factor of 1, a minimum of 2 would then reject all writes with acks=all.
  const needsOne =
    rules.cluster.kafka.minInsyncReplicasLimit === "asConfigured" &&
    [...given].some(([name, value]) => name.endsWith(".replication.factor") && Number(value) === 1)
  return {
    "default.replication.factor": fitting("default.replication.factor"),
    "min.insync.replicas": needsOne ? 1 : leavingOne(usual["min.insync.replicas"], brokers),
    "offsets.topic.replication.factor": fitting("offsets.topic.replication.factor"),
    "transaction.state.log.replication.factor": fitting("transaction.state.log.replication.factor"),
    "transaction.state.log.min.isr": leavingOne(usual["transaction.state.log.min.isr"], ofState),
    "broker.session.timeout.ms": 0,
    "replica.lag.time.max.ms": 2000,
    "group.initial.rebalance.delay.ms": 0,
    "group.consumer.heartbeat.interval.ms": 500,
    "group.consumer.min.heartbeat.interval.ms": 500,
    "max.connections": 1000,
  }
}

const hasEffect = (name: string): boolean => effectiveSettings.includes(name as BrokerSetting)

/**
 * The settings with which a cluster starts, and the names in `given` that change nothing. Throws if a value is invalid.
 */
export function initialSettings(
  given: SettingOverrides,
  plan: Plan,
): { readonly settings: ServedSettings; readonly withoutEffect: readonly string[] } {
  const release = releaseOf(plan)
  // A Compose file may leave a value to a variable. Such a setting is dropped if it has no effect, so that it cannot
  // fail validation.
  const usable = [...given].filter(([name, value]) => hasEffect(name) || !value.includes("$"))
  for (const [name, value] of usable) {
    const setting = loadCatalogue("broker", release).get(name) ?? loadTable("broker").find((one) => one.name === name)
    if (setting === undefined) continue
    // Kafka gives some times and counts no range, and fails later. A negative retention means no limit.
    const isCount = hasEffect(name) && setting.type !== "boolean" && !name.startsWith("log.retention.")
    const valid = setting.valid || (isCount ? "0.." : "")
    const problem = validateValue(name, { ...setting, valid }, value)
    if (problem !== undefined) throw new QuorateError("USAGE", problem)
  }
  const defaults = Object.entries(testDefaults(plan, given)).map(([name, value]) => [name, `${value}`] as const)
  const settings = new ServedSettings(release, new Map([...defaults, ...usable, ...fixed]))
  // With KIP-966, the controller makes this a dynamic default, so that all brokers agree on it.
  if (plan.rules.cluster.kraft.eligibleLeaderReplicas === "on")
    settings.replace("broker", allBrokers, new Map([["min.insync.replicas", settings.text("min.insync.replicas")]]))
  return {
    settings,
    withoutEffect: [...given.keys()].filter((name) => !hasEffect(name) && fixed.get(name) !== given.get(name)),
  }
}
