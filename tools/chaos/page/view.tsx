import { Heading } from "../../../src/page/heading.tsx"
import type { ChaosPage, ChaosPageRun, CoverageTable } from "./data.ts"
import { Log } from "./log.tsx"
import { Timeline } from "./timeline.tsx"

/** The page of an application under faults. It uses only links and CSS, because CI servers often block the scripts of artifacts. */
export function ChaosView({ page }: { readonly page: ChaosPage }) {
  const { runs, tallies } = page
  return (
    <main class="test chaos">
      <Heading page={page} />
      {runs.length > 1 && (
        <ol aria-label="Failures">
          {runs.map(({ title }, index) => (
            <li key={index}>
              <a href={`#run-${index}`}>{title}</a>
            </li>
          ))}
        </ol>
      )}
      {runs.map((run, index) => (
        <Run key={index} id={`run-${index}`} run={run} />
      ))}
      {tallies.length > 0 && <h2>What was tested</h2>}
      {tallies.map((tally) => (
        <Counts key={tally.heads[0]} tally={tally} />
      ))}
    </main>
  )
}

function Run({ id, run: { title, timeline, facts, chart } }: { readonly id: string; readonly run: ChaosPageRun }) {
  return (
    <section id={id}>
      <h2>{title}</h2>
      <div class="card summary">
        {timeline.length > 0 && (
          <ol>
            {timeline.map((line, index) => (
              <li key={index}>{line}</li>
            ))}
          </ol>
        )}
        <div>
          {facts.map(
            ({ name, says, isCode }) =>
              says && (
                <div key={name}>
                  <h3>{name}</h3>
                  <p class={isCode ? "code" : ""}>{says}</p>
                </div>
              ),
          )}
        </div>
      </div>
      {chart && <Timeline id={id} timeline={chart} />}
      {chart && <Log id={id} rows={chart.rows} />}
    </section>
  )
}

function Counts({ tally: { heads, rows } }: { readonly tally: CoverageTable }) {
  return (
    <table class="failures tally">
      <thead>
        <tr>
          <th scope="col">{heads[0]}</th>
          <th scope="col">{heads[1]}</th>
          <td />
        </tr>
      </thead>
      <tbody>
        {rows.map(({ name, count, says, warning }) => (
          <tr key={name}>
            <th scope="row">{name}</th>
            <td>{count}</td>
            <td class={warning ? "text warning" : "text note"}>{warning ?? says}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
