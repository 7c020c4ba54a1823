import type { SimulatedLogEntry } from "./log.ts"
import { markerOf } from "./log.ts"
import { ok, refused, type SimulatedResponse } from "./recorder.ts"
import { type Task, together, type World } from "./world.ts"

/** What a coordinator knows of a transactional id. */
export interface Coordinator {
  /** The request that made the current instance. */
  instance?: object
  last?: Transaction
}

/** As with KIP-890, each request names its transaction, so that a late one cannot act on the next. */
export interface Transaction {
  readonly coordinator: Coordinator
  readonly instance: object
  readonly logs: Set<SimulatedLogEntry[]>
  outcome?: "committed" | "aborted"
  /** Every marker is written. */
  isComplete?: boolean
}

/** Aborts the open transaction, waits for its markers, and fences the earlier instances. */
export function initialise(world: World, coordinator: Coordinator, instance: object): SimulatedResponse | undefined {
  const { last } = coordinator
  if (last !== undefined && !last.isComplete && !world.errs("does not fence")) {
    if (last.outcome === undefined) decide(world, last, "aborted")
    return undefined
  }
  coordinator.instance = instance
  return ok
}

/** Whether a log may take a record of the transaction. Only its first record there needs the coordinator. */
export function admit(world: World, transaction: Transaction, log: SimulatedLogEntry[]): SimulatedResponse | undefined {
  const { coordinator, logs, outcome } = transaction
  const isOpenHere = log.some((one) => one.transaction === transaction) && markerOf(log, transaction) === undefined
  if (isOpenHere) return ok
  if (outcome !== undefined || isFenced(world, transaction)) return refused("INVALID_PRODUCER_EPOCH")
  if (logs.size === 0) {
    if (coordinator.last !== undefined && !coordinator.last.isComplete) return undefined
    coordinator.last = transaction
    world.start(timeOut(world, transaction), 80 + world.below(400))
  }
  logs.add(log)
  return ok
}

/** The client has its response before any marker is written. */
export function end(world: World, transaction: Transaction, outcome: "committed" | "aborted"): SimulatedResponse {
  if (isFenced(world, transaction)) {
    world.note("a commit that succeeded ends in PRODUCER_FENCED", transaction.outcome === "committed")
    return refused("PRODUCER_FENCED")
  }
  const hasBegun = transaction.logs.size > 0
  if (transaction.outcome === undefined && (hasBegun || outcome === "aborted")) decide(world, transaction, outcome)
  return transaction.outcome === outcome ? ok : refused("INVALID_TXN_STATE")
}

const isFenced = (world: World, { coordinator, instance }: Transaction): boolean =>
  coordinator.instance !== instance && !world.errs("does not fence")

function* timeOut(world: World, transaction: Transaction): Task {
  yield world.delay()
  if (transaction.outcome !== undefined) return
  world.note("a transaction times out")
  decide(world, transaction, "aborted")
}

function decide(world: World, transaction: Transaction, outcome: "committed" | "aborted"): void {
  transaction.outcome = outcome
  const commits = outcome === "committed" && !world.errs("aborts after it acknowledged the commit", 30)
  world.start(complete(world, transaction, commits))
}

function* complete(world: World, transaction: Transaction, commits: boolean): Task {
  const markers = [...transaction.logs].map((log) => mark(world, log, transaction, commits))
  yield* together(world, markers)
  transaction.isComplete = true
}

/** A marker that the coordinator sends again is in the log twice. */
function* mark(world: World, log: SimulatedLogEntry[], transaction: Transaction, isCommitted: boolean): Task {
  if (world.errs("forgets a marker", 10)) return
  const commits = isCommitted && !world.errs("aborts in one partition", 30)
  do {
    yield world.delay()
    log.push({ transaction, commits })
  } while (world.suffers(10))
}
