// A timing says how the messages and timeouts of one run depart from the settled run. It is plain data, so the same
// timing gives the same run again.

import type { Pace } from "../protocol/pace.ts"

/** The paces by the index of their event. Every other event settles. */
export type Timing = ReadonlyMap<number, Pace>

export const settledTiming: Timing = new Map()
