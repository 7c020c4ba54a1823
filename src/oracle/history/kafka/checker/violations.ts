// Collects the violations that the Kafka checker finds, keeps the earliest of each kind, and turns them into the
// findings of a report. A violation holds only line numbers, so the operations are read from the history again to
// explain it.

import type { CheckerContext, ImpossibleResponse, OperationLines } from "../../checker.ts"
import { reportOperation } from "../../judged-system.ts"
import { unlessStopped } from "../../read/limits.ts"
import type { HistoryOperation } from "../../read/line.ts"
import type { HistoryViolation, ToldOperation } from "../../report.ts"
import type { KafkaEvent } from "../events.ts"
import { type JepsenAnomaly, type KafkaHistoryProperty, properties } from "../properties.ts"
import { type RecordFocus, textOf } from "../text.ts"
import { endOf } from "./facts.ts"

/** A violated property, with the operations that show it. */
export interface KafkaViolation extends RecordFocus {
  readonly property: KafkaHistoryProperty
  readonly anomaly?: JepsenAnomaly | undefined
  /** The operations that cannot all be true. The one that ends last has the impossible response. */
  readonly matters: readonly (OperationLines | undefined)[]
  /** What that answer could have been. */
  readonly allowed?: string | undefined
  /** Whether a later response could have made up for it, so that it is impossible only once the history ends. */
  readonly isAtEnd?: boolean
}

/** The earliest violation of each kind. */
export interface KafkaViolations {
  add(violation: KafkaViolation): void
  all(): readonly KafkaViolation[]
}

export function newViolations(): KafkaViolations {
  const earliest = new Map<string, KafkaViolation>()
  return {
    add(violation) {
      const kind = `${violation.property} ${violation.anomaly}`
      const known = earliest.get(kind)
      if (known === undefined || compareViolations(violation, known) < 0) earliest.set(kind, violation)
    },
    all: () => [...earliest.values()],
  }
}

const lineOf = ({ matters }: KafkaViolation): number =>
  matters.reduce((line, one) => Math.max(line, one === undefined ? 0 : endOf(one)), 0)

const names = Object.keys(properties)

/** Of two violations by one response, a record that nobody sent comes first: it explains the other. */
const rankOf = ({ property, matters }: KafkaViolation): number =>
  property === "consumers-read-what-was-sent" && matters.length === 1 ? -1 : names.indexOf(property)

const compareViolations = (a: KafkaViolation, b: KafkaViolation): number =>
  Number(a.isAtEnd === true) - Number(b.isAtEnd === true) || lineOf(a) - lineOf(b) || rankOf(a) - rankOf(b)

/** The violations in the order of their lines. All their operations are read again in one pass, if there is time. */
export function createFindings(
  violations: KafkaViolations,
  { operationsAt }: CheckerContext<KafkaEvent>,
): readonly ImpossibleResponse[] {
  const sorted = violations.all().toSorted(compareViolations)
  const places = sorted.flatMap(placesOf)
  let operations: readonly HistoryOperation<KafkaEvent>[] | undefined
  const operationAt = (place: OperationLines): HistoryOperation<KafkaEvent> | undefined => {
    operations ??= unlessStopped(() => operationsAt(places)) ?? []
    return operations[places.indexOf(place)]
  }
  return sorted.map((violation) => ({
    line: lineOf(violation),
    explain: () => explainViolation(violation, operationAt),
  }))
}

/** Each operation once, in the order of the requests. */
const placesOf = ({ matters }: KafkaViolation): readonly OperationLines[] =>
  [...new Map(matters.flatMap((one) => (one === undefined ? [] : [[one[0], one] as const]))).values()].sort(
    (a, b) => a[0] - b[0],
  )

function explainViolation(
  violation: KafkaViolation,
  operationAt: (place: OperationLines) => HistoryOperation<KafkaEvent> | undefined,
): HistoryViolation {
  const { part, property, anomaly, allowed } = violation
  function reportAt(place: OperationLines): ToldOperation {
    const operation = operationAt(place)
    if (operation !== undefined) return reportOperation({ textOf: (one) => textOf(one, violation) }, operation)
    return { lines: [...new Set([place[0], endOf(place)])], process: "?", request: "?", answer: "?" }
  }
  const places = placesOf(violation)
  return {
    line: lineOf(violation),
    part,
    operation: reportAt(places.reduce((last, one) => (endOf(one) > endOf(last) ? one : last))),
    allowed: allowed === undefined ? [] : [allowed],
    promise: { name: property, says: properties[property] },
    ...(anomaly && { anomaly }),
    matters: places.map(reportAt),
  }
}
