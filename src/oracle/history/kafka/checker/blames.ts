import type { Finding, Place, Surroundings } from "../../checker.ts"
import { told } from "../../judged-system.ts"
import { unlessStopped } from "../../read/limits.ts"
import type { Operation } from "../../read/line.ts"
import type { HistoryViolation, ToldOperation } from "../../report.ts"
import type { KafkaEvent } from "../events.ts"
import { type Anomaly, type PropertyName, properties } from "../properties.ts"
import { type Focus, textOf } from "../text.ts"
import { endOf } from "./facts.ts"

/** A violated property, with the operations that show it. */
export interface Blame extends Focus {
  readonly property: PropertyName
  readonly anomaly?: Anomaly | undefined
  /** The operations that cannot all be true. The one that ends last has the impossible response. */
  readonly matters: readonly (Place | undefined)[]
  /** What that answer could have been. */
  readonly allowed?: string | undefined
  /** Whether a later response could have made up for it, so that it is impossible only once the history ends. */
  readonly isAtEnd?: boolean
}

/** The earliest violation of each kind. */
export interface Blames {
  add(blame: Blame): void
  all(): readonly Blame[]
}

export function newBlames(): Blames {
  const earliest = new Map<string, Blame>()
  return {
    add(blame) {
      const kind = `${blame.property} ${blame.anomaly}`
      const known = earliest.get(kind)
      if (known === undefined || inOrder(blame, known) < 0) earliest.set(kind, blame)
    },
    all: () => [...earliest.values()],
  }
}

const lineOf = ({ matters }: Blame): number =>
  matters.reduce((line, one) => Math.max(line, one === undefined ? 0 : endOf(one)), 0)

const names = Object.keys(properties)

/** Of two violations by one response, a record that nobody sent comes first: it explains the other. */
const rankOf = ({ property, matters }: Blame): number =>
  property === "consumers-read-what-was-sent" && matters.length === 1 ? -1 : names.indexOf(property)

const inOrder = (a: Blame, b: Blame): number =>
  Number(a.isAtEnd === true) - Number(b.isAtEnd === true) || lineOf(a) - lineOf(b) || rankOf(a) - rankOf(b)

/** The violations in the order of their lines. All their operations are read again in one pass, if there is time. */
export function findingsOf(blames: Blames, { operationsAt }: Surroundings<KafkaEvent>): readonly Finding[] {
  const sorted = blames.all().toSorted(inOrder)
  const places = sorted.flatMap(placesOf)
  let operations: readonly Operation<KafkaEvent>[] | undefined
  const operationAt = (place: Place): Operation<KafkaEvent> | undefined => {
    operations ??= unlessStopped(() => operationsAt(places)) ?? []
    return operations[places.indexOf(place)]
  }
  return sorted.map((blame) => ({ line: lineOf(blame), explain: () => violationOf(blame, operationAt) }))
}

/** Each operation once, in the order of the requests. */
const placesOf = ({ matters }: Blame): readonly Place[] =>
  [...new Map(matters.flatMap((one) => (one === undefined ? [] : [[one[0], one] as const]))).values()].sort(
    (a, b) => a[0] - b[0],
  )

function violationOf(blame: Blame, operationAt: (place: Place) => Operation<KafkaEvent> | undefined): HistoryViolation {
  const { part, property, anomaly, allowed } = blame
  function toldAt(place: Place): ToldOperation {
    const operation = operationAt(place)
    if (operation !== undefined) return told({ textOf: (one) => textOf(one, blame) }, operation)
    return { lines: [...new Set([place[0], endOf(place)])], process: "?", request: "?", answer: "?" }
  }
  const places = placesOf(blame)
  return {
    line: lineOf(blame),
    part,
    operation: toldAt(places.reduce((last, one) => (endOf(one) > endOf(last) ? one : last))),
    allowed: allowed === undefined ? [] : [allowed],
    promise: { name: property, says: properties[property] },
    ...(anomaly && { anomaly }),
    matters: places.map(toldAt),
  }
}
