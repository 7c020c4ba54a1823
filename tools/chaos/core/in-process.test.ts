import { readFileSync } from "node:fs"
import { expect } from "vitest"
import { startGroup } from "../../../src/support/processes/process-group.ts"
import { posixTest } from "../../../test/helpers/posix.ts"
import { temporaryFile } from "../../../test/helpers/temporary-file.ts"
import { until } from "../../../test/helpers/time.ts"
import { startProcess } from "./in-process.ts"

posixTest.each(["", "12:00 INFO ", "INFO {traceId=7} ", '{"level":30} {} '])(
  "a report may follow %j",
  async (prefix) => {
    const reports: unknown[] = []
    await new Promise((ended, refuse) => {
      const host = { env: process.env, ended, refuse, print: refuse, silence: () => () => {} }
      startProcess(["echo", `${prefix}{"quorate":"processed","id":"a"}`], host, (data) => reports.push(data))
    })
    expect(reports).toEqual([{ quorate: "processed", id: "a" }])
  },
)

posixTest("an application behind a shell finishes its shutdown, although it logs to a file", async () => {
  const log = temporaryFile("app.log", "")
  const code = `process.on("SIGTERM", () => setTimeout(() => { console.log("flushed"); process.exit() }, 300))
    setTimeout(() => {}, 60_000)
    console.log("ready")`
  const command = ["sh", "-c", '"$0" -e "$1" > "$2" 2>&1; true', process.execPath, code, log]
  const group = startGroup(command, { env: process.env, onOut() {}, onErr() {} })
  await until(() => readFileSync(log, "utf8") !== "")
  group.signal("SIGTERM")
  await group.ended
  expect(readFileSync(log, "utf8")).toBe("ready\nflushed\n")
})
