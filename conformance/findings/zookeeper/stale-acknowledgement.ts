import type { ServerRelease } from "../../../tools/real-servers/releases.ts"
import type { FindingResult, ReproducibleFinding } from "../finding.ts"
import { until } from "../fixture.ts"
import { withEnsemble, zookeeperReleases } from "./fixture.ts"

const path = "/acknowledged"
/** The session is the first transaction of epoch 1. */
const zxids = { first: 0x1_0000_0002n, acknowledged: 0x1_0000_0003n } as const

export const staleAcknowledgement: ReproducibleFinding<FindingResult, ServerRelease> = {
  says: "A ZooKeeper follower acknowledges a proposal, reconnects, and must truncate it. Does the write survive the crash of two servers out of five?",
  control: "the packets after TRUNC arrive, so server 1 logs the proposal again",
  releases: zookeeperReleases,
  reproduce: (attempt) =>
    withEnsemble(attempt, { size: 5 }, async (servers) => {
      const { isControl, say } = attempt
      const reconnecting = await servers.relay(1, 5)
      const late = await servers.relay(2, 5)
      const slow = [await servers.relay(3, 5), await servers.relay(4, 5)]
      await servers.startMajority([3, 4, 5], 5)
      await servers.join(1)
      await servers.join(2)
      await servers.create("/first")

      for (const link of [late, ...slow]) link.hold()
      say("Packets between server 5 and servers 2, 3, 4 are delayed.")
      await servers.createDuring(5, path, async () => {
        await until("server 1 to acknowledge", () => reconnecting.hasAcknowledged(zxids.acknowledged))
        if (!isControl) reconnecting.stallAfterTruncation(zxids.first)
        reconnecting.disconnect()
        say("Server 1 logs and acknowledges it. Then its connection breaks.")
        await until("server 1 to truncate", () => servers.hasTruncated(1))
        if (isControl)
          await until("server 1 to acknowledge again", () => reconnecting.hasAcknowledged(zxids.acknowledged))
        else await until("the proposal to leave the log", () => !servers.hasLogged(1, path))
        say(`Server 1 reconnects, and truncates it. The next packets ${isControl ? "arrive" : "are delayed"}.`)
        late.release()
        say("The proposal reaches server 2.")
      })

      await servers.crash(5)
      await servers.crash(2)
      for (const link of [reconnecting, ...slow]) link.disconnect()
      const leader = isControl ? 1 : 4
      await servers.waitForElection(leader)
      await servers.create("/last")
      await servers.join(2)
      await servers.join(5)
      return servers.judge(1, leader)
    }),
}
