import { ArrowLine, Lifelines, laneX } from "../../../src/page/arrows.tsx"
import type { DrawnTimeline, TimelineRow } from "./data.ts"

/** Signs, so that colour is not needed to tell events apart. */
const marks: Partial<Record<TimelineRow["kind"], string>> = { fault: "⚡", record: "●", error: "!", violation: "✗" }

/** The middle of a row's first line of text, in pixels. */
const eventY = 15

/** Lets a long address wrap before its port. */
const wordBreak = "\u200b"

/** A run from top to bottom. Each event has a row, so events that are milliseconds apart stay readable beside long waits. */
export function Timeline({ id, timeline }: { readonly id: string; readonly timeline: DrawnTimeline }) {
  const { lanes, record, rows } = timeline
  return (
    <section class="diagram" aria-label="Timeline">
      <div class="heads event">
        <span class="at">Seconds</span>
        <div class="lanes">
          {lanes.map((lane) => (
            <div class="lane" key={lane}>
              <span title={lane}>{lane.replace(/:(?=\d+$)/, `${wordBreak}:`)}</span>
            </div>
          ))}
        </div>
        <p class="legend">
          {record !== undefined && <span class="record">{`${marks.record} path of ${record}`}</span>}
          <span class="fault">{marks.fault} fault</span>
          <span class="error">{marks.error} error</span>
          <span>▮ running instance</span>
        </p>
      </div>
      <ol class="steps">
        {rows.map((row, index) => (
          <li key={index} id={`${id}-event-${index}`} class={`event ${row.kind}`}>
            <span class="at">{row.kind !== "wait" && row.at.toFixed(3)}</span>
            <Drawing lanes={lanes} row={row} />
            <Caption row={row} logId={`${id}-log-${index}`} />
          </li>
        ))}
      </ol>
    </section>
  )
}

function Drawing({ lanes, row }: { readonly lanes: readonly string[]; readonly row: TimelineRow }) {
  const x = (lane: string): string => laneX(lanes.indexOf(lane), lanes.length)
  const [from, to] = row.lanes
  const arrow = row.kind === "record" && from && to ? { from, to, says: "", count: 1 } : undefined
  return (
    <div class="area">
      <Lifelines count={lanes.length} />
      <svg class="drawing" aria-hidden="true">
        {row.bars.map(({ kind, lane, isFirst, isLast }, index) => (
          <line
            key={index}
            class={kind}
            x1={x(lane)}
            x2={x(lane)}
            y1={isFirst ? eventY : 0}
            y2={isLast ? eventY : "100%"}
          />
        ))}
        {arrow && <ArrowLine lanes={lanes} arrow={arrow} y={eventY} />}
        {(arrow ? [arrow.from] : row.lanes).map((lane) => (
          <circle key={lane} cx={x(lane)} cy={eventY} r="5.5" />
        ))}
      </svg>
      <span class="unseen">{row.lanes.join(arrow ? " to " : ", ")}</span>
    </div>
  )
}

function Caption({ row: { kind, says, log }, logId }: { readonly row: TimelineRow; readonly logId: string }) {
  const relevant = log.find(({ isRelevant }) => isRelevant)
  return (
    <div class="what">
      <span class="mark">{marks[kind]}</span>
      <span class="says">{says}</span>
      {log.length > 0 && <a href={`#${logId}`}>{log.length === 1 ? "1 log line" : `${log.length} log lines`}</a>}
      {relevant && <p class="code">{`${relevant.source}: ${relevant.line}`}</p>}
    </div>
  )
}
