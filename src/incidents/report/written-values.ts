// Lists the settings of an incident that the user has written, so that a result can name those that had no effect.

import { listWrittenValues, type WrittenValue } from "../../formats/spec/written-values.ts"
import type { IncidentPlan } from "../run/plan.ts"

/**
 * The settings that the user has written in an incident file. Empty for a trace or a file with a baseline, whose values
 * are those of an earlier run.
 */
export function listIncidentValues({ description, ample, settings }: IncidentPlan): readonly WrittenValue[] {
  const isWritten = !description.isFromTrace && description.cluster.baseline === undefined
  return isWritten ? listWrittenValues(ample.system, ample.config, settings) : []
}
