import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import type { RealClusterPlan } from "../../tools/real-servers/kafka-settings.ts"
import type { ServerProperties } from "../../tools/real-servers/server-processes.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { KafkaFixture } from "./fixture.ts"
import { ProducerSteps } from "./producer-steps.ts"

/** A finding that needs only one healthy broker, and the producers of one transactional id. */
export interface ProducerScript<Seen extends FindingResult> extends Pick<ReproducibleFinding, "says" | "control"> {
  /** What the broker needs beside the usual settings. */
  readonly settings?: ServerProperties
  readonly perform: (steps: ProducerSteps, isControl: boolean) => Promise<Seen>
}

const usual = {
  "min.insync.replicas": 1,
  "transaction.state.log.replication.factor": 1,
  "transaction.state.log.min.isr": 1,
  // The broker must keep its session on a busy machine.
  "broker.session.timeout.ms": 300_000,
}

/** A broker that is its own controller. */
export const startOneBroker = (
  { release, classes, adjust }: Pick<RealClusterPlan, "release" | "classes" | "adjust">,
  more?: ServerProperties,
): Promise<RealKafkaCluster> =>
  RealKafkaCluster.start({
    release,
    classes,
    ...(adjust && { adjust }),
    brokers: [1],
    controllers: [1],
    settings: { ...usual, ...more },
  })

/** Runs a script. Runs that share a broker need a `suffix` each, for their topics and their transactional id. */
export async function runProducerScript<Seen extends FindingResult>(
  cluster: RealKafkaCluster,
  script: Pick<ProducerScript<Seen>, "perform">,
  attempt: Pick<FindingRunOptions, "isControl" | "say">,
  suffix = "",
): Promise<Seen> {
  const fixture = new KafkaFixture(cluster, attempt)
  try {
    return await script.perform(await ProducerSteps.prepare(fixture, suffix), attempt.isControl)
  } finally {
    fixture.closeClients()
  }
}

export const newProducerFinding = <Seen extends FindingResult>(
  script: ProducerScript<Seen>,
): ReproducibleFinding<Seen> => ({
  says: script.says,
  control: script.control,
  releases: ["kafka-4.4.0", "kafka-4.0.0"],
  async reproduce(attempt) {
    const cluster = await startOneBroker(attempt, script.settings)
    return runProducerScript(cluster, script, attempt).finally(() => cluster.close())
  },
})
