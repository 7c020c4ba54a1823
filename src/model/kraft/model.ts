/**
 * Builds the model `kraft` from a configuration. `kraftCluster` collects the actions, adds transactions and a user's
 * changes to the rules, and derives the state at which runs start from a cold start. Finally it applies `prompt`, which
 * makes the selected actions happen as soon as they are possible.
 */

import { applyEffect } from "../../engine/draft/index.ts"
import type { Components, Model } from "../../engine/model.ts"
import {
  brokerProcess,
  clientProcess,
  computeStartState,
  dataPlaneComponents,
  initialTopics,
  type Kafka,
  newColdDataPlane,
  noKafkaHistory,
  noReplacedProcesses,
  promptBetweenBrokersAndClients,
  retryCommit,
  runUntilSettled,
  withShutdownOrder,
} from "../broker/index.ts"
import { checkModelSize } from "../broker/model-size.ts"
import { listAssigned, pickPartitionIds } from "../broker/partition-ids.ts"
import { toBudgets } from "../budgets.ts"
import { withUserChanges } from "../extension.ts"
import { cutLink, healLink, type NetworkFaults } from "../network/faults.ts"
import { type PromptGroup, selectPromptActions } from "../network/prompt-groups.ts"
import type { SiteCrash } from "../network/sites.ts"
import { findNumberedCrash, siteBudgets, withSites } from "../network/sites.ts"
import { allLinks, linkName, splitLink } from "../network/state.ts"
import { withTiming } from "../network/timing.ts"
import type { Rules } from "../rules.ts"
import { inFixedOrder } from "../schedule.ts"
import {
  beforeInput,
  promptInTransactions,
  replicatedTransactions,
  withTransactions,
} from "../transactions/replicated/model.ts"
import type { TransactionSetup } from "../transactions/transactions.ts"
import { upTo } from "../up-to.ts"
import { kraftActions } from "./actions/index.ts"
import { retryElection } from "./actions/retry-election.ts"
import { startBroker } from "./brokers/processes.ts"
import type { KraftClusterConfig } from "./config.ts"
import { withTopic } from "./controller/topics.ts"
import { createKraftTimeline } from "./descriptions/index.ts"
import type { Kraft } from "./kraft.ts"
import { createKraft } from "./kraft.ts"
import { metadataInLog } from "./metadata-in-log.ts"
import { append, newestVersion } from "./metadata-log.ts"
import { controllerProcess } from "./names.ts"
import { controllerLinks, newQuorum, votersActions } from "./quorum/index.ts"
import { hasStaticVoters } from "./quorum/new-disk.ts"
import { leadIfAlone } from "./quorum/start.ts"
import { changesStaticVoters, withoutRunningSpares } from "./quorum/static-voters.ts"
import type { VoterId } from "./quorum/voters.ts"
import { controllerName } from "./quorum/voters.ts"
import { hasActiveController, withActiveController } from "./racks.ts"
import { kraftSchedule } from "./schedule.ts"
import type { KraftCluster, MetadataImage } from "./state.ts"

const noSymmetry =
  "no two brokers are interchangeable: replicas are assigned and leaders preferred in the order of their ids"

const components: Components<KraftCluster> = {
  ...dataPlaneComponents,
  links: "each",
  budgets: "each",
  history: "each",
  metadataLog: "each",
  controller: "each",
  followers: "each",
  quorum: "eachField",
  controllerChannels: "each",
}

const followMetadata: PromptGroup<KraftCluster> = {
  from: null,
  actions: ["CommitMetadata", "LearnRegistration", "ReadMetadata", "SendHeartbeat"],
}

const promptDiskReports = ({ prompt, diskReports }: KraftClusterConfig): readonly PromptGroup<KraftCluster>[] =>
  prompt.includes("control") && diskReports === "withControl" ? [{ from: null, actions: ["AssignReplicasToDirs"] }] : []

/** What is handled at once, for each value of `prompt`. */
const promptActions: Readonly<Record<KraftClusterConfig["prompt"][number], readonly PromptGroup<KraftCluster>[]>> = {
  ...promptBetweenBrokersAndClients,
  ...promptInTransactions,
  metadata: [followMetadata],
  elections: [{ from: null, actions: ["RequestVote", "AnnounceLeader", "AbandonPreVote"] }],
  control: [
    followMetadata,
    { from: "controllerChannels", actions: ["HandleAlterPartition", "HandleAlterPartitionResponse"] },
  ],
}

