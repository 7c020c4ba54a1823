import { useLayoutEffect, useMemo, useState } from "preact/hooks"
import type { Step } from "../engine/index.ts"
import type { DrawnRun } from "../formats/picture/run.ts"
import { DetailsPanel, StepDetails } from "./details.tsx"
import { Diagram } from "./diagram.tsx"
import { foldSections, listHarmed } from "./folds.ts"
import { HarmedPartitions } from "./marked.tsx"
import { Outline } from "./outline.tsx"
import { readAddress } from "./own-run/address.ts"
import { Choices } from "./own-run/choices.tsx"
import type { Departure } from "./own-run/explorer.ts"
import { SaveRun } from "./own-run/save-run.tsx"
import { type ExplorerFactory, useRun } from "./own-run/use-run.ts"
import type { TracePage } from "./page-data.ts"
import { ReportView } from "./report-view.tsx"
import { describePosition, StepBar } from "./step-bar.tsx"
import { useReveal } from "./use-reveal.ts"
import { narrowScreen, useSelection } from "./use-selection.ts"

interface TraceViewProps {
  readonly page: TracePage
  readonly createExplorer: ExplorerFactory | undefined
}

const hasEvents = ({ sections }: DrawnRun): boolean => sections.some(({ isEvent }) => isEvent)

/** The page of one trace or incident. */
export function TraceView({ page, createExplorer }: TraceViewProps) {
  // The step that is selected at first. An incident opens at its first harm. A counterexample is short, and is read from its start.
  const opening = hasEvents(page.run) ? (page.run.harms[0]?.step ?? 0) : 0
  const { own, choicesAfter, leaveAfter, follow } = useRun(page, createExplorer)
  const { selected, isOpen, move, open, close } = useSelection(opening)
  const [isExploring, setExploring] = useState(false)
  const [showsReport, setShowsReport] = useState(true)
  const [toggled, setToggled] = useState<ReadonlySet<number>>(new Set())
  const { run, report } = own ?? page
  const { steps } = run.picture
  const sections = foldSections(run, toggled, selected)
  const current = sections.findLastIndex(({ after }, index) => index === 0 || after < selected)
  const harmed = useMemo(() => listHarmed(run), [run])
  const choices = useMemo(() => (isExploring ? choicesAfter(selected) : undefined), [isExploring, selected, run])

  /** A narrow screen has no room for both the details and the report. */
  function inspect(number: number): void {
    open(number)
    if (matchMedia(narrowScreen).matches) setShowsReport(false)
  }
  function jumpTo(index: number): void {
    const section = sections[index]
    if (section === undefined) return
    const end = sections[index + 1]?.after ?? steps.length
    move(section.shown[0]?.number ?? Math.min(section.after + 1, end))
  }
  function jumpBy(direction: -1 | 1): void {
    const withSteps = sections.flatMap(({ after }, at) => (after < (sections[at + 1]?.after ?? steps.length) ? at : []))
    const index = direction > 0 ? withSteps.find((at) => at > current) : withSteps.findLast((at) => at < current)
    if (index !== undefined) jumpTo(index)
  }
  function show(departure: Departure | undefined): void {
    const shown = follow(departure)
    // The sections from the departure on are replaced, so only the earlier ones keep what the reader has folded or unfolded.
    setToggled(new Set([...toggled].filter((index) => (sections[index]?.after ?? 0) < (departure?.after ?? 0))))
    // After the system has settled, its next harm is selected. A reader who goes step by step stays at the last step, also after a
    // violation.
    const harm = shown?.departure.settles ? shown.run.harms.find(({ step }) => step > selected) : undefined
    move(harm?.step ?? shown?.run.picture.steps.length ?? opening)
  }
  function choose(step: Step | undefined): void {
    // Choosing the step that the run takes next anyway only moves on.
    if (step !== undefined && JSON.stringify(steps[selected]?.step) === JSON.stringify(step)) move(selected + 1)
    else show(leaveAfter(selected, step))
  }
  function explore(isOn: boolean): void {
    setExploring(isOn)
    if (isOn) inspect(selected)
    else close()
  }

  useLayoutEffect(() => {
    const departure = readAddress()
    if (departure !== undefined) show(departure)
    else if (steps.length === 0 && !matchMedia(narrowScreen).matches) setExploring(true)
  }, [])
  useReveal(`step-${selected}`, "nearest", [run, isOpen, showsReport])

  return (
    <HarmedPartitions.Provider value={harmed}>
      <main class={`screen ${page.run.picture.steps.length === 0 && !own ? "stepless" : ""}`}>
        <ReportView
          subject={own === undefined ? page.subject : "Your own run"}
          isOwn={own !== undefined}
          source={page.source}
          config={page.stored.config}
          report={report}
          run={run}
          isOpen={showsReport}
          onToggle={() => setShowsReport(!showsReport)}
          onSelect={inspect}
        />
        <div class="workbench">
          <StepBar
            label="Steps"
            stops={[0, ...sections.flatMap(({ shown }) => shown.map(({ number }) => number))]}
            selected={selected}
            position={describePosition(run.isByEvent ? "Event" : "Step", selected, steps.length)}
            onSelect={move}
            onJump={hasEvents(run) ? jumpBy : undefined}
          >
            {!run.isByEvent && (
              <button type="button" aria-pressed={isExploring} onClick={() => explore(!isExploring)}>
                What else could happen?
              </button>
            )}
            {own !== undefined && (
              <>
                <SaveRun trace={own.trace} />
                <button type="button" onClick={() => show(undefined)}>
                  Back to the trace
                </button>
              </>
            )}
          </StepBar>
          <DetailsPanel label="The selected step" selected={selected} isOpen={isOpen} onClose={() => explore(false)}>
            <StepDetails run={run} selected={selected}>
              {isExploring && choices === undefined && <p>This page does not have the model, so it cannot run it.</p>}
              {choices !== undefined && <Choices choices={choices} goesOn={steps[selected]?.step} onChoose={choose} />}
            </StepDetails>
          </DetailsPanel>
          {hasEvents(run) && <Outline sections={sections} current={current} onJump={jumpTo} />}
          <Diagram
            picture={run.picture}
            sections={sections}
            selected={selected}
            harms={run.harms}
            onSelect={inspect}
            onToggle={(index) => setToggled(toggle(toggled, index))}
          />
        </div>
      </main>
    </HarmedPartitions.Provider>
  )
}

const toggle = (set: ReadonlySet<number>, item: number): ReadonlySet<number> =>
  new Set(set.has(item) ? [...set].filter((one) => one !== item) : [...set, item])
