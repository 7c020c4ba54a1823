import { listWrittenValues, type WrittenValue } from "../../formats/spec/written-values.ts"
import { listsEvents } from "../../formats/trace/read.ts"
import { partAt } from "../../support/validate.ts"
import type { IncidentPlan } from "../resolve/resolve.ts"

/** The settings that the user has written in an incident file. Empty for a trace, which lists every setting. */
export function listIncidentValues({ file: { document }, ample, settings }: IncidentPlan): readonly WrittenValue[] {
  const isWritten = listsEvents(document) && partAt(document.data, ["baseline"]) === undefined
  return isWritten ? listWrittenValues(ample.system, ample.config, settings) : []
}
