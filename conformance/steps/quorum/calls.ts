/** What each step of the model's quorum is for Kafka's nodes. docs/internals/quorum-comparison.md has the simplifications. */

import type { Step } from "../../../src/engine/index.ts"
import type { KraftCluster } from "../../../src/model/kraft/index.ts"
import { newestVersion } from "../../../src/model/kraft/metadata-log.ts"
import { readVotersAt } from "../../../src/model/kraft/quorum/voter-records.ts"
import {
  areConnected,
  type Exchange,
  lastVersionOf,
  type VoterChoice,
  type VoterId,
  voterIn,
  votersOf,
} from "../../../src/model/kraft/quorum/voters.ts"
import type { Transition } from "../runner.ts"
import type { Api, Call, KafkaNodes } from "./nodes.ts"

/** What the operator has configured, and formatted the disks with. */
export interface QuorumSetup {
  readonly isDynamic: boolean
  readonly voters: readonly VoterId[]
  readonly controllers: readonly VoterId[]
}

interface Context extends Omit<Transition<KraftCluster>, keyof Step> {
  readonly nodes: KafkaNodes
  readonly setup: QuorumSetup
}

type Choice = VoterChoice & Exchange
type StepCalls = (choice: Choice, context: Context) => readonly Call[] | Promise<readonly Call[]>

const crash: StepCalls = ({ voter }) => [{ op: "crash", node: voter }]
const expireTimer: StepCalls = ({ voter }) => [{ op: "expireTimer", node: voter }]

/** A voter that still asks for pre-votes first gives that up. It may then wait for another timeout. */
const standForElection: StepCalls = async ({ voter }, { nodes }) => {
  const wasAsking = nodes.status[voter]?.role === "prospective"
  await nodes.call([{ op: "expireTimer", node: voter }])
  return wasAsking && nodes.status[voter]?.role !== "prospective" ? [{ op: "expireTimer", node: voter }] : []
}

/** The calls for each action. A function makes some itself if the next ones depend on their result. */
export const stepCalls: Readonly<Record<string, StepCalls>> = {
  StandForElection: standForElection,
  TimeOutEarly: standForElection,
  AbandonPreVote: expireTimer,
  ResignWithoutMajority: expireTimer,
  LeaveEpoch: expireTimer,
  RequestVote: ({ from, to }, { before }) => exchange("Vote", from, to, !areConnected(before, from, to)),
  AnnounceLeader: ({ from, to }, context) =>
    votersOf(context.before, from).includes(to)
      ? exchange("BeginQuorumEpoch", from, to, !areConnected(context.before, from, to))
      : fetchLog(to, from, context),
  AnnounceResignation: ({ from, to }) => exchange("EndQuorumEpoch", from, to, true),
  StopLeading: ({ voter }, { after }) => [
    { op: "resign", node: voter },
    ...voterIn(after, voter).told.flatMap((id) => exchange("EndQuorumEpoch", voter, id, false)),
  ],
  FetchMetadataLog: ({ voter }, context) => fetchLog(voter, voterIn(context.before, voter).leader as VoterId, context),
  // Kafka's only voter has committed its records when it appended them.
  CommitAlone: () => [],
  AddVoter: ({ voter }, { before }) => [
    { op: "addVoter", node: leaderIn(before), peer: voter, disk: voterIn(before, voter).directory ?? 0 },
    { op: "deliver", node: leaderIn(before), peer: voter },
  ],
  RemoveVoter: removeVoter,
  AcknowledgeLeaderLate: ({ voter }, { before }) => [{ op: "deliver", node: leaderIn(before), peer: voter }],
  RemovalTimesOut: (_, { before }) => [{ op: "expireRequests", node: leaderIn(before) }],
  CrashController: crash,
  FailToApplyRecord: crash,
  RestartController: ({ voter }, { after, setup }) => [boot(setup, after, voter)],
  RestartControllerWithMembers: ({ voter }, { after, setup }) => [
    { op: "crash", node: voter },
    boot(setup, after, voter),
  ],
  RestartControllerWithoutDisk: ({ voter }, { after, setup }) => [
    { op: "replaceDisk", node: voter },
    boot(setup, after, voter),
  ],
  RestartControllerWithoutTail: ({ voter }, { before, after, setup }) => [
    { op: "losePower", node: voter, keeps: voterIn(before, voter).onDisk ?? 0 },
    boot(setup, after, voter),
  ],
}

