import { QuorateError } from "../../../src/support/errors.ts"
import { propertyName } from "../../../src/support/java-properties.ts"
import type { KafkaRelease } from "../../real-servers/releases.ts"
import { checkRelease, findRunnableRelease } from "../../real-servers/releases.ts"
import type { ServerProperties } from "../../real-servers/server-processes.ts"
import { startCluster } from "../../serve/index.ts"
import type { KafkaRunSetup } from "../context/context.ts"
import type { RealBackend } from "../core/real.ts"
import type { ChaosSetup } from "../options/resolved.ts"
import type { FinishedKafkaRun } from "../run/run-plan.ts"
import type { FaultKind } from "../types.ts"

/* Chooses the release and the settings of the real brokers for `--real`. */

const newestRelease = "4.4.0"
/**
 * Matches the rule choices of the model, which `--set` takes too. Some broker settings also begin with `group.`, but
 * they have more than two parts.
 */
const modelRule = /^(compaction|kafka|kraft|transactions)\.|^group\.\w+$/
const modelOnlyFaults: readonly FaultKind[] = ["isolate-broker", "unclean-election"]

/** The defaults of the model's cluster, so that an application meets the same cluster in both. */
function modelDefaults(brokers: number): ServerProperties {
  const inSync = Math.min(brokers, 2)
  return {
    "auto.create.topics.enable": true,
    "auto.leader.rebalance.enable": false,
    "default.replication.factor": brokers,
    "min.insync.replicas": inSync,
    "offsets.topic.num.partitions": 1,
    "offsets.topic.replication.factor": brokers,
    "transaction.state.log.num.partitions": 1,
    "transaction.state.log.replication.factor": brokers,
    "transaction.state.log.min.isr": inSync,
    "group.initial.rebalance.delay.ms": 0,
    "group.min.session.timeout.ms": 100,
    "group.consumer.heartbeat.interval.ms": 500,
    "group.consumer.min.heartbeat.interval.ms": 500,
  }
}

/** All brokers share one machine. */
const smallBrokers: ServerProperties = {
  "num.network.threads": 2,
  "num.io.threads": 4,
  "log.cleaner.dedupe.buffer.size": 4_000_000,
}

/** Brokers react to a fault within seconds, and still tolerate a busy machine. */
const quickReactions: ServerProperties = {
  "broker.heartbeat.interval.ms": 500,
  "broker.session.timeout.ms": 4000,
  "replica.fetch.backoff.ms": 100,
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": 500,
}

/** Followers leave the ISR within an outage of the default length. */
const quickIsrShrink: ServerProperties = { "replica.lag.time.max.ms": 1000, "replica.fetch.wait.max.ms": 250 }

/** Nothing expires during a run. The cleaner is ready for the fault `compact`, and topic settings hold it back until then. */
const cleaning: ServerProperties = {
  "log.retention.ms": -1,
  "log.retention.check.interval.ms": 2 ** 31 - 1,
  "log.initial.task.delay.ms": 2 ** 31 - 1,
  "log.cleaner.backoff.ms": 250,
}

function chooseRelease({ release, kafka }: ChaosSetup): KafkaRelease {
  const version = (release ?? kafka ?? newestRelease).replace(/^kafka-/, "")
  // A version such as `3.9` names a release line, for which `findRunnableRelease` picks a release.
  const ofLine = /^\d+\.\d+$/.test(version) ? findRunnableRelease(`${version}.0`, "kraft") : undefined
  const chosen = ofLine ?? `kafka-${version}`
  checkRelease(chosen, "kraft")
  return chosen
}

/** Real brokers get only the settings that the model follows too. Others, such as the listeners of a Compose file, would break them. */
export async function withoutIgnoredSettings(setup: ChaosSetup): Promise<ChaosSetup> {
  const { real, set, brokers, kafka } = setup
  if (!real || set === undefined) return setup
  const { ignoredSettings, stop } = await startCluster({ set, brokers, kafka })
  await stop()
  return { ...setup, set: Object.fromEntries(Object.entries(set).filter(([name]) => !ignoredSettings.includes(name))) }
}

function toBrokerSetting(written: string): string {
  if (modelRule.test(written))
    throw new QuorateError(
      "USAGE",
      `--set ${written}: real Kafka has no such setting. Leave it out, or leave out --real`,
    )
  const variable = /^KAFKA_(?:CFG_)?(.*)/.exec(written)?.[1]
  return variable === undefined ? written : propertyName(variable)
}

const readGivenSettings = ({ set = {} }: ChaosSetup): ServerProperties =>
  Object.fromEntries(Object.entries(set).map(([name, value]) => [toBrokerSetting(name), value]))

export const realKafka: RealBackend<KafkaRunSetup, FinishedKafkaRun> = {
  chooseServers(setup) {
    const { brokers = 3, kinds } = setup
    if (brokers !== 1 && brokers !== 3)
      throw new QuorateError("USAGE", `--brokers: expected 1 or 3 with --real, found ${brokers}`)
    const settings = {
      ...modelDefaults(brokers),
      ...smallBrokers,
      ...quickReactions,
      ...(kinds.includes("hold-followers") && quickIsrShrink),
      ...readGivenSettings(setup),
      ...cleaning,
    }
    return { release: chooseRelease(setup), count: brokers, settings }
  },
  explainImpossible(_setup, plan) {
    const fault = plan.find(({ kind }) => modelOnlyFaults.includes(kind))
    return fault && `${fault.kind} needs separate controllers, and here each real broker is also a controller`
  },
}
