import { existsSync, mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, vi } from "vitest"
import { posixTest } from "../../test/helpers/posix.ts"
import { runFaultPlan } from "./library.ts"

/** The error for a shell script that cannot be tested. */
const errorOf = (script: string, options: object = {}): Promise<string> =>
  runFaultPlan(["sh", "-c", script], [], { input: "orders", restart: "never", ...options }).then(
    () => expect.fail("expected an error"),
    (error: Error) => error.message,
  )

posixTest("a crash at the start gets advice about addresses only below a connection error", async () => {
  expect(await errorOf("echo Error: Cannot find module; exit 1")).not.toContain("--env")
  expect(await errorOf("echo Error: connect ECONNREFUSED; exit 1")).toMatch(/ECONNREFUSED\n.*--env NAME/s)
})

posixTest("a removed API version is named, with a release that has it", async () => {
  const createTopics1 = "00000013 0013 0001 00000001 ffff 00000000 000003e8 00".replaceAll(" ", "")
  const code = `net.connect(process.argv[1], "127.0.0.1").on("data", () => process.exit(7)).write("${createTopics1}", "hex")`
  const script = '"$RUNTIME" -e "$CODE" {broker-port}'
  const env = { RUNTIME: process.execPath, CODE: code }
  expect(await errorOf(script, { env })).toMatch(/^the broker refused CreateTopics version 1.*4.0 removed.*--kafka 3.9/)
  expect(await errorOf(script, { env, kafka: "3.9" })).toContain("exit code 7")
})

posixTest("an echoed secret is masked, also where its line is cut", async () => {
  const env = { API_TOKEN: "made-up".repeat(100) }
  const script = "echo error: $API_TOKEN; exit 1"
  expect(await errorOf(script, { env })).toContain("error: ***")
  expect(await errorOf("true", { env, beforeRun: script })).toContain("error: ***")
})

posixTest("--before-run gets the extra ports of the first instance", async () => {
  const beforeRun = "echo {port2} {port3} > {dir}/ports"
  const message = await errorOf("echo error: {port2} {port3} $(cat {dir}/ports); exit 1", { beforeRun })
  expect(message).toMatch(/error: (\d+) (?!\1)(\d+) \1 \2/)
})

posixTest("an inherited address is warned of once", async () => {
  vi.stubEnv("ConnectionStrings__kafka", "127.0.0.1:9092")
  const warn = vi.spyOn(process, "emitWarning").mockReturnValue()
  onTestFinished(() => void vi.unstubAllEnvs().restoreAllMocks())
  await errorOf("true", { beforeRun: "false" })
  await errorOf("true", { beforeRun: "false" })
  expect(warn.mock.calls).toEqual([[expect.stringContaining("ConnectionStrings__kafka"), "QuorateWarning"]])
})

posixTest("a check can be stopped during a download", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-download-"))
  const [begun, ended] = [join(folder, "begun"), join(folder, "ended")]
  const mvn = `[ "$1" = --version ] && exit; : > "${begun}"; for n in $(seq 60); do sleep 1; done; : > "${ended}"; exit 1`
  for (const [name, script] of Object.entries({ java: "echo openjdk 25.0.9", mvn }))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
  vi.stubEnv("JAVA_HOME", "").stubEnv("PATH", `${folder}:${process.env.PATH}`).stubEnv("QUORATE_CACHE", folder)
  onTestFinished(() => void vi.unstubAllEnvs())
  const { reason } = await runFaultPlan(["true"], [], { input: "in", real: true, shouldStop: () => existsSync(begun) })
  expect(reason).toContain("stopped during the download")
  expect(existsSync(ended)).toBe(false)
})
