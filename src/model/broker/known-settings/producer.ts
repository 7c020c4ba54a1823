// The producer that `enable.idempotence`, `retries` and `acks` give together, as in
// `ProducerConfig.postProcessAndValidateIdempotenceConfigs`.

import { defaultsOf, type KafkaDefaults } from "./defaults.ts"
import type { SettingFacts, SettingOutcome } from "./facts.ts"

const listAcks = ({ at }: SettingFacts): readonly string[] => at("kafka.acks") as readonly string[]

/**
 * Returns the values to `set` for the producer, and `notes` for the user. `facts.written` is a value that the user
 * gave under Kafka's name, and `facts.at` is a value of the complete configuration.
 */
export function resolveProducer(facts: SettingFacts): SettingOutcome {
  const defaults = defaultsOf(facts)
  if (defaults === undefined) return {}
  const producer = chooseProducer(facts, defaults)
  const hasAcks = facts.isGiven("kafka", "acks")
  const acks = hasAcks ? listAcks(facts) : [producer === "idempotent" ? "all" : defaults.acks]
  const set = {
    "kafka.producer": producer,
    "kafka.acks": acks,
    ...(!facts.isGiven("kafka", "produceRequests") && {
      "kafka.produceRequests": defaults["max.in.flight.requests.per.connection"],
      ...(!facts.isGiven("kafka", "pipelining") && { "kafka.pipelining": true }),
    }),
  }
  const notes = facts.written("enable.idempotence") === "true" ? describeConflicts(facts, acks) : []
  const weak = {
    ...(!hasAcks && acks[0] === "1" && { acks: 1 }),
    ...(producer === "retries" && !facts.isGiven("kafka", "producer") && { "enable.idempotence": false }),
  }
  return { set, notes, weak: facts.at("kafka.clients") === 0 ? {} : weak }
}

/** The model's own key `producer` outranks the defaults. */
function chooseProducer(facts: SettingFacts, defaults: KafkaDefaults): unknown {
  const [idempotence, retries] = [facts.written("enable.idempotence"), facts.written("retries")]
  const isStated = facts.isGiven("kafka", "producer") && (idempotence ?? retries) === undefined
  if (idempotence === "true" || isStated || facts.hasOwnKey("kafka.producer")) return facts.at("kafka.producer")
  if (Number(retries ?? defaults.retries) === 0) return "givesUp"
  const hasWeakAcks = facts.isGiven("kafka", "acks") && listAcks(facts).some((acks) => acks !== "all")
  return idempotence === undefined && defaults["enable.idempotence"] && !hasWeakAcks ? "idempotent" : "retries"
}

function describeConflicts(facts: SettingFacts, acks: readonly string[]): readonly string[] {
  const conflicts = [
    ...(facts.written("retries") === "0" ? ["retries=0"] : []),
    ...(acks.includes("all") ? [] : [`acks=${acks[0]}`]),
  ]
  const used = `kafka.producer=${facts.at("kafka.producer")}`
  return conflicts.map(
    (other) => `Kafka's producer does not start with enable.idempotence=true and ${other}. The result is for ${used}`,
  )
}
