import { useState } from "preact/hooks"
import type { OperationBar } from "../oracle/history/timeline.ts"
import { formatCount } from "../support/text.ts"
import { Heading } from "./heading.tsx"
import type { HistoryPage } from "./page-data.ts"
import { type HistoryRow, layOutHistory } from "./rows.ts"
import { StepBar } from "./step-bar.tsx"
import { useReveal } from "./use-reveal.ts"

/** The page of a history: a lane for each client, and its operations as bars in time. */
export function HistoryView({ page }: { readonly page: HistoryPage }) {
  const { verdict, says, notes, source, impossible, place, timeline, matters } = page
  const { columns, rows } = layOutHistory(timeline)
  const hasRemarks = timeline.remarks.length > 0
  // An operation is identified by `from`, the place of its request in the file. Back and Next visit the operations that
  // contradict each other (`matters`), or all if there are none. `impossible` is the response that violates the
  // history.
  const stops = matters.length > 0 ? matters.toSorted((a, b) => a - b) : timeline.bars.map(({ from }) => from)
  const violating = timeline.bars.find(({ from, to }) => (to ?? from) === impossible?.at)
  const [selected, select] = useState(violating?.from ?? 0)
  const headline = impossible === undefined ? says : `${place} ${impossible.at}: ${impossible.says}`
  const all = `${formatCount(stops.length, "operation")}${matters.length > 1 ? " in conflict" : ""}`

  useReveal(`bar-${selected}`, "center")

  return (
    <main class="history screen">
      <Heading page={{ verdict, says: headline, notes, source }}>
        {impossible !== undefined && <Reasons {...impossible} />}
      </Heading>
      <div class="workbench">
        <StepBar
          label="Operations"
          stops={stops}
          selected={selected}
          position={stops.includes(selected) ? `${stops.indexOf(selected) + 1} of ${all}` : all}
          onSelect={select}
        />
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: The keyboard can scroll it only if it has the focus. */}
        <section class="diagram pane" aria-label="Operations in time" tabIndex={0}>
          <table class="timeline">
            <thead>
              <tr>
                <th scope="col" class="at">
                  {place}
                </th>
                {columns.map(({ process, isFirst }, at) => (
                  <th scope="col" key={`${process} ${at}`}>
                    {isFirst ? `client ${process}` : <span class="unseen">client {process}, at the same time</span>}
                  </th>
                ))}
                {hasRemarks && <th scope="col">Notes</th>}
              </tr>
            </thead>
            <tbody>
              {timeline.hidden > 0 && (
                <tr>
                  <td class="at" />
                  <td colSpan={columns.length + 1}>{timeline.hidden} other operations are not shown</td>
                </tr>
              )}
              {rows.map((row, index) => (
                <TimeRow
                  key={`${row.at} ${index}`}
                  row={row}
                  hasRemarks={hasRemarks}
                  matters={matters}
                  impossible={impossible?.at}
                  current={selected}
                />
              ))}
            </tbody>
          </table>
        </section>
      </div>
    </main>
  )
}

function Reasons({ allowed, property, anomaly }: NonNullable<HistoryPage["impossible"]>) {
  return (
    <>
      {allowed.length > 0 && <p class="reason">Expected: {allowed.join(", or ")}</p>}
      {property !== undefined && <p class="reason">Violated property: {property}</p>}
      {anomaly !== undefined && <p class="reason">Jepsen calls this {anomaly}.</p>}
    </>
  )
}

interface TimeRowProps {
  readonly row: HistoryRow
  readonly hasRemarks: boolean
  readonly matters: readonly number[]
  readonly impossible: number | undefined
  readonly current: number
}

function TimeRow({ row: { at, cells, remark }, hasRemarks, matters, impossible, current }: TimeRowProps) {
  return (
    <tr class={at === impossible ? "impossible" : ""}>
      <td class="at">{at}</td>
      {cells.map(({ column, rows, bar }) => (
        <td key={column} rowSpan={rows} class={bar === undefined ? "" : "busy"}>
          {bar !== undefined && (
            <Operation
              bar={bar}
              isMeant={matters.includes(bar.from)}
              isImpossible={impossible !== undefined && (bar.to ?? bar.from) === impossible}
              isCurrent={bar.from === current}
            />
          )}
        </td>
      ))}
      {hasRemarks && <td class="remark">{remark}</td>}
    </tr>
  )
}

/** The remark after a response, by what the client has learned. `info` is Jepsen's word for an unknown result. */
const outcomes = { ok: "", event: "", fail: "failed", info: "not known", open: "no response" } as const

interface OperationProps {
  readonly bar: OperationBar
  /** Whether it is one of the operations that contradict each other. */
  readonly isMeant: boolean
  readonly isImpossible: boolean
  readonly isCurrent: boolean
}

function Operation({ bar, isMeant, isImpossible, isCurrent }: OperationProps) {
  const classes = [
    "operation",
    bar.outcome,
    isMeant ? "meant" : "",
    isImpossible ? "impossible" : "",
    isCurrent ? "selected" : "",
  ].join(" ")
  return (
    <div class={classes} id={`bar-${bar.from}`} aria-current={isCurrent ? "step" : undefined}>
      {isImpossible && <strong>✗ Impossible response. </strong>}
      <span class="request">{bar.request}</span>
      <span class="answer"> → {bar.answer}</span>
      {outcomes[bar.outcome] !== "" && bar.answer !== "no response" && <small> ({outcomes[bar.outcome]})</small>}
    </div>
  )
}
