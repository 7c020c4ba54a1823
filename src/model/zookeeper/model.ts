import type { Image, Model, Symmetry } from "../../engine/model.ts"
import { hasBudget, toBudgets, withFollowUpSteps } from "../budgets.ts"
import { withUserChanges } from "../extension.ts"
import { cutLink, healLink, type NetworkFaults } from "../network/faults.ts"
import { siteBudgets, withSites } from "../network/sites.ts"
import { allLinks, type ProcessName, splitLink } from "../network/state.ts"
import type { Rules } from "../rules.ts"
import { inFixedOrder } from "../schedule.ts"
import { type EnsembleSetup, zooKeeperActions } from "./actions.ts"
import { breakConnection, freshClient } from "./client/connection.ts"
import { plainClientActions } from "./client/plain-clients.ts"
import { type ZooKeeperConfig, zooKeeperConfig } from "./config.ts"
import { parentPath, sharedPath } from "./data/paths.ts"
import { buildTree, findLastZxid } from "./data/tree.ts"
import { zxid } from "./data/zxid.ts"
import { createEnsembleTimeline } from "./descriptions/index.ts"
import { initialHistory, initialServers, zooKeeperChannels } from "./initial.ts"
import { countVoters, hasOwnLists, restartWithMembers, serversWithLists } from "./member-changes.ts"
import { withNewServers } from "./new-servers.ts"
import { diskErrorActions } from "./peer/actions/disk-errors.ts"
import { stalledCommitActions } from "./peer/actions/stalled-commits.ts"
import { voteConnectionActions, voteConnections } from "./peer/actions/vote-connections.ts"
import { initialPeers } from "./peer/initial.ts"
import { ensembleSchedule, plainSchedule } from "./schedule.ts"
import {
  type SessionId,
  serverProcess,
  type ZooKeeperState,
  zooKeeperChannelKeys,
  zooKeeperComponents,
} from "./state.ts"

/**
 * Builds the model `zookeeper`: an ensemble, its clients, and faults. By default the ensemble is stable, and no client is connected yet.
 *
 * @example
 * const model = zooKeeper(zooKeeperConfig.parse({ servers: 5 }))
 */
export function zooKeeper(
  config: ZooKeeperConfig = zooKeeperConfig.parse({}),
  rules: Rules = {},
): Model<ZooKeeperState> {
  const clients: readonly ProcessName[] = Array.from({ length: config.clients }, (_, i) => `client${i + 1}`)
  const ensemble: EnsembleSetup = {
    servers: countVoters(config),
    clients,
    behaviour: config.zookeeper,
    replacedRules: rules,
    hasOwnLists: hasOwnLists(config),
  }
  const { observers } = config.zookeeper
  const budgets = toBudgets(config.budgets)
  const losesVotes = hasBudget({ budgets }, "staleConnections")
  const names = allProcessLinks(clients, ensemble.servers + observers)
  const links = names.map(splitLink)
  const sessions = config.attachedTo === 0 ? {} : firstSessions(clients)
  const tree = buildTree(
    [
      { path: sharedPath, data: null },
      { path: parentPath, data: null },
    ],
    sessions,
  )
  const initial: ZooKeeperState = {
    servers: ensemble.hasOwnLists
      ? serversWithLists(config, tree)
      : initialServers(config.servers, tree, config.zookeeper),
    zkClients: Object.fromEntries(clients.map((client) => [client, freshClient])),
    links: {
      ...Object.fromEntries(names.map((link) => [link, true])),
      ...(losesVotes ? voteConnections(ensemble) : {}),
    },
    zkChannels: zooKeeperChannels(clients, ensemble.servers + observers),
    ...initialPeers(config.zookeeper, config.servers, findLastZxid(tree)),
    budgets: { ...budgets, ...siteBudgets(config.sites) },
    history: initialHistory(tree, config.servers, config.zookeeper),
  }
  const network: NetworkFaults<ZooKeeperState> = {
    links,
    channels: zooKeeperChannelKeys,
    inFlight: config.inFlight,
    onLoss: breakConnection,
  }
  const actions = [
    ...zooKeeperActions(ensemble),
    ...plainClientActions(ensemble),
    ...withFollowUpSteps(budgets, voteConnectionActions(ensemble)),
    ...diskErrorActions(ensemble),
    ...(ensemble.hasOwnLists ? [restartWithMembers(ensemble, config.newMembers)] : []),
    ...withFollowUpSteps(budgets, stalledCommitActions(ensemble)),
    healLink<ZooKeeperState>({ links }),
    cutLink<ZooKeeperState>(network),
  ]
  const model: Model<ZooKeeperState> = {
    name: "zookeeper",
    components: zooKeeperComponents,
    initial: withNewServers(attachClients(initial, config.attachedTo, sessions), config.servers, config.newServers),
    actions: inFixedOrder(withSites(actions, config.sites, network), [
      ...ensembleSchedule(config.zookeeper),
      ...plainSchedule,
    ]),
    symmetry: config.sites === undefined ? [clientsAreAlike(clients)] : { none: "sites tell processes apart" },
    story: createEnsembleTimeline({ serverLabel: "server", detail: "transactions" }),
  }
  return withUserChanges(model, rules)
}

/** One session for each client, opened before the first epoch. */
const firstSessions = (clients: readonly ProcessName[]): Readonly<Record<SessionId, ProcessName>> =>
  Object.fromEntries(clients.map((client, index) => [zxid(0, index + 1), client]))

/** Connects the clients of these sessions to a server. No server has the id 0, so that id leaves the state as it is. */
function attachClients(
  state: ZooKeeperState,
  id: number,
  sessions: Readonly<Record<SessionId, ProcessName>>,
): ZooKeeperState {
  const server = state.servers[id]
  if (server === undefined) return state
  const zkClients = { ...state.zkClients }
  const connections = { ...server.connections }
  for (const session of Object.keys(sessions).map(Number)) {
    const client = sessions[session] ?? ""
    zkClients[client] = { ...freshClient, phase: "connected", server: id, session }
    connections[client] = { session, dataWatches: [], childWatches: [] }
  }
  return { ...state, zkClients, servers: { ...state.servers, [id]: { ...server, connections } } }
}

/** Clients have no links to each other. */
function allProcessLinks(clients: readonly ProcessName[], servers: number) {
  const processes = [...Array.from({ length: servers }, (_, i) => serverProcess(i + 1)), ...clients]
  return allLinks(processes).filter((link) => {
    const { from, to } = splitLink(link)
    return !(clients.includes(from) && clients.includes(to))
  })
}

/** Replaces process names in a value, also within strings such as `client1>zk2`. */
function renameProcesses<T>(value: T, image: Image): T {
  if (typeof value === "string") return value.replaceAll(/\w+/g, (word) => image(word)) as T
  if (Array.isArray(value)) return value.map((part) => renameProcesses(part, image)) as T
  if (typeof value !== "object" || value === null) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, part]) => [renameProcesses(key, image), renameProcesses(part, image)]),
  ) as T
}

/**
 * All plain clients behave the same. Servers do not: of two equally advanced ones, the one with the larger number is
 * elected.
 */
const clientsAreAlike = (clients: readonly ProcessName[]): Symmetry<ZooKeeperState> => ({
  of: "clients",
  members: clients,
  renaming: {
    servers: { value: renameProcesses },
    zkClients: { entry: renameProcesses, value: renameProcesses },
    links: { entry: renameProcesses },
    zkChannels: { entry: renameProcesses, value: renameProcesses },
    peers: { value: renameProcesses },
    quorumChannels: { value: renameProcesses },
    history: { whole: renameProcesses },
  },
})
