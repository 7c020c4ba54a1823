// Which larger cluster would have avoided the outage at the end of an incident. These are the changes that `survive`
// tries: more replicas, more brokers, a lower min.insync.replicas and more voters. Each answer is a replay.

import { type Override, toOverride } from "../../formats/spec/overrides.ts"
import { listBrokerIds } from "../../model/broker/broker-ids.ts"
import { internalTopicKeys } from "../../model/transactions/replicated/config.ts"
import { groupBy } from "../../support/collections.ts"
import { formatList } from "../../support/text.ts"
import { partAt } from "../../support/validate.ts"
import { hasLoss, rerun, type Timings } from "../judge/rerun.ts"
import { realConfigOf } from "../judge/troubles/real-cluster.ts"
import type { Trouble } from "../judge/troubles/trouble.ts"
import type { IncidentTrace } from "../report/incident-trace.ts"
import type { KafkaConfig } from "../resolve/cluster.ts"
import type { Preventions } from "./prevention.ts"

interface Change {
  readonly setting: string
  readonly overrides: readonly Override[]
}

const isOutage = ({ kind }: Trouble): boolean => kind === "offline" || kind === "below-min-isr" || kind === "no-leader"

/** The numbers of replicas or servers to try. Five survive two failures. */
const sizes = [3, 4, 5]

/** One replica alone must not acknowledge a record. */
const safeMinimum = 2

const settingsOfInternalTopics = {
  stateTopic: ["transaction.state.log.replication.factor", "transaction.state.log.min.isr"],
  offsetsTopic: ["offsets.topic.replication.factor", "min.insync.replicas of __consumer_offsets"],
} as const

/** Undefined unless the incident ends with an outage, and has lost nothing. */
export function findOutageRemedy({ incident }: IncidentTrace, [timing]: Timings): Preventions | undefined {
  if (!incident.ending.troubles.some(isOutage) || hasLoss(incident)) return undefined
  const helps = (changes: readonly Change[]): boolean => {
    const run =
      changes.length === 0
        ? undefined
        : rerun(incident.plan, { overrides: changes.flatMap((one) => one.overrides) }, timing)
    // An event that no longer happens would hide the fault.
    const isSame = run?.events.every(
      ({ effect }, at) => effect === "happened" || effect === incident.events[at]?.effect,
    )
    return (
      run !== undefined &&
      isSame === true &&
      !hasLoss(run) &&
      !run.ending.troubles.some((one) => isOutage(one) || one.isUncertain)
    )
  }
  const config = realConfigOf(incident.last)
  const keepsQuorum = incident.ending.troubles.every(({ kind }) => kind !== "no-leader")
  let enough: readonly Change[] = []
  const isFound = sizes.some((size) => {
    enough = proposeChanges(config, size, keepsQuorum)
    return helps(enough)
  })
  if (!isFound) return { tried: enough.length > 0 ? [describe(enough)] : [], found: [] }
  // Each change is dropped in turn if the others help without it.
  const least = enough.reduce((kept, change) => {
    const fewer = kept.filter((one) => one !== change)
    return helps(fewer) ? fewer : kept
  }, enough)
  return { tried: [describe(least)], found: [{ setting: describe(least), price: [] }] }
}

const describe = (changes: readonly Change[]): string => formatList(changes.map(({ setting }) => setting))

/** All changes that bring a cluster to a size. Where the file has racks or ids, nothing says where more brokers would go. */
function proposeChanges(config: unknown, size: number, keepsQuorum: boolean): readonly Change[] {
  const raise = (setting: string, path: string, wanted: number): readonly Change[] =>
    Number(partAt(config, path.split("."))) < wanted
      ? [{ setting, overrides: [toOverride(path.split("."), wanted)] }]
      : []
  const kafka = partAt(config, ["kafka"]) as KafkaConfig | undefined
  const voters = size % 2 === 1 ? size : size - 1
  const isKraft = partAt(config, ["kraft"]) !== undefined
  const ofQuorum = keepsQuorum
    ? []
    : isKraft
      ? raise(`${voters} controllers`, "kraft.controllers", voters)
      : raise(`${voters} ZooKeeper servers`, kafka ? "zookeeper.servers" : "servers", voters)
  if (kafka === undefined) return ofQuorum
  const ofBrokers = (kafka.racks ?? kafka.brokerIds) ? [] : raise(`${size} brokers`, "kafka.brokers", size)
  const replicas = ofBrokers.length > 0 ? size : Math.min(size, kafka.brokers)
  const { initial } = listBrokerIds(kafka)
  const racks = Object.values(kafka.racks ?? [initial]).map((ids) => ids.filter((id) => initial.includes(id)))
  const resize = (path: readonly string[], [ofFactor, ofMinimum]: readonly [string, string]): readonly Change[] => {
    const at = (key: string): unknown => partAt(config, [...path, key])
    const set = (setting: string, key: string, value: number, written: unknown = value): Change => ({
      setting: `${setting}=${value}`,
      overrides: [toOverride([...path, key], written)],
    })
    const isFew =
      at("replicas") === undefined && Number(at("replicationFactor") ?? Math.min(3, kafka.brokers)) < replicas
    const stated = at("replicas") as readonly (readonly number[])[] | undefined
    const isShort = stated?.some(({ length }) => length < replicas) && ofBrokers.length === 0
    return [
      ...(isShort
        ? [
            set(
              ofFactor,
              "replicas",
              replicas,
              stated?.map((one) => addReplicas(racks, one, replicas)),
            ),
          ]
        : []),
      ...(isFew ? [set(ofFactor, "replicationFactor", replicas)] : []),
      ...(Number(at("minInsyncReplicas")) > safeMinimum ? [set(ofMinimum, "minInsyncReplicas", safeMinimum)] : []),
    ]
  }
  const ofTopics = Object.keys(kafka.topics).flatMap((name) =>
    resize(["kafka", "topics", name], ["replication.factor", "min.insync.replicas"]),
  )
  const ofInternal = partAt(config, ["transactions"])
    ? Object.values(internalTopicKeys).flatMap((key) => resize(["transactions", key], settingsOfInternalTopics[key]))
    : []
  return [...ofQuorum, ...ofBrokers, ...joinEqual(ofTopics), ...ofInternal]
}

/** As a reassignment would: first the racks without a replica, and there the brokers after the last replica. */
function addReplicas(
  racks: readonly (readonly number[])[],
  given: readonly number[],
  count: number,
): readonly number[] {
  const replicas = [...given]
  const isFree = (id: number): boolean => !replicas.includes(id)
  while (replicas.length < count) {
    const rack = racks.find((ids) => ids.every(isFree)) ?? racks.find((ids) => ids.some(isFree)) ?? []
    const next = rack.find((id) => id > (replicas.at(-1) as number) && isFree(id)) ?? rack.find(isFree)
    if (next === undefined) break
    replicas.push(next)
  }
  return replicas
}

const joinEqual = (changes: readonly Change[]): readonly Change[] =>
  [...groupBy(changes, ({ setting }) => setting)].map(([setting, same]) => ({
    setting,
    overrides: same.flatMap(({ overrides }) => overrides),
  }))

export function describeOutageRemedy({ tried: [tried], found: [found] }: Preventions): readonly string[] {
  if (found !== undefined) return [`With ${found.setting}, these events end without an outage.`]
  return tried === undefined ? [] : [`These events still end with an outage with ${tried}.`]
}
