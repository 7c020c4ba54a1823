import { expect, test, vi } from "vitest"
import { systems } from "../../../properties/systems.ts"
import { packageRoot } from "../../../src/support/package-root.ts"
import { posixTest } from "../../../test/helpers/posix.ts"
import { traceFile, uncleanElection } from "../../../test/helpers/real-replay/reproduction-traces.ts"
import { type CommandResult, quorateLive } from "../../../test/helpers/toy-io.ts"

const replay = (...words: readonly string[]): Promise<CommandResult> =>
  quorateLive(packageRoot, ["replay", ...words], { width: 1_000 }, systems)

const file = (): string => traceFile("acknowledged-records-survive", uncleanElection, { uncleanElection: "on" })

test("a trace that cannot run on real servers starts no server", async () => {
  const { code, out, err } = await replay("lingering-leader", "--real", "--json")
  expect(code).toBe(2)
  expect(JSON.parse(out)).toMatchObject({
    verdict: "undecided",
    outcome: "cannot-be-staged",
    step: 1,
    cluster: null,
    rounds: [],
  })
  expect(err).toContain("cannot run on real servers at step 1: RemoveVoter voter 1")
})

test.each([
  [["--release", "3.9.1"], "--release: expected --real with it"],
  [["--real", "KIP-101"], "--real: expected one trace, found 2"],
  [["--real", "--svg"], "--svg: expected it without --real"],
  [["--real", "--release", "2.8.2"], "kafka-2.8.2 cannot run here"],
])("%j is a mistake", async (words, says) => {
  expect(await replay(file(), ...words)).toMatchObject({ code: 64, err: expect.stringContaining(says) })
})

posixTest("without Java, it says what to install", async ({ onTestFinished }) => {
  vi.stubEnv("PATH", "/nowhere")
  onTestFinished(() => void vi.unstubAllEnvs())
  expect(await replay(file(), "--real")).toMatchObject({
    code: 64,
    err: expect.stringContaining("Java 25 or later and Maven"),
  })
})
