import { expect, test } from "vitest"
import { threeReplicas } from "../../../../test/helpers/clusters/kraft.ts"
import { run } from "../../../../test/helpers/clusters/zookeeper.ts"
import { mapValues } from "../../tables.ts"
import { kraftClusterConfig } from "../config.ts"
import { createKraft } from "../kraft.ts"
import { newestVersion } from "../metadata-log.ts"
import { withPeriodicElection } from "./requested-election.ts"

test("a periodic election that elects nobody still clears an outdated ELR, once", () => {
  const partition = "orders-0"
  const { rules } = createKraft(kraftClusterConfig.parse({}))
  const model = threeReplicas({ sessionExpiries: 3 })
  const expiries = [1, 2, 3].map((broker) => ["ExpireSession", { broker }] as const)
  const { metadata } = newestVersion(run(model, model.initial, ...expiries))
  const partitions = mapValues(metadata.partitions, (one) => ({ ...one, isr: [1, 2], elr: [3] }))
  const after = withPeriodicElection(rules, { ...metadata, partitions }, partition)
  expect(after.partitions[partition]).toMatchObject({ leader: null, elr: [] })
  expect(withPeriodicElection(rules, after, partition)).toBe(after)
})
