import { expect, test } from "vitest"
import type { LockstepMove, ServerEvent } from "../../../src/driver/instance/recording.ts"
import { type ServerStatuses, whyUnrunnable } from "./runnable.ts"

const steady: ServerStatuses = { broker: ["up", "paused", "down"], quorum: ["up", "up", "up"] }
const bare: ServerStatuses = { ...steady, quorum: ["up", "up", "down"] }
const lost: ServerStatuses = { ...steady, quorum: ["up", "down", "down"] }

const broker = (is: ServerEvent["is"], id: number): LockstepMove => ({ server: { is, role: "broker", id } })
const member = (is: ServerEvent["is"], id: number): LockstepMove => ({ server: { is, role: "quorum", id } })
const write: LockstepMove = { requests: { orders: { is: "write", record: 1 } } }
const cancel: LockstepMove = { requests: { orders: { is: "cancel" } } }

test.each<[ServerStatuses, LockstepMove]>([
  [steady, broker("kill", 2)],
  [steady, member("pause", 1)],
  [bare, member("kill", 1)],
  [bare, member("start-empty", 3)],
  [bare, cancel],
  [lost, broker("kill", 1)],
  [lost, member("start", 2)],
  [lost, write],
])("%j can play %j", (statuses, move) => {
  expect(whyUnrunnable(statuses, move)).toBeUndefined()
})

test.each<[string, ServerStatuses, LockstepMove]>([
  ["there is no broker 4", steady, broker("kill", 4)],
  ["broker 2 is paused", steady, broker("stop", 2)],
  ["broker 1 is up", steady, broker("start", 1)],
  ["its timers race", bare, member("pause", 1)],
  ["can lose all metadata", lost, member("start-empty", 2)],
  ["does not finish", lost, broker("stop", 1)],
  ["may take effect later", lost, cancel],
  ["no broker is up", { ...steady, broker: ["down"] }, cancel],
])("a move is refused because %s", (reason, statuses, move) => {
  expect(whyUnrunnable(statuses, move)).toContain(reason)
})
