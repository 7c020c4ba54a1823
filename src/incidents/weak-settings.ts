// Shows the losses that a cluster's own settings allow, and that therefore violate no property.
//
// With enough failures any cluster loses a record, so this covers only losses that need no race: one broker is enough
// to acknowledge a record, or no broker keeps its disk. Each candidate is a short incident, which real servers can run
// too. It is reported only if the model really loses the record.

import { type KafkaClusterState, storedPartitions } from "../../properties/kafka/stored-partitions.ts"
import { toOverride } from "../formats/spec/overrides.ts"
import type { Scenario } from "../formats/spec/scenario.ts"
import { judgeTrace } from "../formats/trace/judge.ts"
import { topicOf } from "../model/broker/index.ts"
import { partAt } from "../support/validate.ts"
import type { SpecDocument } from "../support/yaml/document.ts"
import { type IncidentTrace, type LoadOptions, loadIncident } from "./load.ts"
import type { KafkaConfig } from "./plan/cluster.ts"

export interface SettingsLoss {
  readonly trace: IncidentTrace
  /** The step that loses the record. */
  readonly step: number
  /** The cause, and its remedy. */
  readonly says: string
}

interface Candidate {
  readonly property: string
  readonly events: readonly (string | readonly string[])[]
  readonly says: string
}

const lostWithDisk = "a-lost-disk-costs-an-acknowledged-record"

/** `document` is the file of the scenario, and `ephemeral` are the brokers that come back with an empty disk. */
export function findSettingsLoss(
  { document, scenario, ephemeral }: { document: SpecDocument; scenario: Scenario; ephemeral: readonly number[] },
  options: LoadOptions,
): SettingsLoss | undefined {
  if (partAt(scenario.config, ["kafka"]) === undefined) return undefined
  const { budgets: _, ...config } = partAt(document.data, ["config"]) as { readonly budgets: unknown }
  const own = options.overrides.filter(({ path }) => path[0] !== "budgets")
  const acks = partAt(scenario.config, ["kafka", "acks"]) as KafkaConfig["acks"]
  // What loses a record with acks=all does so with any other value.
  const overrides = acks.includes("all") ? own : [...own, toOverride(["kafka", "acks"], ["all", ...acks])]
  for (const { property, events, says } of listCandidates(scenario, ephemeral)) {
    const data = { model: scenario.system.name, config, property, events }
    const trace = loadIncident({ ...document, data }, { ...options, overrides })
    const judgement = judgeTrace(trace)
    if ("step" in judgement && trace.incident.ending.lost.length > 0) return { trace, step: judgement.step, says }
  }
  return undefined
}

/**
 * Up to three incidents for each partition. In `early`, the leader crashes right after a write with acks=1. In
 * `single`, the leader alone acknowledges a record and then loses its disk. In `forgetful`, all replicas restart with
 * empty disks. The first two are tried only if the scenario's budgets allow their fault.
 */
function listCandidates({ config, model }: Scenario, ephemeral: readonly number[]): readonly Candidate[] {
  const kafka = partAt(config, ["kafka"]) as KafkaConfig
  const allows = (budget: string): boolean => Number(partAt(config, ["budgets", budget])) > 0
  if (kafka.clients === 0 || !allows("records")) return []
  const isInternal = (partition: string): boolean => partition.startsWith("__")
  const partitions = storedPartitions(model.initial as KafkaClusterState).toSorted(
    (a, b) => Number(isInternal(a.partition)) - Number(isInternal(b.partition)),
  )
  return partitions.flatMap(({ partition, leader, replicas }): readonly Candidate[] => {
    const name = topicOf(partition)
    const topic = kafka.topics[name]
    if (topic === undefined || leader === null) return []
    const followers = replicas.filter((id) => id !== leader)
    const each = (event: string, ids: readonly number[]): readonly string[] => ids.map((id) => `${event} ${id}`)
    const acks = kafka.producer === "idempotent" ? ["all"] : kafka.acks
    const write = `write ${partition} acks=all`
    const single = {
      property: lostWithDisk,
      events: [...each("stop", followers), write, `lose-disk ${leader}`, ...each("restart", followers)],
      says:
        followers.length === 0
          ? `${name} has one replica, so one disk has the only copy of a record. Use replication factor 3 and min.insync.replicas=2.`
          : `${name} has min.insync.replicas=1, so the leader alone can acknowledge a record. Use min.insync.replicas=2${followers.length === 1 ? " and replication factor 3" : ""}.`,
    }
    const early = {
      property: "a-record-with-acks-1-is-lost",
      events: [[`write ${partition} acks=1`, `crash ${leader}`]],
      says: "With acks=1, the leader acknowledges a record before any follower has it. That is the producer's default before Kafka 3.0. If yours have acks=all, add --set kafka.acks=all.",
    }
    const forgetful = {
      property: lostWithDisk,
      events: [write, ...each("crash", replicas), ...each("lose-disk", replicas.toReversed())],
      says: `The storage of all brokers of ${partition} is ephemeral, so a restart empties their disks. Give them persistent volumes.`,
    }
    const hasSingle = (followers.length === 0 || topic.minInsyncReplicas === 1) && allows("lostDisks")
    return [
      ...(acks.includes("1") && followers.length > 0 && !isInternal(partition) && allows("brokerCrashes")
        ? [early]
        : []),
      ...(hasSingle ? [single] : []),
      ...(replicas.every((id) => ephemeral.includes(id)) ? [forgetful] : []),
    ]
  })
}
