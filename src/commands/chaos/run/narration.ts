import { type EventKind, exitText, type RunEvent } from "../judge/events.ts"
import type { Journal } from "./journal.ts"
import type { RunLog } from "./log.ts"

/** Writes the main events into the log file, between the application's own lines. */
export function narrate(journal: Journal, log: RunLog): void {
  const tell = <Kind extends EventKind>(kind: Kind, says: (event: RunEvent<Kind>) => string | undefined): void =>
    journal.on(kind, (event) => {
      const line = says(event)
      if (line) log.write("quorate", line)
    })
  tell("start", ({ instance }) => `${instance} starts`)
  tell("exit", exitText)
  tell("note", ({ says }) => says)
  tell("input", ({ id, place, says }) =>
    place ? `input ${id} is at offset ${place.offset} of ${place.partition}` : says,
  )
  tell("commit", ({ to, partition }) => `offset ${to} of ${partition} is committed`)
  tell("fault", ({ says, fault }) => `fault: ${says ?? fault.kind}`)
  tell("end", ({ ending }) => `the run is over (${ending}), and its instances are stopped`)
}
