import { Heading, Notes } from "../../../src/page/heading.tsx"
import { TimelineView } from "../../../src/page/survival-timeline.tsx"
import { type Choice, Findings, useTimelineChoice } from "../../../src/page/timeline-choice.tsx"
import type { FailureTable, SurvivePage } from "./data.ts"

/** The page of what a cluster survives: a table of failures, and the timeline that was chosen as a diagram. */
export function SurviveView({ page }: { readonly page: SurvivePage }) {
  const { heads, tables, findings, advice, timelines } = page
  const { shown, onChoose: choose } = useTimelineChoice(pickFirstTimeline(page))
  return (
    <main class="survive">
      <Heading page={{ ...page, notes: page.bounds }} />
      <div class="overview">
        <section aria-label="What fails">
          {tables.map((table) => (
            <Failures key={table.says} heads={heads} table={table} shown={shown} onChoose={choose} />
          ))}
          <Notes notes={page.remarks} />
        </section>
        <section aria-label="Requirements and losses">
          <Findings findings={findings} shown={shown} onChoose={choose} />
          {advice.length > 0 && (
            <div class="advice">
              <h2>Smallest change that survives more: {advice[0]}</h2>
              {advice.slice(1).map((sentence) => (
                <p key={sentence}>{sentence}</p>
              ))}
            </div>
          )}
        </section>
      </div>
      {timelines.map((timeline, index) => (
        <TimelineView
          key={`${index} ${timeline.says}`}
          name={`timeline-${index}`}
          timeline={timeline}
          isShown={index === shown}
        />
      ))}
      <AtRisk page={page} />
      <Settings page={page} />
    </main>
  )
}

/** What matters most: a requirement that is not met, a lost record, or the first failure. */
const pickFirstTimeline = ({ findings }: SurvivePage): number =>
  findings.find(({ timeline }) => timeline !== null)?.timeline ?? 0

/** A click on a row shows its timeline. A label that begins with a space continues the row above it, and is indented. */
function Failures({ heads, table, shown, onChoose }: Choice & { heads: readonly string[]; table: FailureTable }) {
  if (table.rows.length === 0) return <p>{table.says}</p>
  return (
    <table class="failures by-failure">
      {table.says !== "" && <caption>{table.says}</caption>}
      <thead>
        <tr>
          {heads.map((head) => (
            <th scope="col" key={head}>
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {table.rows.map(({ fails, cells, timeline }) => (
          <tr key={fails} class={timeline === shown ? "shown" : ""}>
            <th scope="row" class={fails.startsWith(" ") ? "after" : ""}>
              <button type="button" aria-pressed={timeline === shown} onClick={() => onChoose(timeline)}>
                {fails.trim()}
              </button>
            </th>
            {cells.map(({ says, isBad }, column) => (
              <td key={heads[column + 1]} data-head={heads[column + 1]} class={isBad ? "bad" : ""}>
                {says}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

/** The topics that one failure can harm. */
function AtRisk({ page: { atRisk } }: { readonly page: SurvivePage }) {
  const { count, topics } = atRisk
  if (count === 0) return null
  return (
    <section class="settings">
      <h2>Topics at risk, worst first{topics.length < count ? ` (${topics.length} of ${count})` : ""}</h2>
      <table>
        <tbody>
          {topics.map(({ name, says }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              <td>{says}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

/** Which settings were read from which line, and what was not used. */
function Settings({ page: { settings, notes } }: { readonly page: SurvivePage }) {
  if (settings.length + notes.length === 0) return null
  return (
    <section class="settings">
      <h2>Settings that were read</h2>
      <table>
        <tbody>
          {settings.map(({ name, value, place }) => (
            <tr key={`${place} ${name}`}>
              <th scope="row">{name}</th>
              <td>{value}</td>
              <td class="place">{place}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <Notes notes={notes} />
    </section>
  )
}
