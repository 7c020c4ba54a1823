import { acknowledgedRecords, always, assertRuns, clusterRuns, isrOf, logOf, partitionsOf } from "quorate"
import { test } from "vitest"
import type { State } from "./races.ts"
import { basic, expectCaught, faultsAndTopicChanges, parameters } from "./runs.ts"

// Any in-sync replica can be the next leader, so a record is safe only if all of them have it.
const recordsSurvive = always<State>({
  name: "records-survive",
  says: "Every in-sync replica has every record that was acknowledged with acks=all",
  broken(state) {
    for (const partition of partitionsOf(state))
      for (const { offset, value } of acknowledgedRecords(state, partition))
        for (const broker of isrOf(state, partition)) {
          const stored = logOf(state, partition, broker).records.find((record) => record.offset === offset)
          if (stored?.value !== value) return { partition, offset, broker }
        }
    return null
  },
})

// The built-in property makes the suite demand a failover after an acknowledgement.
const properties = [recordsSurvive, "acknowledged-records-survive"]

const cases = [
  { mode: "ZooKeeper", model: "cluster", runs: 40 },
  { mode: "KRaft", model: "kraft", runs: 70 },
] as const

test.each(cases)("$mode: acknowledged records survive", ({ model, runs }) => {
  const setup = { model, extends: "recommended", properties } as const
  assertRuns(clusterRuns(setup, basic), { ...parameters(runs), cover: faultsAndTopicChanges })
})

test.each(cases)("$mode twin: a follower truncates to its high watermark (KIP-101)", ({ model, runs }) => {
  const twin = {
    model,
    extends: "recommended",
    config: { kafka: { truncation: "highWatermark" } },
    properties,
  } as const
  expectCaught(() => assertRuns(clusterRuns(twin, basic), parameters(runs)), "records-survive", runs)
})
