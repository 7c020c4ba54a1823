// Short runs of the quorum, each with its result. A unit test checks the result in the model, and `conformance/steps` that Kafka's
// own classes agree after every step.

import type { Step } from "../../../src/engine/index.ts"
import { buildQuorum } from "../clusters/kraft-quorum.ts"

interface QuorumRun {
  readonly name: string
  readonly kraft?: Readonly<Record<string, unknown>>
  /** From a cold start, such as `TimeOutEarly 1, RequestVote 1 2`. */
  readonly steps: string
  /** A part of the last state's `quorum`. */
  readonly result: object
  /** If the result is a bug: the choice that fixes it. */
  readonly fix?: Readonly<Record<string, string>>
}

const dynamic = { grain: "voters", spareControllers: 0 }
const fetches = (voter: number, times: number): string => Array(times).fill(`FetchMetadataLog ${voter}`).join(", ")
const wins = (candidate: number, voter: number): string =>
  `TimeOutEarly ${candidate}, RequestVote ${candidate} ${voter}, RequestVote ${candidate} ${voter}`

const followed = `${wins(1, 2)}, AnnounceLeader 1 2, AnnounceLeader 1 3`
const active = `${followed}, ${fetches(2, 2)}`
/** 2 and 3 stand in epoch 1. 3 wins, and 2 follows it. */
const defeated = `TimeOutEarly 2, RequestVote 2 3, ${wins(3, 1)}, AnnounceLeader 3 2, ${fetches(2, 2)}`
/** 1 has truncated three batches, and 2 is the active controller of epoch 2. */
const truncated = `${active}, FetchMetadataLog 3, AppendBatch, AppendBatch, AppendBatch, TimeOutEarly 3, ${wins(2, 3)}, AnnounceLeader 2 1, ${fetches(1, 3)}`
const joins = (voter: number): string => `AnnounceLeader 2 ${voter}, ${fetches(voter, 2)}, AddVoter ${voter}`

