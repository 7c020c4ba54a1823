import { DetailsPanel, StateTable } from "./details.tsx"
import { Diagram } from "./diagram.tsx"
import { Heading } from "./heading.tsx"
import type { AdapterPage } from "./page-data.ts"
import { describePosition, StepBar } from "./step-bar.tsx"
import { useReveal } from "./use-reveal.ts"
import { useSelection } from "./use-selection.ts"

/**
 * The messages of a counterexample, and the status of each node after the selected event. The last event is marked as the
 * violation.
 */
export function AdapterView({ page }: { readonly page: AdapterPage }) {
  const { lanes, start, steps } = page.picture
  const { selected, isOpen, move, open, close } = useSelection(0)
  useReveal(`step-${selected}`, "nearest", [isOpen])

  return (
    <main class="screen">
      <Heading page={page} />
      <div class="workbench">
        <StepBar
          label="Events"
          stops={[0, ...steps.map(({ number }) => number)]}
          selected={selected}
          position={describePosition("Event", selected, steps.length)}
          onSelect={move}
        />
        <DetailsPanel label="The selected event" selected={selected} isOpen={isOpen} onClose={close}>
          <h2>{selected === 0 ? "At the start" : `After event ${selected}`}</h2>
          <StateTable names={lanes} summary={steps[selected - 1]?.summary ?? start} />
        </DetailsPanel>
        <Diagram
          picture={page.picture}
          selected={selected}
          harms={[{ step: steps.length, mark: "✗", says: "" }]}
          onSelect={open}
        />
      </div>
    </main>
  )
}
