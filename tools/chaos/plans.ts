import * as fc from "fast-check"
import type { PortableArbitrary } from "../../src/engine/random/portable-arbitrary.ts"
import { checkOptionNames } from "../../src/support/known-options.ts"
import { compactionMarker, isDependency } from "./faults/names.ts"
import { findUnmetPrecondition, kafkaFaults, resolveFaultKinds } from "./faults/table.ts"
import type { ChaosOptions } from "./options/types.ts"
import type { FaultKind, FaultPlan, PlannedFault } from "./types.ts"

/* Generates the random fault plans for Kafka. The fixed plans that run before them are in `search/coverage.ts`. */

/** Requests that an application makes again and again. It makes the others when it starts, or after a fault. */
const recurringRequests = ["Produce", "Fetch", "OffsetCommit", "TxnOffsetCommit", "EndTxn"]

const ofConsumerAndProducer = ["Metadata", "JoinGroup", "SyncGroup", "OffsetFetch", "Fetch", "Produce", "OffsetCommit"]

/** The requests of a typical application, plus those that the named faults need. */
const defaultRequests = (faults: ChaosOptions["faults"] = []): readonly string[] => [
  ...new Set([
    ...ofConsumerAndProducer,
    ...resolveFaultKinds(faults.filter((name) => name !== "default")).flatMap(
      (kind) => kafkaFaults[kind].needs?.triggers[0] ?? [],
    ),
  ]),
]

/**
 * One random fault, with the event that it waits for (`at`) and the occurrence of that event (`count`). `record` is a
 * finished record. A fault type's `trigger` says which class of events suits it.
 */
function arbitraryFault(kinds: readonly FaultKind[], requests: readonly string[]): fc.Arbitrary<PlannedFault> {
  const point = (weight: number, names: readonly string[], max: number) =>
    names.length === 0
      ? []
      : [{ weight, arbitrary: fc.record({ at: fc.constantFrom(...names), count: fc.integer({ min: 1, max }) }) }]
  const atRecord = point(4, ["record"], 8)
  const atRequest = [
    ...point(
      4,
      requests.filter((api) => recurringRequests.includes(api)),
      4,
    ),
    ...point(
      2,
      requests.filter((api) => !recurringRequests.includes(api) && !isDependency(api) && api !== compactionMarker),
      1,
    ),
  ]
  const atDependency = point(4, requests.filter(isDependency), 12)
  const points = {
    record: atRecord,
    request: atRequest,
    dependency: atDependency,
    any: [...atRecord, ...atRequest, ...atDependency],
  }
  function arbitraryOf(kind: FaultKind): fc.Arbitrary<PlannedFault> {
    const plain = fc.oneof(...points[kafkaFaults[kind].trigger]).map((when) => ({ kind, ...when }))
    if (kind !== "kill" || atRequest.length === 0) return plain
    const early = fc.oneof(...atRequest).map((when) => ({ kind, ...when, beforeRequest: true }))
    return fc.oneof({ arbitrary: plain, weight: 3 }, early)
  }
  return fc.oneof(...kinds.map((kind) => ({ weight: kafkaFaults[kind].weight, arbitrary: arbitraryOf(kind) })))
}

/**
 * A fast-check arbitrary of plans with up to four faults, for `runFaultPlan`. Most plans have only application faults or
 * only cluster faults, because a restart often hides the effect of another fault.
 *
 * `requests` lists the APIs that the application uses, `dependency` if it has a proxy, and `compaction` if it uses a compacted topic.
 * Faults that need another one are left out. The default fits a classic consumer with a plain producer, and adds what the faults that you name need.
 *
 * @example
 * faultPlans({ faults: ["kill", "expire-transaction"], requests: ["Fetch", "Produce", "EndTxn"] })
 */
export function faultPlans(
  options: Pick<ChaosOptions, "faults"> & { readonly requests?: readonly string[] } = {},
): PortableArbitrary<FaultPlan> {
  const { faults, requests = defaultRequests(faults) } = checkOptionNames("faultPlans", options, {
    faults: true,
    requests: true,
  })
  const kinds = resolveFaultKinds(faults).filter((kind) => findUnmetPrecondition(kind, requests) === undefined)
  if (kinds.length === 0) return fc.constant([])
  // The family `clean` has the graceful shutdown and the second instance. `on request` has the faults that are off by
  // default.
  const inFamily = (...families: string[]): readonly FaultKind[] =>
    kinds.filter((kind) => families.includes(kafkaFaults[kind].family))
  const some = (among: readonly FaultKind[], maxLength: number): fc.Arbitrary<FaultPlan> =>
    fc.array(arbitraryFault(among.length > 0 ? among : kinds, requests), { minLength: 1, maxLength })
  const after = (first: readonly FaultKind[], rest: fc.Arbitrary<FaultPlan>): fc.Arbitrary<FaultPlan> =>
    fc
      .tuple(
        some(
          first.filter((kind) => kinds.includes(kind)),
          1,
        ),
        rest,
      )
      .map((parts) => parts.flat())
  const own = some(inFamily("application", "clean", "dependency", "on request"), 2)
  const ofCluster = some(inFamily("cluster"), 3)
  // A producer has no offsets that a restart could get wrong. Its bugs are in its retries, so it gets more cluster
  // faults.
  if (!requests.includes("Fetch")) return fc.oneof(own, { arbitrary: ofCluster, weight: 4 }, some(kinds, 4))
  // By committing an offset, the application claims that the record is done. A kill right after the commit tests that
  // claim.
  const commits = requests.filter((api) => api === "OffsetCommit" || api === "EndTxn")
  const killAtCommit =
    kinds.includes("kill") && commits.length > 0
      ? fc.tuple(
          fc.record(
            {
              kind: fc.constant("kill" as const),
              at: fc.constantFrom(...commits),
              count: fc.integer({ min: 1, max: 3 }),
            },
            { noNullPrototype: true },
          ),
        )
      : own
  return fc.oneof(
    some(inFamily("clean"), 2),
    own,
    { arbitrary: ofCluster, weight: 2 },
    some(kinds, 4),
    // A slow record is still unfinished when the next fault comes. After a restart, the next fault can hit the requests
    // that an application sends only at its start.
    after(["slow", "dependency-slow"], own),
    after(["slow", "dependency-slow"], killAtCommit),
    after(["fail", "poison", "dependency-down", "dependency-drop"], some(kinds, 1)),
    after(["kill", "stop"], ofCluster),
  )
}
