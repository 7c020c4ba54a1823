import type { TimelineRow } from "./data.ts"

/** The log, divided by the events of the timeline. Lines that are not relevant show on request, or where a link leads. */
export function Log({ id, rows }: { readonly id: string; readonly rows: readonly TimelineRow[] }) {
  const lines = rows.flatMap(({ log }) => log)
  if (lines.length === 0) return <p class="note">This run has no log lines.</p>
  const relevant = lines.filter(({ isRelevant }) => isRelevant).length
  return (
    <section class="card log" aria-label="Log">
      <h3>{`Relevant log lines: ${relevant} of ${lines.length}`}</h3>
      <label hidden={relevant === lines.length}>
        <input type="checkbox" /> Show all lines
      </label>
      <div class="parts">
        {rows.map(
          ({ says, log }, index) =>
            log.length > 0 && (
              <div key={index} id={`${id}-log-${index}`} class="part">
                <a href={`#${id}-event-${index}`}>↑ {says}</a>
                {log.map(({ at, source, line, isRelevant }, number) => (
                  <p key={number} class={isRelevant ? "code relevant" : "code"}>
                    <span>{`${at.toFixed(3).padStart(7)} ${source} `}</span>
                    {line}
                  </p>
                ))}
              </div>
            ),
        )}
      </div>
    </section>
  )
}
