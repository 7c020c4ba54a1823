import type { Action } from "../../../../engine/model.ts"
import type { EnsembleSetup } from "../../../zookeeper/index.ts"
import type { ZkKafka } from "../../kafka.ts"
import type { ClusterState } from "../../state.ts"
import { electionActions } from "./elections.ts"
import { reassignmentActions } from "./reassignment.ts"
import { writeReassignment } from "./reassignment-node.ts"
import { createMissingTopic } from "./topic-creation.ts"
import { allowUncleanElection } from "./topic-settings.ts"
import { topicActions } from "./topics.ts"

/** What administrators request. Only a broker that believes that it is the controller serves them. */
export const administrationActions = (kafka: ZkKafka, ensemble: EnsembleSetup): Action<ClusterState>[] => [
  ...topicActions(kafka, ensemble),
  ...electionActions(kafka),
  ...(kafka.behaviour.reassignsThroughZooKeeper ? [writeReassignment(kafka, ensemble)] : reassignmentActions(kafka)),
  ...(kafka.behaviour.altersUncleanElection ? [allowUncleanElection(kafka)] : []),
  createMissingTopic(kafka),
]
