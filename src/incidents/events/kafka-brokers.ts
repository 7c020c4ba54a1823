// The faults and repairs of brokers, in either mode.

import { isKraft, type KafkaClusterState } from "../../../properties/kafka/stored-partitions.ts"
import type { Hold } from "../../engine/random/generate/delays.ts"
import { brokerProcess } from "../../model/broker/index.ts"
import type { CombinedNode } from "../../model/kraft/kraft.ts"
import { controllerName, votersOf } from "../../model/kraft/quorum/voters.ts"
import type { ProcessName } from "../../model/network/state.ts"
import { ImpossibleEvent, InvalidEvent, NeedlessEvent } from "../language/vocabulary.ts"
import {
  findNode,
  type KafkaDraft,
  type KafkaWord,
  resolveBroker,
  resolveController,
  resolvePartition,
} from "./kafka-arguments.ts"
import { isReplication, refreshMetadata } from "./kafka-clients.ts"

const brokerWord = (
  name: string,
  about: string,
  [actions, spends]: readonly [actions: readonly string[], spends: readonly string[]],
  apply: (draft: KafkaDraft, broker: number) => void,
): KafkaWord => ({
  usage: `${name} BROKER`,
  about,
  actions,
  spends,
  apply: (draft, word) => apply(draft, resolveBroker(draft, word)),
})

/** Whether a broker's process has ended. In a combined node, the controller outlives the broker's controlled shutdown. */
function hasStopped(draft: KafkaDraft, broker: number, state = draft.state): boolean {
  const node = findNode(draft, { broker })
  return state.brokers[broker]?.status !== "up" && !(node && isKraft(state) && state.quorum[node.voter]?.isUp)
}

/** Both roles of a combined node end together, so the second event of `[crash 1, crash-controller 1]` is needless. */
export function crashNode(draft: KafkaDraft, { broker, voter }: CombinedNode): void {
  if (draft.tryStep("CrashBroker", { broker }) || draft.tryStep("CrashController", { voter })) return
  if (!hasStopped(draft, broker)) draft.step("CrashBroker", { broker })
  throw new NeedlessEvent(`broker ${broker} and controller ${voter} are one process, which is already down`)
}

function crashBroker(draft: KafkaDraft, broker: number): void {
  const node = findNode(draft, { broker })
  if (node === undefined) draft.step("CrashBroker", { broker })
  else crashNode(draft, node)
}

/** In a list, the next event waits until the broker has stopped, or until the step of a race with `until`. */
function stopBroker(draft: KafkaDraft, broker: number): void {
  draft.step("ShutDownBroker", { broker })
  if (!draft.isJoined) return
  draft.settle({ until: (state) => hasStopped(draft, broker, state), waits: isReplication })
  refreshMetadata(draft)
}

/** Ends a running broker with a controlled shutdown, or a crash, and waits for one that is stopping already. */
export function endBroker(draft: KafkaDraft, broker: number, ending: "ShutDownBroker" | "CrashBroker"): void {
  const isDown = (state: KafkaClusterState): boolean => hasStopped(draft, broker, state)
  if (isDown(draft.state)) return
  const isRunning = (): boolean => {
    const { status, shutdown } = draft.state.brokers[broker] ?? {}
    return status === "up" && shutdown === null
  }
  if (isRunning()) draft.tryStep(ending, { broker })
  if (!isRunning() && !isDown(draft.state)) draft.waitUntil(isDown, isReplication)
  if (!isDown(draft.state)) {
    crashBroker(draft, broker)
    draft.notes.push(`broker ${broker} cannot complete a controlled shutdown, so it is killed`)
  }
  draft.pause("within")
}

/** A broker without records has nothing to lose, so it restarts as it is. */
export function restartWithLoss(draft: KafkaDraft, broker: number, action: string, budget: string): void {
  endBroker(draft, broker, "CrashBroker")
  if (draft.tryStep(action, { broker })) return
  if (!draft.state.budgets[budget]) throw new ImpossibleEvent(draft.whyNot(action, { broker }))
  draft.step("RestartBroker", { broker })
  draft.notes.push(`broker ${broker} has no record that it could lose this way`)
}

const fetchesOf = (key: "follower" | "leader", value: number): Hold => ({ action: "HandleFetch", key, value })

/** Whether an event has paused the replication from a leader to a follower. */
export const isPaused = (holds: readonly Hold[], leader: number | null, follower: number): boolean =>
  holds.some(({ key, value }) => value === (key === "leader" ? leader : follower))

function holdFetches(draft: KafkaDraft, role: "follower" | "leader", broker: number): void {
  if (!draft.has("HandleFetch"))
    throw new InvalidEvent("expected config.prompt without fetches, which cannot be paused")
  draft.holds = [...draft.holds, fetchesOf(role, broker)]
}

