/* The names of fault families and triggers. */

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
