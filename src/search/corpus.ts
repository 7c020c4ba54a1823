// The corpus of a guided search: for each feature, one run that reached it, and how often it was seen.
//
// A feature is the hash of a fact about one decision of a changed rule, such as "the candidate's epoch is lower, and its offset is higher".
// `coverage/` computes them. The corpus prefers rare features, and short runs to them. Drawing an entry counts as seeing it again, so a
// feature that leads nowhere loses its weight.

import { type Chance, mixHash } from "../engine/index.ts"
import type { Step } from "../engine/step.ts"
import { cached } from "../support/collections.ts"
import { type ClusterSpec, sizeOf } from "./clusters/build.ts"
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
  /** The positions of its faults and requests among the steps. */
  readonly events: readonly number[]
  /** The steps before its first fault that may lose data by design, such as an unclean election (`allowedLosses`). */
  readonly lengthBeforeLoss: number
}

/** The state after `length` steps of a run. */
export interface CorpusEntry {
  readonly kind: FeatureKind
  readonly run: SavedRun
  readonly length: number
}

/** An entry, and the features for which it is the cheapest one. */
interface Holder {
  readonly entry: CorpusEntry
  readonly clusterType: string
  /** The entry's length plus its penalties. */
  cost: number
  readonly features: Set<Feature>
}

interface Feature {
  holder?: Holder
  timesSeen: number
  lastSeenIn?: SavedRun
}

/** An entry with this cost has half the weight of one at the start. Long runs take more time, and have spent their budgets. */
const halvingCost = 45

/**
 * What is added to an entry's cost, in steps. Each `event` costs, because continued runs pile up events, although most
 * counterexamples need three or four. An `allowedLoss` costs, because the properties tolerate some harm after it. Each
 * `draw` costs, so that an entry that was drawn often gives way to another.
 */
const penalties = { event: 4, allowedLoss: 60, draw: 6 } as const

/** A draw counts as so many sightings of an entry's features, because the runs from that entry seldom reach them again. */
const sightingsPerDraw = 2

/** One odd input has dozens of rare features, so an entry has the weight of its rarest one, and not their sum. */
function weigh({ features, cost }: Holder): number {
  let rarest = Number.POSITIVE_INFINITY
  for (const { timesSeen } of features) rarest = Math.min(rarest, timesSeen)
  return 1 / rarest ** 2 / (1 + (cost / halvingCost) ** 4)
}

/**
 * A cluster's type is its size and its timing. A difference that is harmless in one type may do harm in another, so no
 * type may crowd out the rest.
 */
const clusterTypeOf = (spec: ClusterSpec): string => `${sizeOf(spec)} ${[spec.settings?.prompt].flat().sort()}`

export class Corpus {
  readonly #holders = new Map<FeatureKind, Set<Holder>>()
  readonly #features = new Map<number, Feature>()
  /** By the hash of a whole list. An input has hundreds of features, and most inputs come again. */
  readonly #featureLists = new Map<number, readonly Feature[]>()
  readonly #drawsByClusterType = new Map<string, number>()

  add({ run, observations, events, lengthBeforeLoss }: RunCoverage): void {
    for (const { kind, features, length } of observations.filter((one) => one.features.length > 0)) {
      const holders = cached(this.#holders, kind, () => new Set<Holder>())
      const clusterType = kind === "difference" ? clusterTypeOf(run.spec) : ""
      const followsLoss = length >= lengthBeforeLoss
      const eventCount = events.filter((position) => position <= length).length
      const cost = length + eventCount * penalties.event + (followsLoss ? penalties.allowedLoss : 0)
      const offer: Holder = { entry: { kind, run, length }, clusterType, cost, features: new Set() }
      // Features are counted apart after an allowed loss, and differences also in each cluster type.
      for (const feature of this.#lookUp(features, hashFact(`${kind} ${followsLoss} ${clusterType}`))) {
        if (feature.lastSeenIn !== run) feature.timesSeen += 1
        feature.lastSeenIn = run
        const { holder } = feature
        if (holder !== undefined && holder.cost <= cost) continue
        holder?.features.delete(feature)
        if (holder?.features.size === 0) holders.delete(holder)
        feature.holder = offer
        offer.features.add(feature)
      }
      if (offer.features.size > 0) holders.add(offer)
    }
  }

  /** Draws `count` entries, or none from an empty corpus. Each draw picks a kind of feature by these weights first. */
  draw(count: number, weights: Readonly<Record<FeatureKind, number>>, chance: Chance): readonly CorpusEntry[] {
    const kinds = [...this.#holders].filter(([, holders]) => holders.size > 0)
    const draws = (clusterType: string): number => this.#drawsByClusterType.get(clusterType) ?? 1
    return Array.from({ length: kinds.length === 0 ? 0 : count }, () => {
      const [, holders] = chance.weighted(kinds, ([kind]) => weights[kind])
      const holder = chance.weighted([...holders], (one) => weigh(one) / draws(one.clusterType))
      this.#drawsByClusterType.set(holder.clusterType, draws(holder.clusterType) + 1)
      holder.cost += penalties.draw
      for (const feature of holder.features) feature.timesSeen += sightingsPerDraw
      return holder.entry
    })
  }

  /** The features with these hashes. `salt` changes each hash, so that the same fact is another feature under another salt. */
  #lookUp(hashes: readonly number[], salt: number): readonly Feature[] {
    return cached(this.#featureLists, hashes.reduce(mixHash, salt), () =>
      hashes.map((hash) => cached(this.#features, hash ^ salt, () => ({ timesSeen: 0 }))),
    )
  }
}
