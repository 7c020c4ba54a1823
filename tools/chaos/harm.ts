import type { LockProperty } from "./locks/types.ts"
import type { ApplicationProperty } from "./types.ts"

/* Ranks the properties by the harm of a violation, so that a report leads with the worst failure. */

/** A property on Kafka or on ZooKeeper. */
export type ChaosProperty = ApplicationProperty | LockProperty

/** The worst comes first. A restart can end a stall, but it does not repair data. */
const harms = ["loss", "split-brain", "wrong-output", "duplicate", "stall", "crash"] as const

interface PropertyTraits {
  /** The kind of harm that a violation does. */
  readonly harm: (typeof harms)[number]
  /** Whether a longer wait could have turned a violation into a pass. */
  readonly dependsOnWait: boolean
}

/** What verdicts and reports need to know about each property. */
export const propertyTraits: Readonly<Record<ChaosProperty, PropertyTraits>> = {
  "nothing-lost": { harm: "loss", dependsOnWait: false },
  "at-least-once": { harm: "loss", dependsOnWait: true },
  "only-what-was-sent": { harm: "wrong-output", dependsOnWait: false },
  "same-as-baseline": { harm: "wrong-output", dependsOnWait: true },
  order: { harm: "wrong-output", dependsOnWait: false },
  "clean-rebalance": { harm: "duplicate", dependsOnWait: false },
  "exactly-once": { harm: "duplicate", dependsOnWait: false },
  "catches-up": { harm: "stall", dependsOnWait: true },
  "commits-catch-up": { harm: "stall", dependsOnWait: true },
  "never-crashes": { harm: "crash", dependsOnWait: false },
  "one-leader": { harm: "split-brain", dependsOnWait: true },
  "tokens-increase": { harm: "wrong-output", dependsOnWait: false },
  "leads-again": { harm: "stall", dependsOnWait: true },
}

export const isLiveness = (property: ChaosProperty): boolean => propertyTraits[property].harm === "stall"

/** Negative if a violation of the first property is worse. */
export const compareHarm = (one: ChaosProperty, other: ChaosProperty): number =>
  harms.indexOf(propertyTraits[one].harm) - harms.indexOf(propertyTraits[other].harm)
