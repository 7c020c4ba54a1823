// Names the defaults of an incident that differ from Kafka's, because an operator copies only the settings that a
// cluster has.

import { type Assumption, describeAssumptions, listAssumptions } from "../../formats/spec/given-settings.ts"
import type { SettingFacts } from "../../formats/spec/system.ts"
import { idempotentSince } from "../../model/broker/known-settings/producer.ts"
import { nameOfWord } from "../events/vocabulary.ts"
import type { IncidentFile } from "../read/incident-file.ts"

/** The events after which a partition can have another leader than its first replica, while that replica is in sync. */
const returns = ["restart", "lose-disk", "lose-tail", "expire-broker", "heal", "reassign"]

const ofConsumers = ["auto.offset.reset", "isolation.level"]

/** A simulation does not know its events yet, so every event that it may get counts as used. */
export function describeAssumed(file: IncidentFile, facts: SettingFacts): readonly string[] {
  const uses = [
    ...file.events.flatMap((event) => (event.step === undefined ? event : [])),
    ...(file.laterWords ?? []).map((word) => ({ word, args: [] as readonly string[] })),
  ].map(({ word, args }) => ({ name: nameOfWord(word), args }))
  const has = (...names: readonly string[]): boolean => uses.some(({ name }) => names.includes(name))
  const leavesAcksOpen =
    uses.some(({ name, args }) => name === "write" && !args.some((one) => one.startsWith("acks="))) &&
    !facts.isGiven("kafka", "acks") &&
    facts.at("kafka.producer") !== "idempotent"
  const rebalance = "auto.leader.rebalance.enable"
  const ofEvents: readonly (Assumption | false)[] = [
    leavesAcksOpen && facts.isBefore(idempotentSince) && { name: "acks", value: "all", inKafka: 1 },
    has("delete-topic", "create-topic") &&
      !facts.isGiven("kafka", "autoCreateTopics") && { name: "auto.create.topics.enable", value: false, inKafka: true },
    has(...returns) &&
      facts.written(rebalance) === undefined &&
      !facts.isGiven("kafka", "autoLeaderRebalance") && { name: rebalance, value: false, inKafka: true },
  ]
  // The settings of the internal topics add the section of transactions, whose consumers no event may use.
  const hasConsumers = facts.at("transactions.interactive") === true || facts.isGiven("transactions", "application")
  const ofModel = listAssumptions(file.system, facts).filter(({ name }) => hasConsumers || !ofConsumers.includes(name))
  return describeAssumptions([...ofModel, ...ofEvents.filter((one) => one !== false)])
}
