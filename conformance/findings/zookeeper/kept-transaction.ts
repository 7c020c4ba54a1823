import type { ServerRelease } from "../../../tools/real-servers/releases.ts"
import type { FindingResult, ReproducibleFinding } from "../finding.ts"
import { withEnsemble, zookeeperReleases } from "./fixture.ts"

export const keptTransaction: ReproducibleFinding<FindingResult, ServerRelease> = {
  says: "A ZooKeeper server must truncate its log to a zxid that it has only in a snapshot. Does it drop the uncommitted write after it?",
  control: "server 3 joins before the first write, so its log has that zxid",
  releases: zookeeperReleases,
  reproduce: (attempt) =>
    withEnsemble(attempt, { size: 3 }, async (servers) => {
      await servers.startMajority([1, 2], 2)
      if (attempt.isControl) await servers.join(3)
      await servers.create("/first")
      if (!attempt.isControl) await servers.join(3)
      await servers.crash(2)
      await servers.waitForElection(3)
      await servers.createOnLeaderOnly(3, "/never-committed")
      await servers.crash(3)
      await servers.startMajority([1, 2], 1)
      // After a write in the new epoch, the leader would send SNAP instead of TRUNC.
      await servers.join(3)
      await servers.create("/last")
      await servers.restart(3)
      return servers.judge(3, 1)
    }),
}
