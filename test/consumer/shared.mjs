// Fails unless the installed library shares its objects with `quorate/serve` and `require`, and works with the user's own packages.
// It prints the message of a failed suite.
import assert from "node:assert/strict"
import { createRequire } from "node:module"
import * as fc from "fast-check"
import { isDraft, produce } from "immer"
import * as quorate from "quorate"
import { startCluster } from "quorate/serve"
import * as z from "zod"

assert.equal(quorate.startCluster, startCluster)
assert.equal(createRequire(import.meta.url)("quorate").QuorateError, quorate.QuorateError)
await assert.rejects(startCluster({ brokers: -1 }), quorate.QuorateError)

assert.throws(() => quorate.kraftClusterConfig.parse({ kafka: { brokers: -1 } }), z.ZodError)
assert.ok(quorate.kraftClusterConfig instanceof z.ZodType)
produce({ list: [1] }, (draft) => {
  assert.deepEqual([isDraft(draft), quorate.current(draft)], [true, { list: [1] }])
})

const runs = quorate.clusterRuns({ extends: "recommended" })
assert.ok(runs instanceof fc.Arbitrary)
fc.configureGlobal({ seed: 7 })
try {
  quorate.assertRuns(runs, { check: () => assert.fail("always") })
} catch (error) {
  console.log(error.message)
}
