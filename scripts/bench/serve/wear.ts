// Prints pairs of a late and an early figure of one cluster: `node --expose-gc --import tsx wear.ts LIBRARY COMMITS`.
import { connect } from "node:net"
import type { ServedCluster } from "../../../tools/serve/index.ts"
import {
  type Api,
  type KafkaRequests,
  type KafkaResponses,
  readResponse,
  writeRequest,
} from "../../../tools/wire/kafka/messages.ts"
import { frameMessage, readMessages } from "../../../tools/wire/message-socket.ts"

const { startCluster }: typeof import("../../../tools/serve/index.ts") = await import(`${process.argv[2]}`)

/** Returns a function that sends a request some times at once, and gives the last response. */
function clientOf({ brokers }: ServedCluster, broker: number) {
  const socket = connect({ port: Number(brokers[broker - 1]?.split(":")[1]), host: "127.0.0.1", noDelay: true })
  const responses = readMessages(socket)
  return async <A extends Api>(api: A, request: KafkaRequests[A], times = 1): Promise<KafkaResponses[A]> => {
    socket.write(Buffer.concat(Array(times).fill(frameMessage(writeRequest(api, 4, 1, request)))))
    for (let skipped = 1; skipped < times; skipped += 1) await responses.next()
    return readResponse(api, 4, (await responses.next()).value.subarray(4))
  }
}

function expectSuccess(results: readonly { readonly errorCode: number }[] = []): void {
  if (results[0]?.errorCode !== 0) throw new Error(`expected success, found ${JSON.stringify(results)}`)
}

/** The kilobytes in use. The coordinator then has moved, and each broker has lost its disk. */
async function memoryAfter(cluster: ServedCluster, commits: number): Promise<number> {
  const call = clientOf(cluster, cluster.coordinatorOf("groups"))
  for (let done = 100; done <= commits; done += 100) {
    const topics = [{ name: "orders", partitions: [{ committedOffset: BigInt(done) }] }]
    const request = { groupId: "billing", generationIdOrMemberEpoch: -1, topics }
    expectSuccess((await call("OffsetCommit", request, 100)).topics[0]?.partitions)
  }
  for (const broker of [1, 2, 3]) cluster.loseDisk(broker)
  if (cluster.committedOffsets("billing")["orders-0"] !== commits) throw new Error("the last commit is lost")
  globalThis.gc?.()
  return process.memoryUsage().heapUsed / 1000
}

/** Returns a function that gives the microseconds to create and delete one more topic. */
function topicTimer(cluster: ServedCluster): (name: string) => Promise<number> {
  const call = clientOf(cluster, 1)
  return async (name) => {
    const start = performance.now()
    expectSuccess((await call("CreateTopics", { topics: [{ name, numPartitions: 1, replicationFactor: 3 }] })).topics)
    expectSuccess((await call("DeleteTopics", { topicNames: [name] })).responses)
    return 1000 * (performance.now() - start)
  }
}

/** Means, so that occasional work counts too. The clusters take turns, so both run equally warm code. */
async function topicCosts(): Promise<readonly number[]> {
  const topicsOf = (length: number) => Object.fromEntries(Array.from({ length }, (_, index) => [`old${index}`, 1]))
  const clusters = await Promise.all([999, 9].map((count) => startCluster({ topics: topicsOf(count) })))
  const sides = clusters.map((cluster) => ({ time: topicTimer(cluster), sum: 0 }))
  const turns = 1000
  for (let turn = 0; turn < turns; turn += 1) for (const side of sides) side.sum += await side.time(`new${turn}`)
  await Promise.all(clusters.map((cluster) => cluster.stop()))
  return sides.map(({ sum }) => sum / turns)
}

const cluster = await startCluster({ topics: { orders: 1 } })
const early = await memoryAfter(cluster, 10_000)
const late = await memoryAfter(cluster, Number(process.argv[3]) - 10_000)
await cluster.stop()
console.log(JSON.stringify([[late, early], await topicCosts()]))
