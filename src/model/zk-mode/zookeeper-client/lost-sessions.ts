/**
 * Three rare faults around a running broker's ZooKeeper session: a failed authentication, a session that is never
 * renewed, and a controller that fails to resign cleanly. The predicates at the end of the file select what each
 * version of Kafka does then.
 */
import type { Draft } from "immer"
import { type Action, action } from "../../../engine/model.ts"
import { brokerProcess } from "../../broker/names.ts"
import type { BrokerId } from "../../broker/state.ts"
import { linkName } from "../../network/state.ts"
import {
  canRequest,
  type EnsembleSetup,
  forgetSession,
  leaderServer,
  writeThroughLeader,
} from "../../zookeeper/index.ts"
import { handleSessionEnd, resign } from "../controller/controller-election.ts"
import type { ZkBehaviour, ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"

type AuthenticationFailure = { readonly broker: BrokerId; readonly connection: "lost" | "kept" }

/**
 * ZooKeeper rejects the authentication of a broker. If that ends the connection, the broker gives up its session, and ZooKeeper
 * keeps it. An ensemble that also takes clients without authentication may keep the connection.
 */
const failAuthentication = (kafka: ZkKafka): Action<ClusterState> =>
  action<ClusterState, AuthenticationFailure>("FailAuthentication", {
    kind: "fault",
    spends: "authenticationFailures",
    cites: ["kafka.authentication-failure", "zookeeper.session-expiry"],
    choices: kafka.brokers.flatMap((broker) => [
      { broker, connection: "lost" },
      ...(resignsAfterRefusal(kafka.behaviour) ? [{ broker, connection: "kept" } as const] : []),
    ]),
    guard: (state, { broker, connection }) =>
      canRequest(state, brokerProcess(broker)) && (connection === "lost" || state.controllers[broker] !== null),
    effect(draft, { broker, connection }) {
      // After `forgetSession`, a client in the phase `expired` opens a new session, and a `closed` one never does.
      if (connection === "kept") resignInSession(kafka, draft, broker)
      else if (neverConnectsAgain(kafka.behaviour)) forgetSession(draft, brokerProcess(broker), "closed")
      else {
        forgetSession(draft, brokerProcess(broker), "expired")
        handleSessionEnd(kafka, draft, broker)
      }
    },
  })

/** The controller resigns and keeps its session, so that its node stays. It finds the node and does not stand for election. */
function resignInSession(kafka: ZkKafka, draft: Draft<ClusterState>, id: BrokerId): void {
  const broker = draft.brokers[id]
  const session = draft.zkClients[brokerProcess(id)]?.session
  if (broker && session) broker.resignedIn = session
  resign(kafka, draft, id)
}

/**
 * The session of a broker expires while its controller thread waits for a response that never comes. The broker opens a new session
 * only when that thread has let go of the old one, and so never does. A controller continues as if it still were one.
 */
const failToRenewSession = (kafka: ZkKafka, ensemble: EnsembleSetup): Action<ClusterState> =>
  action<ClusterState, { readonly broker: BrokerId }>("FailToRenewSession", {
    kind: "fault",
    spends: "failedRenewals",
    cites: ["kafka.session-renewal", "zookeeper.session-expiry"],
    choices: kafka.brokers.map((broker) => ({ broker })),
    guard: (state, { broker }) =>
      canRequest(state, brokerProcess(broker)) && leaderServer(state, "majority", ensemble.replacedRules) !== null,
    effect(draft, { broker }) {
      const isRenewed = alwaysRenews(kafka.behaviour)
      expire(draft, ensemble, broker, isRenewed ? "expired" : "closed")
      if (isRenewed) handleSessionEnd(kafka, draft, broker)
    },
  })

/** The session of the controller expires while it sends requests, and it fails to close one of its connections. */
const failToResign = (kafka: ZkKafka, ensemble: EnsembleSetup): Action<ClusterState> =>
  action<ClusterState, { readonly broker: BrokerId }>("FailToResign", {
    kind: "fault",
    spends: "failedResignations",
    cites: ["kafka.interrupted-resignation", "zookeeper.session-expiry"],
    choices: canFailToResign(kafka.behaviour) ? kafka.brokers.map((broker) => ({ broker })) : [],
    guard: (state, { broker }) =>
      state.controllers[broker] !== null &&
      canRequest(state, brokerProcess(broker)) &&
      leaderServer(state, "majority", ensemble.replacedRules) !== null &&
      kafka.brokers.some((other) => isSending(state, broker, other)),
    effect(draft, { broker: id }) {
      expire(draft, ensemble, id, "expired")
      handleSessionEnd(kafka, draft, id)
      const broker = draft.brokers[id]
      if (broker) broker.isBarred = true
    },
  })

const isSending = ({ controlChannels }: Pick<ClusterState, "controlChannels">, from: BrokerId, to: BrokerId): boolean =>
  controlChannels[linkName(brokerProcess(from), brokerProcess(to))]?.some(
    ({ kind }) => kind !== "StopReplicaResponse",
  ) === true

/** Ends the session of a broker in ZooKeeper and in the broker's client library, which is `closed` if it opens no other. */
function expire(
  draft: Draft<ClusterState>,
  ensemble: EnsembleSetup,
  broker: BrokerId,
  phase: "expired" | "closed",
): void {
  const process = brokerProcess(broker)
  writeThroughLeader(draft, ensemble, draft.zkClients[process]?.session ?? null, { op: "closeSession" })
  forgetSession(draft, process, phase)
}

/** Running brokers lose their sessions by a fault that is not ZooKeeper's. */
export const lostSessionActions = (kafka: ZkKafka, ensemble: EnsembleSetup): Action<ClusterState>[] =>
  [failAuthentication, failToRenewSession, failToResign].map((make) => make(kafka, ensemble))

/** From 2.8.0 to 3.0.0 a controller gave up its role, although /controller still named it (KAFKA-13461). */
const resignsAfterRefusal = ({ authenticationFailure }: ZkBehaviour): boolean => authenticationFailure === "resignation"

/** Before KAFKA-7987 a broker ran on without a session. */
const neverConnectsAgain = ({ authenticationFailure }: ZkBehaviour): boolean => authenticationFailure === "noSession"

/** A fix that no release has: a running broker always gets a new session. */
const alwaysRenews = ({ sessionRenewal }: ZkBehaviour): boolean => sessionRenewal === "certain"

/** Before KAFKA-4959 a controller could fail to close a connection when it resigned. */
const canFailToResign = ({ interruptedResignation }: ZkBehaviour): boolean => interruptedResignation === "barsBroker"
