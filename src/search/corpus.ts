// The corpus of a guided search: for each feature, one run that reached it, and how often it was seen.
//
// A feature is the hash of a fact about one decision of a changed rule, such as "the candidate's epoch is lower, and its offset is higher".
// `coverage/` computes them. The corpus prefers rare features, and short runs to them. Drawing an entry counts as seeing it again, so a
// feature that leads nowhere loses its weight.

import type { Chance } from "../engine/index.ts"
import type { Step } from "../engine/step.ts"
import { cached } from "../support/collections.ts"
import type { ClusterSpec } from "./clusters/build.ts"
import { hashFact } from "./coverage/input-features.ts"

/**
 * `difference`: the rule decided differently from its original. `nearMiss`: it would have, after one small edit of its input.
 * `input`: any other call of the rule.
 */
export type FeatureKind = "difference" | "nearMiss" | "input"

/** Features that a run reached in the state after `length` steps, or in the step from there. */
export interface Observation {
  readonly kind: FeatureKind
  readonly features: readonly number[]
  readonly length: number
}

/** A run as plain data. Replaying its steps restores its states. */
export interface SavedRun {
  readonly spec: ClusterSpec
  readonly steps: readonly Step[]
}

export interface RunCoverage {
  readonly run: SavedRun
  readonly observations: readonly Observation[]
  /** The steps before its first fault that may lose data by design, such as an unclean election (`allowedLosses`). */
  readonly lengthBeforeLoss: number
}

/** The state after `length` steps of a run. */
export interface CorpusEntry {
  readonly kind: FeatureKind
  readonly run: SavedRun
  readonly length: number
}

interface FeatureRecord {
  entry: CorpusEntry
  niche: string
  /** The entry's length plus its penalties. A run with a lower cost replaces it. */
  cost: number
  timesSeen: number
  lastSeenIn?: SavedRun
}

/** An entry with this cost has half the weight of one at the start. Long runs take more time, and have spent their budgets. */
const halvingCost = 45

/** In steps. The properties tolerate some harm after an allowed loss, and an entry that was drawn often should give way to another. */
const penalties = { allowedLoss: 60, draw: 6 } as const

/** The runs from an entry seldom reach its features again, so a draw counts in their place. */
const sightingsPerDraw = 2

const weigh = ({ timesSeen, cost }: FeatureRecord): number => 1 / timesSeen ** 2 / (1 + (cost / halvingCost) ** 2)

/** The size and the timing of a cluster. A difference that is harmless in one niche may do harm in another, so none may crowd out the rest. */
const nicheOf = ({ picks, settings }: ClusterSpec): string => `${picks[0]} ${[settings?.prompt].flat().sort()}`

export class Corpus {
  readonly #records = new Map<FeatureKind, Map<number, FeatureRecord>>()
  readonly #drawsByNiche = new Map<string, number>()

  add({ run, observations, lengthBeforeLoss }: RunCoverage): void {
    for (const { kind, features, length } of observations.filter((one) => one.features.length > 0)) {
      const records = cached(this.#records, kind, () => new Map<number, FeatureRecord>())
      const niche = kind === "difference" ? nicheOf(run.spec) : ""
      const followsLoss = length >= lengthBeforeLoss
      const offer = { entry: { kind, run, length }, niche, cost: length + (followsLoss ? penalties.allowedLoss : 0) }
      // Features are counted apart after an allowed loss, and differences also in each niche.
      const salt = hashFact(`${followsLoss} ${niche}`)
      for (const feature of features) {
        const record = cached(records, feature ^ salt, (): FeatureRecord => ({ ...offer, timesSeen: 0 }))
        if (record.lastSeenIn !== run) record.timesSeen += 1
        record.lastSeenIn = run
        if (offer.cost < record.cost) Object.assign(record, offer)
      }
    }
  }

  /** Draws `count` entries, or none from an empty corpus. Each draw picks a kind of feature by these weights first. */
  draw(count: number, weights: Readonly<Record<FeatureKind, number>>, chance: Chance): readonly CorpusEntry[] {
    return Array.from({ length: this.#records.size === 0 ? 0 : count }, () => {
      const [, records] = chance.weighted([...this.#records], ([kind]) => weights[kind])
      // One odd input has dozens of rare features, so an entry has the weight of its rarest one, and not their sum.
      const rarest = new Map<CorpusEntry, FeatureRecord>()
      for (const record of records.values())
        if (record.timesSeen <= (rarest.get(record.entry) ?? record).timesSeen) rarest.set(record.entry, record)
      const draws = (niche: string): number => this.#drawsByNiche.get(niche) ?? 1
      const { entry, niche } = chance.weighted([...rarest.values()], (one) => weigh(one) / draws(one.niche))
      this.#drawsByNiche.set(niche, draws(niche) + 1)
      for (const record of records.values()) {
        if (record.entry !== entry) continue
        record.timesSeen += sightingsPerDraw
        record.cost += penalties.draw
      }
      return entry
    })
  }
}
