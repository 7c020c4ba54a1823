import type { Gap, Setting } from "../files/setting.ts"
import type { Findings } from "./findings.ts"
import type { Parts } from "./parts.ts"
import { countOf, type HasSettings, settingOf, switchOf } from "./values.ts"

/** A setting of the brokers that topics inherit. */
export interface Default<T> {
  readonly name: Gap
  readonly read: (setting: Setting) => T
  /** If brokers differ, the table is for the value that stops or loses most. */
  readonly isWorse: (value: T, other: T) => boolean
  /** The values that stop least and most, in a cluster of so many brokers. */
  readonly range?: (brokers: number) => { readonly best: T; readonly worst: T }
}

/** Stands for a minimum that is as high as the replication factor of its topic. */
export const allCopies = Number.POSITIVE_INFINITY

const copies = (name: Gap): Default<number> => ({
  name,
  read: countOf,
  isWorse: (value, other) => value < other,
  range: (brokers) => ({ best: Math.min(brokers, 5), worst: 1 }),
})
const minimum = (name: Gap): Default<number> => ({
  name,
  read: countOf,
  isWorse: (value, other) => value > other,
  range: () => ({ best: 1, worst: allCopies }),
})

export const defaultCopies = copies("default.replication.factor")
export const defaultMinimum = minimum("min.insync.replicas")
export const offsetsCopies = copies("offsets.topic.replication.factor")
export const transactionCopies = copies("transaction.state.log.replication.factor")
export const transactionMinimum = minimum("transaction.state.log.min.isr")

export const defaultUnclean: Default<boolean> = {
  name: "unclean.leader.election.enable",
  read: switchOf,
  isWorse: (value) => value,
}

/** What some processes have for a setting. A process that does not set it has the standard value. */
export function agreed<T>(
  processes: readonly HasSettings[],
  { name, read, isWorse }: Default<T>,
  standard: T,
  findings: Findings,
): T {
  const all = processes.map((process) => {
    const setting = settingOf(process, name)
    return { setting, value: setting === undefined ? standard : read(setting) }
  })
  const set = all.filter(({ setting }) => setting !== undefined)
  const [first] = set
  if (first === undefined) {
    findings.assume(`${name}=${standard}`)
    return standard
  }
  const worst = all.reduce(
    (least, one) => (isWorse(one.value, least.value) && one.value !== least.value ? one : least),
    first,
  )
  const other = [...set, ...all].find(({ value }) => value !== worst.value)
  if (worst.setting !== undefined) findings.take(worst.setting, String(worst.value))
  if (other !== undefined)
    findings.note(
      other.setting ?? worst.setting,
      `${name} is ${other.value} for one broker, and ${worst.value} for another. The table is for ${worst.value}`,
    )
  return worst.value
}

/** The best or the worst value, if that is asked for and a gap leaves the setting open. What a running cluster shows is certain. */
export function leaned<T>(
  { name, range }: Default<T>,
  processes: readonly HasSettings[],
  { defaults, observed }: Parts,
  findings: Findings,
): T | undefined {
  const isShown = [{ settings: defaults }, ...observed].some(({ settings = [] }) => settingOf({ settings }, name))
  const isStated = processes
    .map((one) => settingOf(one, name))
    .every((one) => one !== undefined && one.suppliedBy === undefined)
  if (isShown || range === undefined) return undefined
  return findings.lean(isStated ? [name, "settings"] : [name, "settings", "unset"], range(processes.length))
}
