import { groupBy } from "../../../support/collections.ts"
import { escapeControlCharacters } from "../../../support/printable.ts"
import { formatList, truncateAlike } from "../../../support/text.ts"
import { formatLog, lastIndexOf, storedIndexOf } from "../../judge/raft-log.ts"
import type { NodeStatus, NodeTimelineRow } from "../../protocol/node-types.ts"

const textLengthMax = 90

/** The halves of surrogate pairs, which cutting a text may leave behind. */
const halfCharacters = /\p{Cs}/gu

/** The adapter's own text, or else the node's Raft state. */
function textOf({ text, raft }: Partial<NodeStatus> = {}): string {
  if (text !== undefined || raft === undefined) return text ?? ""
  const { votedFor, commitIndex } = raft
  return [
    `log: ${formatLog(raft)}`,
    ...(storedIndexOf(raft) < lastIndexOf(raft) ? [`stored up to ${storedIndexOf(raft)}`] : []),
    ...(commitIndex > 0 ? [`committed up to ${commitIndex}`] : []),
    ...(votedFor ? [`voted for ${votedFor}`] : []),
  ].join(", ")
}

/** A line for each text of a status that has changed in a row, such as `nodes 1 and 2: log 1/1 2/1`. */
export function listTextChanges(timeline: readonly NodeTimelineRow[], row: number): readonly string[] {
  const changes = (timeline[row]?.nodes ?? []).flatMap((status, at) => {
    const text = textOf(status)
    const before = textOf(timeline[row - 1]?.nodes[at])
    return text === before ? [] : [{ node: String(at + 1), text, shown: showText(text, before) }]
  })
  // Texts that differ only where they are cut must not seem to be one.
  return [...groupBy(changes, ({ text }) => text).values()].map(
    (same) => `node${same.length > 1 ? "s" : ""} ${formatList(same.map(({ node }) => node))}: ${same[0].shown}`,
  )
}

/** A long text is cut around its first change, because a log changes at its end. */
function showText(text: string, before: string): string {
  const whole = escapeControlCharacters(text)
  if (whole.length <= textLengthMax) return whole || "(no text)"
  const [cut = ""] = truncateAlike([whole, escapeControlCharacters(before)], textLengthMax)
  // A cut that is shorter than the limit has reached the end of the text. The end is then shown at the full length.
  const end = `…${whole.slice(1 - textLengthMax)}`
  return (cut.length < textLengthMax ? end : cut).replaceAll(halfCharacters, "")
}
