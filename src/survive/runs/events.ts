import { cached } from "../../collections.ts"
import { type BrokerId, brokerProcess, clientProcess, type DataPlane } from "../../model/broker/index.ts"
import { controllerProcess } from "../../model/kraft/names.ts"
import { serverProcess } from "../../model/zookeeper/state.ts"
import { write } from "./clients.ts"
import { type QuorumChange, withQuorum } from "./controllers.ts"
import { withCuts } from "./cuts.ts"
import { happen } from "./happen.ts"
import { crash, startAgain } from "./processes.ts"
import { settled, settledWithClients } from "./settle.ts"
import { partition, type Situation, type Trial } from "./trial.ts"

/** Something that happens to the processes of the model, after which the cluster settles. */
export interface Event {
  readonly does: Deed
  readonly brokers?: readonly BrokerId[]
  /** Of the brokers that come back, these have an empty disk. */
  readonly emptied?: readonly BrokerId[]
  /** ZooKeeper servers. */
  readonly servers?: readonly number[]
  /** `inside`: the majority of the controllers is among the processes that are cut off. */
  readonly quorum?: QuorumChange | "inside"
}

export type Deed = keyof typeof deeds

type Effect = (trial: Trial, situation: Situation, event: Required<Event>) => Situation | undefined

/** How followers get records. */
const copying = ["HandleFetch", "HandleFetchResponse", "RetryFetch"]

const quorumAfter = (trial: Trial, situation: Situation, { quorum }: Required<Event>): Situation =>
  withQuorum(trial, situation, quorum === "inside" ? "none" : quorum)

function comeBack(trial: Trial, situation: Situation, event: Required<Event>, lagging: readonly BrokerId[]): Situation {
  const started = startAgain(trial, startAgain(trial, situation, event.emptied, "withoutDisk"), event.brokers)
  return settledWithClients(trial, { ...quorumAfter(trial, started, event), lagging })
}

/** With acks=1 the leader alone acknowledges a record. No follower has copied it yet. */
function writeToLeader(trial: Trial, situation: Situation): Situation | undefined {
  const sent = happen(trial, situation, "Produce", { partition, acks: "1" })
  const isAnswered = ({ clients }: DataPlane): boolean => clients[clientProcess(1)]?.pipeline.requests.length === 0
  return sent && settled(trial, sent, { without: copying, until: isAnswered })
}

const deeds = {
  fail: (trial, situation, event) =>
    settled(trial, quorumAfter(trial, crash(trial, situation, event.brokers, event.servers), event)),

  /** A combined node stops its broker first, and then its controller. */
  shutDown(trial, situation, event) {
    const stopping = event.brokers.reduce(
      (now, broker) => happen(trial, now, "ShutDownBroker", { broker }) ?? crash(trial, now, [broker]),
      situation,
    )
    return settled(trial, quorumAfter(trial, settled(trial, stopping), event))
  },

  comeBack(trial, situation, event) {
    const lagging = situation.lagging.filter((broker) => !event.brokers.includes(broker))
    return comeBack(trial, situation, event, lagging)
  },

  /** Brokers start again, and do not catch up, as if they had much to copy. */
  comeBackLate: (trial, situation, event) =>
    comeBack(trial, situation, event, [...situation.lagging, ...event.brokers]),

  /** Brokers have no address of some ZooKeeper servers. */
  forget(trial, situation, { brokers, servers }) {
    const links = brokers.flatMap((broker) => servers.map((server) => [brokerProcess(broker), serverProcess(server)]))
    const cut = [...links, ...links.map((link) => link.toReversed())].reduce(
      (now, [from, to]) => happen(trial, now, "CutLink", { from, to }) ?? now,
      situation,
    )
    return settled(trial, cut)
  },
  /** A firewall keeps clients from a broker. It reaches all others, so it stays registered and keeps its partitions. */
  loseClients(trial, situation, { brokers }) {
    const hidden = brokers.map(brokerProcess)
    return settled(
      trial,
      withCuts(situation, (a, b) => hidden.includes(a) && b === clientProcess(1)),
    )
  },

  /** The processes of a site run on, and reach only each other. Clients are elsewhere. */
  cutOff(trial, situation, event) {
    const inside = [...event.brokers.map(brokerProcess), ...event.servers.map(serverProcess)]
    if (event.quorum === "inside") inside.push(controllerProcess)
    const cut = withCuts(situation, (a, b) => inside.includes(a) && !inside.includes(b))
    return settled(trial, quorumAfter(trial, cut, event))
  },

  /** A record that is refused cannot be lost, so then nothing has happened. */
  write(trial, situation) {
    const written = write(trial, situation)
    return written.isAcknowledged ? written.situation : undefined
  },

  /** A record for consumers, if acks=all writes never work. */
  writeUnpromised(trial, situation) {
    const written = writeToLeader(trial, situation)
    return written && settled(trial, written)
  },

  writeEarly(trial, situation) {
    const written = writeToLeader(trial, situation)
    return written && { ...written, early: [...written.early, written.state.counters.records] }
  },

  /** All brokers stop in one moment, before their disks have the last record. Kafka leaves it to the system when to write. */
  losePower(trial, situation, { brokers, emptied }) {
    const off = startAgain(trial, crash(trial, situation, brokers), emptied, "withoutDisk")
    return settled(trial, startAgain(trial, off, brokers, "withoutTail"))
  },
} satisfies Readonly<Record<string, Effect>>

const known = new WeakMap<Situation, Map<string, Situation | undefined>>()

/**
 * The cluster at rest after an event. Undefined if it cannot happen. Rows, stories and partitions share many events, and each is
 * computed once.
 */
export function following(trial: Trial, situation: Situation, event: Event): Situation | undefined {
  const { does, brokers = [], emptied = [], servers = [], quorum = "none" } = event
  if (!does.startsWith("write") && brokers.length + servers.length === 0 && quorum === "none") return situation
  const events = cached(known, situation, () => new Map<string, Situation | undefined>())
  const effect: Effect = deeds[does]
  return cached(events, `${does} ${brokers} ${emptied} ${servers} ${quorum}`, () =>
    effect(trial, situation, { does, brokers, emptied, servers, quorum }),
  )
}
