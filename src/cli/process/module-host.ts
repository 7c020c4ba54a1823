// Runs a user's module in this thread, and tells the main thread what it does. `module-watch.ts` is the other side.

import { setTimeout as sleep } from "node:timers/promises"
import { inspect } from "node:util"
import { getEnvironmentData, parentPort, workerData } from "node:worker_threads"
import { QuorateError } from "../../support/errors.ts"
import { parseDuration } from "../input/arguments.ts"
import { type ModuleMessage, markIndex, supervisedKey, topLevelLabel, type WorkerInput } from "./messages.ts"
import { redirectOutput } from "./module-output.ts"
import { readOption } from "./read-option.ts"

export type UserFunction = (...args: unknown[]) => unknown

const { running, calls } = markIndex
/**
 * Shared with the main thread, which samples it: the id of the user's function that is running, or 0, and a count of
 * calls. If both stay the same, a call is stuck.
 */
const marks = new Int32Array(new SharedArrayBuffer(8))
/**
 * By id, what messages call each piece of the user's code. Id 0 is for code outside any marked call, such as a timer.
 */
const labels = ["it"]
/** Shared by all threads: the time after which the user's code must not be called any more, or 0. */
const cutOff = new Float64Array(
  (getEnvironmentData(supervisedKey) as SharedArrayBuffer | undefined) ?? new SharedArrayBuffer(8),
)
/** Seconds after its budget in which a check can end with a report. */
const graceSeconds = 3
/** The clock is read once in so many calls. */
const clockInterval = 8
let callCount = 0
let isHosting = false

function send(message: ModuleMessage): void {
  if (isHosting) parentPort?.postMessage(message)
}

/** Loads a module. From now on, an exit or an uncaught error in this thread is reported as the module's. */
export async function hostModule<T>(file: string, load: () => Promise<T>): Promise<T> {
  if (!getEnvironmentData(supervisedKey)) return load()
  if (!isHosting) startHosting(file)
  return whileMarked(topLevelLabel, async () => {
    const loaded = await load()
    // Node reports a rejection only when the thread is idle.
    await sleep(1)
    return loaded
  })
}

/** Wraps a function so that the main thread can see it run. Of nested calls, the outermost counts. */
export function markCalls(label: string, given: UserFunction, owner?: object): UserFunction {
  const id = registerLabel(label)
  const marked: UserFunction = (...args) => {
    if (marks[running] !== 0) return given.apply(owner, args)
    if (callCount % clockInterval === 0 && isCutOff()) throw overBudgetError(label)
    enter(id)
    try {
      return given.apply(owner, args)
    } finally {
      marks[running] = 0
    }
  }
  // The wrapper keeps the fields of the function, and its number of parameters.
  return Object.defineProperty(Object.assign(marked, given), "length", { value: given.length })
}

/**
 * Runs a check. The engines look at the clock only between batches of states, which take long if a user's code is slow. So some seconds
 * after the budget, each call of that code fails, in all threads.
 */
export function cutOffAfter<T>(budget: number | undefined, check: () => T): T {
  cutOff[0] = budget === undefined ? 0 : Date.now() + (budget + graceSeconds) * 1000
  try {
    return check()
  } finally {
    cutOff[0] = 0
  }
}

const isCutOff = (): boolean => cutOff[0] !== 0 && Date.now() > (cutOff[0] as number)

const overBudgetError = (label: string): QuorateError =>
  new QuorateError(
    "TIME",
    `Undecided: --budget is over. The check could not stop within ${graceSeconds} s, so it has no report. Look for slow code in your model. The next call would have been of ${label}`,
  )

/** Sends the result of the command. With a module, it first lets pending errors surface, and then ends the thread despite open timers. */
export async function finishThread(sendResult: () => void): Promise<void> {
  if (!isHosting) return sendResult()
  await whileMarked("a timer or callback", () => sleep(1))
  stopHosting()
  sendResult()
  process.exit()
}

/** Ends this thread with an error of Quorate's own, for which the module is not blamed. */
export function failThread(error: unknown): never {
  stopHosting()
  throw error
}

function startHosting(file: string): void {
  const budget = readBudget()
  isHosting = true
  send({ kind: "module", file, marks, budget })
  redirectOutput()
  process.on("uncaughtException", onUncaught).on("beforeExit", onIdle).on("exit", onExit)
}

function stopHosting(): void {
  process.off("uncaughtException", onUncaught).off("beforeExit", onIdle).off("exit", onExit)
}

function readBudget(): number | undefined {
  try {
    return parseDuration("budget", readOption((workerData as WorkerInput | undefined)?.argv ?? [], "budget"))
  } catch {
    // The command reports an invalid value.
    return undefined
  }
}

function onUncaught(error: unknown, origin: string): void {
  const hasOwnHandler = process.listenerCount("uncaughtException") > 1
  if (hasOwnHandler) return
  const what = origin === "unhandledRejection" ? "unhandled rejection" : "uncaught exception"
  const text = error instanceof Error && !process.env.QUORATE_DEBUG ? String(error) : inspect(error)
  reportFailure(`${what}: ${text}`)
  process.exit()
}

const onIdle = (): void => reportFailure("it cannot be loaded: a top-level await never ends")
const onExit = (code: number): void => reportFailure(`${labels[marks[running] ?? 0]} called process.exit(${code})`)

function reportFailure(problem: string): void {
  stopHosting()
  send({ kind: "moduleFailed", problem })
}

function registerLabel(label: string): number {
  if (!labels.includes(label)) {
    send({ kind: "moduleLabel", id: labels.length, label })
    labels.push(label)
  }
  return labels.indexOf(label)
}

function enter(id: number): void {
  // The count wraps around, as the 32-bit word in `marks` does.
  callCount = (callCount + 1) | 0
  marks[calls] = callCount
  marks[running] = id
}

async function whileMarked<T>(label: string, work: () => Promise<T>): Promise<T> {
  enter(registerLabel(label))
  try {
    return await work()
  } finally {
    marks[running] = 0
  }
}