/**
 * The crash of the active controller. Without voters, it is a failover that loses the uncommitted records. That is the action
 * `ChangeController`, whose choice `keeps` is the last offset that survives.
 */
function findControllerCrash({ kraft, sites }: KraftClusterConfig, state: KraftCluster): SiteCrash | undefined {
  // A rack lists the process `controller` only so that its network partitions include it, and not to crash it.
  if (!hasActiveController(sites)) return undefined
  if (kraft.grain === "log")
    return { action: "ChangeController", budget: "controllerFailovers", choice: { keeps: state.metadataLog.committed } }
  const { voter } = state.controller
  return voter == null ? undefined : findNumberedCrash(controllerName(voter))
}

/** Null unless the configuration has transactions. */
export const kraftTransactions = (config: KraftClusterConfig, rules: Rules = {}): TransactionSetup | null =>
  config.transactions === undefined
    ? null
    : replicatedTransactions(
        createKraft(config, rules).kafka,
        config.transactions,
        config.budgets,
        metadataInLog,
        () => kraftCluster(config, rules).initial,
      )

/** The model `kraft`: brokers, their clients, and the controllers that keep the metadata in a log of their own. */
export function kraftCluster(config: KraftClusterConfig, rules: Rules = {}): Model<KraftCluster> {
  const kraft = createKraft(config, rules)
  const { kafka } = kraft
  checkModelSize(kafka)
  const voters = controllersOf(config)
  const links = [...listLinks(kafka), ...controllerLinks(voters)].map(splitLink)
  const channels = ["fetchChannels", "clientChannels", "controllerChannels"] as const
  const network: NetworkFaults<KraftCluster> = { links, channels, inFlight: config.inFlight }
  const single = [
    ...kraftActions(kraft, toBudgets(config.budgets), voters),
    ...(config.cutLinks === "heal" ? [healLink<KraftCluster>({ links })] : []),
    cutLink<KraftCluster>(network),
  ]
  // `withShutdownOrder` allows a controlled shutdown only when the setting `shutdowns` does. `withSites` adds the faults of whole
  // sites and racks. In the sites that it gets, the process `controller` belongs to the rack with a majority of the voters.
  const actions = inFixedOrder(
    withSites(
      withShutdownOrder(single, config.shutdowns, kafka),
      withActiveController(config),
      network,
      (process, state) =>
        process === controllerProcess ? findControllerCrash(config, state) : findNumberedCrash(process),
    ),
    kraftSchedule,
  )
  // The model is built in layers. `plain` starts cold and has the cluster's own actions, `cold` adds transactions and a user's
  // changes, and the result has the configured start state and `prompt`. If controller 1 is the only voter, it leads from its start.
  // Where an operator changes a static quorum, the spare controllers are down until they are listed.
  const formatted = coldStart(config, kafka, voters)
  const started = voters.length === 0 ? formatted : applyEffect(formatted, (draft) => leadIfAlone(kraft, draft, 1))
  const plain: Model<KraftCluster> = {
    name: "kraft",
    components,
    initial: changesStaticVoters(config.kraft, toBudgets(config.budgets)) ? withoutRunningSpares(started) : started,
    actions,
    symmetry: { none: noSymmetry },
    story: createKraftTimeline(voters.length > 0, rules),
  }
  const cold = withUserChanges(withTransactions(plain, kafka, kraftTransactions(config, rules)), rules, {
    partitions: kafka.partitions,
    controller: retryElection(kraft),
    leader: retryCommit(kafka),
  })
  const prompt = selectPromptActions(
    [...config.prompt.flatMap((kind) => promptActions[kind]), ...promptDiskReports(config)],
    cold,
  )
  // The start state is computed without joint ISR changes, because saved traces begin at that state. `beforeInput` also keeps a
  // transactional application from reading its input before the run.
  const starting = { ...cold, actions: cold.actions.filter(({ name }) => name !== "ShrinkIsrJointly") }
  const atRest = computeStartState(config.start, beforeInput(starting), kafka, startBroker)
  const initial =
    config.start === "created" ? runUntilSettled(beforeInput(starting), rules, withNewTopics(kraft, atRest)) : atRest
  return withTiming({ ...cold, initial }, prompt, config.late)
}

/**
 * For `start: created`: the controller creates the topics once all brokers are active, so that the first replica of each
 * partition leads. The ZooKeeper mode needs no such step, because its first controller elects those replicas anyway.
 */
