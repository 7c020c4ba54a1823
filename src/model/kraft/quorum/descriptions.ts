/**
 * Text for the timeline of a counterexample: the roles, votes and logs of the KRaft controllers. The events of a step
 * are found by comparing each controller before it (`was`) and after it (`is`). `selectWhere` keeps the entries whose
 * condition holds.
 */
import type { Happening, Step, Summary, Where } from "../../../engine/index.ts"
import { describeRestartWithMembers } from "../../member-lists.ts"
import { type ActionDescriptions, describeAction, selectWhere, type TimelinePart } from "../../timeline-parts.ts"
import type { KraftCluster } from "../state.ts"
import { explainStuckElection } from "./stuck-election.ts"
import { type ControllerFailure, lastVersionOf, loggedVotersOf, type Voter, type VoterId, votersOf } from "./voters.ts"

const formatController = (id: VoterId | null): string => `controller ${id}`

const roles: Readonly<Record<Voter["role"], (voter: Voter) => string>> = {
  leader: () => "leads",
  follower: ({ leader }) => `follows ${leader}`,
  prospective: () => "asks",
  candidate: () => "stands",
  resigned: () => "resigned",
  unattached: () => "waits",
}

const changes: Readonly<Record<Voter["role"], (voter: Voter) => string>> = {
  leader: ({ epoch }) => `is elected leader of epoch ${epoch} of the quorum`,
  follower: ({ leader, epoch }) => `follows ${formatController(leader)} in epoch ${epoch}`,
  prospective: () => "requests pre-votes",
  candidate: ({ epoch }) => `stands for election in epoch ${epoch}`,
  resigned: () => "resigns",
  unattached: ({ epoch }) => `waits for a leader of epoch ${epoch}`,
}

/** Each exception that ends a controller, with the words of Kafka's log. */
const controllerFailures: Readonly<Record<ControllerFailure, string>> = {
  lateAcknowledgement: 'exits with "Unexpected acknowledgement from non-voter"',
  removedCandidate: "cannot start, because it is a candidate and no voter",
  invalidVoteRequest: 'exits with "Received unexpected invalid request error"',
  unknownEndpoints: 'exits with "Unknown leader endpoints"',
  unattachedFetch: 'exits with "Expected to be Follower"',
  forgottenLeadership: "exits, because a response names it as the leader",
}

const voter = "controller {voter}"

/** Describes the actions of the quorum. An entry is minor if the description of the role change says more. */
const actionDescriptions: ActionDescriptions = {
  AddVoter: [voter, "is being added to the voters"],
  RemoveVoter: [voter, "is being removed from the voters"],
  RemovalTimesOut: ["the request to remove the leader", "times out"],
  CrashController: [voter, "fails", "minor"],
  RestartController: [voter, "is started", "minor"],
  LoseSnapshot: [voter, "loses its snapshot in a power failure"],
  RestartControllerWithoutTail: [voter, "loses the end of its log in a power failure"],
  RestartControllerWithoutDisk: [voter, "gets a new, empty disk"],
  FailToApplyRecord: [voter, "fails to apply a committed record"],
  DeleteSnapshot: [voter, "loses its snapshot file"],
  RestoreSnapshot: [voter, "gets its snapshot back"],
  FailToLoadSnapshot: [voter, "finds no snapshot to load"],
  StopLeading: [voter, "begins a controlled shutdown"],
  FetchAsFormerLeader: [voter, "fetches from another voter", "minor"],
  HandOverQuorum: [voter, "resigns and votes for controller {successor}"],
  StopController: [voter, "stops after its broker", "minor"],
  ResignWithoutMajority: [voter, "stops receiving fetches from a majority"],
  TimeOutEarly: [voter, "times out early"],
  AnswerFetchLate: ["controller {from}", "responds to an old fetch of controller {to} with records that it got later"],
  StandForElection: [voter, "times out", "minor"],
  LeaveEpoch: [voter, "leaves its epoch", "minor"],
  AnnounceLeader: ["controller {from}", "announces the leader to controller {to}", "minor"],
  AnnounceResignation: ["controller {from}", "tells controller {to} that it has resigned"],
  AbandonPreVote: [voter, "stops waiting for pre-votes", "minor"],
  AcknowledgeLeaderLate: [voter, "responds late to the leader's announcement"],
  FetchMetadataLog: [voter, "fetches metadata", "minor"],
  CommitAlone: ["the quorum leader", "commits its metadata alone", "minor"],
}

const votersIn = ({ quorum }: KraftCluster): readonly (readonly [VoterId, Voter])[] =>
  Object.entries(quorum).map(([id, one]) => [Number(id), one])

/** Why nobody is elected. It counts majorities, so it does not apply to a user's rules for elections. */
export const electionTimeline: TimelinePart<KraftCluster> = {
  reasons: (state, _where, _property, isHealed) => (isHealed ? explainStuckElection(state) : []),
}

/** The controllers of the quorum, if they take steps of their own. */
export const quorumTimeline: TimelinePart<KraftCluster> = {
  summary: (state, where) => (showsLogs(state, where) ? summary(state, where) : {}),
  legend: "@4: the metadata ends at offset 4.",
  happenings: (before, after, step, where) => [
    ...describeAction(actionDescriptions, step),
    ...describeNewMembers(step),
    ...describeVote(after, step),
    // A vote comes before the election that it decides.
    ...votersIn(after)
      .toSorted(([, a], [, b]) => Number(a.role === "leader") - Number(b.role === "leader"))
      .flatMap(([id, one]) => describeVoter(before, after, id, one, step)),
    ...(showsLogs(after, where) ? describeLog(before, after) : []),
  ],
}

