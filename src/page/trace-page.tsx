import { useEffect, useMemo, useState } from "preact/hooks"
import type { Step } from "../engine/index.ts"
import { Choices } from "./choices.tsx"
import { Details } from "./details.tsx"
import { Diagram } from "./diagram.tsx"
import { Heading, Outcome, OwnHeading } from "./heading.tsx"
import type { TracePage } from "./page-data.ts"
import { SaveRun } from "./save-run.tsx"
import { useKeys } from "./use-keys.ts"
import { useRun } from "./use-run.ts"

/** The page of one trace. */
export function TraceView({ page }: { readonly page: TracePage }) {
  const run = useRun(page)
  const { steps } = run.picture
  const last = steps.length
  const [selected, setSelected] = useState(page.openingStep)
  const [isExploring, setExploring] = useState(last === 0)
  const go = (number: number): void => setSelected(Math.min(Math.max(number, 0), last))
  const choices = useMemo(
    () => (isExploring ? run.choicesAfter(selected) : undefined),
    [isExploring, selected, run.picture],
  )
  const take = (step: Step): void => {
    const isNext = JSON.stringify(steps[selected]?.step) === JSON.stringify(step)
    setSelected(isNext ? selected + 1 : run.take(selected, step))
  }

  useKeys(selected, last, go)
  const isAtOpening = run.own === undefined && selected > 0 && selected === page.openingStep
  useEffect(() => {
    // In the middle of the window, the steps that have led to it are visible too.
    if (isAtOpening) document.getElementById(`step-${selected}`)?.scrollIntoView({ block: "center" })
  }, [run.picture])
  useEffect(() => {
    document.getElementById(`step-${selected}`)?.scrollIntoView({ block: "nearest" })
  }, [selected, run.picture])

  return (
    <main>
      {run.own === undefined ? <Heading page={page} /> : <OwnHeading broken={run.broken} />}
      <nav class="bar" aria-label="Steps">
        <button type="button" onClick={() => go(selected - 1)} disabled={selected === 0}>
          ← Back
        </button>
        <span class="position">
          {selected === 0 ? (last === 0 ? "Start" : `Start, ${last} steps follow`) : `Step ${selected} of ${last}`}
        </span>
        <button type="button" onClick={() => go(selected + 1)} disabled={selected === last}>
          Next →
        </button>
        <button type="button" aria-pressed={isExploring} onClick={() => setExploring(!isExploring)}>
          What else could happen?
        </button>
        {run.own !== undefined && (
          <>
            <button
              type="button"
              onClick={() => {
                run.reset()
                setSelected(page.openingStep)
              }}
            >
              Back to the trace
            </button>
            <SaveRun page={page} run={run.own} broken={run.broken} />
          </>
        )}
        <span class="hint">Keys: ← → Home End</span>
      </nav>
      <div class="columns">
        <Diagram picture={run.picture} selected={selected} broken={run.broken} onSelect={go} />
        <Details picture={run.picture} selected={selected}>
          {isAtOpening && <Outcome page={page} />}
          {isExploring && choices === undefined && <p>This page does not have the model, so it cannot run it.</p>}
          {choices !== undefined && (
            <Choices
              choices={choices}
              goesOn={steps[selected]?.step}
              onTake={take}
              onHeal={() => setSelected(run.heal(selected))}
            />
          )}
        </Details>
      </div>
    </main>
  )
}
