import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { type QuorumFixture, withQuorum } from "./quorum-fixture.ts"

/** Some fields of the file `quorum-state`. An id is -1 if there is none. */
interface ElectionState {
  readonly leaderEpoch: number
  readonly leaderId: number
  readonly votedId: number
}

/** Only some elections have two candidates. */
const maxElections = 100

const stateFile = ({ cluster }: QuorumFixture, controller: number): string =>
  join(cluster.processes.home(`${controller}`), "data/__cluster_metadata-0/quorum-state")

const readState = (quorum: QuorumFixture, controller: number): ElectionState =>
  JSON.parse(readFileSync(stateFile(quorum, controller), "utf8"))

function isDefeated(quorum: QuorumFixture, controller: number): boolean {
  const { votedId, leaderId } = readState(quorum, controller)
  return votedId === controller && leaderId !== -1 && leaderId !== controller
}

/** Pauses the leader until an election has one winner, one defeated candidate, and one controller that did not stand. */
async function holdContestedElection(quorum: QuorumFixture): Promise<{ defeated: number; bystander: number }> {
  const { processes } = quorum.cluster
  for (let elections = 1; elections <= maxElections; elections += 1) {
    const leader = await quorum.settledLeader()
    const followers = quorum.except(leader)
    const defeated = followers.find((one) => isDefeated(quorum, one))
    const bystander = followers.find((one) => !isDefeated(quorum, one))
    if (defeated !== undefined && bystander !== undefined) {
      await quorum.show(`controller ${defeated} loses election ${elections} to controller ${leader}`)
      return { defeated, bystander }
    }

    const epoch = readState(quorum, leader).leaderEpoch
    const isInNextEpoch = (controller: number) => readState(quorum, controller).leaderEpoch > epoch
    processes.pause(`${leader}`)
    await waitFor("an election", () => followers.some(isInNextEpoch))
    processes.resume(`${leader}`)
    await waitFor("the former leader to notice", () => isInNextEpoch(leader))
  }
  throw new Error(`None of ${maxElections} elections had two candidates. Run the finding again.`)
}

/**
 * When the leader appends a record, it completes the waiting fetches and records each as new, also that of a stopped process.
 * A fetch waits for up to 500 ms. The rest is a margin for a busy machine.
 */
const staleFetchMs = 2_000

/** Starts a controller, and returns whether it fetches from the leader. Otherwise it has exited. */
async function rejoins(quorum: QuorumFixture, controller: number): Promise<boolean> {
  const { cluster, view } = quorum
  const staleUntil = Date.now() + staleFetchMs
  cluster.restart(controller)
  const hasExited = () => cluster.processes.hasEnded(`${controller}`)
  const isDecided = async () => hasExited() || (await view.hasFetchedSince(controller, staleUntil))
  await waitFor("a fetch or an exit", isDecided, startupPolling)
  return !hasExited()
}

/**
 * A candidate loses an election, follows the winner, and is removed from the voters in that epoch. It still has its own vote,
 * so it restarts as a candidate, and exits because only a voter can be one.
 */
async function restartRemovedFollower(quorum: QuorumFixture, isControl: boolean): Promise<FindingResult> {
  const { cluster, view } = quorum
  const { defeated, bystander } = await holdContestedElection(quorum)
  const removed = isControl ? bystander : defeated
  await quorum.removeVoter(removed)
  await waitFor("the removal to spread", () => !view.voters(removed).includes(`${removed}`))
  await cluster.processes.stop(`${removed}`)
  if (isDefeated(quorum, removed) === isControl)
    throw new Error("Another election has replaced the contested one. Run the finding again.")
  await quorum.show(`controller ${removed} is removed from the voters, and is stopped`)

  const state = readState(quorum, removed)
  const logs = [`quorum-state of controller ${removed}: ${JSON.stringify(state)}`]
  const start = async (step: string) => {
    const hasRejoined = await rejoins(quorum, removed)
    await quorum.show(`controller ${removed} ${step}, and ${hasRejoined ? "rejoins" : "exits"}`)
    return hasRejoined
  }
  if ((await start("starts")) || (await start("starts again")))
    return { isViolated: false, result: [`allowed: controller ${removed} rejoins as an observer.`], logs }

  const fault = /Local replica .*? must be in the set of voters/.exec(cluster.processes.log(`${removed}`))
  logs.push(`controller ${removed}: ${fault?.[0] ?? cluster.processes.lastLines(`${removed}`)}`)
  writeFileSync(stateFile(quorum, removed), JSON.stringify({ ...state, votedId: -1 }))
  const until = (await start("starts without its vote")) ? " until its vote is deleted" : ""
  return { isViolated: true, result: [`violated: controller ${removed} cannot start${until}.`], logs }
}

export const defeatedCandidate: ReproducibleFinding = {
  says: "A real Kafka controller cannot start after its removal from the voters, because it lost the last election.",
  control: "the controller that did not stand is removed and restarted, and rejoins",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt: FindingRunOptions) =>
    withQuorum(attempt, { controllers: [1, 2, 3] }, (quorum) => restartRemovedFollower(quorum, attempt.isControl)),
}
