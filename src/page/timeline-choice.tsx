// What the pages share in which the reader chooses one of several timelines.

import { useLayoutEffect, useState } from "preact/hooks"
import { Notes } from "./heading.tsx"
import type { SurvivalFinding } from "./page-data.ts"

export interface Choice {
  readonly shown: number
  readonly onChoose: (timeline: number) => void
}

export function useTimelineChoice(first: number): Choice {
  // `choices` counts the reader's clicks. So nothing scrolls when the page opens, and choosing the same timeline again does scroll.
  const [{ shown, choices }, select] = useState({ shown: first, choices: 0 })
  // The timeline is below the tables, so the reader and the focus are taken there.
  useLayoutEffect(() => {
    const timeline = choices === 0 ? null : document.getElementById(`timeline-${shown}`)
    timeline?.focus({ preventScroll: true })
    timeline?.scrollIntoView({ block: "nearest" })
  }, [shown, choices])
  return { shown, onChoose: (timeline) => select({ shown: timeline, choices: choices + 1 }) }
}

/** A text that opens its timeline, if it has one. */
export const TimelineButton = ({
  says,
  timeline,
  shown,
  onChoose,
}: Choice & { says: string; timeline: number | null }) =>
  timeline === null ? (
    <span>{says}</span>
  ) : (
    <button type="button" aria-pressed={timeline === shown} onClick={() => onChoose(timeline)}>
      {says}
    </button>
  )

export function Findings({ findings, ...choice }: Choice & { findings: readonly SurvivalFinding[] }) {
  return (
    <ul class="findings">
      {findings.map(({ mark, says, remedies, timeline }) => (
        <li key={says} class={mark === "✓" ? "good" : mark === "✗" ? "bad" : undefined}>
          <span class="mark">{mark}</span>
          <div>
            <TimelineButton says={says} timeline={timeline} {...choice} />
            <Notes notes={remedies} />
          </div>
        </li>
      ))}
    </ul>
  )
}
