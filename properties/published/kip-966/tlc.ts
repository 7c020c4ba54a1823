import type { Kip966Config } from "../../../src/model/published/kip-966/index.ts"

/** TLC's figures for the specification within some bounds. */
export interface Kip966Figures {
  /** The bounds that differ from the defaults of the model: two brokers, a minimum ISR of 1, one value and no faults. */
  readonly bounds: Partial<Kip966Config>
  readonly distinct: number
  /** The depth of the whole graph. The initial state counts. */
  readonly depth: number
  /** The number of successors, including the initial state, as TLC counts them. */
  readonly generated: number
  /**
   * The number without duplicates. TLC counts a successor twice if two conditions of a disjunction lead to it, as in
   * PartitionNeedsAction. Left out if there is no such state.
   */
  readonly once?: number
}

/**
 * Figures of TLC for the unchanged modules, with one worker, without the view and without a check for deadlock. All
 * invariants of the published configuration hold.
 */
export const kip966Figures: readonly Kip966Figures[] = [
  { bounds: {}, distinct: 19, depth: 11, generated: 21 },
  { bounds: { brokers: 1, initialIsr: 1 }, distinct: 2, depth: 2, generated: 2 },
  { bounds: { values: 2 }, distinct: 108, depth: 18, generated: 134 },
  { bounds: { initialIsr: 1 }, distinct: 260, depth: 19, generated: 483 },
  { bounds: { brokers: 3, minIsr: 2, initialIsr: 3 }, distinct: 305, depth: 23, generated: 519 },
  { bounds: { reassignmentLimit: 1 }, distinct: 358, depth: 19, generated: 712, once: 630 },
  { bounds: { leaderShrinkIsrLimit: 1 }, distinct: 367, depth: 18, generated: 718 },
  { bounds: { minIsr: 2, leaderShrinkIsrLimit: 1 }, distinct: 415, depth: 21, generated: 830 },
  { bounds: { brokers: 3, minIsr: 2 }, distinct: 5_531, depth: 31, generated: 14_267 },
  {
    bounds: { leaderShrinkIsrLimit: 1, reassignmentLimit: 1 },
    distinct: 6_650,
    depth: 28,
    generated: 16_667,
    once: 14_823,
  },
  { bounds: { minIsr: 2, fenceBrokerLimit: 1 }, distinct: 11_964, depth: 37, generated: 28_460, once: 28_376 },
  { bounds: { dataLossShutdownLimit: 1 }, distinct: 14_304, depth: 39, generated: 30_447 },
  { bounds: { fenceBrokerLimit: 1 }, distinct: 14_613, depth: 36, generated: 35_234, once: 35_146 },
  { bounds: { noDataLossShutdownLimit: 1 }, distinct: 26_677, depth: 35, generated: 57_325 },
  { bounds: { minIsr: 2, dataLossShutdownLimit: 1 }, distinct: 111_555, depth: 45, generated: 267_307 },
  {
    bounds: { minIsr: 2, values: 2, fenceBrokerLimit: 1 },
    distinct: 136_570,
    depth: 47,
    generated: 319_219,
    once: 318_723,
  },
  {
    bounds: { brokers: 3, replicas: 2, reassignmentLimit: 1 },
    distinct: 245_031,
    depth: 50,
    generated: 677_931,
    once: 650_212,
  },
]
