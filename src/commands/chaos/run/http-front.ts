import { once } from "node:events"
import { createServer, type IncomingMessage, type ServerResponse, request as send } from "node:http"
import { unescape as decoded } from "node:querystring"
import { buffer } from "node:stream/consumers"
import { QuorateError } from "../../../support/errors.ts"
import { truncateLine } from "../../../support/text.ts"
import { listen } from "../../../wire/listen.ts"
import { isListening } from "../core/ports.ts"
import type { EventData, Name } from "../judge/events.ts"
import { namesOf } from "../judge/fields.ts"
import type { Pace } from "./pace.ts"
import type { Stage } from "./stage.ts"
import { contentOf } from "./topics.ts"

export const inputsMax = 10_000

type Reply = Pick<IncomingMessage, "statusCode" | "headers"> & { readonly body: Buffer }

/** Like a load balancer, it waits for a service that is restarting. Undefined if the connection breaks. */
async function forward(
  { places: { port }, journal, clock, setup }: Stage,
  { method, url: path, headers }: IncomingMessage,
  body: Buffer,
): Promise<Reply | undefined> {
  while (!(await isListening(port)) && !journal.isOver) await clock.sleep(100)
  try {
    const signal = AbortSignal.timeout(Math.ceil(1000 * (setup.timeout + setup.slow)))
    const request = send({ host: "localhost", port, method, path, headers, agent: false, signal }).on("error", () => {})
    const [response] = (await once(request.end(body), "response")) as [IncomingMessage]
    return { statusCode: response.statusCode, headers: response.headers, body: await buffer(response) }
  } catch {
    return undefined
  }
}

const namesInBody = (body: Buffer): readonly Name[] => namesOf({ key: null, value: contentOf(body) })

const namesInUrl = (field: string, url = ""): readonly Name[] =>
  url
    .split(/[/?&=]/)
    .filter(Boolean)
    .map((part, at) => [`${field} ${at + 1}`, decoded(part.replaceAll("+", " "))])

const namesInRequest = ({ url, headers }: IncomingMessage, body: Buffer): readonly Name[] => [
  ...namesInUrl("URL part", url),
  ...namesInBody(body),
  ...(headers["content-type"]?.includes("urlencoded") ? namesInUrl("form part", `${body}`) : []),
]

/** A service often chooses the id itself. */
const namesInReply = ({ headers, body }: Reply): readonly Name[] => [
  ...namesInUrl("location part", headers.location),
  ...namesInBody(body).map(([field, text]): Name => [`response.${field}`, text]),
]

function outcomeOf({ setup, journal }: Stage, id: string, status: number): EventData["input"]["outcome"] {
  // A form is answered with a redirect, but after a fault that may lead to an error page.
  if (status < 300 || (journal.events.fault.length === 0 && (status === 302 || status === 303))) return "accepted"
  // Some services answer 400 to any error.
  return status < 500 && (journal.events.fault.length === 0 || setup.learnt?.rejected.has(id)) ? "rejected" : "unknown"
}

/** Opens the port at which `--load` reaches the service. It paces the requests, and records those that carry data as inputs. */
export async function openHttpFront(stage: Stage, pace: Pace): Promise<number> {
  const { journal, setup } = stage
  /** The retry of a failed request is the same input. */
  const failed = new Map<string, number>()
  let count = 0
  async function submit(request: IncomingMessage, body: Buffer): Promise<Reply | undefined> {
    const text = `${request.method} ${request.url} ${contentOf(body)}`
    const index = failed.get(text) ?? count++
    if (index >= inputsMax) throw new QuorateError("USAGE", `--load: expected at most ${inputsMax} requests`)
    if (!failed.delete(text)) await pace.turnOf(index, setup.learnt?.inputCount ?? 0)
    const input = { id: `request ${index + 1}`, key: null, names: namesInRequest(request, body) }
    journal.add("input", { ...input, outcome: "offered" })
    const reply = await forward(stage, request, body)
    const status = reply?.statusCode ?? 502
    const outcome = outcomeOf(stage, input.id, status)
    if (outcome === "unknown") failed.set(text, index)
    const names = [...input.names, ...(reply && outcome === "accepted" ? namesInReply(reply) : [])]
    const answer = reply ? `the response ${status} ${truncateLine(`${reply.body}`, 100)}`.trim() : "no response"
    if (!journal.isOver)
      journal.add("input", { ...input, names, outcome, says: `${truncateLine(text.trim(), 120)} gets ${answer}` })
    return reply
  }
  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await buffer(request).catch(() => undefined)
    if (body === undefined) return
    const isInput = !/GET|HEAD|OPTIONS/.test(`${request.method}`) || request.url?.includes("?")
    const reply = await (isInput ? submit(request, body) : forward(stage, request, body))
    response.writeHead(reply?.statusCode ?? 502, reply?.headers).end(reply?.body)
  }
  const http = createServer((request, response) => handle(request, response).catch(stage.fail))
  const { address, close } = await listen((socket) => http.emit("connection", socket))
  stage.defer(close)
  return address.port
}
