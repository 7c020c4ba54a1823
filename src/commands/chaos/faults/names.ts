import type { FaultKind, FaultName } from "../types.ts"

/* The names of faults and triggers. Two faults have an older id in JSON than the name that users read. */

const labels = [
  ["lose-answer", "lose-response"],
  ["delay-answer", "delay-response"],
] as const

/** The name of a fault in help and text reports. Both this name and the fault's id are valid input. */
export const faultLabel = <Name extends string>(name: Name) => labels.find(([id]) => id === name)?.[1] ?? name

/** The id of a fault, as in JSON and saved files. */
export const faultId = (name: FaultName): FaultKind =>
  (labels.find(([, label]) => label === name)?.[0] ?? name) as FaultKind

/**
 * Random plans mostly stay within a family. `clean` faults must cause no duplicates, and `on request` ones are off by
 * default.
 */
export type FaultFamily = "application" | "clean" | "cluster" | "dependency" | "on request"

/** A marker in the list of requests, for an application that uses a compacted topic. It triggers no fault. */
export const compactionMarker = "compaction"

/** The triggers of the proxies are `dependency`, `dependency2` and so on. */
export const dependencyTrigger = (index: number): string => `dependency${index === 0 ? "" : index + 1}`
export const isDependency = (trigger: string): boolean => /^dependency\d*$/.test(trigger)
