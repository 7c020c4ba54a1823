// Runs one sequence of outage events on the model of a ZooKeeper ensemble, and probes whether it still serves reads and
// writes, and still has a write from before the events.

import { type ClusterLayout, type LayoutServer, votersOf } from "../../../deployment/layout.ts"
import { runFairly } from "../../../engine/healing.ts"
import { type EnabledStep, initialState, type Model, type Step } from "../../../engine/index.ts"
import { findStep, isEnabled, take } from "../../../engine/walk.ts"
import { splitLink } from "../../../model/network/state.ts"
import type { ElectionResult } from "../../../model/zookeeper/ensemble.ts"
import {
  isServing,
  leaderServer,
  serverProcess,
  sharedPath,
  type ZooKeeperConfig,
  type ZooKeeperState,
  zooKeeper,
  zooKeeperConfig,
} from "../../../model/zookeeper/index.ts"
import { cached } from "../../../support/collections.ts"
import { invariant } from "../../../support/errors.ts"
import type { PartitionOutcome } from "../runs/outcome.ts"
import type { OutageEvent } from "../runs/run.ts"
import { drawEvent, renumber, type SurvivalEvent } from "../runs/timeline-event.ts"
import { toEnsembleIncident } from "./incident.ts"

/** The model of an ensemble after some steps. Its servers 1, 2, … are the voters, by their seats. */
interface Run {
  readonly config: ZooKeeperConfig
  readonly model: Model<ZooKeeperState>
  readonly state: ZooKeeperState
  readonly steps: readonly EnabledStep<ZooKeeperState>[]
}

/** One way in which a failure happens to an ensemble, and what it leads to. */
export interface EnsembleCase {
  readonly outcome: PartitionOutcome
  readonly timeline: readonly SurvivalEvent[]
}

/** Writes a node, lets the events happen one after another, and tries what still works. */
export function runOutageEvents(layout: ClusterLayout, outageEvents: readonly OutageEvent[]): EnsembleCase {
  const start = cached(starts, layout, () => startRun(layout))
  const timeline: SurvivalEvent[] = []
  let end = start
  for (const [index, outageEvent] of outageEvents.entries()) {
    const next = runAndSettle(end, stepsFor(end, outageEvent))
    const toIncident = () => toEnsembleIncident(layout, outageEvents.slice(0, index + 1))
    timeline.push({ ...createTimelineEvent(layout, end, next, outageEvent.says), toIncident })
    end = next
  }
  const written = runAndSettle(end, [write])
  const writes = versionIn(written) > versionIn(end)
  const outcome = {
    writes,
    copies: writes ? servingIn(layout, written).length : 0,
    reads: end.state.zkClients[client]?.phase === "connected",
    keepsRecords: versionIn(writes ? end : heal(layout, end)) >= versionIn(start),
  }
  return { outcome, timeline }
}

const client = "client1"
const write: Step = { action: "ClientWrites", choice: { client } }

/** More steps and faults than any run needs. */
const plenty = 1_000

const starts = new WeakMap<ClusterLayout, Run>()

function startRun({ metadata, servers }: ClusterLayout): Run {
  invariant(metadata.kind === "zookeeper", "an ensemble has no controllers")
  const { kind: _, servers: voters, ...votes } = metadata
  // `atomic` is the coarsest grain. With `anyQuorum`, any quorum can elect a leader without waiting for the others, so
  // that servers with empty disks can win.
  const config = zooKeeperConfig.parse({
    servers: voters,
    zookeeper: { ...votes, grain: "atomic", electors: "anyQuorum" },
    budgets: { serverCrashes: plenty, serverDiskLosses: plenty, cuts: plenty, writes: plenty },
  })
  const model = zooKeeper(config)
  const crashes = servers.filter(({ isDown }) => isDown).map(crash)
  return runAndSettle(runAndSettle({ config, model, state: initialState(model), steps: [] }, crashes), [write])
}

const crash = ({ seat }: LayoutServer): Step => ({ action: "CrashServer", choice: { server: seat } })

const restart = ({ seat, isEphemeral }: LayoutServer, losesDisk = isEphemeral): Step => ({
  action: losesDisk ? "RestartServerWithoutDisk" : "RestartServer",
  choice: { server: seat },
})

const linksIn = ({ state }: Run): readonly ReturnType<typeof splitLink>[] => Object.keys(state.links).map(splitLink)

function stepsFor(run: Run, { does, servers, losesDisk }: OutageEvent): readonly Step[] {
  if (does === "comeBack") return servers.filter((one) => !one.cannotRejoin).map((one) => restart(one, losesDisk))
  if (does !== "cutOff") return servers.map(crash)
  const inside = servers.map(({ seat = 0 }) => serverProcess(seat))
  return linksIn(run)
    .filter(({ from, to }) => inside.includes(from) !== inside.includes(to))
    .map((link) => ({ action: "CutLink", choice: { ...link, inFlight: run.config.inFlight } }))
}

const heal = ({ servers }: ClusterLayout, run: Run): Run =>
  runAndSettle(run, [
    ...linksIn(run).map((choice) => ({ action: "HealLink", choice })),
    ...servers.filter(({ isDown }) => !isDown).map((one) => restart(one)),
  ])

/**
 * Takes the steps that are possible, and lets the ensemble settle. In the worst case, servers with empty disks vote
 * first.
 */
function runAndSettle(before: Run, wanted: readonly Step[]): Run {
  const run = wanted.reduce(takeIfEnabled, before)
  const protocol = run.model.actions.filter(({ kind }) => kind === "protocol")
  const early = runFairly(protocol, run.state, plenty, { mayRun: isElectionWithoutData })
  const { state, steps } = runFairly(protocol, early.state, plenty)
  return { ...run, state, steps: [...run.steps, ...early.steps, ...steps] }
}

function takeIfEnabled(run: Run, wanted: Step): Run {
  const { model, state, steps } = run
  const step = findStep(model, state, wanted)
  return step && isEnabled(state, step) ? { ...run, state: take(state, step), steps: [...steps, step] } : run
}

/** Whether a step elects a server with an empty disk, which has the epoch 0. Such an election can lose every write. */
const isElectionWithoutData = ({ action, choice }: Step, { servers }: ZooKeeperState): boolean =>
  action === "ElectZooKeeperLeader" && servers[(choice as ElectionResult).leader]?.currentEpoch === 0

/** How many of the client's writes the leader has. */
const versionIn = ({ state }: Run): number =>
  state.servers[leaderServer(state) ?? 0]?.tree.nodes[sharedPath]?.version ?? 0

const servingIn = (layout: ClusterLayout, { state }: Run): readonly number[] =>
  votersOf(layout).flatMap(({ id, seat = 0 }) => (isServing(state.servers[seat]) ? id : []))

function createTimelineEvent(
  layout: ClusterLayout,
  before: Run,
  run: Run,
  event: string,
): Omit<SurvivalEvent, "toIncident"> {
  const { model, config, state, steps } = run
  const ids = votersOf(layout).map(({ id }) => id)
  const realId = (seat: number): number => ids[seat - 1] ?? seat
  const leader = leaderServer(state)
  const trails = [{ from: before.state, steps: steps.slice(before.steps.length) }]
  return {
    event,
    leader: leader && realId(leader),
    isr: servingIn(layout, run),
    draw: () => renumber(drawEvent(model, before.state, state, trails), realId, "servers?"),
    retrace: () => ({
      system: "zookeeper",
      config,
      steps,
      healing: heal(layout, run).steps.slice(steps.length),
      ids,
    }),
  }
}
