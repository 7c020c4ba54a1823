// The values that 0.6.0 derived for a Kafka incident, from its events and from several settings together. These rules
// are closed, so they share no code with today's.

import { partAt } from "../../../support/validate.ts"
import type { ConfigValues } from "../../baseline/baseline.ts"
import type { SettingFacts } from "../../spec/system.ts"
import { compareVersions } from "../../spec/versions.ts"

const ofApplication = ["process-input", "poll-input", "abort-input", "rebalance", "time-out-offset-commit"]

const ofTransactions = [
  ...ofApplication,
  ...["begin-transaction", "send-record", "commit-transaction", "abort-transaction", "read-committed"],
  ...["start-producer", "crash-producer", "expire-transaction", "expire-transactional-id", "time-out-state-write"],
  ...["refuse-record", "give-up-record", "repeat-request", "repeat-marker"],
]

/** The values that 0.6.0 gave to what the `stated` configuration omits. `words` are the words of the events. */
export function listFormerNeeds(stated: unknown, words: readonly string[]): ConfigValues {
  const uses = (names: readonly string[]): boolean => names.some((name) => words.includes(name))
  return {
    start: "created",
    "kafka.remembersAcks1": true,
    "kafka.autoCreateTopics": "off",
    ...(uses(ofTransactions) && { "transactions.interactive": true }),
    ...(partAt(stated, ["transactions", "offsetsTopic"]) !== undefined && {
      "transactions.application": "commits-offsets",
    }),
    ...(uses(ofApplication) && { "transactions.application": "exactly-once" }),
  }
}

interface FormerIncident {
  readonly model: string
  /** The release of its profile. Undefined for the newest. */
  readonly version: string | undefined
  readonly words: readonly string[]
}

/** The values that replace those of the configuration. */
export function combineFormerSettings(facts: SettingFacts, { model, version, words }: FormerIncident): ConfigValues {
  const { at, written, hasOwnKey } = facts
  const hasApplication = (at("transactions.application") ?? "none") !== "none"
  const keepMinimum = (topic: string): ConfigValues =>
    at("kafka.minInsyncReplicasLimit") === "asConfigured"
      ? { [`transactions.${topic}.minMayExceedReplicas`]: true }
      : {}
  const [minimum, minimumKey] = [written("min.insync.replicas"), "transactions.offsetsTopic.minInsyncReplicas"]
  const [reset = "", resetKey] = [written("auto.offset.reset"), "transactions.offsetReset"]
  const producer = chooseProducer(facts, version)
  return {
    // KRaft never moved a leader back on its own, whatever `auto.leader.rebalance.enable` said.
    ...(model === "kraft" && at("kafka.autoLeaderRebalance") === true && { "kafka.autoLeaderRebalance": false }),
    ...(producer !== undefined && { "kafka.producer": producer }),
    ...(hasApplication &&
      minimum !== undefined &&
      !hasOwnKey(minimumKey) && { [minimumKey]: Number(minimum), ...keepMinimum("offsetsTopic") }),
    ...(written("transaction.state.log.min.isr") !== undefined && keepMinimum("stateTopic")),
    ...(hasApplication && ["latest", "earliest"].includes(reset) && !hasOwnKey(resetKey) && { [resetKey]: reset }),
    ...(at("kafka.runningReassignment") === "final" &&
      !words.includes("reassign") &&
      !hasOwnKey("kafka.reassignsThroughZooKeeper") && { "kafka.reassignsThroughZooKeeper": false }),
  }
}

/**
 * The value of `kafka.producer` that 0.6.0 derived from `enable.idempotence`, `retries`, `acks` and the release.
 * Undefined if the configuration keeps its value.
 */
function chooseProducer({ at, written, hasOwnKey, isGiven }: SettingFacts, version?: string): string | undefined {
  const isBefore = (release: string): boolean => version !== undefined && compareVersions(version, release) < 0
  const [idempotence, retries] = [written("enable.idempotence"), written("retries")]
  if (idempotence === "true" || hasOwnKey("kafka.producer") || (idempotence ?? retries) === undefined) return undefined
  if (retries === undefined ? isBefore("2.1.0") : Number(retries) === 0) return "givesUp"
  const hasWeakAcks = isGiven("kafka", "acks") && [at("kafka.acks")].flat().some((acks) => acks !== "all")
  return idempotence === "false" || hasWeakAcks || isBefore("3.0.0") ? "retries" : "idempotent"
}
