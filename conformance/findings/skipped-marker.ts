import { appendFileSync } from "node:fs"
import type { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { TcpListener } from "../../tools/wire/listen.ts"
import type { RelayInterceptor } from "../../tools/wire/relay.ts"
import { startRelay } from "../../tools/wire/relay.ts"
import type { RecordedFindingResult, ReproducibleFinding } from "./finding.ts"
import { until } from "./fixture.ts"
import { TwoBrokerTransaction } from "./missing-marker.ts"

const updateMetadata = 6

/** A request begins with its length, and then the key of its API. */
const lengthBytes = 4

/** Forwards whole requests, unchanged and in order. Each one waits for `delay`. */
function delayRequests(delay: (apiKey: number) => Promise<void>): RelayInterceptor {
  let buffered = Buffer.alloc(0)
  return async (bytes, sender) => {
    if (sender === "server") return bytes
    buffered = Buffer.concat([buffered, bytes])
    const requests: Buffer[] = []
    while (buffered.length >= lengthBytes) {
      const end = lengthBytes + buffered.readInt32BE()
      if (buffered.length < end) break
      await delay(buffered.readInt16BE(lengthBytes))
      requests.push(buffered.subarray(0, end))
      buffered = buffered.subarray(end)
    }
    return Buffer.concat(requests)
  }
}

/** From its next start on, broker 1 gets no UpdateMetadata while its coordinator loads. So the load always wins that race. */
async function delayMetadata(cluster: RealKafkaCluster): Promise<TcpListener> {
  const count = (text: string): number => cluster.processes.log("1").split(text).length
  const hasLoaded = (): boolean => count("Completed loading transaction") === count("Elected as the txn coordinator")
  async function delay(apiKey: number): Promise<void> {
    if (apiKey === updateMetadata) await until("the coordinator to load", hasLoaded)
  }
  const target = { host: "127.0.0.1", port: cluster.port(1) }
  const delayer = await startRelay({ target, intercept: () => delayRequests(delay) })
  appendFileSync(cluster.settingsFile(1), `advertised.listeners=PLAINTEXT://127.0.0.1:${delayer.address.port}\n`)
  return delayer
}

/**
 * A broker that starts as the controller hears of its leaderships before it hears of any partition. Its coordinator loads a prepared
 * transaction in between, takes the partitions for deleted, and completes it without markers.
 */
export const skippedMarker: ReproducibleFinding<RecordedFindingResult> = {
  says: "After a restart, real Kafka with ZooKeeper completes a commit without its marker, and later aborts the record.",
  control: "the same steps and the same delay, but broker 2 starts first, and both records are visible",
  releases: ["kafka-3.9.1"],
  async reproduce(attempt) {
    const [first, second] = attempt.isControl ? [2, 1] : [1, 2]
    let delayer: TcpListener | undefined
    return TwoBrokerTransaction.run(attempt, async (transaction, fixture) => {
      const { cluster } = fixture
      await transaction.stopBroker(2)
      await transaction.commit()
      await transaction.stopBroker(1)

      delayer = await delayMetadata(cluster)
      cluster.restart(first)
      await cluster.ready([first])
      cluster.restart(second)
      await cluster.ready()
      await transaction.waitForStatus("CompleteCommit")
      await fixture.show(`start broker ${first}, the new controller, and then broker ${second}`)
    }).finally(() => delayer?.close())
  },
}
