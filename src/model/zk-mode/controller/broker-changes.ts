/**
 * How the controller reacts when the brokers that are registered in ZooKeeper change. `live` has the brokers that it
 * believes to be alive, with their broker epochs. `registered` keeps what it has read until every difference is
 * handled, which can take several writes to ZooKeeper. A broker that has restarted is first treated as failed, and
 * waits in `starting` until it is brought online. `me` is the broker on which the controller runs.
 */
import type { Draft } from "immer"
import { replicaName, topicOf } from "../../broker/names.ts"
import type { BrokerId, PartitionName } from "../../broker/state.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { delaysBrokerList, sendMetadata, sendMetadataAfterFailure } from "./announcements.ts"
import { activePartitions, knownPartitions, liveBrokers, replicasOf } from "./context.ts"
import { dropRequests, sendHostedReplicas, sendLeaderAndIsr, sendUpdateMetadata } from "./control-requests.ts"
import { hostsOf, setReplicaDeletion, wasAskedToDelete } from "./deletion-state.ts"
import { failsAt } from "./event-queue.ts"
import { takeBrokersOffline } from "./offline-replicas.ts"
import { type ReadResults, registeredBrokers } from "./read-results.ts"
import { resumeReassignments } from "./reassignment-start.ts"
import { controllerIn, type ZkController } from "./state.ts"
import { failDeletions, resumeDeletionsLater } from "./topic-deletion.ts"
import { updateSettings } from "./unclean-topics.ts"
import { electAfterFailure, resumeElections, setOfflineLeaders } from "./unelected.ts"
import { isTracked } from "./untracked-replicas.ts"

type Registered = Readonly<Record<BrokerId, number>>

/** Compares the registered brokers with the known ones, and closes the connections to the brokers that have left. */
export function updateBrokers(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId, found: ReadResults): void {
  const controller = controllerIn(draft, me)
  const registered = registeredBrokers(kafka, found)
  const { started, bounced, dead } = findBrokerChanges(kafka, controller, registered)
  // Kafka reads the settings of topics only for an election.
  if (started.length + bounced.length + dead.length > 0) updateSettings(kafka, controller, found)
  for (const broker of [...bounced, ...dead]) dropRequests(draft, me, broker)
  controller.registered = { ...registered }
  continueBrokerChanges(kafka, draft, me)
}

/**
 * Handles the next kind of change: first the new brokers, then the ones that have restarted, and last the dead ones. Until
 * then a dead broker counts as live, and can be elected (KafkaController.processBrokerChange).
 */
export function continueBrokerChanges(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = draft.controllers[me]
  if (!controller?.registered) return
  const { registered } = controller
  const { started, bounced, dead } = findBrokerChanges(kafka, controller, registered)
  const kinds = [started, bounced, dead].filter((brokers) => brokers.length > 0)
  const isTogether = handlesChangesTogether(kafka)
  const current = isTogether ? kinds.flat() : (kinds[0] ?? [])
  if (isTogether || kinds.length < 2) delete controller.registered
  const gone = current.filter((broker) => !started.includes(broker))
  for (const broker of gone) {
    delete controller.live[broker]
    controller.shuttingDown = controller.shuttingDown.filter((other) => other !== broker)
    controller.offlineReplicas &&= controller.offlineReplicas.filter((replica) => !replica.startsWith(`${broker}/`))
  }
  // A controller that overlooks restarts takes over the broker epoch of a restarted broker, without bringing it online again.
  for (const [id, epoch] of Object.entries(registered)) {
    const broker = Number(id)
    if (current.includes(broker)) controller.starting[broker] = epoch
    else if (overlooksRestarts(kafka)) controller.live[broker] = epoch
  }
  if (gone.length === 0) {
    if (current.length > 0) bringOnline(kafka, draft, me)
    return
  }
  electAfterFailure(controller)
  takeBrokersOffline(kafka, controller, gone, "failure")
  failDeletions(controller, gone)
  if (!withholdsBrokerList(controller, gone)) sendMetadataAfterFailure(kafka, draft, me)
}

/**
 * Whether the other brokers do not hear of a failure. Kafka sends the list of live brokers together with the state
 * changes of the dead brokers' replicas, so it sends no list if all of those changes fail.
 */
function withholdsBrokerList(controller: ZkController, gone: readonly BrokerId[]): boolean {
  const areTracked = activePartitions(controller).flatMap((partition) =>
    gone
      .filter((id) => replicasOf(controller, partition).includes(id))
      .map((id) => isTracked(controller, partition, id)),
  )
  return areTracked.length > 0 && (controller.failsReplicaChanges === true || !areTracked.includes(true))
}

/**
 * The brokers that have started, restarted, and left since the controller last read them. A broker whose broker epoch
 * (the czxid of its registration) is larger than before has left and returned between two reads.
 */
