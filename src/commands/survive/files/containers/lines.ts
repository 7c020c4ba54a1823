import { parseJavaProperties } from "../../../../support/java-properties.ts"
import { type Place, placeOf } from "../setting.ts"
import type { Draft, Edit } from "./environment.ts"

/** A line of a file in a container. */
export interface Line extends Place {
  readonly text: string
  /** The setting that an image gives in this line, or `null` if the line counts only after an edit. */
  readonly draft?: Draft | null
  readonly edit?: Edit
}

/** The settings in some lines. */
export const draftsIn = (lines: readonly Line[]): readonly Draft[] =>
  parseJavaProperties(lines.map(({ text, draft }) => (draft === null ? "" : text)).join("\n"), "").flatMap(
    ({ name, value, line }) => {
      const from = lines[line - 1]
      if (from === undefined || from.draft) return from?.draft ?? []
      const { edit } = from
      const isUnknown = edit === "unsure" || (edit ? /[$`]|\{\{/ : /\$[{(]|\{\{/).test(value)
      const known = { name, value: edit === "unsure" ? "" : value, ...placeOf(from), ...(edit && { edit }) }
      return { ...known, ...(isUnknown && { isUnknown }) }
    },
  )
