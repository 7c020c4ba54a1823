import { setTimeout as sleep } from "node:timers/promises"
import { waitFor } from "../../tools/real-servers/waiting.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { type QuorumFixture, withQuorum } from "./quorum-fixture.ts"

/** Once a second, the leader sends BeginQuorumEpoch to each voter that has not fetched for a second. */
const announcementWait = 2100

/** `controller.quorum.request.timeout.ms`. After it, a request has had its response or has expired. */
const requestTimeout = 2000

/** On a busy machine, the request can expire before its response comes. */
const attempts = 4

/**
 * A follower is removed from the voters while it is paused. Then it resumes, and responds to the leader's BeginQuorumEpoch.
 * The leader exits, because that acknowledgement is not from a voter.
 */
async function removeSlowFollower(quorum: QuorumFixture, isControl: boolean): Promise<FindingResult> {
  const { cluster, view } = quorum
  const { processes } = cluster

  for (let attempt = 0; attempt < attempts; attempt += 1) {
    const leader = await quorum.settledLeader()
    const [slow = 0] = quorum.except(leader)
    const hasExited = () => processes.hasEnded(`${leader}`)
    const resume = async () => {
      const expiry = Date.now() + requestTimeout
      processes.resume(`${slow}`)
      await waitFor("a fetch or an exit", async () => hasExited() || (await view.hasFetchedSince(slow, expiry)))
    }

    processes.pause(`${slow}`)
    await sleep(announcementWait)
    if (isControl) {
      await resume()
      await quorum.removeVoter(slow)
      await quorum.show(`controller ${slow} is paused, resumes, and is removed`)
    } else {
      await quorum.removeVoter(slow)
      await resume()
      await quorum.show(`controller ${slow} is paused, is removed, and resumes`)
    }

    // The leader logs the fault before its process is gone.
    const fault = view.fatalFault(leader)
    if (fault !== undefined) {
      await waitFor(`controller ${leader} to exit`, hasExited)
      cluster.restart(leader)
      await quorum.settledLeader()
      await quorum.show(`controller ${leader} has exited, and is restarted`)
      const result = `violated: the leader, controller ${leader}, has exited.`
      return { isViolated: true, result: [result], logs: [`controller ${leader}: ${fault}`] }
    }
    await quorum.addVoter(slow)
  }
  return { isViolated: false, result: [`allowed: the leader runs on after each of ${attempts} removals.`], logs: [] }
}

export const lateAcknowledgement: ReproducibleFinding = {
  says: "The active controller of a real Kafka quorum exits, because a slow controller responds after its removal.",
  control: "the slow controller resumes before it is removed, and the leader runs on",
  releases: ["kafka-4.4.0"],
  reproduce: (attempt: FindingRunOptions) =>
    withQuorum(attempt, { controllers: [1, 2, 3] }, (quorum) => removeSlowFollower(quorum, attempt.isControl)),
}
