import { isRecord } from "../../../src/support/collections.ts"
import { describeFileError } from "../../../src/support/file.ts"
import { hasGroups, startGroup } from "../../../src/support/processes/process-group.ts"
import type { InstanceHost, RunningInstance } from "./launch.ts"
import { parseJson } from "./parse-json.ts"

/* Runs an application that is a command, as a child process, and picks its JSON reports out of what it prints. */

/** Takes a line with the field `quorate`, as data and as text. */
type OnReport = (data: Readonly<Record<string, unknown>>, line: string) => void

/** How many opening braces may come before a report. Each one costs an attempt to parse the rest of the line. */
const prefixBracesMax = 32

/** A logger may put a prefix before a report, and that prefix may have braces of its own. */
function parseReport(line: string): Readonly<Record<string, unknown>> | undefined {
  if (!line.includes('"quorate"')) return undefined
  let start = line.indexOf("{")
  for (let skipped = 0; start >= 0 && skipped <= prefixBracesMax; skipped += 1) {
    const data = parseJson(line.slice(start))
    if (isRecord(data) && "quorate" in data) return data
    start = line.indexOf("{", start + 1)
  }
  return undefined
}

/** Starts the application's command, without a shell. */
export function startProcess(command: readonly string[], host: InstanceHost, onReport: OnReport): RunningInstance {
  function take(line: string): void {
    const data = parseReport(line)
    if (data) onReport(data, line)
    else host.print(line)
  }
  const { ended, signal, kill } = startGroup(command, { env: host.env, onOut: take, onErr: take })
  ended.then(host.ended, (error) => {
    host.refuse(
      `cannot start ${command[0]}: ${describeFileError(error)}. Pass the program and its arguments separately, without quotes around the whole command`,
    )
    host.ended(undefined)
  })
  return {
    kill,
    stop: () => signal("SIGTERM"),
    pause() {
      // `hasGroups` is false on Windows, which has no SIGSTOP. There, a pause only holds the instance's requests back.
      if (!hasGroups) return host.silence()
      signal("SIGSTOP")
      return () => signal("SIGCONT")
    },
  }
}
