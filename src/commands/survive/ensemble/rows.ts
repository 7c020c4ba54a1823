import { upTo } from "../../../model/up-to.ts"
import { both, disksFail, type Failure, nothing, rollingRestart, someFail, someRacks } from "../failures.ts"
import { type Layout, racksOf, votersOf } from "../layout.ts"
import type { Judged } from "../requirement.ts"
import type { Row } from "../rows.ts"
import { byHarm } from "../runs/outcome.ts"
import { wayOf } from "./run.ts"

/** The worst case of a failure. What only Kafka has is false or null. */
export function ensembleRow(layout: Layout, { says, cases }: Failure): Row {
  const { fate, story } = cases({ layout, replicas: [], down: layout.servers.filter(({ isDown }) => isDown) })
    .map((incidents) => wayOf(layout, incidents))
    .reduce((worst, way) => (byHarm(way.fate, worst.fate) < 0 ? way : worst))
  return { fails: says, outcome: { ...fate, newTopics: false, groups: false, transactions: null }, story }
}

/** The failures of the table: more and more servers until writes stop, a rack, a disk and a rolling restart. */
export function ensembleFailures(layout: Layout): readonly Failure[] {
  const stops = (failure: Failure): boolean => !ensembleRow(layout, failure).outcome.writes
  if (stops(nothing)) return [nothing]
  const crashes = upTo(votersOf(layout).length).map((count) => someFail("zookeeper", count))
  const tolerated = crashes.findIndex(stops)
  return [
    ...crashes.slice(0, tolerated + 1),
    ...(racksOf(layout).size === 0 ? [] : [someRacks("fail", 1), someRacks("cutOff", 1)]),
    disksFail(1),
    rollingRestart,
    ...(tolerated === 0 ? [] : [both("  with 1 server down", someFail("zookeeper", 1), rollingRestart)]),
  ]
}

/** An ensemble meets a requirement if it accepts writes, and loses no acknowledged one. */
export function judgedEnsemble(layout: Layout, requires: string, failure: Failure): Judged {
  const isBrokenAlready = !ensembleRow(layout, nothing).outcome.writes
  const { outcome, story } = ensembleRow(layout, isBrokenAlready ? nothing : failure)
  const holds = { records: outcome.keepsRecords, writes: outcome.writes }
  const violated = (["records", "writes"] as const).filter((what) => !holds[what])
  const [broken = null] = violated
  return {
    requires,
    isMet: broken === null,
    doubts: [],
    broken,
    topics: [],
    story: broken && story,
    breaches: violated.map((what) => ({ what, topics: [], partitions: [], brokenAlready: 0, isBrokenAlready })),
    covers: [],
  }
}
