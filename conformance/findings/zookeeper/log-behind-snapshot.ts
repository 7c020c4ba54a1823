import type { ServerRelease } from "../../../tools/real-servers/releases.ts"
import type { FindingResult, ReproducibleFinding } from "../finding.ts"
import { withEnsemble, zookeeperReleases } from "./fixture.ts"

export const logBehindSnapshot: ReproducibleFinding<FindingResult, ServerRelease> = {
  says: "A ZooKeeper server receives a snapshot, keeps its old log, and becomes the leader. Does a returning follower get the committed history?",
  control: "snapshotSizeFactor is -1, so a leader never sends a DIFF from its log on disk",
  releases: zookeeperReleases,
  reproduce: (attempt) =>
    withEnsemble(
      attempt,
      { size: 5, settings: attempt.isControl ? { snapshotSizeFactor: -1 } : {} },
      async (servers) => {
        await servers.startMajority([3, 4, 5], 5)
        await servers.join(1)
        await servers.join(2)
        await servers.create("/first")
        await servers.createOnLeaderOnly(5, "/never-committed")
        // A restart would begin a second log file. With so small a snapshot, the leader reads only its newest one.
        await servers.pauseFormerLeader(5)
        await servers.startMajority([2, 3, 4], 4)
        await servers.create("/acknowledged")
        await servers.resume(5)
        await servers.crash(4)
        await servers.waitForElection(5)
        await servers.create("/last")
        await servers.join(4)
        await servers.join(1)
        await servers.restart(1)
        return servers.judge(1, 5)
      },
    ),
}
