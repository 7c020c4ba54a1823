// Derives what each round of a recording does not state itself, such as which servers are paused and whether the quorum
// has a majority.

import type { BrokerId } from "../../model/broker/index.ts"
import type { RecordedTopics } from "./changes.ts"
import type { ActiveCut } from "./cuts.ts"
import type { KafkaRecording, RecordedRound, ServerEvent } from "./recording.ts"

/** A round, with what follows from the rounds around it. All topics share it. */
export interface RecordedRoundContext {
  readonly index: number
  readonly round: RecordedRound
  /** The topics as they were last seen before this round. */
  readonly before: RecordedTopics
  /** The servers that are paused after this round. */
  readonly paused: Readonly<Record<ServerEvent["role"], readonly number[]>>
  /** The network partition after this round. */
  readonly cut: ActiveCut
  /** The running brokers that have a replica of any topic after this round. */
  readonly hosts: readonly BrokerId[]
  /** Whether a majority of the quorum runs after this round. */
  readonly hasQuorum: boolean
  /**
   * Whether the quorum may have a new leader. Any of its servers that leaves may have been the leader, and so a failover is
   * assumed.
   */
  readonly isFailover: boolean
  /** With ZooKeeper: the next controller that the recording shows. The model cannot know who wins that race. */
  readonly winner: BrokerId | undefined
}

const leaves = ({ is }: ServerEvent): boolean => is === "kill" || is === "stop" || is === "pause" || is === "cut"

export function buildRoundContexts({ cluster, rounds }: KafkaRecording): readonly RecordedRoundContext[] {
  /** The last event of each server that does not run, or is cut off. */
  let away: readonly ServerEvent[] = []
  let seen: RecordedTopics = {}
  const hasMajority = (): boolean => away.filter(({ role }) => role === "quorum").length * 2 < cluster.quorum
  const pausedIn = (role: ServerEvent["role"]): readonly number[] =>
    away.filter((one) => one.is === "pause" && one.role === role).map(({ id }) => id)
  const winners = findWinners(rounds)
  return rounds.map((round, index): RecordedRoundContext => {
    const { server } = round
    const before = seen
    const hadQuorum = hasMajority()
    seen = round.topics ?? seen
    away = away.filter(({ role, id }) => role !== server?.role || id !== server.id)
    if (server !== undefined && leaves(server)) away = [...away, server]
    const hasQuorum = hasMajority()
    const isFailover = server?.role === "quorum" && hasQuorum && (leaves(server) || !hadQuorum)
    const paused = { broker: pausedIn("broker"), quorum: pausedIn("quorum") }
    const cut = away.find(({ is }) => is === "cut")
    return { index, round, before, paused, cut, hosts: findHosts(round), hasQuorum, isFailover, winner: winners[index] }
  })
}

function findHosts({ topics = {} }: RecordedRound): readonly BrokerId[] {
  const views = Object.values(topics).flat()
  return [...new Set(views.flatMap(({ logs }) => Object.keys(logs).map(Number)))]
}

function findWinners(rounds: readonly RecordedRound[]): readonly (BrokerId | undefined)[] {
  const winners = rounds.map(({ controller }) => controller)
  for (let index = winners.length - 2; index >= 0; index -= 1) winners[index] ??= winners[index + 1]
  return winners
}
