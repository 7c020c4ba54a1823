import { StateTable } from "./details.tsx"
import { Diagram } from "./diagram.tsx"
import type { SurvivalTimeline } from "./page-data.ts"

interface TimelineViewProps {
  /** Begins the ids of its steps. */
  readonly name: string
  readonly story: SurvivalTimeline
  /** Only one timeline is on the screen. On paper there are all of them. */
  readonly isShown: boolean
  readonly selected: number
  readonly onSelect: (number: number) => void
}

/** Events one after another, with the lanes of a trace. */
export function TimelineView({ name, story, isShown, selected, onSelect }: TimelineViewProps) {
  const { says, ending, isBad, picture } = story
  const last = picture.steps.length
  return (
    <section class={`story ${isShown ? "shown" : ""}`} aria-label={says}>
      <h2>{says}</h2>
      <p class={isBad ? "ending bad" : "ending"}>{ending}</p>
      {isShown && (
        <nav class="bar" aria-label="Events">
          <button type="button" onClick={() => onSelect(selected - 1)} disabled={selected === 0}>
            ← Back
          </button>
          <span class="position">
            {selected === 0
              ? `Start, ${last} ${last === 1 ? "event follows" : "events follow"}`
              : `Event ${selected} of ${last}`}
          </span>
          <button type="button" onClick={() => onSelect(selected + 1)} disabled={selected === last}>
            Next →
          </button>
          <span class="hint">Keys: ← → Home End</span>
        </nav>
      )}
      <div class="columns">
        <Diagram
          name={name}
          picture={picture}
          selected={isShown ? selected : -1}
          broken={isBad ? [{ number: last }] : []}
          onSelect={onSelect}
        />
        {isShown && <EventDetails picture={picture} selected={selected} />}
      </div>
    </section>
  )
}

/** What an event led to, until the cluster was at rest. */
function EventDetails({
  picture,
  selected,
}: {
  readonly picture: SurvivalTimeline["picture"]
  readonly selected: number
}) {
  const { lanes, facts, start, steps } = picture
  const step = steps[selected - 1]
  return (
    <section class="details" aria-live="polite" aria-label="The selected event">
      <h2>{step === undefined ? "At the start" : `Event ${step.number}: ${step.says}`}</h2>
      {step !== undefined && (
        <ol class="happened">
          {step.happened.map((says, index) => (
            <li key={`${index} ${says}`}>{says}</li>
          ))}
        </ol>
      )}
      <h3>{step === undefined ? "State" : "State after the cluster has settled"}</h3>
      <StateTable names={[...lanes, ...facts]} summary={step?.summary ?? start} />
    </section>
  )
}
