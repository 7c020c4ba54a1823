import { replaceFormerStep } from "../../src/formats/migrations/steps/kraft.ts"
import { type System, system } from "../../src/formats/spec/system.ts"
import { settingsWithKraft } from "../../src/model/broker/known-settings.ts"
import { newerFeatures } from "../../src/model/broker/newer-features.ts"
import { planClusterSweep } from "../../src/model/broker/sweep.ts"
import { kraftCluster, kraftClusterConfig, kraftTransactions } from "../../src/model/kraft/index.ts"
import { planQuorumSearch } from "../../src/model/kraft/model.ts"
import { nameLevel } from "../../src/model/levels.ts"
import { listTimingNotes } from "../../src/model/network/timing.ts"
import { reduceCluster } from "../../src/model/reduction/reduce.ts"
import { settingsOnReplicas } from "../../src/model/transactions/known-settings.ts"
import { transactionsAsOption } from "../../src/model/transactions/replicated/config.ts"
import { controllerExemptions, exemptLostNodeDisks } from "../exemptions/controllers.ts"
import { recordExemptions } from "../exemptions/records.ts"
import { createLossJudge } from "../kafka/durability.ts"
import { acks1Notices } from "../kafka/lost-records.ts"
import { listEpochNotes, mayKeepOffsets } from "../kafka/stale-offsets.ts"
import { createLossProperties } from "../kafka/weak-settings.ts"
import { kraftClusterProperties } from "../kraft/index.ts"
import { kraftPreconditions, splitByPreconditions } from "../preconditions/index.ts"
import { replaceableKraftRules } from "../replaceable-rules.ts"
import { kraftFitting } from "../trace-fitting.ts"
import { transactionsOnReplicas } from "../transactions/on-replicas.ts"
import { createConditionalProperties } from "./conditional-properties.ts"
import { javaClients, kafkaHarms, withAcks1 } from "./kafka-parts.ts"
import { listIgnoredKeys, listProducerNotes } from "./producer-notes.ts"

export const kraftSystem: System = system({
  name: "kraft",
  about:
    "A Kafka cluster without ZooKeeper: the controllers and their metadata log, brokers, topics, replication, clients, and the network between them",
  config: kraftClusterConfig,
  rulesAt: [["kraft"], ["kafka"], ["transactions"]],
  profileAt: ["kafka"],
  profileDecides: [["kraft"], ["kafka"], ["transactions"]],
  optionalPart: transactionsAsOption,
  knownSettings: [...settingsWithKraft, ...settingsOnReplicas],
  newerFeatures,
  startsWith: { because: "KRaft was not for production before 3.3; the model `cluster` has ZooKeeper" },
  model: kraftCluster,
  reduce: (config, events, limits) => reduceCluster(config, kraftClusterConfig.parse, events, limits),
  replaceableRules: replaceableKraftRules,
  exemptions: {
    ...recordExemptions,
    ...controllerExemptions,
    lostDisks: exemptLostNodeDisks,
  },
  harms: kafkaHarms,
  assumes: javaClients,
  impliedBySteps: { AssignReplicasToDirs: { diskReports: "ownStep" } },
  revision: (config) =>
    (config?.transactions ? 19 : 17) + Number(mayKeepOffsets(config)) + Number(config?.kraft.checkQuorum === "off"),
  formerSteps: () => replaceFormerStep,
  quorum: planQuorumSearch,
  notes: (config, model) => [
    ...listTimingNotes(config, model),
    ...listEpochNotes(config, model),
    ...listProducerNotes(config),
  ],
  ignoredKeys: (config) => listIgnoredKeys(config),
  nameLevel,
  watched: withAcks1,
  watchedNotices: acks1Notices,
  promptGroups: ["checkpoints", "clients", "elections", "control", "fetches"],
  storedTraces: kraftFitting,
  sweep: (config) =>
    planClusterSweep(config, [
      ["control", "elections"],
      ["fetches", "elections"],
    ]),
  ...splitByPreconditions(
    (config, rules) => [
      ...kraftClusterProperties(config),
      ...createConditionalProperties(config, (probing) => kraftCluster(probing, rules)),
      ...createLossProperties(config),
      ...transactionsOnReplicas(kraftTransactions(config, rules), createLossJudge(config)),
    ],
    kraftPreconditions,
  ),
})
