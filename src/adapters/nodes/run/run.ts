// Makes one run of single nodes: it starts them, and performs saved or random events until a rule is violated.

import { upTo } from "../../../model/up-to.ts"
import { type AdapterConnection, AdapterError, callAdapter } from "../../protocol/connection.ts"
import type { NodeEvent, NodeRun } from "../../protocol/node-types.ts"
import { RuleViolation } from "../../protocol/rules.ts"
import {
  type AdapterRunLimits,
  addCount,
  catchFailure,
  type FinishedAdapterRun,
  type RandomNodeRun,
} from "../../result/finished-run.ts"
import { generateEvents } from "../generate/generate.ts"
import { recover } from "../recovery/recover.ts"
import { countCoverage } from "../report/coverage.ts"
import { buildNodeTimeline } from "../report/timeline.ts"
import { findRequiredRole, isEventOffered, isEventPossible } from "../simulate/events.ts"
import { performEvent } from "../simulate/perform.ts"
import { countNameOfQueue } from "../simulate/queues.ts"
import { type EventRecord, Simulation } from "../simulate/simulation.ts"
import { areVotersInDoubt } from "../simulate/voters.ts"
import { listLossProbes } from "./loss-probes.ts"
import { listSimplerRuns } from "./simpler-runs.ts"

/** An event that could not run: because the adapter lacks or forbids it, because its node has another role, or for another reason. */
export interface SkippedEvent {
  readonly event: NodeEvent
  readonly reason: "adapter" | "role" | "other"
}

export interface FinishedNodeRun extends FinishedAdapterRun {
  readonly run: NodeRun
  readonly records: readonly EventRecord[]
  readonly skipped: readonly SkippedEvent[]
  readonly sentTypes: readonly string[]
  /** Whether in the end a voter lists other voters than the newest leader does. */
  readonly endsWithVotersInDoubt: boolean
  /** The node that has failed, if the run knows it. */
  readonly failedNode: number | undefined
}

/**
 * Runs events on new nodes, until the first violation. If a node fails in a random run, the result also has the detour,
 * which the check takes if that failure is a known one.
 */
export async function runNodes(
  connection: AdapterConnection,
  planned: RandomNodeRun,
  limits: AdapterRunLimits,
): Promise<FinishedNodeRun> {
  const finished = await runEvents(connection, planned, limits)
  const { failedNode: node, run } = finished
  const last = run.events.at(-1)
  if (node === undefined || last === undefined || planned.randomEvents === undefined) return finished
  // The detour: a node that has failed has no state to go on from. So it crashes in place of that event, which also ends its
  // connections. If the event was itself a crash, it is only left out.
  const crashes = last.op !== "crash" && last.op !== "powerLoss"
  const instead: readonly NodeEvent[] = crashes ? [{ id: last.id, op: "crash", node, peers: [] }] : []
  return { ...finished, detour: { ...planned, detours: new Map(planned.detours).set(last.id, instead) } }
}

