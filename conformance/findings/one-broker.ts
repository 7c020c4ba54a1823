import { KafkaCluster } from "../../src/real-servers/kafka-cluster.ts"
import type { Settings } from "../../src/real-servers/server-processes.ts"
import type { Attempt, Finding, Outcome } from "./finding.ts"
import { KafkaFixture } from "./fixture.ts"
import { ProducerSteps } from "./producer-steps.ts"

/** A finding that needs only one healthy broker, and the producers of one transactional id. */
export interface Story<Seen extends Outcome> extends Pick<Finding, "says" | "control"> {
  /** What the broker needs beside the usual settings. */
  readonly settings?: Settings
  readonly play: (steps: ProducerSteps, isControl: boolean) => Promise<Seen>
}

const usual = {
  "min.insync.replicas": 1,
  "transaction.state.log.replication.factor": 1,
  "transaction.state.log.min.isr": 1,
  // The broker must keep its session on a busy machine.
  "broker.session.timeout.ms": 300_000,
}

/** A broker that is its own controller. */
export const oneBroker = (
  { release, classes }: Pick<Attempt, "release" | "classes">,
  more?: Settings,
): Promise<KafkaCluster> =>
  KafkaCluster.start({ release, classes, brokers: [1], controllers: [1], settings: { ...usual, ...more } })

/** Runs a script. Runs that share a broker need a `suffix` each, for their topics and their transactional id. */
export async function playAlone<Seen extends Outcome>(
  cluster: KafkaCluster,
  story: Story<Seen>,
  attempt: Pick<Attempt, "isControl" | "say">,
  suffix = "",
): Promise<Seen> {
  const fixture = new KafkaFixture(cluster, attempt)
  try {
    return await story.play(await ProducerSteps.prepare(fixture, suffix), attempt.isControl)
  } finally {
    fixture.closeClients()
  }
}

export const onOneBroker = <Seen extends Outcome>(story: Story<Seen>): Finding<Seen> => ({
  says: story.says,
  control: story.control,
  releases: ["kafka-4.4.0", "kafka-4.0.0"],
  async reproduce(attempt) {
    const cluster = await oneBroker(attempt, story.settings)
    return playAlone(cluster, story, attempt).finally(() => cluster.close())
  },
})
