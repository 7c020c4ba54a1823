import { startCluster } from "../../serve/index.ts"
import { QuorateError } from "../../support/errors.ts"
import { printable } from "../../support/printable.ts"
import { listed } from "../../support/text.ts"
import { feed } from "./feed.ts"
import type { Setup } from "./options.ts"
import { judgeRun } from "./properties.ts"
import { Run } from "./run.ts"
import { storyOf } from "./story.ts"
import type { FaultPlan, FaultRun } from "./types.ts"
import { type Ending, watch } from "./watch.ts"

export interface Played extends FaultRun, Pick<Ending, "longestGap"> {
  readonly requests: readonly string[]
  readonly callsWork: boolean
  /** Whether a slow application could look the same. */
  readonly restsOnTime: boolean
}

/** Applications may shorten their own timers, which makes runs quicker. */
const quickSettings = { "group.min.session.timeout.ms": 100, "replica.lag.time.max.ms": 500 }

/** Why an application that has finished no record without any fault cannot be tested. */
function obstacleIn({ setup: { input, output }, traffic, fleet, ledger }: Run, hasEnded: boolean): string | undefined {
  const { read, written } = traffic.topics
  if (fleet.crashes[0] !== undefined) return `the application did no work: ${fleet.crashes[0]}`
  if (traffic.apis.size === 0)
    return `the application ${hasEnded ? "ended before it" : "never"} connected. It must read the brokers from KAFKA_BOOTSTRAP_SERVERS. If it has a fixed address, set the port option`
  if (input === undefined)
    return 'the application reported no acknowledgement. After each successful send, print {"quorate":"acknowledged","id":"KEY"} or call acknowledged'
  if (hasEnded) return "the application ended before it had processed an input"
  if (!read.has(input))
    return `the application never read ${input}${read.size > 0 ? `. It reads ${listed([...read])}` : ""}`
  const [stray] = ledger.appearances()
  if (stray) return `no output matches an input: ${stray.says}. Keep the key of the input, or put its id into the value`
  if (written.size > 0 && !output.some((topic) => written.has(topic)))
    return `the application writes to ${listed([...written])}. Set the output option accordingly`
  return ledger.inputs.some((item) => traffic.isPassed(item))
    ? 'the application commits offsets, but no output was seen. Set the output option, or make it report each input as "processed"'
    : undefined
}

async function playOn(run: Run, hasFaults: boolean): Promise<Played> {
  const { setup, fleet, ledger, traffic, injector, cluster } = run
  // Faults must spare the replicas of the internal topics, so these exist from the start.
  for (const of of ["groups", "transactions"] as const) cluster.coordinatorOf(of)
  await fleet.start()
  if (setup.input !== undefined)
    feed(run).then(
      () => Object.assign(run, { isFed: !run.isOver }),
      (error) => run.fail(error),
    )
  const { stuck, isByTime, doubt, longestGap } = await watch(run, hasFaults)
  const [hasEnded, output] = [fleet.living.length === 0, [...fleet.output]]
  run.isOver = true
  // A graceful shutdown gives the application a last chance to write what it holds.
  await fleet.close(!stuck && (setup.input === undefined || ledger.missing.length > 0))
  await run.until(() => Object.values(cluster.status({ internal: true }).partitions).every(({ leader }) => leader), 5)
  injector.undoAll()
  cluster.expire(({ kind }) => kind === "transaction")
  const common = {
    fired: injector.fired,
    longestGap,
    requests: [...traffic.apis],
    callsWork: injector.callsWork,
    restsOnTime: false,
  }
  if (setup.shouldStop?.()) return { ...common, checks: {}, verdict: "undecided", reason: "the run was stopped" }
  const obstacle = !hasFaults && ledger.progress === 0 && obstacleIn(run, hasEnded)
  if (obstacle)
    throw new QuorateError(
      "USAGE",
      [obstacle, output.length > 0 ? "Its last output:" : "It printed nothing.", ...output.map((line) => `  ${line}`)]
        .map(printable)
        .join("\n"),
    )
  const { checks, breach } = judgeRun(run, stuck)
  if (breach === undefined)
    return { ...common, checks, ...(doubt ? { verdict: "undecided", reason: doubt } : { verdict: "passed" }) }
  const { property, says } = breach
  return {
    ...common,
    checks,
    verdict: "violated",
    restsOnTime: isByTime === true && property.includes("catch"),
    failure: { promise: property, says, ...storyOf(run, breach), output },
  }
}

/** Runs one plan on a new cluster. Nothing of it is left afterwards. */
export async function play(setup: Setup, plan: FaultPlan): Promise<Played> {
  const { brokers, port, kafka, input, output } = setup
  const topics = { ...Object.fromEntries([input ?? [], output].flat().map((topic) => [topic, 3])), ...setup.topics }
  const run = new Run(
    setup,
    await startCluster({ brokers, port, kafka, topics, set: { ...quickSettings, ...setup.set } }),
    plan,
  )
  return playOn(run, plan.length > 0).finally(() => dispose(run))
}

/** An error of the run takes precedence over its verdict. */
async function dispose(run: Run): Promise<void> {
  const { fleet, cluster, clock, errors } = run
  run.isOver = true
  await fleet.close(false)
  // A consumer in a function stops only after its fetch or its join has ended.
  cluster.drain()
  await fleet.dispose().catch((error) => run.fail(error))
  clock.stop()
  await cluster.stop()
  if (errors.length > 0) throw errors[0]
}
