/** The page of an application under faults. */
export interface ChaosPage {
  readonly kind: "chaos"
  readonly title: string
  readonly verdict: string
  /** Whether the verdict is `violated`. */
  readonly isBroken: boolean
  readonly says: string
  readonly notes: readonly string[]
  /** The command of the check. */
  readonly source: string
  /** One for each failure, or the run that left the check undecided. */
  readonly runs: readonly ChaosPageRun[]
  /** What the whole check covered. */
  readonly tallies: readonly CoverageTable[]
}

export interface ChaosPageRun {
  readonly title: string
  /** The timeline in short, as the terminal prints it. */
  readonly timeline: readonly string[]
  /** The fix, the replay command and so on. One without a text is not shown. */
  readonly facts: readonly { readonly name: string; readonly says: string | undefined; readonly isCode?: boolean }[]
  readonly chart: DrawnTimeline | undefined
}

export interface DrawnTimeline {
  readonly lanes: readonly string[]
  readonly record: string | undefined
  readonly rows: readonly TimelineRow[]
}

/** An event, or a `wait` between two events. */
export interface TimelineRow {
  readonly kind: "life" | "fault" | "record" | "error" | "note" | "violation" | "wait"
  readonly at: number
  readonly says: string
  readonly lanes: readonly string[]
  /** The running instances and active faults. */
  readonly bars: readonly TimelineBar[]
  /** What was printed between this event and the next. */
  readonly log: readonly PageLogLine[]
}

/** The part of a lasting event that crosses one row. */
export interface TimelineBar {
  readonly kind: TimelineRow["kind"]
  readonly lane: string
  readonly isFirst: boolean
  readonly isLast: boolean
}

export interface PageLogLine {
  readonly at: number
  readonly source: string
  readonly line: string
  readonly isRelevant: boolean
}

export interface CoverageTable {
  readonly heads: readonly [name: string, count: string]
  readonly rows: readonly {
    readonly name: string
    readonly count: string
    readonly says?: string
    /** What limits the verdict, such as why a fault was never injected. */
    readonly warning?: string | undefined
  }[]
}
