import type { SurvivalFinding, SurvivalTimeline } from "../../../src/page/page-data.ts"

/** The page of what a cluster survives. */
export interface SurvivePage {
  readonly kind: "survive"
  readonly title: string
  /** The files that describe the cluster. */
  readonly source: string
  readonly verdict: string
  /** The bounds within which a pass holds. */
  readonly bounds: readonly string[]
  /** The cluster in a line. */
  readonly says: string
  readonly settings: readonly ReadSetting[]
  /** What was left out or not used, a sentence each. */
  readonly notes: readonly string[]
  /** What the first table rests on: the present state, assumptions, and notes on the input. */
  readonly remarks: readonly string[]
  /** How many topics are at risk, and the worst of them. */
  readonly atRisk: {
    readonly count: number
    readonly topics: readonly { readonly name: string; readonly says: string }[]
  }
  /** The column headings, which all tables share. */
  readonly heads: readonly string[]
  readonly tables: readonly FailureTable[]
  /** Losses and requirements. */
  readonly findings: readonly SurvivalFinding[]
  /** The smallest change that survives more, followed by sentences about it. It is empty if there is none. */
  readonly advice: readonly string[]
  readonly timelines: readonly SurvivalTimeline[]
}

/** A setting, and where it is written. */
export interface ReadSetting {
  readonly name: string
  readonly value: string
  readonly place: string
}

/** What happens to some topics in each failure. */
export interface FailureTable {
  /** The topics, where they are not all of them. */
  readonly says: string
  readonly rows: readonly {
    readonly fails: string
    readonly cells: readonly { readonly says: string; readonly isBad: boolean }[]
    /** The index of its timeline in the page's `timelines`. */
    readonly timeline: number
  }[]
}
