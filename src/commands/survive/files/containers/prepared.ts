import { Edits } from "./edits.ts"
import { draftsIn, type Line } from "./lines.ts"
import { namesEdited } from "./notes.ts"
import { type Container, Reading } from "./reading.ts"
import { commandsOf } from "./start.ts"

/** A file that one container writes for another one. */
export interface Prepared {
  readonly lines: readonly Line[]
  /** The settings whose edits are all in `lines`. */
  readonly applied: readonly string[]
}

/** The file that an init container leaves at a path, if its commands show all sources of that file. */
export function preparedBy(init: Container, path: string): Prepared | undefined {
  const reading = new Reading(init)
  const before = commandsOf(reading)
  const edits = new Edits(reading, before, (source) => {
    const lines = source === path ? undefined : reading.lines(source)
    if (lines === undefined) reading.missing.push(source)
    return lines ?? []
  })
  const lines = edits.linesAt(path)
  if (reading.missing.length + reading.notes.length > 0) return undefined
  const open = namesEdited(before, edits.followed)
  return { lines, applied: draftsIn(lines).flatMap(({ name, edit }) => (edit && !open.has(name) ? name : [])) }
}
