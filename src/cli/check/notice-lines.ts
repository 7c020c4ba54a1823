import type { Checked } from "../../commands/check/outcome.ts"
import { isNotice } from "../../engine/index.ts"
import { counted, wrapped } from "../../support/text.ts"
import { type Io, paintFor } from "../io.ts"
import { type Detail, minorLinesMax, nameLines } from "./name-lines.ts"

/** Losses that no promise forbids: a sentence for each that happened, and the names of those that were not seen. */
export function noticeLines({ properties, report }: Checked, detail: Detail, io: Io): readonly string[] {
  const { strong, bad } = paintFor(io)
  const notices = properties
    .filter(isNotice)
    .map((one) => ({ ...one, seen: report.properties.find(({ name }) => name === one.name) }))
  const happened = notices.flatMap(({ name, says, seen }) => {
    if (seen === undefined) return []
    const often = seen.runs === undefined ? "" : ` (in ${counted(seen.runs, "run")})`
    const [first = "", ...rest] = wrapped(`${says}${often}. How: --goal ${name}`, io.width, "    ")
    return [`  ${bad("!")} ${first.trimStart()}`, ...rest]
  })
  const namesOf = (isSeen: boolean) =>
    notices.filter(({ seen }) => (seen !== undefined) === isSeen).map(({ name }) => name)
  const title = "Happened, and no promise forbids it"
  return [
    ...(detail === "names" || happened.length === 0
      ? nameLines(`${title} (--goal shows how)`, namesOf(true), io)
      : [strong(title), ...happened]),
    ...nameLines("Allowed, but not seen in this check", namesOf(false), io, minorLinesMax[detail]),
  ]
}
