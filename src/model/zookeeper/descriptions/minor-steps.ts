import type { Happening } from "../../../engine/index.ts"
import { formatProcess } from "../../network/descriptions.ts"
import { packetActions } from "../peer/actions/names.ts"
import type { ZkStepContext } from "./format.ts"

/** What a server does, by action. */
const serverPhrases: Readonly<Record<string, string>> = {
  ApplyCommitted: "takes a committed transaction from its queue",
  ConcludeElection: "ends its election",
  ConnectToLeader: "connects to its leader",
  CountVotesAgain: "counts the votes again",
  ElectZooKeeperLeader: "is elected",
  FindLeader: "is chosen as the leader",
  FinishSnapshot: "finishes its snapshot",
  BeginSnapshot: "begins a snapshot",
  FollowerJoins: "joins its leader",
  FollowerLeaves: "leaves its leader",
  HandleNotification: "receives a vote",
  LeaderStepsDown: "stops leading",
  LearnerLeaves: "leaves its leader",
  LogTransaction: "writes to its log",
  PrepareForNewLeader: "continues with NEWLEADER",
  ProposeNodeChange: "prepares a change of nodes",
  ProposeWrite: "prepares a write",
  ResendNotification: "sends its vote again",
  SendSnapshot: "sends its snapshot",
  ServeRequest: "serves a request",
  SynchroniseLearner: "synchronises a learner",
  ...Object.fromEntries(packetActions.map((action) => [action, "receives a packet"])),
}

const clientPhrases: Readonly<Record<string, string>> = {
  ClientConnects: "connects",
  ClientDisconnects: "loses its connection",
  ClientReceives: "receives a response or a watch event",
}

/** Describes a step that has changed nothing that the timeline shows. */
export function describeMinorStep({ step: { action, choice }, serverLabel }: ZkStepContext): readonly Happening[] {
  const { server, leader, from, to, client } = choice as Readonly<Record<string, unknown>>
  const minor = (who: string, does: string | undefined): readonly Happening[] =>
    does === undefined ? [] : [{ who, does, isMinor: true }]
  if (action === "RemoveEphemerals") return minor("the leader", "removes the nodes of a session that has ended")
  if (action in clientPhrases) return minor(formatProcess(String(client)), clientPhrases[action])
  return minor(
    `${serverLabel} ${server ?? leader ?? (action === "HandleNotification" ? to : from)}`,
    serverPhrases[action],
  )
}
