/**
 * Text for the timeline of a counterexample in the ZooKeeper mode: broker registrations, controller elections and
 * resignations. The events of a step are found by comparing the states before it (`was`) and after it (`is`).
 * `selectWhere` keeps the entries whose condition holds.
 */
import type { Happening, Step, Summary } from "../../../engine/index.ts"
import { brokerIds } from "../../broker/descriptions/focus.ts"
import { type BrokerId, brokerProcess } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { linkName } from "../../network/state.ts"
import { selectWhere } from "../../timeline-parts.ts"
import { authoritativeTree } from "../../zookeeper/index.ts"
import type { FailingPoint, StoredTopic, ZkController } from "../controller/state.ts"
import { metadataInZooKeeper } from "../metadata-in-zookeeper.ts"
import { paths } from "../paths.ts"
import type { ClusterState } from "../state.ts"

/** The column with the elected controller, and any other brokers that believe that they are the controller. */
export function controllerColumn(state: ClusterState): Summary {
  const elected = metadataInZooKeeper(state).controller?.broker
  const others = brokerIds(state).filter((id) => id !== elected && state.controllers[id])
  return { controller: `${elected ?? "none"}${others.length > 0 ? ` (and ${others})` : ""}` }
}

const becomesController = "starts to act as the controller"

/** Which brokers came and went, who was elected controller, and what each controller makes of it. */
export const describeControllers = (
  before: ClusterState,
  after: ClusterState,
  { action }: Step,
): readonly Happening[] => [
  ...describeNodes(before, after, /^(Expire|FailToRenewSession|FailToResign)/.test(action)),
  ...describeDroppedIds(before, after),
  ...brokerIds(after).flatMap((id) => {
    const was = before.controllers[id]
    const is = after.controllers[id]
    if (was === is || !isUp(after, id)) return []
    if (!was) return selectWhere<Happening>([is, { who: `broker ${id}`, does: becomesController, isRoutine: true }])
    return (
      is
        ? [...describeControllerState(was, is), ...describeMissedRestarts(was, is, after, id)]
        : [describeResignation(after, id)]
    ).map((does) => ({
      who: `controller ${id}`,
      does,
    }))
  }),
]

/** The changes of broker registrations and of /controller. A session expiry implies the lost registration, so that is omitted. */
function describeNodes(before: ClusterState, after: ClusterState, isExpiry: boolean): readonly Happening[] {
  const old = metadataInZooKeeper(before)
  const now = metadataInZooKeeper(after)
  const registrations = brokerIds(after)
    .filter((id) => old.brokers[id] !== now.brokers[id])
    .flatMap((id): Happening[] => {
      const who = `broker ${id}`
      if (id in now.brokers) return [{ who, does: "registers", isRoutine: true }]
      if (!isExpiry) return [{ who, does: "is no longer registered" }]
      const isEarlier =
        isUp(before, id) && before.brokers[id]?.registeredSession !== before.zkClients[brokerProcess(id)]?.session
      return selectWhere([
        isEarlier,
        { who, does: "loses the registration of its earlier session", implies: [`${who} loses its session`] },
      ])
    })
  const was = old.controller
  const is = now.controller
  if (was?.since === is?.since) return registrations
  if (is == null)
    return [
      ...registrations,
      {
        who: `broker ${was?.broker}`,
        does: "is no longer the controller",
        implies: [`controller ${was?.broker} resigns`],
      },
    ]
  const does = `is elected controller of epoch ${now.controllerEpoch}`
  return [
    ...registrations,
    { who: `broker ${is.broker}`, does, isTurn: true, implies: [`broker ${is.broker} ${becomesController}`] },
  ]
}

/** The topics whose node a tool has written without their id. */
function describeDroppedIds(before: ClusterState, after: ClusterState): readonly Happening[] {
  const lacksId = (state: ClusterState, topic: string): boolean =>
    (authoritativeTree(state).nodes[paths.topic(topic)]?.data as StoredTopic | undefined)?.hasNoId === true
  return Object.keys(metadataInZooKeeper(after).topics)
    .filter((topic) => lacksId(after, topic) && !lacksId(before, topic))
    .map((topic) => ({ who: `topic ${topic}`, does: "is stored without its id" }))
}

/** The restarts that a controller has read without bringing the broker online again. */
function describeMissedRestarts(
  was: ZkController,
  is: ZkController,
  { controlChannels }: ClusterState,
  me: BrokerId,
): readonly string[] {
  const isSilent = (id: BrokerId): boolean =>
    controlChannels[linkName(brokerProcess(me), brokerProcess(id))]?.length === 0
  return Object.keys(is.live)
    .map(Number)
    .filter((id) => id in was.live && was.live[id] !== is.live[id] && !(id in is.starting) && isSilent(id))
    .map((id) => `finds broker ${id} registered as before, and overlooks its restart`)
}

function describeResignation({ brokers }: ClusterState, id: BrokerId): string {
  const { remembered = {}, hasUnsentRequests } = brokers[id] ?? {}
  if (hasUnsentRequests) return "resigns with requests that it has prepared and not sent"
  return Object.keys(remembered).length > 0 ? "resigns, but keeps its reassignments in memory" : "resigns"
}

const failingPoints: Readonly<Record<FailingPoint, string>> = {
  brokers: "a broker change",
  topics: "a topic change",
  deletions: "a request to delete a topic",
  brokerStartup: "the start of a broker",
  reassignment: "the start of a reassignment",
}

function describeControllerState(was: ZkController, is: ZkController): readonly string[] {
  const added = (old: readonly BrokerId[], now: readonly BrokerId[]) => now.filter((id) => !old.includes(id))
  const { failsAt } = was
  return [
    ...selectWhere([is.isReplaced && !was.isReplaced, "sees another controller and continues anyway"]),
    ...selectWhere([is.epoch !== was.epoch, `adopts controller epoch ${is.epoch}`]),
    ...(failsAt && !is.failsAt ? [`hits an unexpected error and drops ${failingPoints[failsAt]}`] : []),
    ...added(was.shuttingDown, is.shuttingDown).map((id) => `marks broker ${id} as shutting down`),
  ]
}