/** Where the property is about a broker or a partition, the controllers' columns come last. */
export const quorumColumns: TimelinePart<KraftCluster> = { summary }

/** Epochs and offsets matter unless the property is about a broker or a partition. */
const showsLogs = (state: KraftCluster, where: Where): boolean =>
  votersIn(state).length > 0 && !["partition", "replica", "broker"].some((name) => name in where)

function summary(state: KraftCluster, where: Where): Summary {
  const isDetailed = showsLogs(state, where)
  const columns = votersIn(state).map(([id, one]) => {
    const role = one.isUp ? roles[one.role](one) : "down"
    return [formatController(id), isDetailed ? `${role} e${one.epoch} @${lastVersionOf(state, id).offset}` : role]
  })
  return { ...Object.fromEntries(columns), ...(isDetailed && { committed: `@${state.metadataLog.committed}` }) }
}

function describeNewMembers({ action, choice }: Step): readonly Happening[] {
  if (action !== "RestartControllerWithMembers") return []
  const who = formatController((choice as { readonly voter: VoterId }).voter)
  return [{ who, does: describeRestartWithMembers(choice), implies: [`${who} restarts`] }]
}

function describeVoter(
  before: KraftCluster,
  after: KraftCluster,
  id: VoterId,
  is: Voter,
  step: Step,
): readonly Happening[] {
  const was = before.quorum[id]
  if (was === undefined || was === is) return []
  const who = formatController(id)
  if (is.failure !== undefined && was.failure !== is.failure) return [{ who, does: controllerFailures[is.failure] }]
  if (was.isUp && !is.isUp) return [{ who, does: /^(Stop|HandOver)/.test(step.action) ? "stops" : "crashes" }]
  if (is.isUp && !was.isUp) {
    const hasLostDisk =
      step.action === "RestartBrokerWithoutDisk" && lastVersionOf(after, id).offset < lastVersionOf(before, id).offset
    return [{ who, does: hasLostDisk ? "restarts with an empty disk" : describeRestart(is) }]
  }
  const isNew = was.role !== is.role || was.leader !== is.leader || was.epoch !== is.epoch
  const hasVoted =
    is.votedFor !== null && is.votedFor !== id && (was.votedFor !== is.votedFor || was.epoch !== is.epoch)
  const change = hasVoted ? `votes for ${formatController(is.votedFor)} in epoch ${is.epoch}` : changes[is.role](is)
  const had = lastVersionOf(before, id).offset
  const has = lastVersionOf(after, id).offset
  const arrow = { from: formatController(is.leader), to: who, says: "metadata" }
  return selectWhere<Happening>(
    [isNew || hasVoted, { who, does: change, ...(is.role === "leader" && { isTurn: true }) }],
    [is.joining !== null && was.joining === null, { who, does: "waits for the response to its join request" }],
    [is.role === "follower" && has > had, { who, does: `replicates the metadata up to offset ${has}`, arrow }],
    [is.role === "follower" && has < had, { who, does: `truncates its metadata log to offset ${has}` }],
    [skipsChange(before, after, id), { who, does: `skips the change of the voters, and keeps ${votersOf(after, id)}` }],
  )
}

const describeRestart = (is: Voter): string =>
  is.role === "leader" || is.role === "candidate" ? `restarts, and ${changes[is.role](is)}` : "restarts"

function skipsChange(before: KraftCluster, after: KraftCluster, id: VoterId): boolean {
  const logged = loggedVotersOf(after, id).join()
  return logged !== loggedVotersOf(before, id).join() && logged !== votersOf(after, id).join()
}

/** What the newest leader appends and commits. */
function describeLog(before: KraftCluster, after: KraftCluster): readonly Happening[] {
  const { voter: leader, isActive } = after.controller
  if (leader == null) return []
  const who = formatController(leader)
  const had = lastVersionOf(before, leader).offset
  const has = lastVersionOf(after, leader).offset
  const voters = votersOf(after, leader).join()
  const what = voters === votersOf(before, leader).join() ? `offset ${has}` : `the voters ${voters} at offset ${has}`
  const { committed } = after.metadataLog
  return selectWhere(
    [has > had, { who, does: `appends ${what}` }],
    [committed > before.metadataLog.committed, { who, does: `commits offset ${committed}` }],
    [isActive && !before.controller.isActive, { who, does: "becomes active" }],
  )
}

/** A request for a vote, and its response. */
function describeVote({ quorum }: KraftCluster, { action, choice }: Step): readonly Happening[] {
  if (action !== "RequestVote") return []
  const { from, to } = choice as { readonly from: VoterId; readonly to: VoterId }
  const isRefused = quorum[from]?.refusals.includes(to) === true
  const does = isRefused ? `rejects ${formatController(from)}` : `responds to ${formatController(from)}`
  return [
    {
      who: formatController(to),
      does,
      ...(!isRefused && { isMinor: true }),
      arrow: {
        from: formatController(from),
        to: formatController(to),
        says: isRefused ? "vote request, rejected" : "vote request",
      },
    },
  ]
}
