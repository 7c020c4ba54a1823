import type { HistoryTimeline, OperationBar, TimelineRemark } from "../oracle/history/timeline.ts"

/** A column of the table: a client, or a further one where it has several operations open. */
export interface HistoryColumn {
  readonly process: string
  /** Of several columns of one client, the first one has its name. */
  readonly isFirst: boolean
}

/** A part of a column: a bar, or the time between two. */
export interface HistoryCell {
  readonly column: number
  readonly rows: number
  readonly bar?: OperationBar
}

/** One moment: a request or a response, or what was noted then. */
export interface HistoryRow {
  readonly at: number
  readonly cells: readonly HistoryCell[]
  readonly remark?: string
}

interface Placed {
  readonly bar: OperationBar
  readonly column: number
  readonly first: number
  readonly last: number
}

/** Lays out a history as a table, with time from top to bottom: a bar spans the rows from its request to its response. */
export function layOutHistory({ bars, remarks }: HistoryTimeline): {
  readonly columns: readonly HistoryColumn[]
  readonly rows: readonly HistoryRow[]
} {
  const moments = listMoments(bars, remarks)
  const rowOf = new Map(moments.map(({ key }, index) => [key, index]))
  const columns: HistoryColumn[] = []
  /** The last row that is taken, by column. */
  const taken: number[] = []
  const placed = bars.map((bar): Placed => {
    const first = rowOf.get(`request ${bar.from}`) ?? 0
    const last = bar.to === null ? moments.length - 1 : (rowOf.get(`answer ${bar.to}`) ?? first)
    let column = columns.findIndex(({ process }, at) => process === bar.process && (taken[at] ?? -1) < first)
    if (column < 0) {
      column = columns.length
      columns.push({ process: bar.process, isFirst: !columns.some(({ process }) => process === bar.process) })
    }
    taken[column] = last
    return { bar, column, first, last }
  })
  // The columns of a client stand together.
  const order = columns.map((_, at) => at).toSorted((a, b) => firstOf(columns, a) - firstOf(columns, b) || a - b)
  const cells = moments.map((): HistoryCell[] => [])
  for (const [place, column] of order.entries()) {
    let next = 0
    for (const { bar, first, last } of placed.filter((one) => one.column === column)) {
      if (first > next) cells[next]?.push({ column: place, rows: first - next })
      cells[first]?.push({ column: place, rows: last - first + 1, bar })
      next = last + 1
    }
    if (next < moments.length) cells[next]?.push({ column: place, rows: moments.length - next })
  }
  return {
    columns: order.flatMap((at) => columns[at] ?? []),
    rows: moments.map(({ at, remark }, index) => ({
      at,
      cells: (cells[index] ?? []).toSorted((a, b) => a.column - b.column),
      ...(remark !== undefined && { remark }),
    })),
  }
}

const firstOf = (columns: readonly HistoryColumn[], at: number): number =>
  columns.findIndex(({ process }) => process === columns[at]?.process)

interface Moment {
  readonly key: string
  readonly at: number
  readonly remark?: string
}

/**
 * One moment for each request, response and remark, ordered by `at`, its place in the file. At the same place, a
 * response comes last. A bar's `to` is null if it has no response.
 */
function listMoments(bars: readonly OperationBar[], remarks: readonly TimelineRemark[]): readonly Moment[] {
  const moments = [
    ...bars.flatMap(({ from, to }): Moment[] => [
      { key: `request ${from}`, at: from },
      ...(to === null ? [] : [{ key: `answer ${to}`, at: to }]),
    ]),
    ...remarks.map(({ at, text }): Moment => ({ key: `remark ${at}`, at, remark: text })),
  ]
  // The keys of requests and remarks begin with `r`, and those of responses with `answer`.
  return [...new Map(moments.map((moment) => [moment.key, moment])).values()].toSorted(
    (a, b) => a.at - b.at || Number(b.key.startsWith("r")) - Number(a.key.startsWith("r")),
  )
}
