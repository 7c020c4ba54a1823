import { expect, test } from "vitest"
import type { Move, ServerEvent } from "../recording/tape.ts"
import { type Statuses, whyUnplayable } from "./playable.ts"

const steady: Statuses = { broker: ["up", "paused", "down"], quorum: ["up", "up", "up"] }
const bare: Statuses = { ...steady, quorum: ["up", "up", "down"] }
const lost: Statuses = { ...steady, quorum: ["up", "down", "down"] }

const broker = (is: ServerEvent["is"], id: number): Move => ({ server: { is, role: "broker", id } })
const member = (is: ServerEvent["is"], id: number): Move => ({ server: { is, role: "quorum", id } })
const write: Move = { requests: { orders: { is: "write", record: 1 } } }
const cancel: Move = { requests: { orders: { is: "cancel" } } }

test.each<[Statuses, Move]>([
  [steady, broker("kill", 2)],
  [steady, member("pause", 1)],
  [bare, member("kill", 1)],
  [bare, member("start-empty", 3)],
  [bare, cancel],
  [lost, broker("kill", 1)],
  [lost, member("start", 2)],
  [lost, write],
])("%j can play %j", (statuses, move) => {
  expect(whyUnplayable(statuses, move)).toBeUndefined()
})

test.each<[string, Statuses, Move]>([
  ["there is no broker 4", steady, broker("kill", 4)],
  ["broker 2 is paused", steady, broker("stop", 2)],
  ["broker 1 is up", steady, broker("start", 1)],
  ["its timers race", bare, member("pause", 1)],
  ["can lose all metadata", lost, member("start-empty", 2)],
  ["does not finish", lost, broker("stop", 1)],
  ["may take effect later", lost, cancel],
  ["no broker is up", { ...steady, broker: ["down"] }, cancel],
])("a move is refused because %s", (reason, statuses, move) => {
  expect(whyUnplayable(statuses, move)).toContain(reason)
})