const withNewTopics = ({ kafka, rules }: Kraft, state: KraftCluster): KraftCluster =>
  applyEffect(state, (draft) => {
    for (const { settings, ...topic } of initialTopics(kafka)) {
      const created = { uncleanElection: rules.uncleanElection === "on", ...topic, ...settings }
      append(draft, withTopic(rules, newestVersion(draft).metadata, created))
    }
  })

/**
 * How `check` searches the controllers alone. Single votes show races within an election. Elections in one step leave
 * room for several leaders in a row. Undefined where the quorum is one process.
 *
 * `actions` are the only ones that these searches take, `about` is a phrase for the report, `work` has their budgets,
 * and `settings` has the configuration overrides of each search.
 */
export function planQuorumSearch(config: KraftClusterConfig) {
  const voters = controllersOf(config)
  if (voters.length === 0) return undefined
  return {
    actions: votersActions(createKraft(config), voters, toBudgets(config.budgets)).map(({ name }) => name),
    about: "with early elections among the controllers alone",
    work: { electionTimeouts: 2 },
    settings: [{ prompt: config.prompt }, { prompt: [...new Set([...config.prompt, "elections"])] }],
  }
}

/** The controllers of the quorum, voters first. None where it is one process. */
function controllersOf({ kraft }: Pick<KraftClusterConfig, "kraft">): readonly VoterId[] {
  const { grain, controllers, spareControllers } = kraft
  if (grain === "log") return []
  return upTo(grain === "voters" ? controllers + spareControllers : controllers)
}

/** All processes have just been started. The topics exist, and nobody leads their partitions yet. */
export function coldStart(
  { budgets, kraft, sites, start }: KraftClusterConfig,
  kafka: Kafka,
  voters: readonly VoterId[],
): KraftCluster {
  const data = newColdDataPlane(kafka)
  const brokers = Object.fromEntries(
    Object.entries(data.brokers).map(([id, broker]) => [id, { ...broker, isStarting: true as const }]),
  )
  const metadata = initialMetadata(
    start === "created" ? [] : initialTopics(kafka),
    kraft.eligibleLeaderReplicas === "on",
  )
  const observers = hasStaticVoters({ rules: kraft }) ? [] : voters.slice(kraft.controllers)
  const follower = { position: null, registering: null, stoppedCleanly: null }
  return {
    ...data,
    brokers,
    links: Object.fromEntries([...listLinks(kafka), ...controllerLinks(voters)].map((link) => [link, true])),
    budgets: { ...toBudgets(budgets), ...siteBudgets(sites) },
    ...noReplacedProcesses(toBudgets(budgets)),
    history: noKafkaHistory,
    ...(voters.length === 0
      ? {
          metadataLog: { versions: [{ offset: 0, metadata }], committed: 0 },
          controller: { epoch: 1, sessions: [], stopping: {} },
          quorum: {},
        }
      : newQuorum(
          voters,
          metadata,
          kraft.grain === "voters" ? voters.slice(0, kraft.controllers) : undefined,
          observers,
        )),
    followers: Object.fromEntries(kafka.brokers.map((broker) => [broker, follower])),
    controllerChannels: Object.fromEntries(
      kafka.brokers
        .map(brokerProcess)
        .flatMap((process) => [linkName(process, controllerProcess), linkName(controllerProcess, process)])
        .map((link) => [link, []]),
    ),
  }
}

/** Kafka creates a partition with its first replica as the leader, so that one counts as its last leader. */
function initialMetadata(topics: ReturnType<typeof initialTopics>, hasElr: boolean): MetadataImage {
  const partition = (replicas: readonly number[]) => ({
    replicas,
    adding: [],
    removing: [],
    isr: replicas,
    elr: [],
    lastLeader: hasElr ? (replicas[0] ?? null) : null,
    leader: null,
    leaderEpoch: 0,
    partitionEpoch: 0,
    isRecovering: false,
  })
  return {
    brokers: {},
    topics: Object.fromEntries(
      topics.map((one) => [one.topic, { topicId: one.topicId, ...one.settings, ...pickPartitionIds(one) }]),
    ),
    partitions: Object.fromEntries(
      topics.flatMap((one) => listAssigned(one.topic, one).map(([name, replicas]) => [name, partition(replicas)])),
    ),
  }
}

/** The links that are used: between brokers, to the controller, and from clients to brokers. */
function listLinks({ brokers, clients }: Kafka): string[] {
  const processes = brokers.map(brokerProcess)
  const toBrokers = [controllerProcess, ...clients.map(clientProcess)].flatMap((other) =>
    processes.flatMap((process) => [linkName(other, process), linkName(process, other)]),
  )
  return [...allLinks(processes), ...toBrokers]
}
