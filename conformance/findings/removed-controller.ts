import { setTimeout as sleep } from "node:timers/promises"
import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { QuorumView } from "./quorum-view.ts"

/** Longer than the fetch of a controller waits at the leader: 500 ms. */
const fetchWait = 1000

/** After each refusal, a controller waits for one to two seconds, and stands again. Nothing else changes in between. */
const enoughRefusals = 10

/**
 * One of two controllers is removed from the voters while it leads, and stops before the other one knows. Then nobody is
 * elected any more: the removed one does not stand, and refuses its vote to the other one, whose log is shorter. All times
 * are Kafka's defaults.
 */
async function reproduce({ release, isControl, classes, say }: FindingRunOptions): Promise<FindingResult> {
  const cluster = await RealKafkaCluster.start({
    release,
    classes,
    brokers: [],
    controllers: [1, 2],
    hasDynamicQuorum: true,
  })
  const { processes } = cluster
  const view = new QuorumView(cluster)
  const show = async (what: string) => say(await view.row(what))

  try {
    say(view.head())
    const isSettled = () => view.settledLeader()
    const { leaderId: leader } = await waitFor("a leader that both controllers follow", isSettled, startupPolling)
    const other = 3 - leader
    await show(`controller ${leader} leads`)

    processes.pause(`${other}`)
    await sleep(fetchWait)
    await show(`controller ${other} is paused`)

    if (!isControl) {
      // No response is awaited, because none comes before the other one has the record.
      const removed = { clusterId: null, voterId: leader, voterDirectoryId: cluster.disk(leader) }
      void cluster.ask(leader, "RemoveRaftVoter", removed)
      await waitFor(`controller ${leader} to append its removal`, () => !view.voters(leader).includes(`${leader}`), {
        seconds: 10,
      })
      await show(`controller ${leader} is asked to remove itself from the voters`)
    }

    await processes.kill(`${leader}`)
    processes.resume(`${other}`)
    await show(`controller ${leader} crashes, and controller ${other} resumes`)

    const refused = view.refusals(leader).length
    cluster.restart(leader)
    const isRefused = () => view.refusals(leader).length >= refused + enoughRefusals
    const next = await waitFor(
      "an election",
      async () => (await view.leader()) ?? (isRefused() && "nobody"),
      startupPolling,
    )
    await show(`controller ${leader} is back`)
    const responses = view.refusals(leader).slice(-1)
    const logs = responses.map((line) => `controller ${leader}: ${line}`)
    if (next !== "nobody")
      return { isViolated: false, result: [`allowed: controller ${next.leaderId} is elected.`], logs }
    const result = `violated: nobody is elected. Controller ${other} stood ${enoughRefusals} times, and controller ${leader} refused its vote.`
    return { isViolated: true, result: [result], logs }
  } finally {
    await cluster.close()
  }
}

export const removedController: ReproducibleFinding = {
  says: "Two real Kafka controllers never elect a leader again, because one was removed from the voters while it led.",
  control: "the same steps without the removal, and a leader is elected",
  releases: ["kafka-4.4.0"],
  reproduce,
}
