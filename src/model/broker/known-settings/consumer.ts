// The consumers of a cluster with transactions, whose section has keys of its own for them.

import type { AssumedValue, SettingFacts, SettingOutcome } from "./facts.ts"

const ofApplication = "transactions.offsetReset"

/** Only an application has a consumer group, and so the topic `__consumer_offsets`. */
export const hasApplication = ({ at }: SettingFacts): boolean => (at("transactions.application") ?? "none") !== "none"

const isResetOpen = (facts: SettingFacts): boolean => hasApplication(facts) && !facts.hasOwnKey(ofApplication)

/** auto.offset.reset applies to the application's consumers too. */
export function shareOffsetReset(facts: SettingFacts): SettingOutcome {
  const value = facts.written("auto.offset.reset")
  return isResetOpen(facts) && (value === "latest" || value === "earliest") ? { set: { [ofApplication]: value } } : {}
}

export const assumeOffsetReset = (facts: SettingFacts): AssumedValue | undefined =>
  isResetOpen(facts) && facts.written("auto.offset.reset") === undefined
    ? { value: facts.at(ofApplication), inKafka: "latest" }
    : undefined

export const assumeIsolation = ({ at, isGiven }: SettingFacts): AssumedValue | undefined =>
  at("transactions.isolationLevel") === "read_committed" && !isGiven("transactions", "isolationLevel")
    ? { value: "read_committed", inKafka: "read_uncommitted" }
    : undefined
