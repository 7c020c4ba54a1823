import { expect, test } from "vitest"
import { threeReplicas } from "../../test/helpers/clusters/kraft.ts"
import { run } from "../../test/helpers/clusters/zookeeper.ts"
import { registrationsLast } from "./registrations-last.ts"

test("a broker that has to read its repeated registration stays fenced in a new session, which only an expiry explains", () => {
  const model = threeReplicas({ registrationsRepeated: 1, sessionExpiries: 1 })
  const choice = { broker: 1 }
  const before = run(model, model.initial, ["RegisterAgain", choice])
  const after = run(model, before, ["ExpireSession", choice], ["SendHeartbeat", choice])
  expect(registrationsLast.broken(before, after, { action: "ExpireSession", choice })).toBeNull()
  expect(registrationsLast.broken(before, after, { action: "ExpireSession", choice: { broker: 2 } })).not.toBeNull()
})
