import type { Action } from "../../../../engine/model.ts"
import type { Ensemble } from "../../../zookeeper/index.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { preferredElectionActions } from "./preferred-election.ts"
import { reassignmentActions } from "./reassignment.ts"
import { writeReassignment } from "./reassignment-node.ts"
import { createMissingTopic } from "./topic-creation.ts"
import { allowUncleanElection } from "./topic-settings.ts"
import { topicActions } from "./topics.ts"
import { electUncleanLeader } from "./unclean-election.ts"

/** What administrators request. Only a broker that believes to be the controller serves them. */
export const administrationActions = (kafka: ZkKafka, ensemble: Ensemble): Action<ClusterState>[] => [
  ...topicActions(kafka, ensemble),
  ...preferredElectionActions(kafka),
  ...(kafka.behaviour.reassignsThroughZooKeeper ? [writeReassignment(kafka, ensemble)] : reassignmentActions(kafka)),
  ...(kafka.behaviour.altersUncleanElection ? [allowUncleanElection(kafka)] : []),
  createMissingTopic(kafka),
  electUncleanLeader(kafka),
]
