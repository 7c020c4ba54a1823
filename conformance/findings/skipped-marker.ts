import { appendFileSync } from "node:fs"
import type { KafkaCluster } from "../../src/real-servers/kafka-cluster.ts"
import type { Listener } from "../../src/wire/listen.ts"
import { startDelayer } from "./delayer.ts"
import type { Finding, RecordedOutcome } from "./finding.ts"
import { MarkerStage, until } from "./marker-stage.ts"

const updateMetadata = 6

/** From its next start on, broker 1 gets no UpdateMetadata while its coordinator loads. So the load always wins that race. */
async function delayMetadata(cluster: KafkaCluster): Promise<Listener> {
  const count = (text: string): number => cluster.processes.log("1").split(text).length
  const hasLoaded = (): boolean => count("Completed loading transaction") === count("Elected as the txn coordinator")
  const delayer = await startDelayer(cluster.port(1), async (apiKey) => {
    if (apiKey === updateMetadata) await until("the coordinator to load", hasLoaded)
  })
  appendFileSync(cluster.settingsFile(1), `advertised.listeners=PLAINTEXT://127.0.0.1:${delayer.address.port}\n`)
  return delayer
}

/**
 * A broker that starts as the controller hears of its leaderships before it hears of any partition. Its coordinator loads a prepared
 * transaction in between, takes the partitions for deleted, and completes it without markers.
 */
export const skippedMarker: Finding<RecordedOutcome> = {
  says: "After a restart, real Kafka with ZooKeeper completes a commit without its marker, and later aborts the record.",
  control: "the same steps and the same delay, but broker 2 starts first, and both records are visible",
  releases: ["kafka-3.9.1"],
  async reproduce(attempt) {
    const [first, second] = attempt.isControl ? [2, 1] : [1, 2]
    let delayer: Listener | undefined
    return MarkerStage.play(attempt, async (stage) => {
      const { cluster } = stage
      await stage.stop(2)
      await stage.commit()
      await stage.stop(1)

      delayer = await delayMetadata(cluster)
      cluster.restart(first)
      await cluster.ready([first])
      cluster.restart(second)
      await cluster.ready()
      await stage.reaches("CompleteCommit")
      await stage.show(`start broker ${first}, the new controller, and then broker ${second}`)
    }).finally(() => delayer?.close())
  },
}
