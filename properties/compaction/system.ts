import { type System, system } from "../../src/formats/spec/system.ts"
import { compactionConfig, listPolicyNotes } from "../../src/model/compaction/config.ts"
import { compactionSettings } from "../../src/model/compaction/known-settings.ts"
import { compaction } from "../../src/model/compaction/model.ts"
import { splitByPreconditions } from "../preconditions/precondition.ts"
import { compactionFitting } from "../trace-fitting.ts"
import { compactionGoals, compactionPreconditions } from "./goals.ts"
import { readerProperties } from "./readers.ts"
import { replicaProperties } from "./replicas.ts"

/** The one system whose records have keys, and whose logs have gaps. */
export const compactionSystem: System = system({
  name: "compaction",
  about:
    "One replicated partition with keys, tombstones and transactions, whose replicas compact and delete their logs",
  config: compactionConfig,
  rulesAt: [["compaction"], ["kafka"]],
  profileAt: ["kafka"],
  profileDecides: [["compaction"], ["kafka"]],
  startsWith: { because: "the model has the record batches of Kafka 0.11" },
  knownSettings: compactionSettings,
  model: compaction,
  assumes: "Elections are clean, and clients are assumed to be like Java's.",
  notes: listPolicyNotes,
  promptGroups: ["fetches"],
  storedTraces: compactionFitting,
  sweep: ({ kafka }) => ({
    work: { records: 2, cleanings: 2, retentionPeriods: 1 },
    settings: kafka.producers.toSorted().map((type) => ({ "kafka.producers": [type], "kafka.keys": 1 })),
    about: "with one producer and one key",
  }),
  ...splitByPreconditions(
    (config) => [...readerProperties(config), ...replicaProperties, ...compactionGoals],
    compactionPreconditions,
  ),
})
