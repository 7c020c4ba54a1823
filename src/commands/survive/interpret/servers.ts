import { compareVersions } from "../../../formats/spec/versions.ts"
import { joinTruncated } from "../../../support/nearest.ts"
import { type Metadata, modelledMost } from "../cluster.ts"
import type { Place } from "../files/setting.ts"
import { hasQuorum, type Server } from "../layout.ts"
import { type Ensemble, ensembleFrom, plainEnsemble } from "./ensemble.ts"
import type { Findings } from "./findings.ts"
import type { Given } from "./given.ts"
import { unknownSeatsOf } from "./known-servers.ts"
import { freeIds, type KafkaNode, nodeLike, nodesOf, sharedProcesses } from "./nodes.ts"
import { isRunning, type Parts, replicaIds } from "./parts.ts"
import { kraftMembers } from "./quorum/kraft-members.ts"
import { withMistakes } from "./quorum/mistakes.ts"
import { inRacks } from "./racks.ts"
import { countOf, rackOf, rolesOf, settingOf } from "./values.ts"
import { hasRoles, showsKraft, stoppedVoters, withVoterCount, withVoters } from "./voters.ts"

/** The processes of a cluster. */
export interface Servers {
  readonly nodes: readonly KafkaNode[]
  readonly servers: readonly Server[]
  readonly metadata: Metadata
  readonly isRackAware: boolean
}

/** Puts together the brokers and the quorum of a cluster that runs some release. */
export function serversOf(parts: Parts, given: Given, release: string | undefined, findings: Findings): Servers {
  const described = nodesOf(parts, findings)
  const stated = ensembleOf(described, parts, given, release, findings)
  const other = findings.lean(["voters"], { best: modelledMost, worst: 1 })
  const ensemble = stated && other !== undefined ? plainEnsemble(other) : stated
  const controllers = given.controllers ?? other
  const isShown = ensemble === undefined && showsKraft(described, parts)
  const withQuorum = isShown && hasVoters(described, parts) ? withVoters(described, parts, findings) : described
  const sized = withBrokerCount(withQuorum, parts, given, findings)
  let nodes = sized
  if (ensemble !== undefined)
    nodes = sized.filter(({ isBroker }) => isBroker).map((node) => ({ ...node, isController: false }))
  else if (controllers !== undefined) nodes = withVoterCount(sized, controllers)
  else if (!sized.some(({ isController }) => isController)) nodes = withVoters(sized, parts, findings)
  const voters = nodes.filter(({ isController }) => isController)
  const down = downIn(nodes, parts, findings)
  const ephemeral = nodes.find((node) => node.ephemeral !== undefined)?.ephemeral
  if (ephemeral !== undefined) findings.take({ ...ephemeral, name: "storage", value: "" }, "ephemeral")
  const servers = nodes.map(
    (node): Server => ({
      kind: node.isBroker ? "broker" : "controller",
      id: node.id,
      seat: node.isController ? voters.indexOf(node) + 1 : undefined,
      rack: rackOf(node)?.value.trim(),
      isEphemeral: node.ephemeral !== undefined,
      isDown: down.has(node.id),
      unknownSeats:
        ensemble && (given.zookeeper ?? other) === undefined
          ? unknownSeatsOf(node, parts.ensembles[0] ?? [], ensemble, findings)
          : undefined,
    }),
  )
  const metadata: Metadata = ensemble?.metadata ?? {
    kind: "kraft",
    controllers: voters.length,
    onBrokers: voters.some((one) => one.isBroker),
  }
  const isChecked = (ensemble ?? controllers) === undefined && !isRunning(parts)
  const shared = sharedProcesses(parts)
  const members = isChecked ? kraftMembers(parts.kafka.filter((one) => !shared.includes(one))) : []
  const all = [...withMistakes(servers, members, findings), ...(ensemble?.servers ?? [])]
  const placed = inRacks(all, nodes.map(rackOf).find(Boolean), given, findings)
  // A broker outlives its quorum, but does not start without one.
  const starts = isRunning(parts) || hasQuorum({ metadata, servers: all })
  return {
    nodes,
    isRackAware: given.racks !== undefined || !nodes.some((node) => node.isBroker && rackOf(node)?.name === "zone"),
    servers: starts ? placed : placed.map((one) => (one.kind === "broker" ? { ...one, isDown: true } : one)),
    metadata,
  }
}

/** Whether the input has ids of voters. Assumed voters get theirs after the brokers. */
const hasVoters = (nodes: readonly KafkaNode[], { observed }: Parts): boolean =>
  observed.some(({ role }) => role === "controller") ||
  nodes.some((node) => node.isController || settingOf(node, "controller.quorum.voters") !== undefined)

