import { once } from "node:events"
import { connect } from "node:net"
import { onTestFinished } from "vitest"
import { startServer } from "../../../tools/serve/start.ts"
import type { ClusterOptions } from "../../../tools/serve/types.ts"
import { errorName } from "../../../tools/wire/kafka/errors.ts"
import {
  type Api,
  type KafkaRequests,
  namedVersions,
  readResponse,
  writeRequest,
} from "../../../tools/wire/kafka/messages.ts"
import { type ProducerSequence, writeBatch } from "../../../tools/wire/kafka/records.ts"
import { frameMessage, readMessages } from "../../../tools/wire/message-socket.ts"
import { parseUrl } from "../../../tools/wire/url.ts"

/** A served cluster that ends with its test, and single requests to it. Broker 1 leads `orders-0`, 2 has the groups, and 3 the transactions. */
export async function served(
  options: ClusterOptions = {},
  coordinators: readonly ("transactions" | "groups")[] = ["transactions", "groups"],
) {
  const lines: string[] = []
  const started = await startServer({ topics: { orders: 1 }, log: (line) => lines.push(line), ...options })
  const { cluster, ports } = started
  onTestFinished(cluster.stop)
  for (const of of coordinators) cluster.coordinatorOf(of)
  const { addresses } = parseUrl(cluster.url)
  const dial = (broker = 1) => connect(addresses[broker - 1] ?? { port: 0 }).on("error", () => {})
  /** Undefined if the connection closes. */
  async function exchange(broker: number, message: Buffer) {
    const socket = dial(broker)
    socket.write(frameMessage(message))
    const answer = await readMessages(socket)
      .next()
      .catch(() => undefined)
    if (!socket.closed) await once(socket.destroy(), "close")
    return answer?.value as Buffer | undefined
  }
  async function call<A extends Api>(
    broker: number,
    api: A,
    request: KafkaRequests[A],
    version = Math.min(namedVersions[api] ?? 99, ports.offered.get(api)?.versions[1] ?? 0),
  ) {
    const answer = await exchange(broker, writeRequest(api, version, 1, request))
    return answer && readResponse(api, version, answer.subarray(4))
  }
  /** The offset, the error, or `closed`. */
  async function write(
    value: string,
    {
      broker = 1,
      acks = -1,
      timeoutMs = 600_000,
      producer = undefined as ProducerSequence | undefined,
      transactionalId = null as string | null,
    } = {},
  ) {
    const topicData = [
      { name: "orders", partitionData: [{ records: writeBatch([value], producer, transactionalId !== null) }] },
    ]
    const answer = (await call(broker, "Produce", { acks, timeoutMs, transactionalId, topicData }))?.responses[0]
      ?.partitionResponses[0]
    if (answer === undefined) return "closed"
    return answer.errorCode === 0 ? answer.baseOffset : errorName(answer.errorCode)
  }
  const values = () => cluster.records("orders").map(({ value }) => value)
  return { ...started, addresses, lines, dial, exchange, call, write, values }
}
