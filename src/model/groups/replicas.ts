import type { Draft } from "immer"
import { current } from "../../engine/draft/index.ts"
import type { Action, Model, Visible } from "../../engine/model.ts"
import { inStages } from "../../engine/stages.ts"
import type { BrokerId } from "../broker/ids.ts"
import { topicOf } from "../broker/names.ts"
import { appendContent } from "../broker/replica/append.ts"
import { type KraftClusterConfig, kraftClusterConfig, noKraftBudgets } from "../kraft/config.ts"
import { kraftFrom } from "../kraft/kraft.ts"
import { metadataInLog } from "../kraft/metadata-in-log.ts"
import { kraftCluster } from "../kraft/model.ts"
import { offsetsLog } from "../transactions/entries.ts"
import { isCommitted } from "../transactions/logs.ts"
import { type Replicated, replicaLogs } from "../transactions/replicated/logs.ts"
import { unload } from "./actions/runtime.ts"
import type { GroupsConfig } from "./config.ts"
import { type GroupRecord, replayRecord } from "./coordinator/records.ts"
import { noteCommitted } from "./history.ts"
import type { Grouped, GroupWorld, OffsetsLog, Storage } from "./state.ts"

type OnReplicas = Grouped & Replicated

/** Three brokers with KRaft, whose one topic is `__consumer_offsets`. A fenced broker may learn late that it no longer leads. */
const clusterOf = ({ budgets: { brokerCrashes, sessionExpiries } }: GroupsConfig): KraftClusterConfig =>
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
  const { kafka } = kraftFrom(clusterOf(config))
  const logs = replicaLogs(kafka, metadataInLog)
  const entriesAt = (state: Visible<OnReplicas>, broker: BrokerId) =>
    logs.leader(state, broker, offsetsLog)?.entries ?? []
  const recordsAt = (state: Visible<OnReplicas>, broker: BrokerId): readonly GroupRecord[] =>
    current(entriesAt(state, broker)).map((entry) => entry?.content as unknown as GroupRecord)
  return {
    brokers: kafka.brokers,
    leaderEpoch: (state: Visible<OnReplicas>, broker) => logs.leader(state, broker, offsetsLog)?.leaderEpoch ?? null,
    isLatest: (state: Visible<OnReplicas>, broker) => logs.isLatest(state, broker, offsetsLog),
    takesWrites: (state: Visible<OnReplicas>, broker) => logs.takesWrites(state, broker, offsetsLog),
    isCommitted: (state: Visible<OnReplicas>, broker, end) => isCommitted(logs, state, broker, offsetsLog, end - 1),
    load: (state: Visible<OnReplicas>, broker) => recordsAt(state, broker).reduce(replayRecord, {}),
    // It begins at the start, because a coordinator inherits records, and a deposed one may respond after its successor.
    noteCommittedUpTo(draft: Draft<OnReplicas>, broker, end) {
      draft.history.holders = {}
      for (const record of recordsAt(draft, broker).slice(0, end)) noteCommitted(draft, record)
    },
    append(draft: Draft<OnReplicas>, broker, records) {
      if (records.length > 0)
        appendContent(
          kafka,
          draft,
          { broker, partition: offsetsLog },
          records.map((content) => ({ value: 0, content })),
        )
      return entriesAt(draft, broker).length
    },
  }
}

/** The part of the model that keeps the log with `grain: replicas`. Any step of a broker can end its time as the coordinator. */
export function replicatedStorage(world: GroupWorld): Storage {
  const { log } = world
  const {
    initial,
    components = {},
    actions,
    story,
  } = kraftCluster(clusterOf(world.config)) as unknown as Model<Grouped>
  function resign(draft: Draft<Grouped>): void {
    for (const broker of log.brokers) {
      const coordinator = draft.groupCoordinators[broker]
      if (coordinator && coordinator.leaderEpoch !== log.leaderEpoch(draft, broker)) unload(world, draft, broker)
    }
  }
  const resigning = (one: Action<Grouped>): Action<Grouped> => ({
    ...one,
    effect: inStages<Grouped, unknown>((stages, choice) => {
      stages.change(one.effect, choice)
      stages.change(resign, null)
    }),
  })
  const isKept = ({ spends }: Action<Grouped>): boolean =>
    spends === undefined || spends === "brokerCrashes" || spends === "sessionExpiries"
  return {
    initial,
    components,
    actions: actions.filter(isKept).map(resigning),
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
