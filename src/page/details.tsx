import type { Summary } from "../engine/index.ts"
import type { TraceDiagram } from "../formats/picture/picture.ts"

interface DetailsProps {
  readonly picture: TraceDiagram
  readonly selected: number
  /** What could happen next, if the reader wants to know. */
  readonly children?: preact.ComponentChildren
}

/** All that there is to know of one step: its name, the state after it, and every change. */
export function Details({ picture, selected, children }: DetailsProps) {
  const { lanes, facts, steps, start, legend } = picture
  const step = steps[selected - 1]
  const summary = step?.summary ?? start
  const changes = Object.entries(step?.changes ?? {})
  const event = steps
    .slice(0, selected)
    .flatMap(({ headings = [] }) => headings)
    .at(-1)
  return (
    <section class="details" aria-live="polite" aria-label="The selected step">
      {event !== undefined && step?.part === "steps" && <p class="event-name">{event}</p>}
      <h2>{step === undefined ? "At the start" : `Step ${step.number}: ${step.says}`}</h2>
      {step !== undefined && <p class="code">{step.name}</p>}
      {children}
      <h3>{step === undefined ? "State" : "State after this step"}</h3>
      <StateTable names={[...lanes, ...facts]} summary={summary} />
      {legend !== undefined && <p class="legend">{legend}</p>}
      {step !== undefined && (
        <>
          <h3>{changes.length === 0 ? "It changed nothing" : "Everything that it changed"}</h3>
          <dl class="changes">
            {changes.map(([path, change]) => (
              <div key={path}>
                <dt>{path}</dt>
                <dd>{change}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
    </section>
  )
}

/** All that the summary says of a state. */
export function StateTable({ names, summary }: { readonly names: readonly string[]; readonly summary: Summary }) {
  return (
    <table>
      <tbody>
        {names.map((name) =>
          (summary[name] ?? "") === "" ? null : (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{summary[name]}</td>
            </tr>
          ),
        )}
      </tbody>
    </table>
  )
}
