import { startCluster } from "../../../serve/index.ts"
import { formatCount } from "../../../support/text.ts"
import type { RunLog } from "../core/log.ts"
import type { Order, Outcome } from "../core/outcome.ts"
import { type Scene, withScene } from "../core/scene.ts"
import { prepare } from "../core/shell.ts"
import { asStalled } from "../judge/ending.ts"
import type { EventKind, RunEvent } from "../judge/events.ts"
import { isFed } from "../judge/specification.ts"
import type { Standing } from "../judge/standing.ts"
import { type Verdict, verdictOf } from "../judge/verdict.ts"
import type { FaultPlan } from "../types.ts"
import { withoutCleaning } from "./compaction.ts"
import { conduct } from "./conduct.ts"
import { Journal } from "./journal.ts"
import type { RunSetup, Stage } from "./stage.ts"

/** A run that has ended, with its verdict. */
export interface Played extends Verdict, Pick<Outcome, "skipped" | "log"> {
  readonly plan: FaultPlan
  readonly fired: FaultPlan
  readonly standing: Standing
  readonly brokers: number
}

/** Applications may shorten their own timers, which makes runs quicker. */
const quickSettings = { "group.min.session.timeout.ms": 100, "replica.lag.time.max.ms": 500 }

async function stageOf(scene: Scene, setup: RunSetup, journal: Journal): Promise<Stage> {
  const { brokers, port, kafka, input, output, deadLetter } = setup
  const topics = {
    ...Object.fromEntries([...input, ...output, ...deadLetter].map((topic) => [topic, 3])),
    ...setup.topics,
  }
  const set = { ...quickSettings, ...setup.set, ...withoutCleaning }
  const cluster = await startCluster({ brokers, port, kafka, topics, set })
  // The run's timers must not act on a cluster that is stopping.
  scene.defer(() => Promise.all([scene.clock.stop(), cluster.stop()]))
  narrate(journal, scene.log)
  return {
    ...scene,
    setup,
    journal,
    cluster,
    places: { ...scene.places, brokers: cluster.brokers, proxies: setup.proxy },
  }
}

async function playOn(stage: Stage, { plan, onStep, onStall }: Order<Played>): Promise<Played> {
  const { journal, log, cluster } = stage
  await prepare(stage)
  function judged(standing: Standing): Played {
    const fired = standing.events.fault.map(({ fault }) => fault)
    return {
      ...verdictOf(standing),
      standing,
      plan,
      fired,
      skipped: standing.events.skip,
      log,
      brokers: cluster.brokers.length,
    }
  }
  let stalled: Standing | undefined
  await conduct(stage, plan, (standing, now) => {
    onStep(stepOf(standing))
    if (stalled || !onStall) return
    stalled = asStalled(standing, now)
    if (stalled) onStall(judged(stalled))
  })
  journal.seal()
  return judged(journal.standing)
}

/** Runs one plan on a new cluster. */
export function play(given: RunSetup, order: Order<Played>): Promise<Played> {
  const setup = { ...given, idsAfter: given.idsAfter && given.idsAfter + 1000 * order.index }
  const journal = new Journal(setup)
  return withScene({ setup, journal }, order, async (scene) =>
    playOn(await stageOf(scene, { ...setup, ...scene.setup }, journal), order),
  )
}

/** Writes the main events into the log file, between the application's own lines. */
function narrate(journal: Journal, log: RunLog): void {
  const tell = <Kind extends EventKind>(kind: Kind, says: (event: RunEvent<Kind>) => string | undefined): void =>
    journal.on(kind, (event) => {
      const line = says(event)
      if (line) log.write("quorate", line)
    })
  tell("input", ({ id, topic, place, says }) => {
    if (place) return `input ${id} is at offset ${place.offset} of ${place.partition}`
    return topic ? undefined : says
  })
  tell("commit", ({ to, partition }) => `offset ${to} of ${partition} is committed`)
  tell("fault", ({ says, fault }) => `fault: ${says ?? fault.kind}`)
  tell("end", ({ ending }) => `the run is over (${ending}), and its instances are stopped`)
}

/** What a run is doing, for the progress line. */
function stepOf({ events, spec, inputs, stored, missing: [gap] }: Standing): string {
  if (events.up.length === 0) return `waiting up to ${spec.startTimeout} s for the application to connect`
  if (isFed(spec) && inputs.length === 0) return "the application is starting"
  if (events.fed.length > 0)
    return `waiting for ${gap && spec.expect !== "baseline" ? gap.input.id : "the last outputs"}`
  return `${formatCount(events.fault.length, "fault")}, ${formatCount(stored.length, "output")}`
}
