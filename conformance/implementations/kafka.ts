import { parseArgs } from "node:util"
import { toWriteResult } from "../../src/adapters/cluster/partition-model.ts"
import { exitCodes } from "../../src/cli/exit.ts"
import type { LockstepMove, PartitionView, RecordWrite, ServerEvent } from "../../src/driver/instance/recording.ts"
import {
  type PartitionImplementation,
  type PartitionSetup,
  testImplementation,
  type WriteResult,
} from "../../src/index.ts"
import type { AdminRequest } from "../../src/model/broker/requests.ts"
import { upTo } from "../../src/model/up-to.ts"
import { RealCluster } from "../../tools/real/cluster/real-cluster.ts"

/** Checks real Kafka through the public adapter interface. `--unclean` switches unclean elections on without telling the model. */
const { values } = parseArgs({
  options: {
    kafka: { type: "string", default: "4.4.0" },
    runs: { type: "string", default: "4" },
    seed: { type: "string", default: "1" },
    "shrink-runs": { type: "string", default: "10" },
    unclean: { type: "boolean", default: false },
  },
})

const brokers = 3
const shape = { release: `kafka-${values.kafka}`, mode: "kraft", brokers, quorum: 1, hasRelays: true } as const
const cluster = await RealCluster.start(shape)
let topicCount = 0

/** All runs share the servers, and each has a new topic. `perform` returns once Kafka has settled. */
async function start({ minInsyncReplicas }: PartitionSetup): Promise<PartitionImplementation> {
  topicCount += 1
  const topic = `run-${topicCount}`
  let view: PartitionView | undefined
  async function perform(move: LockstepMove): Promise<string> {
    const { topics, answers, lockedOut } = await cluster.perform(move)
    if (lockedOut) throw new Error(`broker ${lockedOut} cannot register`)
    view = topics?.[topic]?.[0]
    return answers?.[topic] ?? "NONE"
  }
  const act = (event: Omit<ServerEvent, "role">): Promise<string> => perform({ server: { ...event, role: "broker" } })
  const write = async (request: RecordWrite): Promise<WriteResult> =>
    toWriteResult(await perform({ requests: { [topic]: request } }))
  async function administer(request: AdminRequest): Promise<void> {
    const response = await perform({ requests: { [topic]: request } })
    if (response !== "NONE") throw new Error(`Kafka responded with ${response}`)
  }
  async function heal(): Promise<void> {
    const { cut } = cluster.statuses
    if (cut) await act({ is: "heal", id: cut.id })
  }

  await heal()
  for (const id of upTo(brokers)) if (cluster.statuses.broker[id - 1] === "down") await act({ is: "start", id })
  await administer({ is: "create", assignment: [upTo(brokers)], minInsyncReplicas, uncleanElection: values.unclean })
  return {
    write: (record, to) => write({ is: "write", record, to }),
    writeAcks1: (record, to) => write({ is: "write", record, to, acks: 1 }),
    crash: (id) => act({ is: "kill", id }),
    restart: (id) => act({ is: "start", id }),
    cut: ([id = 0]) => act({ is: "cut", id, from: "all" }),
    cutFromController: (id) => act({ is: "cut", id, from: "quorum" }),
    cutFromBrokers: (id) => act({ is: "cut", id, from: "brokers" }),
    heal,
    setMinIsr: (count) => administer({ is: "configure", minInsyncReplicas: count }),
    setUncleanElection: (enabled) => administer({ is: "configure", uncleanElection: enabled || values.unclean }),
    reassign: (replicas) => administer({ is: "reassign", replicas }),
    leader: () => view?.leader ?? null,
    isr: () => view?.isr ?? [],
    committed: () => view?.logs[view.leader ?? 0]?.slice(0, typeof view.end === "number" ? view.end : 0) ?? [],
  }
}

try {
  const report = await testImplementation(
    { subject: "partition", start },
    {
      kafka: values.kafka,
      runs: Number(values.runs),
      seed: Number(values.seed),
      shrinkRuns: Number(values["shrink-runs"]),
      timeout: 600,
      onProgress: console.error,
    },
  )
  console.log(report.text)
  process.exitCode = exitCodes[report.verdict]
} finally {
  await cluster.close()
}
