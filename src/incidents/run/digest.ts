// Summarises in one line what an event has changed: controller, leaders, ISRs and acknowledged records.

import { isKraft, type KafkaClusterState, storedMetadata } from "../../../properties/kafka/stored-partitions.ts"
import { sameData } from "../../engine/data.ts"
import { leaderServer } from "../../model/zookeeper/index.ts"
import { formatCount } from "../../support/text.ts"
import { isKafkaState, isZooKeeperState } from "../events/states.ts"

/** For an incident with too many steps to show. Empty if nothing has changed. */
export function summariseEvent(before: object, after: object): string {
  const [was, is] = [before, after].map((state) => (isZooKeeperState(state) ? leaderServer(state) : null))
  const ofEnsemble = was === is ? [] : [is === null ? "ZooKeeper has no leader" : `ZooKeeper server ${is} leads`]
  return [...ofEnsemble, ...(isKafkaState(before) && isKafkaState(after) ? summariseCluster(before, after) : [])].join(
    "; ",
  )
}

const controllerOf = (state: KafkaClusterState): number | null =>
  (isKraft(state) ? state.controller.voter : storedMetadata(state).controller?.broker) ?? null

function summariseCluster(before: KafkaClusterState, after: KafkaClusterState): readonly string[] {
  const old = new Map(storedMetadata(before).partitions.map((one) => [one.partition, one]))
  const { partitions } = storedMetadata(after)
  const moved = partitions.filter(({ partition, leader }) => old.get(partition)?.leader !== leader)
  const resized = partitions.filter(({ partition, isr }) => !sameData(old.get(partition)?.isr, isr))
  const describe = (
    some: typeof partitions,
    ofOne: (one: (typeof some)[number]) => string,
    ofMany: string,
  ): readonly string[] =>
    some.length > 1
      ? [`${formatCount(some.length, "partition")} ${ofMany}`]
      : some.map((one) => `${one.partition} ${ofOne(one)}`)
  const controller = controllerOf(after)
  const active =
    controller === null
      ? "no controller is active"
      : `${isKraft(after) ? "controller" : "broker"} ${controller} is the active controller`
  return [
    ...(controller === controllerOf(before) ? [] : [active]),
    ...describe(
      moved.filter(({ leader }) => leader === null),
      () => "loses its leader",
      "lose their leader",
    ),
    ...describe(
      moved.filter(({ leader }) => leader !== null),
      ({ leader }) => `gets the leader ${leader}`,
      "get a new leader",
    ),
    ...describe(
      resized,
      ({ isr }) => (isr.length === 0 ? "has an empty ISR" : `gets the ISR ${isr}`),
      "get another ISR",
    ),
    ...listAcknowledged(before, after).map((value) => `r${value} is acknowledged`),
  ]
}

const listAcknowledged = (before: KafkaClusterState, after: KafkaClusterState): readonly number[] =>
  (["acknowledged", "acknowledgedByLeader"] as const).flatMap((kind) =>
    Object.entries(after.history[kind] ?? {}).flatMap(([partition, records]) =>
      records.slice(before.history[kind]?.[partition]?.length ?? 0).map(({ value }) => value),
    ),
  )
