import { startCluster } from "../../tools/serve/library.ts"
import { generateCalls } from "../../tools/strict/core/cases.ts"
import type { CommandCall } from "../../tools/strict/core/feature.ts"
import { collectErrors } from "../../tools/test/kafka/constraints/refusals.ts"
import { shrink } from "../../tools/test/run/shrink.ts"
import type { Api } from "../../tools/wire/kafka/messages.ts"
import type { ComparedExchange, ResponseDifference } from "./exchange.ts"
import { type ComparedRelease, commonSettings } from "./kafka.ts"
import { ServerPair } from "./pair.ts"
import type { DifferentialSubject } from "./subject.ts"

export interface CampaignPlan {
  readonly release: ComparedRelease
  /** Of a broker that `startKafka` has started. */
  readonly port: number
  readonly subjects: Readonly<Record<string, DifferentialSubject>>
  readonly requests: number
  readonly seed: number
  /** Goes on after the first difference. */
  readonly listsAll?: boolean
  /** The most runs that shrinking one difference may take. */
  readonly shrinks?: number | undefined
  /** Rules of the served cluster's model. */
  readonly set?: Readonly<Record<string, string>>
}

/** A difference, with the calls and the requests that led to it. */
export interface DifferentialFinding {
  readonly difference: ResponseDifference
  readonly calls: readonly CommandCall[]
  readonly exchanges: readonly ComparedExchange[]
}

export interface CampaignResult {
  /** By their kinds. */
  readonly findings: Map<string, DifferentialFinding>
  /** Differences that a second run of the same calls did not show. They come from Kafka's timing or its random ids. */
  readonly unrepeated: string[]
  readonly apis: Map<Api, { requests: number; readonly versions: Set<number>; readonly errors: Set<string> }>
  requests: number
}

/** Plays generated runs of each subject in turn, until enough requests are compared. */
export async function compareWithKafka(plan: CampaignPlan): Promise<CampaignResult> {
  const outcome: CampaignResult = { findings: new Map(), unrepeated: [], apis: new Map(), requests: 0 }
  const subjects = Object.values(plan.subjects)
  const isOver = (): boolean => outcome.requests >= plan.requests || (outcome.findings.size > 0 && !plan.listsAll)
  for (let run = 0; run < plan.requests && !isOver(); run += 1) {
    const subject = subjects[run % subjects.length] as DifferentialSubject
    const calls = generateCalls(subject.commands, plan.seed * seedStride + run, callsMax)
    const { exchanges, findings } = await runCalls(plan, subject, calls)
    for (const exchange of exchanges) count(outcome, exchange)
    for (const [kind, { calls }] of findings) {
      if (outcome.findings.has(kind)) continue
      const smallest = await reproduce(plan, subject, kind, calls)
      if (smallest === undefined) outcome.unrepeated.push(kind)
      else outcome.findings.set(kind, smallest)
    }
  }
  return outcome
}

/** Long runs are cheaper, because Kafka takes longer to create a topic than to handle dozens of requests. */
const callsMax = 90

/** Keeps the runs of neighbouring seeds apart. */
const seedStride = 100_003

/** Each attempt is a whole run on real Kafka, so shrinking needs a limit. */
const defaultShrinkRuns = 150

/** One run, on a new served cluster. It returns the first finding of each kind. */
async function runCalls(
  { release, port, set }: CampaignPlan,
  subject: DifferentialSubject,
  calls: readonly CommandCall[],
): Promise<Pick<CampaignResult, "findings"> & Pick<DifferentialFinding, "exchanges">> {
  const findings = new Map<string, DifferentialFinding>()
  function note({ exchanges }: ServerPair, callCount: number): void {
    for (const difference of exchanges.flatMap(({ differences }) => differences))
      if (!findings.has(kindOf(difference)))
        findings.set(kindOf(difference), { difference, calls: calls.slice(0, callCount), exchanges: [...exchanges] })
  }
  function* watchCalls(pair: ServerPair): Generator<CommandCall> {
    for (const [callCount, call] of calls.entries()) {
      note(pair, callCount)
      if (pair.hasDiverged) return
      pair.age = call.age
      yield call
    }
  }
  const cluster = await startCluster({ brokers: 1, controllers: 1, kafka: release, set: { ...commonSettings, ...set } })
  try {
    const pair = await ServerPair.open(release, port, cluster)
    await subject.perform(pair, watchCalls(pair)).finally(() => pair.close())
    note(pair, calls.length)
    return { findings, exchanges: pair.exchanges }
  } finally {
    await cluster.stop()
  }
}

/** Plays the calls again, and shrinks them if they show the same kind of difference. */
async function reproduce(
  plan: CampaignPlan,
  subject: DifferentialSubject,
  kind: string,
  calls: readonly CommandCall[],
): Promise<DifferentialFinding | undefined> {
  let smallest: DifferentialFinding | undefined
  let left = plan.shrinks ?? defaultShrinkRuns
  async function attempt(fewer: readonly CommandCall[]): Promise<readonly CommandCall[] | undefined> {
    const found = (await runCalls(plan, subject, fewer)).findings.get(kind)
    smallest = found ?? smallest
    left -= 1
    return found?.calls
  }
  if (await attempt(calls)) await shrink(calls, subject.commands, attempt, () => left < 0)
  return smallest
}

/** The same for all differences in one field, except that each pair of error codes is a kind of its own. */
function kindOf({ path, kafka, served }: ResponseDifference): string {
  const field = path.replaceAll(/\[.*?\](?=\.|$)/gs, "")
  return /errorCode$/i.test(field) ? `${field} ${kafka}/${served}` : field
}

function count(outcome: CampaignResult, { api, version, response, isHeld }: ComparedExchange): void {
  if (isHeld) return
  const row = outcome.apis.get(api) ?? { requests: 0, versions: new Set(), errors: new Set() }
  outcome.apis.set(api, row)
  outcome.requests += 1
  row.requests += 1
  row.versions.add(version)
  for (const { error } of collectErrors(response ?? {})) row.errors.add(error)
}
