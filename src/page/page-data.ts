import type { Where } from "../engine/index.ts"
import type { DrawnStep, TraceDiagram } from "../formats/picture/picture.ts"
import type { DrawnRun } from "../formats/picture/run.ts"
import type { TraceData } from "../formats/trace/trace.ts"
import type { HistoryTimeline } from "../oracle/history/timeline.ts"
import type { PageReport } from "./page-report.ts"

/** What a page is about, and what became of it. */
export interface PageHeading {
  /** It begins with its mark. */
  readonly verdict: string
  readonly says: string
  readonly notes: readonly string[]
  readonly source: string
}

/** What a page is about, in plain data: it is in the file, and the page draws itself from it. */
export interface TracePage {
  readonly kind: "trace"
  /** What a browser shows in its tab. */
  readonly title: string
  /** The property in a sentence, or what an incident is about. */
  readonly subject: string
  /** The file or the scenario that the trace comes from. */
  readonly source: string
  readonly report: PageReport
  readonly run: DrawnRun
  /** What the page needs to run the model. */
  readonly model: {
    readonly system: string
    readonly config: unknown
    readonly property: string
    readonly where: Where
    /** Set if the diagram shows only these partitions. */
    readonly followed?: readonly string[] | undefined
    /** The trace ran with a user's code, which the page does not have. */
    readonly needsModule?: boolean
  }
  /** The configuration as a trace file holds it, and the losses that the report has accepted. */
  readonly stored: Pick<TraceData, "baseline" | "config" | "allowedLosses">
}

/** The page of a history that clients recorded. */
export interface HistoryPage {
  readonly kind: "history"
  readonly title: string
  readonly source: string
  /** `violated`, `passed` and so on, with what it means. */
  readonly verdict: string
  readonly says: string
  readonly notes: readonly string[]
  /** What the numbers of the file count: `Line` or `Event`. */
  readonly place: string
  /** The response that cannot be. */
  readonly impossible?: {
    readonly at: number
    readonly says: string
    /** What would have been right. */
    readonly allowed: readonly string[]
    /** The property that is violated, in a sentence. */
    readonly property?: string
    /** What Jepsen calls it. */
    readonly anomaly?: string
  }
  /** The operations that contradict each other, each by the place of its request in the file. */
  readonly matters: readonly number[]
  readonly timeline: HistoryTimeline
}

/** A sentence on a cluster, with the number of its timeline if it has one. */
export interface SurvivalFinding {
  /** A dash marks a fact that does not decide the verdict. */
  readonly mark: "✓" | "✗" | "?" | "-"
  readonly says: string
  /** Its cause, what helps, and how to accept it. */
  readonly remedies: readonly string[]
  readonly timeline: number | null
}

/** Events one after another, as a diagram. */
export interface SurvivalTimeline {
  readonly says: string
  /** What it leads to. */
  readonly ending: string
  readonly isBad: boolean
  readonly picture: TraceDiagram<SurvivalTimelineStep>
}

/** An event, and what happened on its own until the cluster was at rest. */
export interface SurvivalTimelineStep extends DrawnStep {
  readonly happened: readonly string[]
}

/** The page of a change plan. */
export interface PlanPage extends PageHeading {
  readonly kind: "plan"
  readonly title: string
  readonly findings: readonly SurvivalFinding[]
  /** The proposal in sentences, and its lines for the file. */
  readonly safer: { readonly says: readonly string[]; readonly lines: readonly string[] }
  readonly remarks: readonly string[]
  /** The types of failure. Each row has a cell for each. */
  readonly faults: readonly string[]
  readonly rows: readonly {
    readonly says: string
    /** Set for the first unsafe step. */
    readonly isUnsafe: boolean
    readonly cells: readonly { readonly says: string; readonly isBad: boolean; readonly timeline: number | null }[]
  }[]
  readonly timelines: readonly SurvivalTimeline[]
}

/** The page of a counterexample of `test --adapter`. */
export interface AdapterPage extends PageHeading {
  readonly kind: "adapter"
  readonly title: string
  readonly picture: TraceDiagram<DrawnStep>
}

export type PageData = AdapterPage | TracePage | HistoryPage | PlanPage

/** The body of a page, with all text escaped, and its style sheet. */
export interface RenderedPage {
  readonly html: string
  readonly style: string
}
