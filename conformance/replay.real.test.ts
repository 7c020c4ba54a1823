import { test } from "vitest"
import { systems } from "../properties/systems.ts"
import { packageRoot } from "../src/support/package-root.ts"
import { quorateLive } from "../test/helpers/toy-io.ts"

const quorate = (...words: readonly string[]) => quorateLive(packageRoot, words, {}, systems)

test("a deposed leader acknowledges a write with acks=1, and truncates it after the network partition", async ({
  expect,
}) => {
  const { code, out, err } = await quorate("replay", "test/helpers/real-replay/deposed-leader.yaml", "--real", "--json")
  expect(code, err).toBe(1)
  expect(JSON.parse(out).rounds.slice(-2)).toMatchObject([
    {
      answers: { orders: "NONE" },
      topics: { orders: [{ leader: 2, staleLeaders: { 1: 0 }, logs: { 1: [1], 2: [] } }] },
    },
    { topics: { orders: [{ leader: 2, logs: { 1: [], 2: [] } }] } },
  ])
})
