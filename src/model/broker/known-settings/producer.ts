// The producer that `enable.idempotence`, `retries` and `acks` give together, as in
// `ProducerConfig.postProcessAndValidateIdempotenceConfigs`. A file without the first two keeps the model's default.

import type { AssumedValue, SettingFacts, SettingOutcome } from "./facts.ts"

/** The first release whose producer retries by default (KIP-91). */
export const retriesSince = "2.1.0"
/** The first release whose producer is idempotent, and uses acks=all, by default (KIP-679). */
export const idempotentSince = "3.0.0"
/** The first release from which that default always takes effect (KAFKA-13598). */
const reliablySince = "3.2.0"

const listAcks = ({ at }: SettingFacts): readonly string[] => at("kafka.acks") as readonly string[]

/**
 * Returns the value to `set` for `kafka.producer`, and `notes` for the user. `facts.written` is a value that the user
 * gave under Kafka's name, and `facts.at` is a value of the complete configuration. If the user has set the model's own
 * key `producer`, that outranks the defaults of the release.
 */
export function resolveProducer(facts: SettingFacts): SettingOutcome {
  const [idempotence, retries] = [facts.written("enable.idempotence"), facts.written("retries")]
  if (idempotence === "true") return { notes: describeConflicts(facts) }
  if (facts.hasOwnKey("kafka.producer") || (idempotence ?? retries) === undefined) return {}
  const givesUp = retries === undefined ? facts.isBefore(retriesSince) : Number(retries) === 0
  if (givesUp) return { set: { "kafka.producer": "givesUp" } }
  const hasWeakAcks = facts.isGiven("kafka", "acks") && listAcks(facts).some((acks) => acks !== "all")
  if (idempotence === "false" || hasWeakAcks || facts.isBefore(idempotentSince))
    return { set: { "kafka.producer": "retries" } }
  const bug =
    "The producer is idempotent by default, except in 3.0.0 and 3.1.0 (KAFKA-13598). For those, add enable.idempotence: false"
  return { set: { "kafka.producer": "idempotent" }, notes: facts.isBefore(reliablySince) ? [bug] : [] }
}

function describeConflicts(facts: SettingFacts): readonly string[] {
  const acks = listAcks(facts)
  const conflicts = [
    ...(facts.written("retries") === "0" ? ["retries=0"] : []),
    ...(acks.includes("all") ? [] : [`acks=${acks[0]}`]),
  ]
  const used = `kafka.producer=${facts.at("kafka.producer")}`
  return conflicts.map(
    (other) => `Kafka's producer does not start with enable.idempotence=true and ${other}. The result is for ${used}`,
  )
}

/** Whether there are clients, and their producer has the model's default because the user has chosen none. */
const isOpen = (facts: SettingFacts): boolean =>
  facts.at("kafka.clients") !== 0 && !facts.isGiven("kafka", "producer") && facts.at("kafka.producer") === "givesUp"

/**
 * The `assume…` functions tell the user of a default that differs from Kafka's: they return the model's `value` and the
 * one `inKafka`, or undefined if there is nothing to report.
 */
export const assumeRetries = (facts: SettingFacts): AssumedValue | undefined =>
  isOpen(facts) && !facts.isBefore(retriesSince) ? { value: 0, inKafka: 2 ** 31 - 1 } : undefined

export const assumeIdempotence = (facts: SettingFacts): AssumedValue | undefined =>
  isOpen(facts) && !facts.isBefore(idempotentSince) && listAcks(facts).includes("all")
    ? { value: false, inKafka: true }
    : undefined

/** The number of requests shows only if a retry can overtake another request. */
export const assumeInFlight = ({ at, isGiven }: SettingFacts): AssumedValue | undefined =>
  at("kafka.producer") === "retries" && !isGiven("kafka", "produceRequests")
    ? { value: at("kafka.produceRequests"), inKafka: 5 }
    : undefined
