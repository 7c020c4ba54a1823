import type { Checked } from "../../commands/check/outcome.ts"
import type { SavedIn } from "../../commands/check/saving.ts"
import { wrapped } from "../../support/text.ts"
import type { Io } from "../io.ts"

/** Whether a check ended by a limit, and can continue from a file. */
export const canContinue = (checked: Checked): checked is Checked & { readonly checkpoint: SavedIn } =>
  checked.checkpoint?.resumable === true && checked.report.bounds.length > 0

/** Where a search can continue from, and why it was not saved, if so. */
export function savedLines(checked: Checked, io: Io): readonly string[] {
  const { checkpoint, report } = checked
  if (checkpoint === undefined) return []
  const { file, failure, resumable } = checkpoint
  const bounds = canContinue(checked) ? report.bounds : []
  const sentences = [
    ...(failure === null
      ? []
      : [`${failure}.`, ...(resumable ? ["The file still has an earlier part of the search."] : [])]),
    ...(failure === null && bounds.length > 0 ? [`The search is saved in ${file} and can continue from there.`] : []),
    ...(bounds.some(({ bound }) => bound === "memory") ? ["It needs more memory for that."] : []),
    ...(bounds.some(({ of }) => of === "fairRuns")
      ? ["Only its states are saved: fair runs are judged from the beginning."]
      : []),
  ]
  return sentences.length === 0 ? [] : wrapped(sentences.join(" "), io.width, "  ")
}
