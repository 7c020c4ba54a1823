// Restricts a plan to one partition. Partitions do not affect each other, so a partition depends only on its own brokers
// and on the voters. Partitions whose slices are equal, apart from the numbers of their brokers, end alike.

import { atPlace } from "../../incidents/read/position.ts"
import type { PlanTopic, Server } from "../cluster.ts"
import type { ChangePlan } from "../steps/expand.ts"
import type { Failure, Outage } from "../steps/failures.ts"
import type { Call, Half, Operation, Pause } from "../steps/operation.ts"
import type { Subject } from "../steps/read-operations.ts"
import { dependsOnOrder } from "./order.ts"

/** All that the runs of one partition depend on. */
export interface Slice {
  readonly partition: string
  readonly settings: PlanTopic["settings"]
  readonly replicas: readonly number[]
  /** In ascending order, with those that the plan adds. */
  readonly brokers: readonly number[]
  readonly added: readonly number[]
  /** Each broker that is a combined node, with its controller. */
  readonly nodes: readonly (readonly [broker: number, voter: number])[]
  readonly halves: readonly Half[]
}

/**
 * Consecutive moments of the plan at which a failure meets the partition in the same way. A moment is the number of half
 * steps that have been taken.
 */
export interface Span {
  readonly first: number
  readonly last: number
  /** The same moment in the slice. */
  readonly moment: number
  /** The waits for other partitions that come before the next half of the slice. They end a failure too. */
  readonly waits: readonly Pause[]
}

export interface Projection {
  readonly slice: Slice
  /** By moment of the slice: the position of its step in the plan. */
  readonly stepAt: readonly number[]
  readonly spans: readonly Span[]
  /** Those that hit the slice, each with only its servers. */
  readonly failures: readonly Failure[]
  readonly dependsOnOrder: boolean
}

const brokersOf = ({ args }: Call): readonly number[] => args.filter((one) => typeof one === "number")

export function projectPlan(
  plan: ChangePlan,
  failures: readonly Failure[],
  subject: Subject,
  settings: Slice["settings"],
): Projection {
  const { voterOf } = plan.cluster
  const requests = listRequests(plan, subject)
  const all = [...subject.replicas, ...[...requests.values()].flatMap(brokersOf), ...voterOf.keys()]
  const brokers = new Set(all.sort((a, b) => a - b))
  const isOwn = ({ kind, id }: Server): boolean => kind !== "broker" || brokers.has(id)
  const concerns = ({ server, call }: Operation): boolean =>
    server === undefined ? brokersOf(call).every((id) => brokers.has(id)) : isOwn(server)
  const halves: Half[] = []
  const stepAt = [0]
  const isKept: boolean[] = []
  // `due` has the waits that can still change something, because an operation of the slice has come since the last such wait. Any
  // other wait is left out, and nothing lags at the start.
  let due = new Set<Pause>()
  for (const { step, waitsFor, operations = [] } of plan.halves) {
    const own: Operation[] = []
    for (const one of operations) {
      // An operation has either `callFor`, which gives the request for one partition, or a `shared` form for all of them.
      const call = one.callFor && requests.get(one)
      if (call) own.push({ does: "request", call })
      else if (one.shared && concerns(one.shared)) own.push(one.shared)
    }
    const keeps = waitsFor === undefined ? own.length > 0 : due.delete(waitsFor)
    isKept.push(keeps)
    if (!keeps) continue
    if (waitsFor === undefined) due = new Set(["in-sync", "caught-up", "nodes-run"])
    halves.push(waitsFor === undefined ? { operations: own } : { waitsFor })
    stepAt.push(step)
  }
  const slice = {
    partition: subject.name,
    settings,
    replicas: subject.replicas,
    brokers: [...brokers],
    added: plan.addedBrokers.filter((id) => brokers.has(id)),
    nodes: [...voterOf],
    halves,
  }
  const own = failures.flatMap((one) => {
    const isHit = one.outage.some(({ server }) => isOwn(server))
    return isHit ? { ...one, outage: one.outage.filter(({ server }) => isOwn(server)) } : []
  })
  return {
    slice,
    stepAt,
    spans: listSpans(plan, isKept, halves.length),
    failures: own,
    dependsOnOrder: dependsOnOrder(slice, own, plan.cluster.voters.length),
  }
}

