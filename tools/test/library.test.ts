import { expect, onTestFinished, test } from "vitest"
import type { FakeServerBug } from "../../test/helpers/fake-zookeeper/flaws.ts"
import { startFakeZooKeeper } from "../../test/helpers/fake-zookeeper/index.ts"
import { assertServer, type TestOptions, testServer } from "../index.ts"

async function urlOf(flaw?: FakeServerBug): Promise<string> {
  const server = await startFakeZooKeeper(flaw)
  onTestFinished(server.close)
  return server.url
}

test("assertServer throws with the report, and returns one that passed", async () => {
  const options = { features: ["nodes"], runs: 6 }
  await expect(assertServer(await urlOf("returns the name for the path"), options)).rejects.toThrow(
    /^✗ violated: .*✗ create-returns-its-path.*This server: created .*\n +ZooKeeper: /s,
  )
  expect(await assertServer(await urlOf(), options)).toMatchObject({ verdict: "passed", runs: 6 })
})

test("assertServer does not pass a test that was stopped", async () => {
  await expect(assertServer(await urlOf(), { shouldStop: () => true })).rejects.toThrow(/^\? undecided/)
})

test.each([
  [null, "testServer: options: expected"],
  [{ run: 5 }, "did you mean runs?"],
  [{ runs: 0 }, "testServer: runs: expected a whole number"],
  [{ timeout: "10s" }, "testServer: timeout: expected a number"],
  [{ features: [] }, "testServer: features: expected"],
  [{ known: ["zxid-rise"] }, "did you mean zxids-rise?"],
  [{ replay: [{ id: "zxids-rise", calls: [{ command: "?", age: 0 }] }] }, "replay.0.calls.0.command: expected"],
  [{ fault: "kill" }, "testServer: fault: expected a function"],
  [{ clientProperties: { "sasl.password": 1234 } }, /whose values are strings$/],
])("the options %j are refused", async (options, message) => {
  const tested = testServer(await urlOf(), options as TestOptions)
  await expect(tested).rejects.toThrow(message)
  await expect(tested).rejects.toMatchObject({ code: "USAGE" })
})
