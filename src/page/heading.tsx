import type { ExplorerViolation } from "../formats/picture/explorer.ts"
import type { TracePage } from "./page-data.ts"

interface HeadingProps {
  readonly page: Pick<TracePage, "says" | "verdict" | "notes" | "source">
  readonly children?: preact.ComponentChildren
}

/** A verdict begins with its mark. */
const classOf = (verdict: string): string => (verdict.startsWith("✗") ? "bad" : verdict.startsWith("?") ? "open" : "")

const isLoss = (note: string): boolean => /^Lost( too)?: /.test(note)

/** What a page is about, and what became of it. */
export function Heading({ page: { says, verdict, notes, source }, children }: HeadingProps) {
  return (
    <header>
      <p class={`verdict ${classOf(verdict)}`}>{verdict}</p>
      <h1>{says}</h1>
      {children}
      {notes.map((note) => (
        <p class={isLoss(note) ? "note lost" : "note"} key={note}>
          {note}
        </p>
      ))}
      <p class="source">{source}</p>
    </header>
  )
}

/** The verdict and the losses again, for a page that opens far below its heading. */
export function Outcome({ page: { verdict, notes } }: { readonly page: TracePage }) {
  return (
    <>
      <p class={`verdict ${classOf(verdict)}`}>{verdict}</p>
      {notes.some(isLoss) && <h3>At the end</h3>}
      {notes.filter(isLoss).map((note) => (
        <p class="note lost" key={note}>
          {note}
        </p>
      ))}
    </>
  )
}

/** The heading of a run of the reader's own. */
export function OwnHeading({ broken }: { readonly broken: readonly ExplorerViolation[] }) {
  return (
    <header aria-live="polite">
      <p class={`verdict ${broken.length > 0 ? "bad" : ""}`}>Your own run</p>
      {broken.length === 0 ? (
        <h1>No property is violated so far</h1>
      ) : (
        broken.map(({ name, says, number }) => (
          <h1 key={name}>
            ✗ Step {number} violates a property: {says}
          </h1>
        ))
      )}
    </header>
  )
}
