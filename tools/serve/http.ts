// The HTTP API of a served cluster or ensemble, for tests in other languages. It rejects requests from web pages.

import { createServer, type IncomingMessage } from "node:http"
import { isIP } from "node:net"
import { QuorateError } from "../../src/support/errors.ts"
import { formatAddress } from "../wire/url.ts"
import { isWildcardHost, loopback, parseAdvertised } from "./bound-ports.ts"
import type { ServerHost } from "./host.ts"
import { describeExposure, isAuthorized } from "./http-access.ts"
import type { ClusterOptions } from "./types.ts"

type Reply = readonly [status: number, body: unknown]

/**
 * The handlers by method and path, such as `GET /records?topic=NAME`. Routing ignores the query, which only the 404
 * message shows.
 */
type Routes = Readonly<Record<string, (query: Readonly<Record<string, string>>) => Reply | Promise<Reply>>>

export interface HttpApi {
  readonly served: { run(command: string): void; status(): unknown }
  /** The advertised `host:port` of each node. */
  addresses(): readonly string[]
  /** Further routes, beside those for faults, the status and stopping. */
  readonly routes: Routes
}

const bodyBytesMax = 4096
const stopping = { stopping: true }

/**
 * Whether a web page may have sent the request. A browser names the page in `Origin` or `Referer`, or sets
 * `Sec-Fetch-Site`. A page can also point its own DNS name at this machine, so a `Host` that is not ours is rejected
 * too.
 */
function isFromPage({ headers }: IncomingMessage, addresses: readonly string[]): boolean {
  const host = (headers.host ?? "")
    .toLowerCase()
    .replace(/:\d+$/, "")
    .replace(/^\[(.*)\]$/, "$1")
  const isAdvertised = addresses.some((address) => address.toLowerCase().startsWith(`${host}:`))
  const isOwn = host === "localhost" || isAdvertised || isIP(host) > 0
  return (
    !isOwn ||
    headers.origin !== undefined ||
    headers.referer !== undefined ||
    (headers["sec-fetch-site"] ?? "none") !== "none"
  )
}

function checkAccess(request: IncomingMessage, api: HttpApi, { httpHost, users }: ClusterOptions): Reply | undefined {
  const own = httpHost === undefined ? [] : [`${httpHost}:${request.socket.localPort}`]
  if (isFromPage(request, [...api.addresses(), ...own]))
    return [403, { error: "requests from web pages, and for other host names, are rejected" }]
  if (isAuthorized(request.socket, request.headers.authorization, users)) return undefined
  return [401, { error: "a request from another host needs a user of the cluster, as in curl --user NAME:PASSWORD" }]
}

async function runCommand({ served }: HttpApi, request: IncomingMessage): Promise<Reply> {
  let line = ""
  for await (const chunk of request.setEncoding("utf8")) if (line.length <= bodyBytesMax) line += chunk
  if (line.length > bodyBytesMax) return [413, { error: `expected one command of at most ${bodyBytesMax} characters` }]
  if (line.trim() === "quit") return [200, stopping]
  served.run(line)
  return [200, served.status()]
}

async function routeRequest(api: HttpApi, request: IncomingMessage): Promise<Reply> {
  const routes: Routes = {
    "POST /faults": () => runCommand(api, request),
    "POST /stop": () => [200, stopping],
    "GET /status": () => [200, api.served.status()],
    ...api.routes,
  }
  const names = Object.keys(routes)
  const [path, query] = (request.url ?? "").split("?")
  const route = routes[names.find((name) => name.split("?")[0] === `${request.method} ${path}`) ?? ""]
  if (route) return route(Object.fromEntries(new URLSearchParams(query)))
  return [404, { error: `expected ${names.slice(0, -1).join(", ")} or ${names.at(-1)}` }]
}

/** Offers the faults and the contents to tests in other languages. Returns the URL. */
export async function serveHttp(
  { bound, log, requestStop }: ServerHost,
  options: ClusterOptions,
  api: HttpApi,
): Promise<string> {
  const http = createServer(async (request, response) => {
    const [status, body] =
      checkAccess(request, api, options) ??
      (await routeRequest(api, request).catch(
        (error: Error) => [error instanceof QuorateError ? 400 : 500, { error: error.message }] as const,
      ))
    const [type, text] =
      typeof body === "string" ? ["text/plain", body] : ["application/json", `${JSON.stringify(body)}\n`]
    if (status === 401) response.setHeader("www-authenticate", 'Basic realm="quorate", charset="UTF-8"')
    if (body === stopping) response.once("close", requestStop)
    response.writeHead(status, { "content-type": type, "x-content-type-options": "nosniff" }).end(text)
  })
  // The API does not default to the brokers' `host`, because whoever opens the brokers to a network has not asked to
  // open their faults too.
  const { httpHost: host = loopback, http: port = 0 } = options
  const { address } = await bound.bind({ host, port }, (socket) => http.emit("connection", socket))
  const warning = describeExposure(address.host, options.users)
  if (warning) log(warning)
  const urlHost = isWildcardHost(host) ? parseAdvertised(options).host : host
  return `http://${formatAddress({ ...address, host: urlHost })}`
}
