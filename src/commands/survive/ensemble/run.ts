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
import { type Layout, type Server, votersOf } from "../layout.ts"
import { type Chapter, renumbered, sceneOf } from "../runs/chapter.ts"
import type { Fate } from "../runs/outcome.ts"
import type { Incident } from "../runs/run.ts"

/** The model of an ensemble after some steps. Its servers 1, 2, … are the voters, by their seats. */
interface Run {
  readonly config: ZooKeeperConfig
  readonly model: Model<ZooKeeperState>
  readonly state: ZooKeeperState
  readonly steps: readonly EnabledStep<ZooKeeperState>[]
}

/** One way in which a failure happens to an ensemble, and what it leads to. */
export interface Way {
  readonly fate: Fate
  readonly story: readonly Chapter[]
}

/** Writes a node, lets the incidents happen one after another, and tries what still works. */
export function wayOf(layout: Layout, incidents: readonly Incident[]): Way {
  const start = cached(starts, layout, () => startOf(layout))
  const story: Chapter[] = []
  let end = start
  for (const incident of incidents) {
    const next = after(end, stepsFor(end, incident))
    story.push(chapterOf(layout, end, next, incident.says))
    end = next
  }
  const written = after(end, [write])
  const writes = versionIn(written) > versionIn(end)
  const fate = {
    writes,
    copies: writes ? servingIn(layout, written).length : 0,
    reads: end.state.zkClients[client]?.phase === "connected",
    keepsRecords: versionIn(writes ? end : healed(layout, end)) >= versionIn(start),
  }
  return { fate, story }
}

const client = "client1"
const write: Step = { action: "ClientWrites", choice: { client } }

/** More steps and faults than any run needs. */
const plenty = 1_000

const starts = new WeakMap<Layout, Run>()

function startOf({ metadata, servers }: Layout): Run {
  invariant(metadata.kind === "zookeeper", "an ensemble has no controllers")
  const { kind: _, servers: voters, ...votes } = metadata
  const config = zooKeeperConfig.parse({
    servers: voters,
    zookeeper: { ...votes, grain: "atomic", electors: "anyQuorum" },
    budgets: { serverCrashes: plenty, serverDiskLosses: plenty, cuts: plenty, writes: plenty },
  })
  const model = zooKeeper(config)
  const crashes = servers.filter(({ isDown }) => isDown).map(crash)
  return after(after({ config, model, state: initialState(model), steps: [] }, crashes), [write])
}

const crash = ({ seat }: Server): Step => ({ action: "CrashServer", choice: { server: seat } })

const restart = ({ seat, isEphemeral }: Server, losesDisk = isEphemeral): Step => ({
  action: losesDisk ? "RestartServerWithoutDisk" : "RestartServer",
  choice: { server: seat },
})

const linksIn = ({ state }: Run): readonly ReturnType<typeof splitLink>[] => Object.keys(state.links).map(splitLink)

function stepsFor(run: Run, { does, servers, losesDisk }: Incident): readonly Step[] {
  if (does === "comeBack") return servers.filter((one) => !one.cannotRejoin).map((one) => restart(one, losesDisk))
  if (does !== "cutOff") return servers.map(crash)
  const inside = servers.map(({ seat = 0 }) => serverProcess(seat))
  return linksIn(run)
    .filter(({ from, to }) => inside.includes(from) !== inside.includes(to))
    .map((link) => ({ action: "CutLink", choice: { ...link, inFlight: run.config.inFlight } }))
}

const healed = ({ servers }: Layout, run: Run): Run =>
  after(run, [
    ...linksIn(run).map((choice) => ({ action: "HealLink", choice })),
    ...servers.filter(({ isDown }) => !isDown).map((one) => restart(one)),
  ])

/** Takes the steps that are possible, and lets the ensemble settle. In the worst case, servers with empty disks vote first. */
function after(before: Run, wanted: readonly Step[]): Run {
  const run = wanted.reduce(taking, before)
  const protocol = run.model.actions.filter(({ kind }) => kind === "protocol")
  const early = runFairly(protocol, run.state, plenty, { mayRun: isElectionWithoutData })
  const { state, steps } = runFairly(protocol, early.state, plenty)
  return { ...run, state, steps: [...run.steps, ...early.steps, ...steps] }
}

function taking(run: Run, wanted: Step): Run {
  const { model, state, steps } = run
  const step = findStep(model, state, wanted)
  return step && isEnabled(state, step) ? { ...run, state: take(state, step), steps: [...steps, step] } : run
}

const isElectionWithoutData = ({ action, choice }: Step, { servers }: ZooKeeperState): boolean =>
  action === "ElectZooKeeperLeader" && servers[(choice as ElectionResult).leader]?.currentEpoch === 0

/** How many of the client's writes the leader has. */
const versionIn = ({ state }: Run): number =>
  state.servers[leaderServer(state) ?? 0]?.tree.nodes[sharedPath]?.version ?? 0

const servingIn = (layout: Layout, { state }: Run): readonly number[] =>
  votersOf(layout).flatMap(({ id, seat = 0 }) => (isServing(state.servers[seat]) ? id : []))

function chapterOf(layout: Layout, before: Run, run: Run, event: string): Chapter {
  const { model, config, state, steps } = run
  const ids = votersOf(layout).map(({ id }) => id)
  const realId = (seat: number): number => ids[seat - 1] ?? seat
  const leader = leaderServer(state)
  const trails = [{ from: before.state, steps: steps.slice(before.steps.length) }]
  return {
    event,
    leader: leader && realId(leader),
    isr: servingIn(layout, run),
    draw: () => renumbered(sceneOf(model, before.state, state, trails), realId, "servers?"),
    retrace: () => ({
      system: "zookeeper",
      config,
      steps,
      healing: healed(layout, run).steps.slice(steps.length),
      ids,
    }),
  }
}
