import { mkdtemp, rm } from "node:fs/promises"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { startCluster } from "../../../serve/index.ts"
import { QuorateError } from "../../../support/errors.ts"
import { printable } from "../../../support/printable.ts"
import { Clock } from "../../../wire/clock.ts"
import { asStalled } from "../judge/ending.ts"
import type { Standing } from "../judge/standing.ts"
import { type Verdict, verdictOf } from "../judge/verdict.ts"
import type { FaultPlan } from "../types.ts"
import { conduct } from "./conduct.ts"
import { Journal } from "./journal.ts"
import { RunLog } from "./log.ts"
import { narrate, stepOf } from "./narration.ts"
import { freePort } from "./ports.ts"
import { runShell } from "./shell.ts"
import type { RunSetup, Stage } from "./stage.ts"

/** A run that has ended, with its verdict. */
export interface Played extends Verdict {
  readonly plan: FaultPlan
  readonly fired: FaultPlan
  readonly standing: Standing
  readonly brokers: number
  readonly log: Pick<RunLog, "file" | "lines">
}

interface Order {
  readonly plan: FaultPlan
  /** The value of `{run}`. */
  readonly run: number
  readonly logFolder: string
  onStep(step: string): void
  /** Gets a provisional verdict while a stalled run waits longer. */
  readonly onStall?: ((provisional: Played) => void) | undefined
}

/** Applications may shorten their own timers, which makes runs quicker. */
const quickSettings = { "group.min.session.timeout.ms": 100, "replica.lag.time.max.ms": 500 }

async function stageOf(
  setup: RunSetup,
  { run, logFolder }: Order,
  { fail, defer }: Pick<Stage, "fail" | "defer">,
): Promise<Stage> {
  const { brokers, port, kafka, input, output, deadLetter } = setup
  const topics = {
    ...Object.fromEntries([...input, ...output, ...deadLetter].map((topic) => [topic, 3])),
    ...setup.topics,
  }
  const cluster = await startCluster({ brokers, port, kafka, topics, set: { ...quickSettings, ...setup.set } })
  defer(cluster.stop)
  const [clock, journal] = [new Clock(fail), new Journal(setup)]
  defer(() => clock.stop())
  const log = new RunLog(join(logFolder, `run-${run}.log`), () => journal.now)
  defer(() => log.close())
  narrate(journal, log)
  const dir = await mkdtemp(join(tmpdir(), "quorate-run-"))
  defer(() => rm(dir, { recursive: true, force: true, maxRetries: 3 }))
  const places = {
    brokers: cluster.brokers,
    port: setup.servicePort ?? (await freePort(defer)),
    run,
    instance: 1,
    dir,
    proxies: setup.proxy,
  }
  return { setup, cluster, clock, journal, log, places, fail, defer }
}

async function playOn(stage: Stage, { plan, onStep, onStall }: Order): Promise<Played> {
  const { setup, journal, log, cluster } = stage
  const error = setup.beforeRun && (await runShell(stage, "--before-run", setup.beforeRun))
  if (error && !setup.shouldStop?.()) throw new QuorateError("USAGE", printable(error))
  function judged(standing: Standing): Played {
    const fired = standing.events.fault.map(({ fault }) => fault)
    return { ...verdictOf(standing), standing, plan, fired, log, brokers: cluster.brokers.length }
  }
  let stalled: Standing | undefined
  await conduct(stage, plan, (standing, now) => {
    onStep(stepOf(standing))
    if (stalled || !onStall) return
    stalled = asStalled(standing, now)
    if (stalled) onStall(judged(stalled))
  })
  const played = judged(journal.seal())
  log.write("quorate", (played.breach ?? played.doubt)?.says ?? "this run passed")
  return played
}

/** Runs one plan on a new cluster. Only its log is left afterwards. An error takes precedence over the verdict. */
export async function play(setup: RunSetup, order: Order): Promise<Played> {
  const [errors, cleanUps] = [[] as unknown[], [] as (() => unknown)[]]
  const fail = (error: unknown): undefined => void errors.push(error)
  let isDisposed = false
  const defer = (cleanUp: () => unknown): void => void (isDisposed ? cleanUp() : cleanUps.push(cleanUp))
  const shouldStop = (): boolean => errors.length > 0 || setup.shouldStop?.() === true
  const played = await stageOf({ ...setup, shouldStop }, order, { fail, defer })
    .then((stage) => playOn(stage, order))
    .catch(fail)
  while (cleanUps.length > 0) await Promise.resolve().then(cleanUps.pop()).catch(fail)
  isDisposed = true
  if (played === undefined || errors.length > 0) throw errors[0]
  return played
}
