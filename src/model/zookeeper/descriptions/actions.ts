/**
 * The timeline's text for the steps that are faults or decisions of a client. It is chosen by the name of the action.
 */
import type { Happening } from "../../../engine/index.ts"
import { describeRestartWithMembers } from "../../member-lists.ts"
import { formatProcess, networkDescriptions } from "../../network/descriptions.ts"
import { renameServers, type ZkStepContext } from "./format.ts"

type Choice = Readonly<Record<string, unknown>>

/** What faults do to a server, by action. */
const serverPhrases: Readonly<Record<string, string>> = {
  CrashServer: "crashes",
  RestartServer: "restarts",
  RestartServerWithoutDisk: "starts with an empty disk",
  RestartServerWithLostTail: "starts without the end of its log",
  RestartServerWithoutSnapshots: "starts without its snapshots",
  RestartServerWithoutLeadersSnapshot: "starts without the snapshot that it had not synced to disk",
  FailToLog: "fails to write to its log",
  FailToTruncate: "fails to truncate its log",
  BeginSnapshotBeforeSessions: "reads its sessions for a snapshot before it has updated them",
  LeaveWithStalledCommit: "has a commit thread that stalls",
  ApplyStalledCommit: "resumes its old commit thread",
  FailToWriteEpoch: "fails to write its epoch to disk",
  LearnerTimesOut: "times out",
  ConcludeElectionEarly: "stops waiting for better votes",
}

/** What happens to the connection for votes between two servers, by action. */
const votePhrases: Readonly<Record<string, (other: string) => string>> = {
  LoseVoteConnection: (other) => `loses its election connection with ${other}, and neither notices`,
  RenewVoteConnection: (other) => `has a new election connection with ${other}`,
}

/** What clients do, and what happens to them, by action. */
const clientPhrases: Readonly<Record<string, (choice: Choice) => string>> = {
  ClientWrites: () => "requests a write",
  ClientReads: () => "requests a sync and a read",
  ClientReadsWithoutSync: () => "requests a read without a sync",
  ClientWatches: () => "requests watches",
  ClientCreates: ({ mode }) => `requests a new ${mode === "plain" ? "" : `${mode} `}node`,
  ClientCloses: () => "closes its session, and requests an ephemeral node immediately afterwards",
  ClientLocks: () => "requests the lock",
  AbandonSession: () => "abandons its session, which stays alive in ZooKeeper",
  CrashClient: () => "crashes",
  RestartClient: () => "restarts",
  ExpireSession: () => "loses its session",
  ExpireLostSession: () => "loses its session",
}

/** What a person, a client or a fault did in a step. */
export function describeChosenAction({
  after,
  step: { action, choice },
  serverLabel,
}: ZkStepContext): readonly Happening[] {
  const chosen = choice as Choice
  const network = networkDescriptions[action]
  if (network !== undefined) return [renameLinkEnds(network(chosen), serverLabel)]
  if (action === "RestartServerWithMembers")
    return [{ who: `${serverLabel} ${chosen.server}`, does: describeRestartWithMembers(chosen) }]
  if (action === "RestartServer" && after.servers[Number(chosen.server)]?.up === false)
    return [{ who: `${serverLabel} ${chosen.server}`, does: "checks its disk and refuses to start" }]
  const server = serverPhrases[action] ?? votePhrases[action]?.(`${serverLabel} ${chosen.other}`)
  if (server !== undefined) return [{ who: `${serverLabel} ${chosen.server}`, does: server }]
  const client = clientPhrases[action]
  return client === undefined ? [] : [{ who: formatProcess(String(chosen.client)), does: client(chosen) }]
}

/** A link and its ends, named as this timeline names its servers. */
function renameLinkEnds({ who, does, arrow }: Happening, serverLabel: string): Happening {
  const named = (text: string): string => renameServers(text, serverLabel)
  return { who: named(who), does, ...(arrow && { arrow: { ...arrow, from: named(arrow.from), to: named(arrow.to) } }) }
}
