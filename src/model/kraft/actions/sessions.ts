import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../engine/model.ts"
import { recordFailure } from "../../broker/fault-history.ts"
import { type BrokerId, brokerProcess } from "../../broker/index.ts"
import { isUp } from "../../broker/liveness.ts"
import { carries } from "../../network/channels.ts"
import { canBeFenced } from "../active-controller.ts"
import { fenceBroker } from "../controller/brokers.ts"
import { fencesTogether, withExpired } from "../controller/expired-sessions.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import { controllerProcess } from "../names.ts"
import type { KraftCluster } from "../state.ts"

/**
 * The controller fences a broker that it has not heard of for too long. The model has no clock. So a session expires as
 * part of the protocol if no heartbeat can arrive (`ExpireLostSession`), and otherwise only as a fault
 * (`ExpireSession`).
 */
export function sessionActions(kraft: Kraft): Action<KraftCluster>[] {
  const choices = kraft.kafka.brokers.map((broker) => ({ broker }))
  const cites = ["kraft.sessions", "kraft.fencing", "kraft.unclean-election-setting"]

  const expireLostSession = action<KraftCluster, { readonly broker: BrokerId }>("ExpireLostSession", {
    kind: "protocol",
    cites,
    choices,
    guard: (state, { broker }) =>
      kraft.isActive(state) && state.controller.sessions.includes(broker) && !canHeartbeatArrive(state, broker),
    effect: (draft, { broker }) => expire(kraft, draft, broker),
  })

  const expireSession = action<KraftCluster, { readonly broker: BrokerId }>("ExpireSession", {
    kind: "fault",
    spends: "sessionExpiries",
    cites,
    choices,
    guard: (state, { broker }) =>
      kraft.isActive(state) && state.controller.sessions.includes(broker) && canHeartbeatArrive(state, broker),
    effect: (draft, { broker }) => expire(kraft, draft, broker),
  })

  return [expireLostSession, expireSession]
}

/** Whether heartbeats of the registered incarnation can arrive. */
function canHeartbeatArrive(state: Visible<KraftCluster>, broker: BrokerId): boolean {
  if (!isUp(state, broker) || !carries(state.links, brokerProcess(broker), controllerProcess)) return false
  const epoch = newestVersion(state).metadata.brokers[broker]?.epoch
  return epoch === (state.brokers[broker]?.brokerEpoch ?? state.followers[broker]?.registering)
}

/**
 * The session of a broker ends, and the broker is fenced. In old releases, all other sessions without heartbeats end in
 * the same decision (`fencesTogether`).
 */
function expire({ kafka, rules }: Kraft, draft: Draft<KraftCluster>, broker: BrokerId): void {
  const { controller } = draft
  const isLost = (other: BrokerId): boolean => fencesTogether(rules) && !canHeartbeatArrive(draft, other)
  const expired = controller.sessions.filter((other) => other === broker || isLost(other))
  const { metadata } = newestVersion(draft)
  // A broker that is fenced already can be in an ISR, as after a cancelled reassignment. Fencing it again takes it out.
  const leavesIsr = (other: BrokerId): boolean => fenceBroker(rules, metadata, other).partitions !== metadata.partitions
  const toFence = expired.filter((other) => canBeFenced(rules, metadata.brokers[other]) || leavesIsr(other))
  controller.sessions = controller.sessions.filter((other) => !expired.includes(other))
  for (const other of expired) delete controller.stopping[other]
  for (const other of toFence) recordFailure(kafka, draft, other, "other")
  if (toFence.length > 0) append(draft, withExpired(rules, metadata, toFence))
}
