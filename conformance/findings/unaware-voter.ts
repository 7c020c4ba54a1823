import { setTimeout as sleep } from "node:timers/promises"
import { RealKafkaCluster } from "../../tools/real-servers/kafka-cluster.ts"
import { startupPolling, waitFor } from "../../tools/real-servers/waiting.ts"
import { startRelay } from "../../tools/wire/relay.ts"
import type { FindingResult, FindingRunOptions, ReproducibleFinding } from "./finding.ts"
import { QuorumView } from "./quorum-view.ts"

/** Longer than the fetch of a controller waits at the leader: 500 ms. */
const fetchWait = 800

/** After each refusal, a controller waits for a few seconds, and stands again. Nothing else changes in between. */
const enoughRefusals = 8

/**
 * A controller is added to two voters, and the leader dies before the new voter has fetched that change. Then nobody is elected, although
 * two of the three voters run: the new one never gives up the dead leader, and rejects each pre-vote. All times are Kafka's defaults.
 */
async function reproduce({ release, isControl, classes, say }: FindingRunOptions): Promise<FindingResult> {
  const controllers = [1, 2, 3]
  const cluster = await RealKafkaCluster.start({ release, classes, brokers: [], controllers, hasDynamicQuorum: true })
  const { processes } = cluster
  const view = new QuorumView(cluster)
  const show = async (what: string) => say(await view.row(what))
  const hasVoters = (controller: number, count: number) => view.voters(controller).length === count
  let added = 0
  let mustPause = !isControl

  // The leader asks the new voter for its versions before it appends the record. The relay pauses that voter after its response.
  const relay = await startRelay({
    target: () => ({ host: "127.0.0.1", port: cluster.port(added) }),
    intercept: () => {
      let responses = 0
      return async (bytes, sender) => {
        // The first response on a connection belongs to its handshake.
        if (sender === "server" && ++responses === 2 && mustPause) {
          mustPause = false
          processes.pause(`${added}`)
          await sleep(fetchWait)
        }
        return bytes
      }
    },
  })

  try {
    say(view.head())
    const isSettled = () => view.settledLeader()
    const { leaderId: leader } = await waitFor("a leader that all controllers follow", isSettled, startupPolling)
    const [other = 0, third = 0] = controllers.filter((one) => one !== leader)
    added = third
    const voter = { clusterId: null, voterId: added, voterDirectoryId: cluster.disk(added) }
    await waitFor(
      "the removal of a voter",
      async () => (await cluster.ask(leader, "RemoveRaftVoter", voter))?.errorCode === 0,
    )
    await waitFor("all controllers to have two voters", () => controllers.every((one) => hasVoters(one, 2)))
    // The leader would use its old connection, and not the relay.
    await processes.kill(`${added}`)
    const restartedAt = Date.now()
    cluster.restart(added)
    const hasFetched = async () =>
      (await view.leader())?.observers.some(
        (one) => one.replicaId === added && one.lastFetchTimestamp > restartedAt + fetchWait,
      )
    await waitFor("the observer to fetch", hasFetched, startupPolling)
    await show(`controller ${leader} leads, and controller ${added} is an observer`)

    const listeners = [{ name: "CONTROLLER", ...relay.address }]
    const addition = { ...voter, timeoutMs: 5000, listeners, ackWhenCommitted: true }
    await waitFor(
      "the addition of a voter",
      async () => (await cluster.ask(leader, "AddRaftVoter", addition))?.errorCode === 0,
    )
    await waitFor("the new voters to spread", () => hasVoters(other, 3) && (!isControl || hasVoters(added, 3)))
    await show(`controller ${added} is added to the voters${isControl ? "" : ", and is paused"}`)

    await processes.kill(`${leader}`)
    if (!isControl) processes.resume(`${added}`)
    const isRefused = () => view.refusals(added).length >= enoughRefusals
    const next = await waitFor(
      "an election",
      async () => (await view.leader()) ?? (isRefused() && "nobody"),
      startupPolling,
    )
    await show(`controller ${leader} is lost${isControl ? "" : `, and controller ${added} resumes`}`)
    const logs = view
      .refusals(added)
      .slice(-1)
      .map((line) => `controller ${added}: ${line}`)
    if (next !== "nobody")
      return { isViolated: false, result: [`allowed: controller ${next.leaderId} is elected.`], logs }

    await processes.kill(`${added}`)
    cluster.restart(added)
    await waitFor("an election after the restart", () => view.leader(), startupPolling)
    await show(`controller ${added} is restarted`)
    const result = `violated: nobody is elected until controller ${added} is restarted. It rejected ${enoughRefusals} pre-votes of controller ${other}.`
    return { isViolated: true, result: [result], logs }
  } finally {
    await cluster.close()
    await relay.close()
  }
}

export const unawareVoter: ReproducibleFinding = {
  says: "Two of three real Kafka controllers elect no leader, because one of them has not yet read that it is a voter.",
  control: "the new voter reads its addition before the leader is lost, and a leader is elected",
  releases: ["kafka-4.4.0"],
  reproduce,
}
