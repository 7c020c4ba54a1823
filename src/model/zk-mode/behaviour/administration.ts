import { z } from "zod"

const setting = (about: string) => z.boolean().optional().describe(about)

/** How a cluster with ZooKeeper is run. The scenario decides this, not the version. All are off by default. */
export const administrationSettings = {
  altersUncleanElection: setting(
    "Whether an administrator can set unclean.leader.election.enable for a topic while the cluster runs. This spends `budgets.configsAltered`.",
  ),
  reassignsThroughZooKeeper: setting(
    "Whether a tool writes reassignments to /admin/reassign_partitions instead of sending them to the controller. This spends `budgets.reassignments`.",
  ),
  autoLeaderRebalance: setting(
    "auto.leader.rebalance.enable: whether the controller gives partitions back to their preferred leaders without a request.",
  ),
}
