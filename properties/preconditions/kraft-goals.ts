import type { KraftClusterConfig } from "../../src/model/kraft/index.ts"
import { type ClusterFacts, clusterGoalPrecondition } from "./cluster-facts.ts"
import { countSessionLosses, isReassigned, stops } from "./leader-changes.ts"
import type { Preconditions } from "./precondition.ts"

type Kraft = ClusterFacts<KraftClusterConfig>

const kraftPrecondition = clusterGoalPrecondition<KraftClusterConfig>

/** Whether the controller can append a change, and commit it only in a later step. */
const commitsLate = ({ topics, has, isSlow }: Kraft): boolean =>
  isSlow("metadata") && (has(...stops, "sessionExpiries") || (topics.length > 0 && has("topicsDeleted")))

/** Whether the other voters can elect a leader without the one that crashes. */
const outvotesLeader = ({ config, has }: Kraft): boolean => config.kraft.controllers > 2 && has("controllerCrashes")

/** Whether all replicas of some partition can be fenced at once, with this many faults. */
const fencesAll = ({ topics }: Kraft, faults: number): boolean =>
  topics.some((topic) => topic.replicationFactor <= faults)

/** What the goals of a cluster with KRaft need. */
export const kraftGoalPreconditions: Preconditions<KraftClusterConfig> = {
  "a-new-controller-lacks-records": kraftPrecondition(
    "a controller that is replaced before it has committed a change",
    (cluster) => commitsLate(cluster) && (cluster.has("controllerFailovers") || outvotesLeader(cluster)),
  ),
  "a-running-broker-is-fenced": kraftPrecondition(
    "a leader that loses its session while it runs",
    (cluster) => cluster.topics.length > 0 && countSessionLosses(cluster) > 0,
  ),
  "a-leader-skips-an-epoch": kraftPrecondition(
    "a lost session for each replica of a partition, and a leader that reads the metadata late",
    (cluster) => fencesAll(cluster, countSessionLosses(cluster)) && (cluster.isSlow("metadata") || cluster.has("cuts")),
  ),
  "an-eligible-replica-leads": kraftPrecondition(
    "kraft.eligibleLeaderReplicas, and a lost session or a controlled shutdown for each replica of a partition",
    (cluster) =>
      cluster.config.kraft.eligibleLeaderReplicas === "on" &&
      fencesAll(cluster, countSessionLosses(cluster) + cluster.count("controlledShutdowns")),
  ),
  "a-leader-completes-a-reassignment": kraftPrecondition(
    "a reassignment to a broker without a replica, and controller requests that can be delayed",
    (cluster) => isReassigned(cluster) && cluster.isSlow("control"),
  ),
  "another-controller-leads": kraftPrecondition(
    "a quorum leader that crashes, resigns, or loses most of the voters",
    ({ config: { kraft }, has, count }) =>
      has("controllerCrashes", "controllerStops") ||
      (kraft.controllers > 1 && 2 * count("cuts", "electionTimeouts") > kraft.controllers),
  ),
  "a-controller-truncates": kraftPrecondition(
    "three controllers, and a leader that crashes before it has replicated a change",
    (cluster) => commitsLate(cluster) && outvotesLeader(cluster),
  ),
  "the-voters-change": kraftPrecondition(
    "budgets.voterChanges, and a second controller",
    ({ config: { kraft }, has }) => has("voterChanges") && kraft.controllers + kraft.spareControllers > 1,
  ),
}
