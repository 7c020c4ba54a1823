// Chooses the events of a random run, each once the one before it has run.
//
// Each run has a style of its own (swarm testing), because one bug needs many elections, and another many late messages. Of a few
// random draws it takes the first with a new situation, unless a script is under way.

import fc from "fast-check"
import { mixHash } from "../../engine/index.ts"
import { sampleValues } from "../sample.ts"
import { eventTypes } from "./event-types.ts"
import { newRecovery } from "./events.ts"
import { isOptionalOperation } from "./protocol.ts"
import { type DrawContext, locateDraw, resolveDraw } from "./resolve.ts"
import { newPicker } from "./roles.ts"
import { type EventDraw, type FollowUps, type LastEvent, scripts } from "./scripts.ts"
import type { Simulation } from "./simulation.ts"
import { SeenSituations } from "./situations.ts"
import type { NodeEvent } from "./types.ts"

/** What a run may multiply a weight by. */
const factors = { essential: [1, 1, 2, 2], other: [0, 0, 1, 3] } as const

/** What else a run picks for itself. */
const styles = {
  /** How many draws compete for each event. */
  candidates: [1, 8, 8],
  /** For how many events a node stays down. */
  downtime: [0, 0, 4, 12],
  /** After how many committed values the nodes take snapshots, as with a low threshold. */
  snapshotEvery: [0, 1, 2],
  /** Whether its last random event is the recovery of a bare majority. */
  lastMajority: [true, false, false],
  /** For how many election timeouts a leader has to stay in the end. */
  stay: [undefined, undefined, undefined, 2],
} as const

/** After one event in so many, its node goes down, unless another is. */
const downOdds = 4

/** Some events are impossible. The last one is a recovery of all nodes. */
export function* generateEvents(simulation: Simulation, runSeed: number, count: number): Iterable<NodeEvent> {
  const seed = mixHash(runSeed, simulation.nodes.length)
  const pick = newPicker(seed)
  const rated = Object.values(scripts).map((script) => ({ script, rate: pick(script.rates) }))
  const candidateCount = pick(styles.candidates)
  const downtime = pick(styles.downtime)
  const snapshotEvery = simulation.has("snapshot") ? pick(styles.snapshotEvery) : 0
  const endsInMajority = pick(styles.lastMajority) && count > 1
  const allUp: DrawContext = { simulation, seen: new SeenSituations(simulation), runSeed: seed, down: undefined }
  const drawAt = newDrawer(simulation, seed)
  let followUps: FollowUps = []
  let down = { node: 0, until: 0 }
  let snapshotAt = 0
  let id = 0

  for (let at = 0; at < count - Number(endsInMajority); at += 1) {
    const context = at < down.until ? { ...allUp, down: down.node } : allUp
    const [followUp, ...later] = followUps
    const draw = followUp
      ? { ...drawAt(at, 0), ...followUp }
      : findNewDraw(context, candidateCount, (one) => drawAt(at, one))
    id += 1
    const event = resolveDraw(context, draw, id)
    const before = simulation.history.committed
    yield event
    const { committed } = simulation.history
    const last: LastEvent = {
      draw,
      op: event.op,
      hasCommitted: committed !== before,
      hasWon: simulation.records.some((record) => record.event === event && record.winners.length > 0),
      isMinority: 2 * (event.peers.length + 1) <= simulation.nodes.length,
      isFollowUp: followUp !== undefined,
      isInScript: later.length > 0,
    }
    const chosen = rated.find(({ script, rate }) => script.follows(last) && pick([0, 1, 2, 3]) < rate)
    followUps = chosen?.script.events(simulation, last, pick) ?? later
    if (context === allUp && draw.seed % downOdds === 0) down = { node: event.node, until: at + 1 + downtime }
    if (snapshotEvery === 0 || committed.length < snapshotAt + snapshotEvery) continue
    snapshotAt = committed.length
    id += 1
    yield { id, op: "snapshot", node: event.node, peers: event.peers }
  }
  if (endsInMajority) yield resolveDraw(allUp, { op: "recover", seed, reach: pick(["majority", "outsiders"]) }, id + 1)
  yield { ...newRecovery(id + 2, simulation.nodes.length), idle: true, count: pick(styles.stay) }
}

/** The first of some draws whose situation is new, or else the very first. */
function findNewDraw(context: DrawContext, count: number, drawOf: (candidate: number) => EventDraw): EventDraw {
  for (let candidate = 0; candidate < count; candidate += 1) {
    const draw = drawOf(candidate)
    if (context.seen.addEvent(locateDraw(context, draw))) return draw
  }
  return drawOf(0)
}

/** Gives each candidate for each event a type, by this run's weights. */
function newDrawer({ has, timing }: Simulation, seed: number): (at: number, candidate: number) => EventDraw {
  const impossible = timing.orderedLinks ? "deliver" : "disconnect"
  const ops = (Object.keys(eventTypes) as NodeEvent["op"][]).filter(
    (op) => op !== impossible && (has(op) || !isOptionalOperation(op)),
  )
  const mix = sampleValues(fc.nat(factors.other.length - 1), seed, ops.length)
  const weighted = ops.flatMap((op, at) => {
    const { weight, isEssential } = eventTypes[op]
    const factor = factors[isEssential ? "essential" : "other"][mix[at] as number] as number
    return new Array<NodeEvent["op"]>(Math.round(10 * weight * factor)).fill(op)
  })
  return (at, candidate) => {
    const own = mixHash(mixHash(seed, at), candidate)
    return { op: newPicker(own)(weighted), seed: mixHash(own, 2) }
  }
}