/** Actions of the quorum that these nodes cannot take, each with the reason. */
export const actionsWithoutCalls: Readonly<Record<string, string>> = {
  AnswerFetchLate: "It needs a response that reads Kafka's log files after they have changed",
  LoseSnapshot: "Only releases before 3.6 use a snapshot that is not on disk",
  DeleteSnapshot: "Kafka's log on files refuses to start without the snapshot, and the log here is in memory",
  StopController: "It ends the process of a combined node, and conformance/survive compares that",
  HandOverQuorum: "It ends the process of a combined node, and conformance/survive compares that",
  FetchAsFormerLeader: "It needs a combined node, and conformance/survive compares that",
  FailToLoadSnapshot: "It follows DeleteSnapshot",
  RestoreSnapshot: "It follows DeleteSnapshot",
}

/** Any other step can make the active controller append. To the quorum, all such batches are alike. */
export function listAppends({ before, after }: Transition<KraftCluster>): readonly Call[] {
  const length = newestVersion(after).offset - newestVersion(before).offset
  return Array.from({ length }, () => ({ op: "append", node: leaderIn(before) }))
}

export function boot({ isDynamic, voters, controllers }: QuorumSetup, state: KraftCluster, node: VoterId): Call {
  const { directory = 0, staticVoters = voters } = voterIn(state, node)
  if (!isDynamic) return { op: "boot", node, disk: 0, isDynamic, voters: staticVoters, bootstrapServers: [] }
  const formatted = directory === 0 && voters.includes(node) ? voters : []
  return { op: "boot", node, disk: directory, isDynamic, voters: formatted, bootstrapServers: controllers }
}

export const exchange = (api: Api, node: VoterId, peer: VoterId, losesResponse: boolean): readonly Call[] => [
  { op: "send", node, peer, api },
  { op: "deliver", node, peer, losesResponse },
]

export const fetch = (node: VoterId, peer: VoterId, batches: number): readonly Call[] => [
  { op: "send", node, peer, api: "Fetch" },
  { op: "deliver", node, peer, batches },
]

const leaderIn = ({ controller }: KraftCluster): VoterId => controller.voter as VoterId

/**
 * Kafka truncates by one epoch in each round, and the model by all at once. A response can end after any batch, so it ends
 * where the model's does.
 */
async function fetchLog(voter: VoterId, leader: VoterId, { nodes, after }: Context): Promise<readonly Call[]> {
  const { offset, epoch } = lastVersionOf(after, voter)
  const ownLog = () => nodes.status[voter]?.log ?? []
  for (let length = Number.POSITIVE_INFINITY; ownLog().length < length;) {
    length = ownLog().length
    await nodes.call(fetch(voter, leader, Math.max(offset - length, 0)))
    if (ownLog().length === offset && (ownLog().at(-1) ?? 0) === epoch) break
  }
  return []
}

/** The leader's last announcement to that voter stays on its way, for `AcknowledgeLeaderLate`. */
function removeVoter({ voter }: Choice, { before }: Context): readonly Call[] {
  const node = leaderIn(before)
  const disk = readVotersAt(newestVersion(before)).directories?.[voter] ?? 0
  const announcement: readonly Call[] =
    voter === node ? [] : [{ op: "send", node, peer: voter, api: "BeginQuorumEpoch" }]
  return [...announcement, { op: "removeVoter", node, peer: voter, disk }]
}
