import { Heading, Notes } from "./heading.tsx"
import type { PlanPage } from "./page-data.ts"
import { TimelineView } from "./survival-timeline.tsx"
import { Findings, TimelineButton, useTimelineChoice } from "./timeline-choice.tsx"

/** The page of a change plan: a table of steps and failures, and the run of the chosen cell as a diagram. */
export function PlanView({ page }: { readonly page: PlanPage }) {
  const { faults, rows, findings, safer, timelines } = page
  const choice = useTimelineChoice(
    Math.max(
      0,
      timelines.findIndex(({ isBad }) => isBad),
    ),
  )
  const timeline = timelines[choice.shown]
  return (
    <main class="survive plan">
      <Heading page={page} />
      <div class="overview">
        <section aria-label="Result">
          <Findings findings={findings} {...choice} />
          {safer.says.length > 0 && (
            <div class="advice">
              <h2>{safer.says.join(" ")}</h2>
              <pre>{safer.lines.join("\n")}</pre>
            </div>
          )}
          <Notes notes={page.remarks} />
        </section>
        <section aria-label="What one more failure costs">
          <table class="failures by-failure">
            <caption>What one more failure costs, and on which server</caption>
            <thead>
              <tr>
                {["Step", ...faults].map((head) => (
                  <th scope="col" key={head}>
                    {head}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.map(({ says, isUnsafe, cells }, at) => (
                <tr key={`${at} ${says}`}>
                  <th scope="row" class={isUnsafe ? "bad" : ""}>
                    {isUnsafe ? `✗ ${says}` : says}
                  </th>
                  {cells.map((cell, column) => (
                    <td key={faults[column]} data-head={faults[column]} class={cell.isBad ? "bad" : ""}>
                      <TimelineButton says={cell.says} timeline={cell.timeline} {...choice} />
                    </td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        </section>
      </div>
      {timeline && <TimelineView key={choice.shown} name={`timeline-${choice.shown}`} timeline={timeline} isShown />}
    </main>
  )
}
