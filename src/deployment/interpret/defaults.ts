// Resolves the broker settings that topics inherit, such as `min.insync.replicas`, where brokers disagree or the input
// does not show the value.

import { type ClusterRelease, findKafkaVersion } from "../../driver/release.ts"
import { toRelease } from "../../driver/release-facts.ts"
import { type KafkaDefaults, kafkaDefaults } from "../../model/broker/known-settings/defaults.ts"
import type { InputGap, InputSetting } from "../files/setting.ts"
import type { Extremes, Interpretation } from "./interpretation.ts"
import type { ClusterParts } from "./parts.ts"
import { type HasSettings, parseBoolean, parseCount, settingOf } from "./values.ts"

/** What a cluster has where its files set nothing. */
export const defaultsOfRelease = (cluster: ClusterRelease): KafkaDefaults =>
  kafkaDefaults(toRelease(findKafkaVersion(cluster)))

/** A setting of the brokers that topics inherit. */
export interface BrokerDefault<T> {
  readonly name: InputGap
  readonly read: (setting: InputSetting) => T
  /** If brokers differ, the table is for the value that stops or loses most. */
  readonly isWorse: (value: T, other: T) => boolean
  /** Its extreme values in a cluster of so many brokers. */
  readonly range: (brokers: number) => Extremes<T>
}

/** Stands for a minimum that is as high as the replication factor of its topic. */
export const allReplicas = Number.POSITIVE_INFINITY

/**
 * The extremes of `min.insync.replicas`: 1 stops least and loses most, all replicas stop most, and 2 stands for a value
 * that protects records.
 */
export const minIsrRange = { best: 1, worst: allReplicas, safest: 2, weakest: 1 } as const

const defineReplication = (name: InputGap): BrokerDefault<number> => ({
  name,
  read: parseCount,
  isWorse: (value, other) => value < other,
  range: (brokers) => ({ best: Math.min(brokers, 5), worst: 1 }),
})
const defineMinIsr = (name: InputGap): BrokerDefault<number> => ({
  name,
  read: parseCount,
  isWorse: (value, other) => value > other,
  range: () => minIsrRange,
})

export const defaultReplication = defineReplication("default.replication.factor")
export const defaultMinIsr = defineMinIsr("min.insync.replicas")
export const offsetsReplication = defineReplication("offsets.topic.replication.factor")
export const transactionReplication = defineReplication("transaction.state.log.replication.factor")
export const transactionMinIsr = defineMinIsr("transaction.state.log.min.isr")

export const defaultUnclean: BrokerDefault<boolean> = {
  name: "unclean.leader.election.enable",
  read: parseBoolean,
  isWorse: (value) => value,
  range: () => ({ safest: false, weakest: true }),
}

/** What some processes have for a setting. A process that does not set it has the standard value. */
export function resolveDefault<T>(
  processes: readonly HasSettings[],
  { name, read, isWorse, range }: BrokerDefault<T>,
  standard: T,
  interpretation: Interpretation,
): T {
  const all = processes.map((process) => {
    const setting = settingOf(process, name)
    return { setting, value: setting === undefined ? standard : read(setting) }
  })
  const set = all.filter(({ setting }) => setting !== undefined)
  const [first] = set
  if (first === undefined) {
    interpretation.assume(`${name}=${standard}`, name)
    return standard
  }
  const worst = all.reduce(
    (least, one) => (isWorse(one.value, least.value) && one.value !== least.value ? one : least),
    first,
  )
  const other = [...set, ...all].find(({ value }) => value !== worst.value)
  if (worst.setting !== undefined) interpretation.take(worst.setting, String(worst.value))
  if (other === undefined) return worst.value
  // Each partition has the minimum of its leader. The result is for the highest minimum, which stops most. That would
  // hide a broker with the minimum 1, which acknowledges records alone, so such a broker leaves a gap.
  const weak = all.find(({ value }) => value !== worst.value && value === range(processes.length).weakest)
  const { setting, value } = weak ?? other
  const says = `${name} is ${value} for one broker, and ${worst.value} for another. The table is for ${worst.value}`
  if (weak === undefined) interpretation.note(setting ?? worst.setting, says)
  else interpretation.note(setting ?? worst.setting, `${says}. Give all brokers that value`, "lowest minimum")
  return interpretation.pickExtreme(["lowest minimum"], { weakest: weak?.value }) ?? worst.value
}

/**
 * The best or the worst value, if that is asked for and a gap leaves the setting open. What a running cluster shows is
 * certain.
 */
export function pickExtremeDefault<T>(
  { name, range }: BrokerDefault<T>,
  processes: readonly HasSettings[],
  { defaults, observed }: ClusterParts,
  interpretation: Interpretation,
): T | undefined {
  const isShown = [{ settings: defaults }, ...observed].some(({ settings = [] }) => settingOf({ settings }, name))
  const isStated = processes
    .map((one) => settingOf(one, name))
    .every((one) => one !== undefined && one.suppliedBy === undefined)
  if (isShown) return undefined
  return interpretation.pickExtreme(
    isStated ? [name, "settings"] : [name, "settings", "unset"],
    range(processes.length),
  )
}
