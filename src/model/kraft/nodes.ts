// Combined nodes (process.roles=broker,controller). `KafkaRaftServer` runs the broker and the controller in one process.
//
// 1. A fault that ends one role ends the other in the same step, and both start in one step.
// 2. Only a controlled shutdown takes two steps: the broker stops first, because it needs the quorum for that.
// 3. Unless the metadata log has a disk of its own, a new disk is empty for both roles.

import type { Draft } from "immer"
import { type Action, action, type Visible } from "../../engine/model.ts"
import { isUp } from "../broker/liveness.ts"
import { connected } from "../network/channels.ts"
import { startBroker, stopBroker } from "./brokers/processes.ts"
import type { CombinedNode, Kraft } from "./kraft.ts"
import { committedVersion } from "./metadata-log.ts"
import { type Handover, handOver, needsVoteOfLeader } from "./quorum/handover.ts"
import { changeVoter, fail } from "./quorum/leadership.ts"
import { formatController, hasStaticVoters } from "./quorum/new-disk.ts"
import {
  canLoseTail,
  crashController,
  mayRestart,
  restartLosingTail,
  staysWithoutMajority,
} from "./quorum/processes.ts"
import { startFromDisk } from "./quorum/start.ts"
import { controllerName, type VoterChoice, type VoterId, voterIn } from "./quorum/voters.ts"
import type { KraftCluster } from "./state.ts"

type State = Visible<KraftCluster>
type KraftAction = Action<KraftCluster>

/** What changes for an action whose choice names a role of a combined node. */
interface NodeRule {
  /** Replaces the action's guard, which it gets as `isPossible`. */
  guard?(state: State, node: CombinedNode, isPossible: boolean): boolean
  /** What happens to the other role in the same step. */
  after?(draft: Draft<KraftCluster>, node: CombinedNode): void
}

const runsController = (state: Pick<State, "quorum">, { voter }: VoterChoice): boolean =>
  state.quorum[voter]?.isUp === true

/** In a controlled shutdown, the metadata log is flushed. */
const stopCleanly = (draft: Draft<KraftCluster>, voter: VoterId): void =>
  changeVoter(draft, voter, { isUp: false, role: "unattached" })

/** An exception that ends a controller ends its whole process. */
function followController({ kafka }: Kraft, draft: Draft<KraftCluster>, node: CombinedNode): void {
  if (!runsController(draft, node) && isUp(draft, node.broker))
    stopBroker(kafka, draft, node.broker, "crashed", "atOnce")
}

/** The rules for the actions of brokers, by their names. */
function listBrokerRules(kraft: Kraft): Readonly<Record<string, NodeRule>> {
  const ends: NodeRule = {
    after(draft, node) {
      if (!isUp(draft, node.broker) && runsController(draft, node)) crashController(kraft, draft, node.voter)
    },
  }
  const starts: NodeRule = {
    guard: (state, { voter }, isPossible) => isPossible && mayRestart(kraft, state, voter),
    after(draft, node) {
      startFromDisk(kraft, draft, node.voter)
      followController(kraft, draft, node)
    },
  }
  // For the loss of a disk that both roles share. The guard is replaced, because the node always has metadata to lose, even if its
  // broker has no record. `formatController` starts the controller on a newly formatted disk.
  const losesMetadata: NodeRule = {
    guard: (state, node) =>
      (state.budgets.lostDisks ?? 0) > 0 &&
      state.brokers[node.broker]?.status === "crashed" &&
      !runsController(state, node),
    after(draft, { voter }) {
      draft.history.hasLostNodeDisk = true
      formatController(kraft, draft, voter)
    },
  }
  return {
    CrashBroker: ends,
    RemoveBroker: ends,
    FailDisk: ends,
    StopWithoutController: { after: (draft, { voter }) => stopCleanly(draft, voter) },
    RestartBroker: starts,
    RestartBrokerWithoutTail: {
      ...starts,
      after(draft, node) {
        const start = canLoseTail(kraft, voterIn(draft, node.voter)) ? restartLosingTail : startFromDisk
        start(kraft, draft, node.voter)
        followController(kraft, draft, node)
      },
    },
    RestartBrokerWithoutDisk: sharesDisk(kraft) ? losesMetadata : starts,
    // A second process with the node's id would be a second controller too, which the model does not have.
    StartSecondBroker: never,
  }
}

const never: NodeRule = { guard: () => false }

const sharesDisk = ({ rules }: Pick<Kraft, "rules">): boolean => rules.ownMetadataDisk !== true

/** The rules for the actions of controllers. Each other action can end a controller, as an exception does. */
function listControllerRules(kraft: Kraft): Readonly<Record<string, NodeRule>> {
  const starts: NodeRule = {
    guard: (state, node, isPossible) =>
      isPossible && state.brokers[node.broker]?.status === "crashed" && !runsController(state, node),
    after(draft, node) {
      if (runsController(draft, node)) startBroker(draft, node.broker)
    },
  }
  return {
    RestartController: starts,
    RestartControllerWithoutTail: starts,
    RestartControllerWithMembers: starts,
    // `RestartBrokerWithoutDisk` stands for the loss of a shared disk.
    RestartControllerWithoutDisk: sharesDisk(kraft) ? never : starts,
    // A controlled shutdown begins with the broker.
    StopLeading: never,
  }
}

