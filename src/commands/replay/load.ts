import type { System } from "../../formats/spec/system.ts"
import { buildTrace, listsEvents, type Trace } from "../../formats/trace/read.ts"
import type * as incidents from "../../incidents/index.ts"
import type { LoadOptions } from "../../incidents/load.ts"
import { drivenModelNames } from "../../incidents/model-names.ts"
import type { Incident } from "../../incidents/report/incident-trace.ts"
import { inputError } from "../../support/problem.ts"
import { formatList } from "../../support/text.ts"
import { partAt } from "../../support/validate.ts"
import type { SpecDocument } from "../../support/yaml/document.ts"

/** The code of incidents. It is passed in, so that the models without events start without Kafka's code. */
export type Incidents = typeof incidents

export interface LoadedTrace extends Trace {
  readonly incident?: Incident
  /** Present if the model has events. */
  readonly incidents?: Incidents | undefined
}

export interface TraceOptions extends Omit<LoadOptions, "systems"> {
  readonly incidents?: Incidents | undefined
  /** Whether to treat the faults and requests among the `steps` of a trace as the events of an incident. */
  readonly settles?: boolean | undefined
}

/** Builds the trace of a document that has steps or events. */
export function loadTrace(document: SpecDocument, systems: readonly System[], options: TraceOptions): LoadedTrace {
  const { incidents, settles = false, ...others } = options
  if (!settles && !listsEvents(document)) {
    const trace = buildTrace(document, systems, others.overrides, others.root)
    return { ...trace, incidents: drivenModelNames.some((name) => name === trace.system.name) ? incidents : undefined }
  }
  if (incidents !== undefined) return { ...incidents.loadIncident(document, { ...others, systems }), incidents }
  const says = `model: expected ${formatList(drivenModelNames, "or")} for events that settle, found ${partAt(document.data, ["model"])}`
  throw inputError("BAD_TRACE", document.file, [{ ...document.place(["model"]), says }])
}