export const quorumRuns: readonly QuorumRun[] = [
  {
    name: "a voter follows its leader again when its pre-vote times out",
    steps: `${followed}, TimeOutEarly 2, AbandonPreVote 2`,
    result: { 2: { role: "follower", leader: 1 } },
  },
  {
    name: "a voter follows its leader again after a lost pre-vote",
    steps: `${followed}, TimeOutEarly 2, FetchMetadataLog 3, RequestVote 2 3, RequestVote 2 1`,
    result: { 2: { role: "follower", leader: 1 } },
  },
  {
    name: "a response to a vote request names the leader",
    steps: `${wins(1, 2)}, TimeOutEarly 2, RequestVote 2 1`,
    result: { 2: { role: "follower", leader: 1 } },
  },
  {
    name: "a deposed leader learns its successor from a refused announcement",
    steps: `${followed}, ${wins(3, 2)}, AnnounceLeader 3 2, AnnounceLeader 1 2`,
    result: { 1: { role: "follower", leader: 3, epoch: 2 } },
  },
  {
    name: "a fetch that truncates counts as a fetch, so the follower rejects a pre-vote",
    steps: `${followed}, ${wins(3, 2)}, AnnounceLeader 3 1, AnnounceLeader 3 2, FetchMetadataLog 1, TimeOutEarly 2, RequestVote 2 1`,
    result: { 2: { role: "prospective", refusals: [1] } },
  },
  {
    name: "a leader that has resigned asks for pre-votes in the next epoch",
    steps: `${followed}, StopLeading 1, LeaveEpoch 1`,
    result: { 1: { role: "prospective", epoch: 2 } },
  },
  {
    name: "a voter follows a leader that it knows only from its resignation",
    steps: `${wins(1, 2)}, StopLeading 1, AnnounceResignation 1 3`,
    result: { 3: { role: "follower", leader: 1 } },
  },
  {
    name: "the only voter leads as soon as it starts",
    kraft: { controllers: 1 },
    steps: "CrashController 1, RestartController 1",
    result: { 1: { role: "leader", epoch: 2 } },
  },
  {
    name: "a controller that has caught up once can join while it lags",
    kraft: { grain: "voters" },
    steps: `${active}, AnnounceLeader 1 4, ${fetches(4, 2)}, AppendBatch, ${fetches(2, 2)}, AddVoter 4, ${fetches(4, 2)}, TimeOutEarly 4`,
    result: { 4: { role: "prospective" } },
  },
  {
    name: "two of five controllers elect a leader beside the one of the other three",
    kraft: { grain: "voters", spareControllers: 2 },
    steps: `${truncated}, ${joins(4)}, ${fetches(1, 2)}, ${fetches(4, 2)}, ${joins(5)}, FetchMetadataLog 1, AppendBatch, ${fetches(4, 2)}, ${fetches(5, 2)}, ${wins(1, 3)}`,
    result: { 1: { role: "leader", epoch: 3 }, 2: { role: "leader", epoch: 2 } },
    fix: { votersAfterTruncation: "read" },
  },
  {
    name: "a defeated candidate fails at a response to its invalid vote request",
    steps: `${defeated}, CrashController 2, RestartController 2, RequestVote 2 1`,
    result: { 2: { failure: "invalidVoteRequest" } },
    fix: { defeatedCandidate: "follows" },
  },
  {
    name: "a defeated candidate that has become the only voter restarts as a second leader of the epoch",
    kraft: dynamic,
    steps: `${defeated}, RemoveVoter 1, ${fetches(2, 2)}, RemoveVoter 3, FetchMetadataLog 2, CrashController 2, RestartController 2`,
    result: { 2: { role: "leader", epoch: 1 }, 3: { role: "leader", epoch: 1 } },
    fix: { defeatedCandidate: "follows" },
  },
  {
    name: "a defeated candidate that has read its removal cannot start",
    kraft: dynamic,
    steps: `${defeated}, RemoveVoter 2, FetchMetadataLog 2, CrashController 2, RestartController 2`,
    result: { 2: { isUp: false, failure: "removedCandidate" } },
  },
  {
    name: "the only static voter commits on its own",
    kraft: { controllers: 1 },
    steps: "AppendBatch, CommitAlone",
    result: { 1: { role: "leader", onDisk: null } },
  },
  {
    name: "a voter that knows the leader gives no vote, although it has not voted",
    kraft: { controllers: 5 },
    steps: `TimeOutEarly 2, RequestVote 2 3, RequestVote 2 4, TimeOutEarly 1, RequestVote 1 3, RequestVote 1 4, RequestVote 1 3, RequestVote 1 4, AnnounceLeader 1 5, TimeOutEarly 5, RequestVote 2 5`,
    result: { 5: { role: "prospective", leader: 1, votedFor: null } },
  },
  {
    name: "a static voter with a new disk is elected by one that has no record either, and begins the log",
    kraft: { ...dynamic, voterIdentity: "number" },
    steps: `CrashController 1, RestartControllerWithoutDisk 1, ${wins(1, 2)}, AnnounceLeader 1 2, ${fetches(2, 2)}`,
    result: { 1: { role: "leader" }, 2: { log: [{ offset: 1, epoch: 1, metadata: { topics: { orders: {} } } }] } },
  },
  {
    name: "the only static voter leads as soon as it starts with a new disk",
    kraft: { ...dynamic, voterIdentity: "number", controllers: 1 },
    steps: "CrashController 1, RestartControllerWithoutDisk 1",
    result: { 1: { role: "leader", epoch: 1 } },
  },
  {
    name: "a static voter that has lost its disk fails at a response that names it as the leader",
    kraft: { ...dynamic, voterIdentity: "number" },
    steps: `${active}, CrashController 1, RestartControllerWithoutDisk 1, TimeOutEarly 1, RequestVote 1 2`,
    result: { 1: { failure: "forgottenLeadership" } },
  },
]

/** The model of a run, with its steps. */
export function buildRun({ kraft, steps }: Pick<QuorumRun, "kraft" | "steps">, rules?: QuorumRun["fix"]) {
  return {
    ...buildQuorum({ kraft: { grain: "raft", ...kraft }, start: "cold", budgets: { controllerDiskLosses: 1 } }, rules),
    steps: steps.split(", ").map(parseStep),
  }
}

function parseStep(text: string): Step {
  const [action = "", ...ids] = text.split(" ")
  const [first, second] = ids.map(Number)
  if (second !== undefined) return { action, choice: { from: first, to: second } }
  const upTo = action === "FetchMetadataLog" && { upTo: "newest" }
  return { action, choice: first === undefined ? {} : { voter: first, ...upTo } }
}
