import { DetailsPanel, StateTable } from "./details.tsx"
import { Diagram } from "./diagram.tsx"
import type { SurvivalTimeline } from "./page-data.ts"
import { describePosition, StepBar } from "./step-bar.tsx"
import { useReveal } from "./use-reveal.ts"
import { useSelection } from "./use-selection.ts"

interface TimelineViewProps {
  /** Its id, which also begins the ids of its steps. */
  readonly name: string
  readonly timeline: SurvivalTimeline
  /** Only one timeline is on the screen. On paper there are all of them. */
  readonly isShown: boolean
}

/** Events one after another, with the lanes of a trace. */
export function TimelineView({ name, timeline, isShown }: TimelineViewProps) {
  const { says, ending, isBad, picture } = timeline
  const { lanes, facts, start, steps } = picture
  const { selected, isOpen, move, open, close } = useSelection(0)
  const step = steps[selected - 1]
  // A timeline that is only printed scrolls nowhere, and below it selects the step -1, which is none.
  useReveal(isShown ? `${name}-step-${selected}` : undefined, "nearest", [isOpen])
  return (
    <section class={`failure-view ${isShown ? "shown" : ""}`} id={name} aria-label={says} tabIndex={-1}>
      <div>
        <h2>{says}</h2>
        <p class={isBad ? "ending bad" : "ending"}>{ending}</p>
      </div>
      <div class="workbench">
        {isShown && (
          <>
            <StepBar
              label="Events"
              stops={[0, ...steps.map(({ number }) => number)]}
              selected={selected}
              position={describePosition("Event", selected, steps.length)}
              onSelect={move}
            />
            <DetailsPanel label="The selected event" selected={selected} isOpen={isOpen} onClose={close}>
              <h2>{step === undefined ? "At the start" : `Event ${step.number}: ${step.says}`}</h2>
              <ol class="happened">
                {step?.happened.map((text, index) => (
                  <li key={`${index} ${text}`}>{text}</li>
                ))}
              </ol>
              <h3>{step === undefined ? "State" : "State after the cluster has settled"}</h3>
              <StateTable names={[...lanes, ...facts]} summary={step?.summary ?? start} />
            </DetailsPanel>
          </>
        )}
        <Diagram
          name={`${name}-`}
          picture={picture}
          selected={isShown ? selected : -1}
          harms={isBad ? [{ step: steps.length, mark: "✗", says: "" }] : []}
          onSelect={open}
        />
      </div>
    </section>
  )
}
