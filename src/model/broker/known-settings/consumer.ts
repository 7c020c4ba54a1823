// The consumers of a cluster with transactions, whose section has keys of its own for them.

import { defaultsOf } from "./defaults.ts"
import type { SettingFacts, SettingOutcome } from "./facts.ts"

const ofApplication = "transactions.offsetReset"

/** Only an application has a consumer group, and so the topic `__consumer_offsets`. */
export const hasApplication = ({ at }: SettingFacts): boolean => (at("transactions.application") ?? "none") !== "none"

/**
 * Sets isolation.level and the application's auto.offset.reset, unless the user has set the model's own keys.
 * `facts.written` is the value that the user gave under Kafka's name, and `facts.at` is a value of the complete
 * configuration.
 */
export function resolveConsumers(facts: SettingFacts): SettingOutcome {
  const defaults = defaultsOf(facts)
  if (defaults === undefined || facts.at("transactions") === undefined) return {}
  const reset = facts.written("auto.offset.reset") === "earliest" ? "earliest" : defaults["auto.offset.reset"]
  const set = {
    ...(hasApplication(facts) && !facts.isGiven("transactions", "offsetReset") && { [ofApplication]: reset }),
    ...(!facts.isGiven("transactions", "isolationLevel") && {
      "transactions.isolationLevel": defaults["isolation.level"],
    }),
  }
  const weak = {
    ...("transactions.isolationLevel" in set && { "isolation.level": defaults["isolation.level"] }),
    ...(ofApplication in set && facts.written("auto.offset.reset") === undefined && { "auto.offset.reset": reset }),
  }
  return { set, weak }
}
