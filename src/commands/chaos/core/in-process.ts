import { describeFileError } from "../../../support/file.ts"
import { isMap } from "../../../support/text.ts"
import { parseJson } from "../judge/fields.ts"
import type { InstanceHost, RunningInstance } from "./launch.ts"
import { hasGroups, startGroup } from "./process-group.ts"

/** Takes a line with the field `quorate`, as data and as text. */
type OnReport = (data: Readonly<Record<string, unknown>>, line: string) => void

/** Starts the application's command, without a shell. */
export function startProcess(command: readonly string[], host: InstanceHost, onReport: OnReport): RunningInstance {
  function take(line: string): void {
    // A logger may put a time before a report.
    const data = line.includes('"quorate"') ? parseJson(line.slice(line.indexOf("{"))) : undefined
    if (isMap(data) && "quorate" in data) onReport(data, line)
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
      if (!hasGroups) return host.silence()
      signal("SIGSTOP")
      return () => signal("SIGCONT")
    },
  }
}
