import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../../engine/model.ts"
import type { BrokerId } from "../../broker/index.ts"
import { isServing, isUp } from "../../broker/liveness.ts"
import { canRespond } from "../active-controller.ts"
import { reachesController } from "../brokers/reaches-controller.ts"
import { applyRegistration, applyReregistration, type BrokerIncarnation, renewsEpoch } from "../controller/brokers.ts"
import { failsToRegister } from "../controller/lock-outs.ts"
import type { Kraft } from "../kraft.ts"
import { append, newestVersion } from "../metadata-log.ts"
import type { KraftCluster } from "../state.ts"

interface Choice {
  readonly broker: BrokerId
}

const choicesOf = ({ kafka }: Kraft): readonly Choice[] => kafka.brokers.map((broker) => ({ broker }))

/**
 * A broker that has started registers, and waits for the response. The controller rejects it while the previous process
 * still has a session. `followers[broker].registering` is the offset of the registration record. Once that is
 * committed, the broker gets the response, and the offset becomes its broker epoch.
 */
export function registrationActions(kraft: Kraft): Action<KraftCluster>[] {
  const { rules } = kraft
  const choices = choicesOf(kraft)

  const registerBroker = action<KraftCluster, Choice>("RegisterBroker", {
    kind: "protocol",
    cites: ["kraft.registration", "kraft.unclean-stop", "kraft.elr-index", "kraft.removed-last-leader"],
    choices,
    guard: (state, { broker }) =>
      isUp(state, broker) &&
      state.brokers[broker]?.brokerEpoch === null &&
      state.followers[broker]?.registering === null &&
      !state.controller.sessions.includes(broker) &&
      reachesController(kraft, state, broker) &&
      !isLockedOut(kraft, state, broker),
    effect(draft, { broker }) {
      register(kraft, draft, broker)
      draft.controller.sessions.push(broker)
    },
  })

  const learnRegistration = action<KraftCluster, Choice>("LearnRegistration", {
    kind: "protocol",
    cites: ["kraft.registration", "kraft.commit"],
    choices,
    guard(state, { broker }) {
      const registering = state.followers[broker]?.registering ?? null
      if (registering === null || !isUp(state, broker) || !reachesController(kraft, state, broker)) return false
      return canRespond(rules, state.metadataLog, registering)
    },
    effect(draft, { broker }) {
      const process = draft.brokers[broker]
      const follower = draft.followers[broker]
      if (!process || !follower) return
      process.brokerEpoch = follower.registering
      follower.registering = null
    },
  })

  return [registerBroker, learnRegistration]
}

/**
 * What a new process registers with. It has stopped cleanly if its clean shutdown file (`stoppedCleanly`) has the epoch
 * of its last registration. `disk` stands for the ids of its log directories.
 */
function newIncarnation(state: Visible<KraftCluster>, broker: BrokerId): BrokerIncarnation {
  const { offset, metadata } = newestVersion(state)
  const follower = state.followers[broker]
  const hasStoppedCleanly = follower?.stoppedCleanly === metadata.brokers[broker]?.epoch
  return { epoch: offset + 1, hasStoppedCleanly, disk: follower?.disk }
}

/** Whether the controller throws when a new process of a broker registers. */
export const isLockedOut = ({ rules }: Kraft, state: Visible<KraftCluster>, broker: BrokerId): boolean =>
  failsToRegister(rules, newestVersion(state).metadata, broker, newIncarnation(state, broker))

/** A new process of a broker registers. */
export function register({ rules }: Kraft, draft: Draft<KraftCluster>, broker: BrokerId): void {
  const follower = draft.followers[broker]
  if (!follower) return
  const { metadata } = newestVersion(draft)
  follower.registering = append(draft, applyRegistration(rules, metadata, broker, newIncarnation(draft, broker)))
  delete follower.hasNewDisk
}

/** The session of a broker has ended, and it registers before the controller has got round to fencing it. */
export const registerBeforeFencing = (kraft: Kraft): Action<KraftCluster> =>
  action<KraftCluster, Choice>("RegisterBeforeFencing", {
    kind: "fault",
    spends: "lateFencings",
    cites: ["kraft.return-before-fencing"],
    choices: choicesOf(kraft),
    guard: (state, { broker }) =>
      isUp(state, broker) &&
      state.brokers[broker]?.brokerEpoch === null &&
      state.followers[broker]?.registering === null &&
      state.controller.sessions.includes(broker) &&
      reachesController(kraft, state, broker) &&
      !isLockedOut(kraft, state, broker),
    effect: (draft, { broker }) => register(kraft, draft, broker),
  })

/** A running broker registers again, to report what an earlier version of the metadata had no place for. */
export const registerAgain = (kraft: Kraft): Action<KraftCluster> =>
  action<KraftCluster, Choice>("RegisterAgain", {
    kind: "workload",
    spends: "registrationsRepeated",
    cites: ["kraft.repeated-registration"],
    choices: choicesOf(kraft),
    guard: (state, { broker }) =>
      isServing(state, broker) &&
      state.followers[broker]?.registering === null &&
      newestVersion(state).metadata.brokers[broker]?.epoch === state.brokers[broker]?.brokerEpoch &&
      reachesController(kraft, state, broker),
    effect(draft, { broker }) {
      const { offset, metadata } = newestVersion(draft)
      append(draft, applyReregistration(kraft.rules, metadata, broker, offset + 1))
      delete draft.controller.stopping[broker]
      const follower = draft.followers[broker]
      if (follower && renewsEpoch(kraft.rules)) follower.registering = offset + 1
    },
  })
