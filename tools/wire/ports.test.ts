import { expect, onTestFinished, test } from "vitest"
import { listen } from "./listen.ts"
import { reservePorts } from "./ports.ts"

test("runs get different ports, although none has opened one yet", async () => {
  // Without the locks, this many random choices would collide.
  const runs = await Promise.all(Array.from({ length: 200 }, () => reservePorts(2)))
  for (const { release } of runs) release()

  expect(new Set(runs.flatMap(({ ports }) => ports)).size).toBe(400)
})

test("a server can listen on a reserved port", async () => {
  const { ports, release } = await reservePorts(1)
  onTestFinished(release)
  const server = await listen(() => {}, { port: ports[0] ?? 0 })
  await server.close()

  expect([server.address.port]).toEqual(ports)
})
