import { createServer, type IncomingMessage } from "node:http"
import { isIP, type Socket } from "node:net"
import { QuorateError } from "../support/errors.ts"
import type { ServedCluster } from "./library.ts"
import type { RecordOptions } from "./types.ts"

const bodyBytesMax = 4096
const stopping = { stopping: true }

/** A browser names the page in one of two headers. A page whose own name leads here has that name as its host. */
function isFromPage({ headers }: IncomingMessage, listeners: ServedCluster["listeners"]): boolean {
  const host = (headers.host ?? "")
    .toLowerCase()
    .replace(/:\d+$/, "")
    .replace(/^\[(.*)\]$/, "$1")
  const isAdvertised = Object.values(listeners).some(({ brokers }) => brokers[0]?.toLowerCase().startsWith(`${host}:`))
  const isOwn = host === "localhost" || isAdvertised || isIP(host) > 0
  return (
    !isOwn ||
    headers.origin !== undefined ||
    headers.referer !== undefined ||
    (headers["sec-fetch-site"] ?? "none") !== "none"
  )
}

async function answer(
  cluster: Omit<ServedCluster, "httpUrl">,
  request: IncomingMessage,
): Promise<readonly [status: number, body: unknown]> {
  const [path, query] = (request.url ?? "").split("?")
  const { topic = "", group, isolation, encoding } = Object.fromEntries(new URLSearchParams(query))
  switch (`${request.method} ${path}`) {
    case "GET /status":
      return [200, cluster.status()]
    case "GET /records":
      return [200, cluster.records(topic, { isolation, encoding } as RecordOptions)]
    case "GET /offsets":
      return group === undefined
        ? [400, { error: "expected /offsets?group=NAME" }]
        : [200, cluster.committedOffsets(group)]
    case "GET /ca.pem": {
      const ca = Object.values(cluster.listeners).find((one) => one.ca)?.ca
      return ca ? [200, ca] : [404, { error: "this cluster has no generated certificate. Start it with --tls" }]
    }
    case "POST /stop":
      return [200, stopping]
    case "POST /faults": {
      let line = ""
      for await (const chunk of request.setEncoding("utf8")) if (line.length <= bodyBytesMax) line += chunk
      if (line.length > bodyBytesMax)
        return [413, { error: `expected one command of at most ${bodyBytesMax} characters` }]
      if (line.trim() === "quit") return [200, stopping]
      cluster.run(line)
      return [200, cluster.status()]
    }
    default:
      return [
        404,
        {
          error:
            "expected POST /faults, POST /stop, GET /status, GET /ca.pem, GET /records?topic=NAME or GET /offsets?group=NAME",
        },
      ]
  }
}

/** The faults and the contents of a cluster, for tests in other languages. */
export function httpInterface(cluster: Omit<ServedCluster, "httpUrl">, stop: () => void): (socket: Socket) => void {
  const http = createServer(async (request, response) => {
    const [status, body] = isFromPage(request, cluster.listeners)
      ? [403, { error: "requests from web pages, and for other host names, are rejected" }]
      : await answer(cluster, request).catch(
          (error: Error) => [error instanceof QuorateError ? 400 : 500, { error: error.message }] as const,
        )
    const [type, text] =
      typeof body === "string" ? ["text/plain", body] : ["application/json", `${JSON.stringify(body)}\n`]
    if (body === stopping) response.once("close", stop)
    response.writeHead(status, { "content-type": type, "x-content-type-options": "nosniff" }).end(text)
  })
  return (socket) => http.emit("connection", socket)
}
