import { once } from "node:events"
import { createServer, type IncomingMessage, type ServerResponse, request as send } from "node:http"
import { unescape as decoded } from "node:querystring"
import { buffer } from "node:stream/consumers"
import { QuorateError } from "../../../src/support/errors.ts"
import { truncateLine } from "../../../src/support/text.ts"
import { listen } from "../../wire/listen.ts"
import type { KafkaRunContext } from "../context/context.ts"
import { decodeContent } from "../context/topics.ts"
import { isListening } from "../core/ports.ts"
import type { IdCandidate, KafkaEventData } from "../judge/events.ts"
import { findIdCandidates } from "../judge/fields.ts"
import type { InputPacer } from "./pace.ts"

/*
 * An HTTP proxy between `--load` and the service. Each request with data is an input, and its response says whether the
 * service has accepted it.
 */

export const inputsMax = 10_000

type Reply = Pick<IncomingMessage, "statusCode" | "headers"> & { readonly body: Buffer }

/**
 * Forwards a request to the service. Like a load balancer, it waits for a service that is restarting. Undefined if the
 * connection breaks.
 */
async function forward(
  { placeholders: { port }, journal, clock, setup }: KafkaRunContext,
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

const findIdsInBody = (body: Buffer): readonly IdCandidate[] =>
  findIdCandidates({ key: null, value: decodeContent(body) })

const findIdsInUrl = (field: string, url = ""): readonly IdCandidate[] =>
  url
    .split(/[/?&=]/)
    .filter(Boolean)
    .map((part, at) => [`${field} ${at + 1}`, decoded(part.replaceAll("+", " "))])

const findIdsInRequest = ({ url, headers }: IncomingMessage, body: Buffer): readonly IdCandidate[] => [
  ...findIdsInUrl("URL part", url),
  ...findIdsInBody(body),
  ...(headers["content-type"]?.includes("urlencoded") ? findIdsInUrl("form part", `${body}`) : []),
]

/** A service often chooses the id itself. */
const findIdsInResponse = ({ headers, body }: Reply): readonly IdCandidate[] => [
  ...findIdsInUrl("location part", headers.location),
  ...findIdsInBody(body).map(([field, text]): IdCandidate => [`response.${field}`, text]),
]

function classifyStatus(
  { setup, journal }: KafkaRunContext,
  id: string,
  status: number,
): KafkaEventData["input"]["outcome"] {
  // A service may respond to a form with a redirect. After a fault, that could lead to an error page, so it counts as
  // success only without faults.
  if (status < 300 || (journal.events.fault.length === 0 && (status === 302 || status === 303))) return "accepted"
  // Some services respond with 400 to any error. So after a fault, a 4xx status is a rejection only if the request was
  // also rejected without faults.
  return status < 500 && (journal.events.fault.length === 0 || setup.profile?.rejected.has(id)) ? "rejected" : "unknown"
}

/**
 * Opens the port at which `--load` reaches the service. It paces the requests, and records those that carry data as
 * inputs.
 */
export async function openHttpFront(context: KafkaRunContext, pace: InputPacer): Promise<number> {
  const { journal, setup } = context
  /** The retry of a failed request is the same input. */
  const failed = new Map<string, number>()
  let count = 0
  async function submit(request: IncomingMessage, body: Buffer): Promise<Reply | undefined> {
    const text = `${request.method} ${request.url} ${decodeContent(body)}`
    const index = failed.get(text) ?? count++
    if (index >= inputsMax) throw new QuorateError("USAGE", `--load: expected at most ${inputsMax} requests`)
    // A retry does not wait for another turn. The second argument is the total number of inputs, which the first run
    // cannot know.
    if (!failed.delete(text)) await pace.waitForTurn(index, setup.profile?.inputCount ?? 0)
    const input = { id: `request ${index + 1}`, key: null, names: findIdsInRequest(request, body) }
    journal.add("input", { ...input, outcome: "offered" })
    const reply = await forward(context, request, body)
    const status = reply?.statusCode ?? 502
    const outcome = classifyStatus(context, input.id, status)
    if (outcome === "unknown") failed.set(text, index)
    const names = [...input.names, ...(reply && outcome === "accepted" ? findIdsInResponse(reply) : [])]
    const responseText = reply ? `the response ${status} ${truncateLine(`${reply.body}`, 100)}`.trim() : "no response"
    if (!journal.isOver)
      journal.add("input", {
        ...input,
        names,
        outcome,
        message: `${truncateLine(text.trim(), 120)} gets ${responseText}`,
      })
    return reply
  }
  async function handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const body = await buffer(request).catch(() => undefined)
    if (body === undefined) return
    const isInput = !/GET|HEAD|OPTIONS/.test(`${request.method}`) || request.url?.includes("?")
    const reply = await (isInput ? submit(request, body) : forward(context, request, body))
    response.writeHead(reply?.statusCode ?? 502, reply?.headers).end(reply?.body)
  }
  const http = createServer((request, response) => handle(request, response).catch(context.fail))
  const { address, close } = await listen((socket) => http.emit("connection", socket))
  context.defer(close)
  return address.port
}