async function runEvents(
  connection: AdapterConnection,
  planned: RandomNodeRun,
  limits: AdapterRunLimits,
): Promise<FinishedNodeRun> {
  const { subject, nodes, seed } = planned
  const { splitsLastEvent = false } = limits
  const simulation = new Simulation(connection, limits)
  const call = async (op: string, fields = {}): Promise<void> => {
    await callAdapter(connection, { op, fields, describe: () => op }, limits.timeout)
  }
  await call("start", { nodes, seed })
  const ofBoot = await catchFailure(() => simulation.start(upTo(nodes)))
  // Nothing has happened yet, so the cause is the setup.
  if (ofBoot) throw ofBoot instanceof RuleViolation ? new AdapterError("the first boot", ofBoot.message) : ofBoot

  const events: NodeEvent[] = []
  const skipped: SkippedEvent[] = []
  const ofEvents = await catchFailure(async () => {
    for (const event of listEvents(simulation, planned)) {
      if (limits.shouldStop()) return
      if (!isEventPossible(simulation, event)) {
        skipped.push({ event, reason: explainSkip(simulation, event) })
        continue
      }
      events.push(event)
      simulation.splitsBatches = splitsLastEvent && event === planned.events.at(-1)
      // The messages that earlier events have left under way are delayed, so that this event delivers only those that it
      // causes.
      if (!inheritsBacklog(simulation.records.at(-1), event)) simulation.network.delayAll()
      const record = simulation.beginEvent(event)
      await (event.op === "recover" ? recover : performEvent)(simulation, event, record)
    }
  })
  const ofCleanup = connection.has("stop") ? await catchFailure(() => call("stop")) : undefined
  const failure = ofEvents ?? ofCleanup
  const run = { subject, nodes, seed, events }
  // If a batch has failed as a whole, the failing step is unknown. So the run is made again, with the steps of its last
  // event sent one by one. A timeout is left to the check, because repeating it takes as long again.
  if (
    simulation.isInBatch &&
    !splitsLastEvent &&
    !(failure instanceof AdapterError && failure.isTimeout) &&
    !limits.shouldStop()
  ) {
    const exact = await runEvents(connection, run, { ...limits, splitsLastEvent: true }).catch(() => undefined)
    if (exact?.failure) return exact
  }
  const { counts, stepLog, records } = simulation
  const ofRaftState = simulation.raftInvariants.counts
  if (ofRaftState.raftStates > 0)
    for (const [name, count] of Object.entries(ofRaftState)) if (count > 0) counts.seen.set(name, count)
  if (planned.randomEvents !== undefined) {
    countCoverage(simulation, counts.coverage)
    for (const queue of simulation.usedQueues) addCount(counts.coverage, countNameOfQueue(queue))
  }
  const hasOpenBacklog = records.some(
    (record, at) => record.hasBacklog && !inheritsBacklog(record, records[at + 1]?.event),
  )
  const hasNodeFailed = ofEvents instanceof RuleViolation && ofEvents.rule === "no-node-fails"
  return {
    run,
    records,
    skipped,
    endsWithVotersInDoubt: areVotersInDoubt(simulation),
    failedNode: hasNodeFailed && !simulation.isInBatch ? simulation.lastAsked : undefined,
    failure,
    endsInBatch: simulation.isInBatch,
    counts,
    sentTypes: simulation.network.listTypes(),
    listSteps: stepLog && (() => stepLog.describe()),
    notes: hasOpenBacklog && failure === undefined && planned.randomEvents === undefined ? [backlogNote] : [],
    listSpellings: () => [events],
    listSimplerRuns: () => listSimplerRuns(run, records.slice(1)),
    listLossProbes: records.at(-1)?.stall && (() => listLossProbes(simulation, run)),
    buildTimeline: () => buildNodeTimeline(records),
  }
}

/** A recovery shows whether the backlog of the event before it comes to an end. */
const inheritsBacklog = (before: EventRecord | undefined, event: NodeEvent | undefined): boolean =>
  before?.hasBacklog === true && event?.op === "recover"

const backlogNote =
  "An event has ended with hundreds of messages under way. Only a recovery right after it would show whether they are a flood."

function explainSkip(simulation: Simulation, event: NodeEvent): SkippedEvent["reason"] {
  // An existing node is kept from crashing only while the library reports nodes as `recovering`. Such a skip is no sign that
  // a bug was fixed, so it gets the reason that a replay never exempts.
  const isCrash = (event.op === "crash" || event.op === "powerLoss") && event.node <= simulation.nodes.length
  if (isCrash || !isEventOffered(simulation, event)) return "adapter"
  const role = simulation.nodes[event.node - 1]?.status.role
  return role === undefined || ["any", role].includes(findRequiredRole(simulation, event)) ? "other" : "role"
}

function* listEvents(simulation: Simulation, planned: RandomNodeRun): Iterable<NodeEvent> {
  const { events, randomEvents, seed, detours } = planned
  yield* events
  if (randomEvents === undefined) return
  let last: NodeEvent | undefined
  for (last of generateEvents(simulation, seed, randomEvents)) yield* detours?.get(last.id) ?? [last]
  // The last recovery is tried again after each detour.
  while (last !== undefined && detours?.has(last.id)) {
    last = { ...last, id: last.id + 1 }
    yield* detours.get(last.id) ?? [last]
  }
}
