import type { Action } from "../../../engine/model.ts"
import { checkpointActions } from "../../broker/actions/brokers/checkpoints.ts"
import { lifecycleActions } from "../../broker/actions/brokers/lifecycle.ts"
import { retentionActions } from "../../broker/actions/brokers/retention.ts"
import { clientActions } from "../../broker/actions/clients/index.ts"
import { withReplacedBrokers } from "../../broker/actions/clients/replaced-brokers.ts"
import { replicationActions } from "../../broker/actions/replication/index.ts"
import { type Budgets, withFollowUpSteps } from "../../budgets.ts"
import type { EnsembleSetup } from "../../zookeeper/index.ts"
import type { ZkKafka } from "../kafka.ts"
import type { ClusterState } from "../state.ts"
import { lostSessionActions } from "../zookeeper-client/lost-sessions.ts"
import { administrationActions } from "./administration/index.ts"
import { controlledShutdownActions } from "./brokers/controlled-shutdown.ts"
import { diskFailureActions } from "./brokers/disk-failure.ts"
import { interruptedLoadActions } from "./brokers/interrupted-load.ts"
import { processesWithZooKeeper } from "./brokers/lifecycle.ts"
import { startSecondBroker } from "./brokers/second-broker.ts"
import { alterPartitionActions, failIsrWrite } from "./controller/alter-partition.ts"
import { controlRequestActions } from "./controller/control-requests.ts"
import { duplicateStopReplicaActions } from "./controller/duplicate-stop-replica.ts"
import { failControllerEvent, failReassignment } from "./controller/failed-event.ts"
import { failToCreateLog } from "./controller/failed-log-creation.ts"
import { beginLogCreation } from "./controller/slow-log-creation.ts"
import { deleteControllerNode } from "./operator.ts"
import { zooKeeperClientActions } from "./zookeeper-client.ts"

/** Everything that can happen to brokers and clients. */
export const kafkaActions = (kafka: ZkKafka, ensemble: EnsembleSetup, budgets: Budgets): Action<ClusterState>[] => [
  ...checkpointActions(kafka),
  ...zooKeeperClientActions(kafka, ensemble),
  ...controlRequestActions(kafka),
  ...alterPartitionActions(kafka),
  ...controlledShutdownActions(kafka, ensemble),
  ...replicationActions(kafka),
  ...withReplacedBrokers(kafka, budgets, clientActions(kafka)),
  ...administrationActions(kafka, ensemble),
  ...lifecycleActions(kafka, processesWithZooKeeper(kafka)),
  ...retentionActions(kafka),
  deleteControllerNode(ensemble),
  startSecondBroker(kafka, ensemble),
  ...duplicateStopReplicaActions(kafka),
  ...lostSessionActions(kafka, ensemble),
  ...withFollowUpSteps(budgets, interruptedLoadActions(kafka)),
  ...withFollowUpSteps(budgets, diskFailureActions(kafka)),
  failControllerEvent(kafka),
  failToCreateLog(kafka),
  failReassignment(kafka),
  failIsrWrite(kafka),
  beginLogCreation(kafka),
]
