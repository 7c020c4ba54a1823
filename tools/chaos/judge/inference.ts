import { groupBy } from "../../../src/support/collections.ts"
import { propertyNames } from "../catalogue.ts"
import type { ApplicationProperty } from "../types.ts"
import { listUncommitted } from "./commits.ts"
import type { KafkaRunState } from "./run-state.ts"
import { checkOrder } from "./sequences.ts"
import { hasInputSource, isCheckedSink, type RunSpecification } from "./specification.ts"

/*
 * Enables the properties that an application evidently means to keep. The evidence is what it has done without faults.
 *
 * The other properties need `--property`, because runs without faults look the same whether or not an application
 * means to keep them: at-least-once delivery allows duplicates after a rebalance (`clean-rebalance`), an exit is a valid
 * reaction to an error (`never-crashes`), and a fault may rightly change a field of an output (`same-as-baseline`).
 */

type Runs = readonly [KafkaRunState, ...KafkaRunState[]]

/** The topics that the application writes only in transactions. */
export const listTransactionalSinks = ({ events, spec }: KafkaRunState): readonly string[] =>
  [...groupBy(events.producer, ({ topic }) => topic)].flatMap(([topic, producers]) =>
    isCheckedSink(spec, topic) && producers.every(({ isTransactional }) => isTransactional) ? topic : [],
  )

/** For each transactional topic, how many outputs an input has there, if that number is always the same. */
function learnCopies(runs: Runs): ReadonlyMap<string, number> {
  const [first] = runs
  // A restarted producer may send a record again, and only its reports tell that from a duplicate.
  if (!hasInputSource(first.spec) && !first.events.report.some(({ what }) => what === "sent")) return new Map()
  const countsIn = ({ stored }: KafkaRunState, sink: string): readonly number[] => {
    const ids = stored.flatMap((one) => (one.output.sink === sink ? one.ids : []))
    return [...groupBy(ids, (id) => id).values()].map(({ length }) => length)
  }
  return new Map(
    listTransactionalSinks(first).flatMap((sink) => {
      // A baseline has its own count for each output.
      if (first.spec.expect === "baseline") return [[sink, 1]]
      const [count, other] = new Set(runs.flatMap((run) => countsIn(run, sink)))
      return count !== undefined && other === undefined ? [[sink, count]] : []
    }),
  )
}

function keepsOrder(run: KafkaRunState): boolean {
  const [checks, finding] = checkOrder(run)
  return checks > 0 && finding === undefined
}

/** A commit that comes this long after the last output was not caused by a record. */
const timerSeconds = 0.5

/**
 * How many inputs may stay uncommitted, or undefined if the run has not committed them all. A consumer that commits on
 * a timer leaves none. One that commits after a batch, or after every tenth record, may leave fewer than it ever had open.
 */
function learnCommitSlack(run: KafkaRunState): number | undefined {
  const { events, inputs, stored } = run
  const end = (events.commitWait[0] ?? events.end[0])?.number ?? 0
  const commits = events.commit.filter(({ number }) => number < end)
  const last = commits.at(-1)
  if (last === undefined || !inputs.some(({ place }) => place) || listUncommitted(run, end).length > 0) return undefined
  if (last.at > (stored.at(-1)?.output.at ?? last.at) + timerSeconds) return 0
  const open = commits.map(({ number }) => listUncommitted(run, number).filter((one) => one.number < number).length)
  return Math.max(1, ...open) - 1
}

/** Adds the properties for which these runs without faults give evidence, unless the user has named or skipped them. */
export function withInferredProperties<Spec extends RunSpecification>(spec: Spec, runs: Runs): Spec {
  const copies = learnCopies(runs)
  const commitSlack = learnCommitSlack(runs[0])
  const evidence: Partial<Record<ApplicationProperty, boolean>> = {
    "exactly-once": copies.size > 0,
    order: runs.every(keepsOrder),
    "commits-catch-up": commitSlack !== undefined,
  }
  const added = propertyNames.filter(
    (one) => evidence[one] && !spec.properties.includes(one) && !spec.skipProperties?.includes(one),
  )
  return {
    ...spec,
    properties: propertyNames.filter((one) => spec.properties.includes(one) || added.includes(one)),
    inferred: { properties: added, copies, commitSlack: commitSlack ?? 0 },
  }
}