/** The requests about one partition. Each reassignment starts from the target of the one before it. */
function listRequests({ halves, steps, cluster }: ChangePlan, subject: Subject): ReadonlyMap<object, Call> {
  const requests = new Map<object, Call>()
  let { replicas } = subject
  for (const { operations = [], step } of halves)
    for (const operation of operations) {
      const { callFor } = operation
      const call =
        callFor && atPlace(cluster.file.document, steps[step]?.path ?? [], () => callFor({ ...subject, replicas }))
      if (call === undefined) continue
      requests.set(operation, call)
      if (call.name === "reassign") replicas = brokersOf(call)
      if (call.name === "remove-replica") replicas = replicas.filter((id) => !brokersOf(call).includes(id))
    }
  return requests
}

/**
 * Goes backwards through the halves of the plan. A span ends at each half that the slice has kept, and at each further type of
 * wait, because that wait would end a failure too.
 */
function listSpans({ halves }: ChangePlan, isKept: readonly boolean[], keptCount: number): readonly Span[] {
  const spans: Span[] = []
  let [last, moment, waits] = [halves.length, keptCount, [] as readonly Pause[]]
  for (let at = halves.length - 1; at >= 0; at -= 1) {
    const waitsFor = halves[at]?.waitsFor
    const isNewWait = waitsFor !== undefined && waitsFor !== "nodes-run" && !waits.includes(waitsFor)
    if (!isKept[at] && !isNewWait) continue
    spans.push({ first: at + 1, last, moment, waits })
    last = at
    if (isKept[at]) [moment, waits] = [moment - 1, []]
    else waits = [waitsFor as Pause, ...waits]
  }
  return [...spans, { first: 0, last, moment, waits }].reverse()
}

/** The slice with brokers 1, 2, …, which is the same for all partitions that end alike. */
export function toCanonical(projection: Projection): { readonly slice: Slice; renumber(outage: Outage): Outage } {
  const { slice } = projection
  const keepsOrder = projection.dependsOnOrder
  const mentioned = slice.halves.flatMap(({ operations = [] }) =>
    operations.flatMap(({ server }) => (server?.kind === "broker" ? server.id : [])),
  )
  // If the order of the replicas cannot matter, the brokers are numbered as the plan first stops or starts them, and each list is
  // sorted. More partitions then have the same slice.
  const order = keepsOrder ? slice.brokers : [...new Set([...mentioned, ...slice.replicas, ...slice.brokers])]
  const toId = (id: number): number => order.indexOf(id) + 1
  const toIds = (ids: readonly number[]): readonly number[] =>
    keepsOrder ? ids.map(toId) : ids.map(toId).sort((a, b) => a - b)
  const toServer = (server: Server): Server =>
    server.kind === "broker" ? { kind: "broker", id: toId(server.id) } : server
  const toCall = (call: Call): Call => ({
    name: call.name,
    args:
      call.name === "reassign"
        ? [call.args[0] as string, ...toIds(brokersOf(call))]
        : call.args.map((one) => (typeof one === "number" ? toId(one) : one)),
  })
  const toOperation = ({ does, call, server }: Operation): Operation => ({
    does,
    call: toCall(call),
    ...(server && { server: toServer(server) }),
  })
  return {
    slice: {
      partition: "orders-0",
      settings: slice.settings,
      replicas: toIds(slice.replicas),
      brokers: order.map(toId),
      added: toIds(slice.added),
      nodes: slice.nodes.map(([broker, voter]) => [toId(broker), voter]),
      halves: slice.halves.map((half) => (half.operations ? { operations: half.operations.map(toOperation) } : half)),
    },
    renumber: (outage) => outage.map(({ server, repair }) => ({ server: toServer(server), repair: toCall(repair) })),
  }
}
