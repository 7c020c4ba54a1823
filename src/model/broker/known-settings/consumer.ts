// The consumers of a cluster with transactions, whose section has keys of its own for them.

import type { AssumedValue, SettingFacts, SettingOutcome } from "./facts.ts"

const ofApplication = "transactions.offsetReset"

/** Only an application has a consumer group, and so the topic `__consumer_offsets`. */
export const hasApplication = ({ at }: SettingFacts): boolean => (at("transactions.application") ?? "none") !== "none"

/** Whether there is an application, and the user has not set the model's own key for its offset reset. */
const isResetOpen = (facts: SettingFacts): boolean => hasApplication(facts) && !facts.hasOwnKey(ofApplication)

/**
 * auto.offset.reset applies to the application's consumers too. `facts.written` is the value that the user gave under
 * Kafka's name, and `facts.at` is a value of the complete configuration.
 */
export function shareOffsetReset(facts: SettingFacts): SettingOutcome {
  const value = facts.written("auto.offset.reset")
  return isResetOpen(facts) && (value === "latest" || value === "earliest") ? { set: { [ofApplication]: value } } : {}
}

/**
 * The `assume…` functions tell the user of a default that can differ from Kafka's: they return the model's `value` and
 * the one `inKafka`. They return undefined if the user has chosen a value, or if the setting does not apply.
 */
export const assumeOffsetReset = (facts: SettingFacts): AssumedValue | undefined =>
  isResetOpen(facts) && facts.written("auto.offset.reset") === undefined
    ? { value: facts.at(ofApplication), inKafka: "latest" }
    : undefined

export const assumeIsolation = ({ at, isGiven }: SettingFacts): AssumedValue | undefined =>
  at("transactions.isolationLevel") === "read_committed" && !isGiven("transactions", "isolationLevel")
    ? { value: "read_committed", inKafka: "read_uncommitted" }
    : undefined
