import { checkResponses } from "../../../src/oracle/history/judge-history.ts"
import { historyOf } from "../../../src/oracle/history/read/history.ts"
import { byModel } from "../generated/judge-quickly.ts"

export type Event = Readonly<Record<string, unknown>>

const withHeader = (events: readonly Event[], config: Event) => [
  { format: "quorate-history/1", system: "zookeeper", config },
  ...events,
]

export const judge = (events: readonly Event[], config: Event = {}) =>
  checkResponses(historyOf(withHeader(events, config)))

/** The verdict of the checker, if the model has the same. */
export function verdict(events: readonly Event[], config: Event = {}): string {
  const found = judge(events, config).verdict
  const defined = byModel(withHeader(events, config)).verdict
  return found === defined || (found === "unreached" && defined === "passed")
    ? found
    : `${found}, but ${defined} by the model`
}

/** A request with its answer, and nothing in between. */
export const done = (process: number, request: Event, answer: Event = {}): readonly Event[] => [
  { process, type: "invoke", ...request },
  { process, type: answer.error === undefined ? "ok" : "fail", ...answer },
]