/** With ZooKeeper, the controller is a broker, and the metadata is in ZooKeeper. */
function matchPeer(draft: KafkaDraft, word: string): (process: ProcessName) => boolean {
  if (word === "clients") return (process) => process.startsWith("client")
  if (word === "brokers") return (process) => process.startsWith("broker")
  if (word === (isKraft(draft.state) ? "controller" : "zookeeper"))
    return (process) => /^(controller|zk\d+)$/.test(process)
  if (word !== "controller" && word !== "leader" && !/^\d+$/.test(word))
    throw new InvalidEvent(
      `expected a broker, brokers, clients${isKraft(draft.state) ? "" : ", zookeeper"} or controller, found ${word}`,
    )
  const peer = brokerProcess(word === "controller" ? resolveController(draft) : resolveBroker(draft, word))
  return (process) => process === peer
}

/** A combined node takes its controller along. If that is the whole quorum, the other brokers lose the active controller. */
function isolate(draft: KafkaDraft, broker: number): void {
  const node = findNode(draft, { broker })
  const { state } = draft
  const isQuorum = node !== undefined && isKraft(state) && votersOf(state, node.voter).join() === `${node.voter}`
  const inside = [
    brokerProcess(broker),
    ...(node ? [controllerName(node.voter)] : []),
    ...(isQuorum ? ["controller"] : []),
  ]
  draft.cut((one, other) => inside.includes(one) && !inside.includes(other) && !other.startsWith("client"))
}

export const brokerWords: readonly KafkaWord[] = [
  brokerWord("crash", "kill the broker's process", [["CrashBroker"], ["brokerCrashes"]], crashBroker),
  brokerWord(
    "stop",
    "stop the broker with a controlled shutdown",
    [["ShutDownBroker"], ["controlledShutdowns"]],
    stopBroker,
  ),
  brokerWord(
    "restart",
    "start the broker, after a controlled shutdown if it runs",
    [["RestartBroker"], ["controlledShutdowns", "brokerCrashes"]],
    (draft, broker) => {
      endBroker(draft, broker, "ShutDownBroker")
      draft.step("RestartBroker", { broker })
    },
  ),
  brokerWord(
    "lose-disk",
    "restart the broker with an empty disk",
    [["RestartBrokerWithoutDisk"], ["brokerCrashes", "lostDisks"]],
    (draft, broker) => restartWithLoss(draft, broker, "RestartBrokerWithoutDisk", "lostDisks"),
  ),
  brokerWord(
    "lose-tail",
    "restart the broker without the last record of each log, as after a power failure",
    [["RestartBrokerWithoutTail"], ["brokerCrashes", "lostTails"]],
    (draft, broker) => restartWithLoss(draft, broker, "RestartBrokerWithoutTail", "lostTails"),
  ),
  {
    usage: "fail-disk BROKER [PARTITION]",
    about:
      "take the log directory of one replica offline, until the broker restarts; the broker halts if that is its last one",
    actions: ["FailDisk"],
    spends: ["diskFailures"],
    apply: (draft, broker, partition) =>
      draft.step("FailDisk", { broker: resolveBroker(draft, broker), partition: resolvePartition(draft, partition) }),
  },
  brokerWord("add-broker", "start a new broker", [["AddBroker"], ["brokersAdded"]], (draft, broker) =>
    draft.step("AddBroker", { broker }),
  ),
  brokerWord(
    "expire-broker",
    "expire the broker's session, as after a long pause",
    [["ExpireSession"], ["sessionExpiries"]],
    (draft, broker) =>
      draft.step("ExpireSession", isKraft(draft.state) ? { broker } : { client: brokerProcess(broker) }),
  ),
  brokerWord(
    "hold",
    "pause replication to the broker, so that it leaves the ISR",
    [["ShrinkIsrOfSlowFollower"], ["slowFollowers"]],
    (draft, broker) => holdFetches(draft, "follower", broker),
  ),
  brokerWord(
    "hold-leader",
    "pause replication from the broker",
    [["ShrinkIsrOfSlowFollower"], ["slowFollowers"]],
    (draft, broker) => holdFetches(draft, "leader", broker),
  ),
  brokerWord("release", "resume replication to and from the broker", [[], []], (draft, broker) => {
    const others = draft.holds.filter(({ value }) => value !== broker)
    if (others.length === draft.holds.length) throw new ImpossibleEvent(`replication of broker ${broker} is not paused`)
    draft.holds = others
  }),
  {
    usage: "partition-network BROKER PEER",
    about: "disconnect the broker from a broker, `brokers`, `controller`, `zookeeper` or `clients`",
    actions: ["CutLink"],
    spends: ["cuts"],
    apply(draft, word, peer) {
      const isPeer = matchPeer(draft, peer)
      const broker = brokerProcess(resolveBroker(draft, word))
      draft.cut((one, other) => one === broker && isPeer(other))
    },
  },
  brokerWord(
    "isolate",
    "disconnect the broker from all servers; clients still reach it",
    [["CutLink"], ["cuts"]],
    isolate,
  ),
  {
    usage: "heal",
    about: "end all network partitions and all delays, and resume all replication",
    actions: ["HealLink", "HealSite", "LeaveReplacedBroker"],
    spends: [],
    apply(draft) {
      draft.holds = []
      draft.healLinks()
    },
  },
]