function findBrokerChanges(kafka: ZkKafka, controller: Draft<ZkController>, registered: Registered) {
  const { live } = controller
  const before = liveBrokers(controller)
  const hasNewEpoch = (broker: BrokerId) => (registered[broker] ?? 0) > (live[broker] ?? 0)
  return {
    started: Object.keys(registered)
      .map(Number)
      .filter((broker) => live[broker] === undefined),
    bounced: overlooksRestarts(kafka) ? [] : before.filter(hasNewEpoch),
    dead: before.filter((broker) => registered[broker] === undefined),
  }
}

/**
 * Brings started brokers online. The other brokers get the new list of live brokers. The started ones get the whole
 * metadata, and then the state of every partition that they host in one request. Then deletions and reassignments that
 * waited for them continue (KafkaController.onBrokerStartup).
 */
export function bringOnline(kafka: ZkKafka, draft: Draft<ClusterState>, me: BrokerId): void {
  const controller = controllerIn(draft, me)
  const others = liveBrokers(controller)
  const starting = Object.keys(controller.starting).map(Number)
  Object.assign(controller.live, controller.starting)
  // `offlineLeaders` are brokers whose partitions count as leaderless. A returning one stays listed while it is still
  // stored as a leader, so that those partitions get an election. `leftAlone` are dead brokers that were left in ISRs.
  const leads = (broker: BrokerId): boolean => Object.values(controller.states).some(({ leader }) => leader === broker)
  setOfflineLeaders(controller, controller.offlineLeaders?.filter((id) => !starting.includes(id) || leads(id)) ?? [])
  controller.leftAlone &&= controller.leftAlone.filter((broker) => !starting.includes(broker))
  controller.starting = {}
  if (!delaysBrokerList(kafka)) sendMetadata(kafka, draft, me, others)
  // The deletion of these topics has waited for the brokers, which can now be asked again.
  const released = Object.keys(controller.deletions).filter((topic) =>
    hostsOf(controller, topic).some((host) => starting.includes(host)),
  )
  for (const topic of released) for (const broker of starting) setReplicaDeletion(controller, topic, broker, undefined)
  if (!withholdsStartupMetadata(kafka)) sendMetadata(kafka, draft, me, starting, activePartitions(controller))
  sendHostedReplicas(kafka, draft, me, starting)
  if (!controller.failsReplicaChanges) sendStatesOfReplicas(draft, me, starting)
  // `addedWhileDown` are replicas that a reassignment added while their broker was down. They are new no longer.
  controller.addedWhileDown &&= controller.addedWhileDown.filter(
    (one) => !starting.some((id) => one.startsWith(`${id}/`)),
  )
  if (controller.addedWhileDown?.length === 0) delete controller.addedWhileDown
  // An injected error can end the event here, before elections, reassignments and deletions resume.
  if (failsAt(kafka, draft, me, "brokerStartup")) return
  resumeElections(controller, (_, state) => state === "offline")
  resumeReassignments(kafka, controller, starting)
  if (released.length > 0) resumeDeletionsLater(controller, released)
}

/**
 * Sends started brokers the state of their replicas, even those of a topic that is being deleted (OnlineReplica). A replica that
 * is still new gets its state only when its reassignment resumes.
 */
function sendStatesOfReplicas(draft: Draft<ClusterState>, me: BrokerId, started: readonly BrokerId[]): void {
  const controller = controllerIn(draft, me)
  const isInformed = (broker: BrokerId, partition: PartitionName): boolean =>
    replicasOf(controller, partition).includes(broker) &&
    !wasAskedToDelete(controller, partition, broker) &&
    !controller.addedWhileDown?.includes(replicaName(broker, partition)) &&
    isTracked(controller, partition, broker)
  const partitions = knownPartitions(controller).filter((partition) => started.some((id) => isInformed(id, partition)))
  sendLeaderAndIsr(draft, me, started, partitions, isInformed)
  const deleted = partitions.filter((partition) => controller.deletions[topicOf(partition)] !== undefined)
  if (deleted.length > 0) sendUpdateMetadata(draft, me, liveBrokers(controller), deleted)
}

/** Before 2.2 (KIP-380) a controller removed all brokers that had left, before it brought others online. */
const handlesChangesTogether = ({ behaviour }: ZkKafka): boolean => behaviour.brokerChanges === "together"

/** Before KIP-380 a controller compared only the ids of brokers, and missed a restart between two reads. */
const overlooksRestarts = ({ behaviour }: ZkKafka): boolean => behaviour.bounceDetection === "off"

/** A mutant: a broker that starts gets no metadata, so it cannot serve clients. */
const withholdsStartupMetadata = ({ behaviour }: ZkKafka): boolean => behaviour.startupMetadata === "none"
