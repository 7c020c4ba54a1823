import type { DrawnStep, TraceDiagram } from "../formats/picture/picture.ts"
import { Arrows, Lifelines, WaitingLines } from "./arrows.tsx"
import { Facts, LaneStates } from "./states.tsx"

interface DiagramProps {
  readonly picture: TraceDiagram<DrawnStep>
  /** Begins the ids of its steps, where a page has several diagrams. */
  readonly name?: string
  /** The number of the step that is selected; 0 is the start. */
  readonly selected: number
  readonly broken: readonly { readonly number: number }[]
  readonly onSelect: (number: number) => void
}

/** The trace from top to bottom: a column for each process, and a row for each step. */
export function Diagram({ picture, name = "", selected, broken, onSelect }: DiagramProps) {
  const { lanes, steps, start } = picture
  return (
    <section class="diagram" aria-label="Steps">
      <div class="heads lanes" aria-hidden="true">
        {lanes.map((lane) => (
          <div class="lane head" key={lane}>
            {lane}
          </div>
        ))}
      </div>
      <ol class="steps">
        <Row
          number={0}
          id={`${name}step-0`}
          isSelected={selected === 0}
          onSelect={onSelect}
          says="At the start"
          classes="start"
          facts={<Facts names={picture.facts} now={start} />}
          notes={picture.startNotes}
        >
          <LaneArea lanes={lanes}>
            <LaneStates lanes={lanes} now={start} />
          </LaneArea>
        </Row>
        {steps.map((step, index) => (
          <StepRow
            key={step.number}
            id={`${name}step-${step.number}`}
            picture={picture}
            step={step}
            before={steps[index - 1]}
            isSelected={selected === step.number}
            isBroken={broken.some(({ number }) => number === step.number)}
            onSelect={onSelect}
          />
        ))}
        <EventHeadings headings={picture.ending?.headings} />
      </ol>
    </section>
  )
}

interface StepRowProps extends Pick<DiagramProps, "picture" | "onSelect"> {
  readonly id: string
  readonly step: DrawnStep
  readonly before: DrawnStep | undefined
  readonly isSelected: boolean
  readonly isBroken: boolean
}

const headings = {
  steps: undefined,
  healing: "Faults stop here. The system continues on its own:",
  loop: "These steps repeat forever:",
} as const

function StepRow({ id, picture, step, before, isSelected, isBroken, onSelect }: StepRowProps) {
  const { lanes, facts, start } = picture
  const was = before?.summary ?? start
  const heading = (before?.part ?? "steps") === step.part ? undefined : headings[step.part]
  const classes = [step.kind, step.isMinor ? "minor" : "", isBroken || step.isMarked ? "broken" : ""].join(" ")
  const mark = step.isMarked ? "!" : marks[step.kind]
  return (
    <>
      <EventHeadings headings={step.headings} />
      {heading !== undefined && <li class="heading">{heading}</li>}
      <Row
        number={step.number}
        id={id}
        isSelected={isSelected}
        onSelect={onSelect}
        says={step.says}
        classes={classes}
        mark={isBroken ? "✗" : mark}
        facts={<Facts names={facts} now={step.summary} was={was} />}
        notes={step.notes}
      >
        <LaneArea lanes={lanes}>
          <WaitingLines lanes={lanes} step={step} />
          <Arrows lanes={lanes} arrows={step.arrows} />
          <LaneStates lanes={lanes} now={step.summary} was={was} />
        </LaneArea>
      </Row>
    </>
  )
}

/** The events of an incident. */
function EventHeadings({ headings = [] }: { readonly headings: readonly string[] | undefined }) {
  return (
    <>
      {headings.map((text) => (
        <li class="heading event" key={text}>
          {text}
        </li>
      ))}
    </>
  )
}

/** A sign for who caused a step, so that colour is not needed to tell. */
const marks = { fault: "⚡", workload: "", protocol: "", healing: "" } as const

interface RowProps {
  readonly id: string
  readonly number: number
  readonly says: string
  readonly classes: string
  readonly mark?: string
  readonly facts: preact.ComponentChildren
  readonly notes: readonly string[] | undefined
  readonly isSelected: boolean
  readonly onSelect: (number: number) => void
  readonly children: preact.ComponentChildren
}

function Row({ id, number, says, classes, mark = "", facts, notes, isSelected, onSelect, children }: RowProps) {
  return (
    <li class={`step ${classes} ${isSelected ? "selected" : ""}`} id={id}>
      <div class="top">
        <button
          type="button"
          class="caption"
          aria-current={isSelected ? "step" : undefined}
          onClick={() => onSelect(number)}
        >
          <span class="number">{number === 0 ? "" : number}</span>
          {mark !== "" && <span class="mark">{mark}</span>}
          <span class="says">{says}</span>
        </button>
        {facts}
      </div>
      {notes?.map((note) => (
        <p class="step-note" key={note}>
          {note}
        </p>
      ))}
      {children}
    </li>
  )
}

/** The space below a caption, with the line of each process behind it. */
function LaneArea({
  lanes,
  children,
}: {
  readonly lanes: readonly string[]
  readonly children: preact.ComponentChildren
}) {
  if (lanes.length === 0) return null
  return (
    <div class="area">
      <Lifelines count={lanes.length} />
      {children}
    </div>
  )
}