/** Undefined for a cluster with KRaft. */
function ensembleOf(
  nodes: readonly KafkaNode[],
  parts: Parts,
  given: Given,
  release: string | undefined,
  findings: Findings,
): Ensemble | undefined {
  if (given.zookeeper !== undefined) return plainEnsemble(given.zookeeper)
  if (given.controllers !== undefined) return undefined
  if (showsKraft(nodes, parts)) {
    const inZooKeeper = nodes.find((node) => !hasRoles(node) && settingOf(node, "zookeeper.connect") !== undefined)
    const place = parts.ensembles[0]?.[0] ?? (inZooKeeper && settingOf(inZooKeeper, "zookeeper.connect"))
    const says =
      "the input has both ZooKeeper and KRaft controllers. A migration is not modelled. The table is for the controllers; --zookeeper N gives the table for ZooKeeper"
    if (place !== undefined) findings.note(place, says, "voters")
    return undefined
  }
  const found = ensembleFrom(parts, [...nodes, ...sharedProcesses(parts)], findings)
  if (found !== undefined) return found
  if (nodes.some(hasRoles) || compareVersions(release ?? "0", "4.0") >= 0) return undefined
  findings.assume("3 ZooKeeper servers")
  findings.guess("voters", "the input does not show the quorum. Add a zoo.cfg, --zookeeper N or --controllers N")
  return plainEnsemble(3)
}

/** The file of a single broker does not say how many there are. Then there are three, or as many as a topic needs. */
function withBrokerCount(
  nodes: readonly KafkaNode[],
  parts: Parts,
  given: Given,
  findings: Findings,
): readonly KafkaNode[] {
  const { kafka, topics, observed } = parts
  const brokers = nodes.filter(({ isBroker }) => isBroker)
  const place =
    kafka.find((one) => !one.isAlone && one.count > 0 && rolesOf(one).isBroker) ??
    observed.find(({ role, settings }) => role !== "controller" && settings === undefined) ??
    topics.find(({ partitions }) => partitions !== undefined) ??
    (brokers.length > 1 ? (kafka[0] ?? observed[0]) : undefined)
  if (place !== undefined && brokers.length > 0) findings.count(place, "brokers", brokers.length)
  const copies = [
    ...topics.map((topic) => topic.replicationFactor),
    ...nodes.map((node) => settingOf(node, "default.replication.factor")),
  ]
  const assumed = copies.reduce(
    (most, one) => Math.max(most, one ? countOf(one) : 0),
    Math.max(3, given.replicationFactor ?? 0),
  )
  const isKnown = place !== undefined && brokers.length > 0
  const count =
    given.brokers ?? (isKnown ? leastBrokers(brokers.length, place, parts, findings) : Math.min(assumed, 1_000))
  if (given.brokers === undefined && !isKnown) findings.assume(`${count} brokers`)
  const kept = new Set(brokers.toSorted((a, b) => Number(b.isController) - Number(a.isController)).slice(0, count))
  const model = brokers[0] ?? {
    ...nodeLike(undefined, 0),
    settings: [...parts.defaults, ...sharedProcesses(parts).flatMap((one) => one.settings)],
  }
  const more = freeIds(
    nodes.map(({ id }) => id),
    Math.max(count - brokers.length, 0),
    brokers[0]?.id,
  )
  return [
    ...nodes.map((node) => ({ ...node, isBroker: kept.has(node) })).filter((one) => one.isBroker || one.isController),
    ...more.map((id) => nodeLike(model, id, { isAssumed: true })),
  ]
}

/**
 * Lists of replicas show only the brokers that have a replica. Unless `__consumer_offsets` is among them, there are taken to be enough
 * brokers for its three replicas.
 */
function leastBrokers(shown: number, source: Place, { topics }: Parts, findings: Findings): number {
  if (
    shown >= 3 ||
    !topics.some((topic) => topic === source) ||
    topics.some(({ name }) => name === "__consumer_offsets")
  )
    return shown
  findings.assume(`3 brokers (the replica lists show ${shown})`)
  findings.guess(
    "brokers",
    "the replica lists may not include every broker. Add the output of kafka-broker-api-versions, or --brokers N",
  )
  return findings.lean(["brokers"], { worst: shown }) ?? 3
}

/**
 * The processes that are down now. Tools rarely say so. They leave such a broker out of their lists, and it leaves every ISR that
 * has a leader.
 */
function downIn(nodes: readonly KafkaNode[], parts: Parts, findings: Findings): ReadonlySet<number> {
  const { topics, observed } = parts
  const up = new Set(observed.flatMap(({ id, isUp }) => (isUp === true ? id : [])))
  const down = new Set([
    ...observed.flatMap(({ id, isUp }) => (isUp === false ? id : [])),
    ...stoppedVoters(nodes, parts),
  ])
  for (const { partitions = [] } of topics)
    for (const { leader, isr } of partitions) if (leader !== null) for (const id of [leader, ...isr]) up.add(id)
  const assume = (ids: Iterable<number>, why: string): void => {
    const silent = [...ids].filter((id) => !up.has(id) && !down.has(id)).sort((a, b) => a - b)
    if (silent.length > 0)
      findings.assume(
        `${silent.length === 1 ? "broker" : "brokers"} ${joinTruncated(silent.map(String), 8)} down (${why})`,
      )
    for (const id of silent) down.add(id)
  }
  assume(replicaIds(topics), "in no ISR with a leader")
  // The settings of a single broker are no list of brokers.
  const running = observed.filter(({ role, isUp }) => role === "broker" && isUp === true)
  if (running.length > 1 || running.some(({ settings }) => settings === undefined))
    assume(
      nodes.flatMap(({ id, isBroker, isAssumed }) => (isBroker && !isAssumed ? id : [])),
      "not in the tool's list",
    )
  return down
}
