import { expect, onTestFinished, test } from "vitest"
import { startupPolling } from "../../real-servers/waiting.ts"
import { RealServers } from "./servers.ts"

/** One broker, whose process exits when `exited` resolves. The time limit for that is 0. */
function newServers(exited: Promise<void>): RealServers {
  const { seconds } = startupPolling
  startupPolling.seconds = 0
  onTestFinished(() => {
    startupPolling.seconds = seconds
  })
  const processes = { stop: () => exited, lastLines: () => "Retrying controlled shutdown" }
  return Reflect.construct(RealServers, [{ brokers: 1, quorum: 1 }, { processes }, {}])
}

test("the wait for a broker that never exits ends with its last lines", { timeout: 10_000 }, async () => {
  const wait = newServers(new Promise(() => {})).beginStop(1)
  await expect(wait()).rejects.toMatchObject({
    kind: "restless",
    message: expect.stringContaining("a server does not stop.\nRetrying controlled shutdown"),
  })
})

test("a broker counts as up until it exits, and may take any time while nobody waits", async () => {
  const exit = Promise.withResolvers<void>()
  const servers = newServers(exit.promise)
  const wait = servers.beginStop(1)
  await new Promise((resolve) => setTimeout(resolve, 5))
  expect(servers.statuses.broker).toEqual(["up"])
  exit.resolve()
  await wait()
  expect(servers.statuses.broker).toEqual(["down"])
})
