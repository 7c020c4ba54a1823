import type { Where } from "../../../engine/index.ts"
import { brokerIds } from "../../broker/descriptions/focus.ts"
import { leaderText } from "../../broker/descriptions/messages.ts"
import { storedIn } from "../../broker/descriptions/stored.ts"
import { type BrokerId, brokerProcess, partitionName, type StoredMetadata, topicOf } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { brokersText, those } from "../../story-parts.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import type { Controller, Targets } from "../controller/state.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

/** Where the brokers and the controller of a cluster at rest differ from what ZooKeeper stores. */
export function stuckController(state: ClusterState, where: Where): readonly string[] {
  const metadata = metadataInZooKeeper(state)
  const running = brokerIds(state).filter((id) => isUp(state, id))
  const elected = metadata.controller?.broker
  const controller = state.controllers[elected ?? 0]
  const isRequested =
    String(where.partition) in ((authoritativeTree(state).nodes[paths.reassignments]?.data ?? {}) as Targets)
  const beliefs = controller
    ? [...brokerBeliefs(controller, metadata), ...topicBeliefs(controller, metadata, where)]
    : []
  return [
    ...running.flatMap((id) =>
      brokerTroubles(state, metadata, id)
        .slice(0, 1)
        .map((text) => `Broker ${id} ${text}.`),
    ),
    ...those([elected === undefined && running.length > 0, "No broker is elected controller."]),
    ...those([
      controller && beliefs.length === 0 && "answers" in where,
      `Controller ${elected} has the correct metadata, but sends broker ${where.broker} no further update.`,
    ]),
    ...those([
      isRequested && !controller?.reassignments[String(where.partition)],
      `The request waits in ${paths.reassignments}, and no controller starts it.`,
    ]),
    ...beliefs.map((text) => `Controller ${elected} ${text}.`),
  ]
}

function brokerTroubles(state: ClusterState, { brokers, controller }: StoredMetadata, id: BrokerId): readonly string[] {
  const { isBarred, hasResigned } = state.brokers[id] ?? {}
  const isElected = controller?.broker === id
  const acts = state.controllers[id] != null
  return those(
    [state.zkClients[brokerProcess(id)]?.phase !== "connected", "has no connection to ZooKeeper"],
    [!(id in brokers), "has a session, but does not try to register again"],
    [isBarred, "cannot become the controller, because a connection of its last election is still open"],
    [isElected && !acts, "holds the node /controller, but does not act as the controller"],
    [acts && !isElected, "acts as the controller without holding the node /controller"],
    [hasResigned && !controller, "ignores changes of /controller since it has resigned"],
  )
}

function brokerBeliefs(
  { live, leftAlone = [], shuttingDown, failsReplicaChanges }: Controller,
  { brokers }: StoredMetadata,
): readonly string[] {
  const unknown = Object.keys(brokers).filter((id) => !(id in live))
  const gone = Object.keys(live).filter((id) => !(id in brokers))
  const restarted = Object.keys(live).filter((id) => id in brokers && live[Number(id)] !== brokers[Number(id)])
  return those(
    [unknown.length > 0, `has not noticed the start of ${brokersText(unknown)}`],
    [gone.length > 0, `has not noticed the loss of ${brokersText(gone)}`],
    [restarted.length > 0, `has not noticed the new registration of ${brokersText(restarted)}`],
    [leftAlone.length > 0, `has never handled the loss of ${brokersText(leftAlone)}`],
    [shuttingDown.length > 0, `still has ${brokersText(shuttingDown)} marked as shutting down`],
    [
      failsReplicaChanges,
      "has requests left over from its last term as controller, so every replica state change fails",
    ],
  )
}

function topicBeliefs(controller: Controller, metadata: StoredMetadata, where: Where): readonly string[] {
  const topic = String(where.topic ?? topicOf(String(where.partition)))
  const partition = String(where.partition)
  const stored = storedIn(metadata, partition)
  const known = controller.states[partition]
  const waitsFor = controller.deletions[topic]
  const isOutdated =
    stored && known && (known.leaderEpoch !== stored.leaderEpoch || known.isr.join() !== stored.isr.join())
  const stateless = (metadata.topics[topic]?.assignment ?? [])
    .map((_, index) => partitionName(topic, index))
    .filter((one) => !storedIn(metadata, one))
  const isMoving = stored !== undefined && stored.replicas.length > stored.target.length
  return those(
    [metadata.topics[topic]?.isBeingDeleted && waitsFor === undefined, "does not know of the deletion"],
    [waitsFor === null, "knows of the deletion, but does not start it"],
    [waitsFor?.length, `waits for ${brokersText(waitsFor ?? [])} to confirm the deletion`],
    [stateless.length > 0, `has stored no leader and no ISR for ${stateless.join(" and ")}`],
    [stored && !known, `does not know the state of ${partition}`],
    [
      isOutdated,
      `has an old state of ${partition}: ${known && leaderText(known.leader, known.leaderEpoch)}, ISR ${known?.isr}`,
    ],
    [controller.notCreated?.includes(partition), `believes that it has failed to create ${partition}`],
    [isMoving && !(partition in controller.reassignments), "does not work on the reassignment"],
    [controller.reassignments[partition]?.kind === "waiting", "waits for the new replicas to join the ISR"],
    [controller.reassignments[partition]?.kind === "stalled", "does not check the reassignment until the ISR changes"],
    [controller.unelected?.[partition], "has not tried an election since the reassignment"],
  )
}
