import { randomUUID } from "node:crypto"
import { createServer } from "node:http"
import { unescape as decoded } from "node:querystring"
import { reason } from "../../../support/file.ts"
import { isMap } from "../../../support/text.ts"
import { listen } from "../../../wire/listen.ts"
import { addressText } from "../../../wire/url.ts"
import { jsonIn } from "../judge/fields.ts"
import type { Host, Running } from "./launch.ts"
import { hasGroups, startGroup } from "./process-group.ts"

const reports = ["sent", "acknowledged", "failed", "processed"] as const

/** A logger may put a time before a report. */
function takeLine(host: Host, line: string): void {
  const data = line.includes('"quorate"') ? jsonIn(line.slice(line.indexOf("{"))) : undefined
  if (!isMap(data) || !("quorate" in data)) {
    host.print(line)
    return
  }
  const [report, id] = [reports.find((one) => one === data.quorate), data.id ?? data.key]
  if (report !== undefined && typeof id === "string") host[report](id)
  else
    host.refuse(
      `expected a report such as {"quorate":"processed","id":"a"} with one of ${reports.join(", ")}, found ${line.slice(0, 200)}`,
    )
}

/** `work` for a process: a request to this URL with the id at its end. The URL cannot be guessed. */
async function openWorkPort(host: Host): Promise<{ readonly url: string; close(): Promise<void> }> {
  const path = `/${randomUUID()}/`
  const http = createServer(async ({ url = "" }, response) => {
    const status = url.startsWith(path)
      ? await host.work(decoded(url.slice(path.length))).then(
          () => 200,
          () => 500,
        )
      : 404
    response.writeHead(status, { "content-length": 0 }).end()
  })
  const { address, close } = await listen((socket) => http.emit("connection", socket))
  return { url: `http://${addressText(address)}${path}`, close }
}

/** Starts the application's command, without a shell. */
export async function startProcess(command: readonly string[], host: Host): Promise<Running> {
  const work = await openWorkPort(host)
  const take = (line: string): void => takeLine(host, line)
  const { ended, signal, kill } = startGroup(command, {
    env: { ...host.env, QUORATE_WORK_URL: work.url },
    onOut: take,
    onErr: take,
  })
  ended.then(host.ended, (error) => {
    host.refuse(
      `cannot start ${command[0]}: ${reason(error)}. Pass the program and its arguments separately, without quotes around the whole command`,
    )
    host.ended(undefined)
  })
  return {
    kill,
    dispose: work.close,
    stop: () => signal("SIGTERM"),
    pause() {
      if (!hasGroups) return host.silence()
      signal("SIGSTOP")
      return () => signal("SIGCONT")
    },
  }
}
