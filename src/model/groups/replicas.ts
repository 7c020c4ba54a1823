import type { Draft } from "immer"
import type { Action, Model } from "../../engine/model.ts"
import { topicOf } from "../broker/names.ts"
import { type KraftClusterConfig, kraftClusterConfig, noKraftBudgets } from "../kraft/config.ts"
import { createKraft } from "../kraft/kraft.ts"
import { metadataInLog } from "../kraft/metadata-in-log.ts"
import { kraftCluster } from "../kraft/model.ts"
import { offsetsLog } from "../transactions/entries.ts"
import { type ReplicatedTxnState, replicaLogs } from "../transactions/replicated/logs.ts"
import type { GroupsConfig } from "./config.ts"
import { noteCommitted } from "./history.ts"
import { createOffsetsLog, recordsAt, withResignations } from "./shared-log.ts"
import type { GroupModelState, GroupSetup, OffsetsLog, OffsetsStorage } from "./state.ts"

type OnReplicas = GroupModelState & ReplicatedTxnState

/** Three brokers with KRaft, whose one topic is `__consumer_offsets`. A fenced broker may learn late that it no longer leads. */
const createClusterConfig = ({ budgets: { brokerCrashes, sessionExpiries } }: GroupsConfig): KraftClusterConfig =>
  kraftClusterConfig.parse({
    kafka: {
      brokers: 3,
      clients: 0,
      topics: { [topicOf(offsetsLog)]: { partitions: 1, replicationFactor: 3, minInsyncReplicas: 2 } },
    },
    start: "settled",
    prompt: ["checkpoints", "fetchResponses"],
    budgets: { ...noKraftBudgets, brokerCrashes, sessionExpiries },
  })

/** The coordinator uses the replicas as the transaction coordinator does. */
export function replicatedOffsetsLog(config: GroupsConfig): OffsetsLog {
  const { kafka } = createKraft(createClusterConfig(config))
  const logs = replicaLogs(kafka, metadataInLog)
  return {
    ...createOffsetsLog(logs),
    // Rebuilds the history of partition holders from the first record of this broker's log. Adding only the new records
    // would be wrong: a new coordinator inherits records that were never noted, and a deposed coordinator may complete
    // an operation after its successor has.
    noteCommittedUpTo(draft: Draft<OnReplicas>, broker, end) {
      draft.history.holders = {}
      for (const record of recordsAt(logs, draft, broker).slice(0, end)) noteCommitted(draft, record)
    },
  }
}

/** The part of the model that keeps the log with `grain: replicas`. Any step of a broker can end its time as the coordinator. */
export function replicatedStorage(setup: GroupSetup): OffsetsStorage {
  const {
    initial,
    components = {},
    actions,
    story,
  } = kraftCluster(createClusterConfig(setup.config)) as unknown as Model<GroupModelState>
  const isKept = ({ spends }: Action<GroupModelState>): boolean =>
    spends === undefined || spends === "brokerCrashes" || spends === "sessionExpiries"
  return {
    initial,
    components,
    actions: withResignations(setup, actions.filter(isKept)),
    story: {
      happenings: (before, after, step) =>
        actions.some(({ name }) => name === step.action)
          ? (story?.happenings(before, after, step, {}) ?? []).map((one) =>
              step.action.includes("Fetch") ? { ...one, isMinor: true } : one,
            )
          : [],
    },
  }
}
