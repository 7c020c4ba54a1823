import { parseJavaProperties } from "../../../support/java-properties.ts"
import { type InputLocation, locationOf } from "../setting.ts"
import type { DraftSetting, EditCertainty } from "./environment.ts"

/** A line of a file in a container. */
export interface ContainerFileLine extends InputLocation {
  readonly text: string
  /**
   * The setting that an image gives in this line. `null` marks a line of Kafka's sample file that every cluster
   * replaces, such as `broker.id=0`: `sed` can match it, but it gives no setting unless it is edited.
   */
  readonly draft?: DraftSetting | null
  readonly edit?: EditCertainty
}

/**
 * The settings in some lines. A value is unknown if it still has a placeholder, or if the command that wrote it may not
 * run.
 */
export const parseDrafts = (lines: readonly ContainerFileLine[]): readonly DraftSetting[] =>
  parseJavaProperties(lines.map(({ text, draft }) => (draft === null ? "" : text)).join("\n"), "").flatMap(
    ({ name, value, line }) => {
      const from = lines[line - 1]
      if (from === undefined || from.draft) return from?.draft ?? []
      const { edit } = from
      const isUnknown = edit === "unsure" || (edit ? /[$`]|\{\{/ : /\$[{(]|\{\{/).test(value)
      const known = { name, value: edit === "unsure" ? "" : value, ...locationOf(from), ...(edit && { edit }) }
      return { ...known, ...(isUnknown && { isUnknown }) }
    },
  )
