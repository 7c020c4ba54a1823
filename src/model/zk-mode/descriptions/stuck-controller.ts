/**
 * Explains a liveness violation in the ZooKeeper mode, after the faults have healed and the cluster has settled. It
 * compares what the brokers and the elected controller believe with what ZooKeeper stores, and returns a sentence for
 * each difference. `selectWhere` keeps the sentences whose condition holds.
 */

import type { Where } from "../../../engine/index.ts"
import { brokerIds } from "../../broker/descriptions/focus.ts"
import { formatLeader } from "../../broker/descriptions/messages.ts"
import { findStoredPartition } from "../../broker/descriptions/stored.ts"
import { noBroker } from "../../broker/ids.ts"
import { type BrokerId, brokerProcess, type StoredMetadata, topicOf } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { listPartitionNames } from "../../broker/partition-ids.ts"
import { formatBrokerIds, selectWhere } from "../../timeline-parts.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import type { ReassignmentTargets, ZkController } from "../controller/state.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

/**
 * Where the brokers and the controller of a cluster at rest differ from what ZooKeeper stores. `where` has `answers` if the
 * violation is that a broker's responses to clients have wrong metadata.
 */
export function explainStuckController(state: ClusterState, where: Where): readonly string[] {
  const metadata = metadataInZooKeeper(state)
  const running = brokerIds(state).filter((id) => isUp(state, id))
  const elected = metadata.controller?.broker
  const controller = state.controllers[elected ?? noBroker]
  const isRequested =
    String(where.partition) in
    ((authoritativeTree(state).nodes[paths.reassignments]?.data ?? {}) as ReassignmentTargets)
  const mismatches = controller
    ? [...describeBrokerView(controller, metadata), ...describeTopicView(controller, metadata, where)]
    : []
  return [
    ...running.flatMap((id) =>
      findBrokerProblems(state, metadata, id)
        .slice(0, 1)
        .map((text) => `Broker ${id} ${text}.`),
    ),
    ...selectWhere([elected === undefined && running.length > 0, "No broker is elected controller."]),
    ...selectWhere([
      controller && mismatches.length === 0 && "answers" in where,
      `Controller ${elected} has the correct metadata, but sends broker ${where.broker} no further update.`,
    ]),
    ...selectWhere([
      isRequested && !controller?.reassignments[String(where.partition)],
      `The request waits in ${paths.reassignments}, and no controller starts it.`,
    ]),
    ...mismatches.map((text) => `Controller ${elected} ${text}.`),
  ]
}

function findBrokerProblems(
  state: ClusterState,
  { brokers, controller }: StoredMetadata,
  id: BrokerId,
): readonly string[] {
  const { isBarred, hasResigned } = state.brokers[id] ?? {}
  const isElected = controller?.broker === id
  const acts = state.controllers[id] != null
  return selectWhere(
    [state.zkClients[brokerProcess(id)]?.phase !== "connected", "has no connection to ZooKeeper"],
    [!(id in brokers), "has a session, but does not try to register again"],
    [isBarred, "cannot become the controller, because a connection of its last election is still open"],
    [isElected && !acts, "holds the node /controller, but does not act as the controller"],
    [acts && !isElected, "acts as the controller without holding the node /controller"],
    [hasResigned && !controller, "ignores changes of /controller since it has resigned"],
    [!controller, "has missed the deletion of /controller, and does not stand for election"],
  )
}

function describeBrokerView(
  { live, leftAlone = [], shuttingDown, failsReplicaChanges }: ZkController,
  { brokers }: StoredMetadata,
): readonly string[] {
  const unknown = Object.keys(brokers).filter((id) => !(id in live))
  const gone = Object.keys(live).filter((id) => !(id in brokers))
  const restarted = Object.keys(live).filter((id) => id in brokers && live[Number(id)] !== brokers[Number(id)])
  return selectWhere(
    [unknown.length > 0, `has not noticed the start of ${formatBrokerIds(unknown)}`],
    [gone.length > 0, `has not noticed the loss of ${formatBrokerIds(gone)}`],
    [restarted.length > 0, `has not noticed the new registration of ${formatBrokerIds(restarted)}`],
    [leftAlone.length > 0, `has never handled the loss of ${formatBrokerIds(leftAlone)}`],
    [shuttingDown.length > 0, `still has ${formatBrokerIds(shuttingDown)} marked as shutting down`],
    [
      failsReplicaChanges,
      "has requests left over from its last term as controller, so every replica state change fails",
    ],
  )
}

function describeTopicView(controller: ZkController, metadata: StoredMetadata, where: Where): readonly string[] {
  const topic = String(where.topic ?? topicOf(String(where.partition)))
  const partition = String(where.partition)
  const stored = findStoredPartition(metadata, partition)
  const known = controller.states[partition]
  const waitsFor = controller.deletions[topic]
  const isOutdated =
    stored && known && (known.leaderEpoch !== stored.leaderEpoch || known.isr.join() !== stored.isr.join())
  const stateless = listPartitionNames(topic, metadata.topics[topic]).filter(
    (one) => !findStoredPartition(metadata, one),
  )
  const isMoving = stored !== undefined && stored.replicas.length > stored.target.length
  return selectWhere(
    [metadata.topics[topic]?.isBeingDeleted && waitsFor === undefined, "does not know of the deletion"],
    [waitsFor === null, "knows of the deletion, but does not start it"],
    [waitsFor?.length, `waits for ${formatBrokerIds(waitsFor ?? [])} to confirm the deletion`],
    [stateless.length > 0, `has stored no leader and no ISR for ${stateless.join(" and ")}`],
    [stored && !known, `does not know the state of ${partition}`],
    [
      isOutdated,
      `has an old state of ${partition}: ${known && formatLeader(known.leader, known.leaderEpoch)}, ISR ${known?.isr}`,
    ],
    [controller.notCreated?.includes(partition), `believes that it has failed to create ${partition}`],
    [isMoving && !(partition in controller.reassignments), "does not work on the reassignment"],
    [controller.reassignments[partition]?.kind === "waiting", "waits for the new replicas to join the ISR"],
    [controller.reassignments[partition]?.kind === "stalled", "does not check the reassignment until the ISR changes"],
    [controller.unelected?.[partition], "has not tried an election since the reassignment"],
  )
}