/** The controller of a node whose broker has stopped follows it, once the broker's last change is committed or has timed out. */
const mayStopController = (kraft: Kraft, state: State, node: CombinedNode): boolean =>
  !isUp(state, node.broker) &&
  runsController(state, node) &&
  (committedVersion(state).metadata.brokers[node.broker]?.isFenced !== false ||
    !kraft.isActive(state) ||
    staysWithoutMajority(kraft, state))

const stopController = (kraft: Kraft): KraftAction =>
  action<KraftCluster, CombinedNode>("StopController", {
    kind: "protocol",
    cites: ["kraft.combined-node"],
    choices: kraft.nodes,
    guard: (state, node) => mayStopController(kraft, state, node),
    effect: (draft, { voter }) => stopCleanly(draft, voter),
  })

/**
 * A leader that stops votes for its successor first. That matters only if the others are too few to elect one later.
 * `StopController` stays possible, because the wait for a successor has a timeout.
 */
const handOverQuorum = (kraft: Kraft, ids: readonly VoterId[]): KraftAction =>
  action<KraftCluster, CombinedNode & Handover>("HandOverQuorum", {
    kind: "protocol",
    cites: ["kraft.combined-node", "kraft.resignation"],
    choices: kraft.nodes.flatMap((node) =>
      ids.filter((id) => id !== node.voter).map((successor) => ({ ...node, successor })),
    ),
    guard: (state, choice) => mayStopController(kraft, state, choice) && needsVoteOfLeader(kraft, state, choice),
    effect(draft, choice) {
      handOver(kraft, draft, choice)
      stopCleanly(draft, choice.voter)
    },
  })

function withRule(
  one: KraftAction,
  rule: NodeRule,
  nodeOf: (choice: unknown) => CombinedNode | undefined,
): KraftAction {
  return {
    ...one,
    cites: [...(one.cites ?? []), "kraft.combined-node"],
    guard(state, choice) {
      const [node, isPossible] = [nodeOf(choice), one.guard(state, choice)]
      return node && rule.guard ? rule.guard(state, node, isPossible) : isPossible
    },
    effect(draft, choice) {
      one.effect(draft, choice)
      const node = nodeOf(choice)
      if (node) rule.after?.(draft, node)
    },
  }
}

/** An action of the quorum can end any controller that takes part in it. The broker of that node then ends too. */
const withCrashedBrokers = (kraft: Kraft, one: KraftAction): KraftAction => ({
  ...one,
  effect(draft, choice) {
    one.effect(draft, choice)
    for (const node of kraft.nodes) followController(kraft, draft, node)
  },
})

/**
 * A voter without a leader fetches from any other as soon as it starts. If it has lost the disk with which it led, and
 * the others have had no quorum to elect a successor, the response names it as the leader.
 */
const fetchAsFormerLeader = (kraft: Kraft): KraftAction =>
  action<KraftCluster, VoterChoice>("FetchAsFormerLeader", {
    kind: "protocol",
    cites: ["kraft.combined-node"],
    choices: kraft.nodes.map(({ voter }) => ({ voter })),
    guard: (state, { voter }) =>
      runsController(state, { voter }) &&
      voterIn(state, voter).role === "unattached" &&
      Object.entries(state.quorum).some(
        ([id, other]) =>
          other?.isUp &&
          other.role === "prospective" &&
          other.leader === voter &&
          other.epoch > voterIn(state, voter).epoch &&
          connected(state.links, controllerName(voter), controllerName(Number(id))),
      ),
    effect: (draft, { voter }) => fail(draft, voter, "forgottenLeadership"),
  })

/** The quorum's actions, for a cluster in which some controllers share their process with a broker. */
export function ofControllersInNodes(
  kraft: Kraft,
  ids: readonly VoterId[],
  actions: readonly KraftAction[],
): readonly KraftAction[] {
  if (kraft.nodes.length === 0) return actions
  const rules = listControllerRules(kraft)
  const nodeOf = (choice: unknown) => kraft.nodes.find(({ voter }) => voter === (choice as VoterChoice).voter)
  const joined = [
    ...(hasStaticVoters(kraft) ? [fetchAsFormerLeader(kraft)] : []),
    handOverQuorum(kraft, ids),
    ...actions,
  ].map((one) => {
    const rule = rules[one.name]
    return rule ? withRule(one, rule, nodeOf) : withCrashedBrokers(kraft, one)
  })
  return [...joined, stopController(kraft)]
}

/** The brokers' actions, for a cluster in which some brokers share their process with a controller. */
export function ofBrokersInNodes(kraft: Kraft, actions: readonly KraftAction[]): readonly KraftAction[] {
  if (kraft.nodes.length === 0) return actions
  const rules = listBrokerRules(kraft)
  const nodeOf = (choice: unknown) => kraft.nodes.find(({ broker }) => broker === (choice as CombinedNode).broker)
  return actions.map((one) => {
    const rule = rules[one.name]
    return rule ? withRule(one, rule, nodeOf) : one
  })
}
