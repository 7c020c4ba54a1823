import { readdirSync } from "node:fs"
import { dirname, join } from "node:path"
import { expect, test } from "vitest"
import { quorateLive } from "../../../test/helpers/toy-io.ts"
import { expectTranscript } from "../../../test/helpers/transcript.ts"
import { moduleProject } from "../../../test/helpers/user-modules.ts"
import { packageRoot } from "../../support/package-root.ts"

const run = (...argv: string[]) => quorateLive(packageRoot, argv, { width: 1000 })

/** `next` takes the next holder from the queue, and `grant` is the kind of that action. */
const lock = ({ next = "shift", grant = "protocol", client = "a" }) =>
  moduleProject(`
  export const model = { name: "lock", initial: { holder: null, waiting: [] }, actions: [
    { name: "Ask", kind: "workload", choices: ["a", "b"], guard: (s, one) => s.holder !== one && !s.waiting.includes(one),
      effect(s, one) { s.waiting.push(one) } },
    { name: "Grant", kind: "${grant}", choices: [{}], guard: (s) => s.holder === null && s.waiting.length > 0,
      effect(s) { s.holder = s.waiting.${next}() } },
    { name: "Release", kind: "protocol", choices: [{}], guard: (s) => s.holder !== null, effect(s) { s.holder = null } }] }
  export const properties = [{ kind: "leadsTo", name: "served", says: "A waiter is served",
    whenever: (s) => s.waiting.includes("${client}"), eventually: (s) => s.holder === "${client}" }]`).module

test.each([
  [{ next: "pop" }, "transcripts/leads-to-loop.txt", "transcripts/leads-to-loop-replay.txt"],
  [{ grant: "workload" }, "transcripts/leads-to-stop.txt", "transcripts/leads-to-stop-replay.txt"],
] as const)("the counterexample for %j is shown, saved and replayed", async (options, ofCheck, ofReplay) => {
  const module = lock(options)
  const traces = join(dirname(module), "traces")
  const checked = await expectTranscript(ofCheck, [
    "check",
    "--module",
    module,
    "--engine=exhaustive",
    "--trace-dir",
    traces,
  ])
  const replay = ["replay", "--module", module, join(traces, readdirSync(traces)[0] ?? "")]
  const replayed = await expectTranscript(ofReplay, replay)
  expect([checked.code, replayed.code]).toEqual([1, 1])
  for (const { out } of [checked, replayed, await run(...replay, "--mermaid"), await run(...replay, "--svg")]) {
    expect(out).toContain("The wait begins at step 1")
    expect(out).not.toMatch(/faults (have )?stop/i)
  }
})

test.each([
  [["--engine=exhaustive"], {}, "✓ holds"],
  [["--engine=exhaustive"], { client: "z" }, "`whenever` of served is true in no reachable state"],
  [["--engine=exhaustive", "--depth=2"], {}, "Search without --depth"],
  [["--runs=20"], {}, "random runs do not check served"],
  [["--runs=20", "--strategy=swarm"], {}, "random runs do not check served"],
])("check %j of the fair lock %j says: %s", async (flags, options, text) => {
  const { code, out } = await run("check", "--module", lock(options), ...flags)
  expect(out).toContain(text)
  expect(code === 0).toBe(text.startsWith("✓"))
})
