import { counted } from "../../../support/text.ts"
import type { RunLog } from "../core/log.ts"
import type { EventKind, RunEvent } from "../judge/events.ts"
import { isFed } from "../judge/specification.ts"
import type { Standing } from "../judge/standing.ts"
import type { Journal } from "./journal.ts"

/** Writes the main events into the log file, between the application's own lines. */
export function narrate(journal: Journal, log: RunLog): void {
  const tell = <Kind extends EventKind>(kind: Kind, says: (event: RunEvent<Kind>) => string | undefined): void =>
    journal.on(kind, (event) => {
      const line = says(event)
      if (line) log.write("quorate", line)
    })
  tell("input", ({ id, topic, place, says }) => {
    if (place) return `input ${id} is at offset ${place.offset} of ${place.partition}`
    return topic ? undefined : says
  })
  tell("commit", ({ to, partition }) => `offset ${to} of ${partition} is committed`)
  tell("fault", ({ says, fault }) => `fault: ${says ?? fault.kind}`)
  tell("end", ({ ending }) => `the run is over (${ending}), and its instances are stopped`)
}

/** What a run is doing, for the progress line. */
export function stepOf({ events, spec, inputs, stored, missing: [gap] }: Standing): string {
  if (events.up.length === 0) return `waiting up to ${spec.startTimeout} s for the application to connect`
  if (isFed(spec) && inputs.length === 0) return "the application is starting"
  if (events.fed.length > 0)
    return `waiting for ${gap && spec.expect !== "baseline" ? gap.input.id : "the last outputs"}`
  return `${counted(events.fault.length, "fault")}, ${counted(stored.length, "output")}`
}
