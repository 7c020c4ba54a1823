import { randomUUID } from "node:crypto"
import { createServer } from "node:http"
import { unescape as decoded } from "node:querystring"
import { listen } from "../../wire/listen.ts"
import { formatAddress } from "../../wire/url.ts"
import { type InstanceLifecycle, startFunction } from "../core/in-function.ts"
import { startProcess } from "../core/in-process.ts"
import type { RunningInstance } from "../core/launch.ts"
import type { ApplicationContext } from "../types.ts"
import type { KafkaInstanceHost } from "./host.ts"

/*
 * Starts an instance on Kafka, as a command or as a function, and gives it a way to report its records and to call
 * `work`.
 */

const reports = ["sent", "acknowledged", "failed", "processed"] as const

/** `work` for a process: a request to this URL with the id at its end. The URL cannot be guessed. */
async function openWorkPort(host: KafkaInstanceHost): Promise<{ readonly url: string; close(): Promise<void> }> {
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
  return { url: `http://${formatAddress(address)}${path}`, close }
}

/** Starts a command, which prints its reports as JSON lines. */
export async function startCommand(command: readonly string[], host: KafkaInstanceHost): Promise<RunningInstance> {
  const work = await openWorkPort(host)
  const running = startProcess(command, { ...host, env: { ...host.env, QUORATE_WORK_URL: work.url } }, (data, line) => {
    const report = reports.find((one) => one === data.quorate)
    const id = data.id ?? data.key
    if (report !== undefined && typeof id === "string") host[report](id)
    else
      host.refuse(
        `expected a report such as {"quorate":"processed","id":"a"} with one of ${reports.join(", ")}, found ${line.slice(0, 200)}`,
      )
  })
  return { ...running, dispose: work.close }
}

/** Starts a function, which reports by calling the methods of its argument. */
export function startWithContext(
  start: (context: ApplicationContext) => unknown,
  host: KafkaInstanceHost,
  isConsumer: boolean,
): RunningInstance {
  function createContext({ crash, isAlive }: InstanceLifecycle): ApplicationContext {
    const whileAlive = (report: (id: string) => void) => (id: string) => isAlive() && report(`${id}`)
    const { brokers, bootstrapServers, env } = host
    return {
      brokers,
      bootstrapServers,
      env,
      crash,
      work: (id) => host.work(`${id}`),
      sent: whileAlive(host.sent),
      acknowledged: whileAlive(host.acknowledged),
      failed: whileAlive(host.failed),
      processed: whileAlive(host.processed),
    }
  }
  return startFunction(
    (life) => start(createContext(life)),
    host,
    isConsumer ? { service: "a consumer", beforeStop: host.untilSteady } : {},
  )
}
