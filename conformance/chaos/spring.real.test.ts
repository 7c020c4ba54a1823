import { execFileSync } from "node:child_process"
import { cpSync, mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, assert, beforeAll, expect, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { parseChaosRequest } from "../../tools/chaos/cli/request.ts"
import { type ChaosOptions, type FaultRun, runFaultPlan } from "../../tools/index.ts"
import { startPostgres } from "./postgres.ts"

const example = join(packageRoot, "examples/chaos/spring")
const folder = mkdtempSync(join(tmpdir(), "quorate-spring-"))
afterAll(() => rmSync(folder, { recursive: true }))

let database: string
beforeAll(async () => {
  cpSync(example, folder, { recursive: true })
  const env = { ...process.env, MAVEN_OPTS: `${process.env.MAVEN_OPTS ?? ""} -XX:TieredStopAtLevel=1` }
  execFileSync("mvn", ["-q", "-B", "--strict-checksums", "package"], { cwd: folder, env, stdio: "inherit" })
  const { address, close } = await startPostgres()
  database = address
  return close
})

/** Replays the saved failure until its fault hits an insert. It may hit a connection check of the pool instead. */
async function replay(profile: string): Promise<FaultRun> {
  const log = join(folder, `${profile}.log`)
  const flags = {
    config: [join(folder, "chaos.yaml")],
    replay: join(folder, "lost-order.json"),
    proxy: [database],
    env: [`SPRING_PROFILES_ACTIVE=${profile}`, `LOGGING_FILE_NAME=${log}`],
    logs: folder,
  }
  const { command, options: given } = parseChaosRequest([], flags, assert.fail)
  const options = given as ChaosOptions
  const service = command.map((word) => (word.endsWith(".jar") ? join(folder, word) : word))
  for (let attempt = 0; attempt < 8; attempt += 1) {
    const run = await runFaultPlan(service, options.plan ?? [], options)
    if (run.verdict !== "passed" || readFileSync(log, "utf8").includes("OrderRepository.save")) return run
  }
  throw new Error("The saved fault never hit an insert.")
}

test("the Spring example loses an order under the saved fault, and the report shows the swallowed error", async () => {
  const { verdict, reason, failure } = await replay("default")
  expect(verdict, reason).toBe("violated")
  expect(failure?.property).toBe("at-least-once")
  expect(failure?.excerpt?.join("\n")).toContain(`Could not save ${failure?.chart?.record}`)
})

test("its fix passes under the same fault", async () => {
  const { verdict, reason, failure } = await replay("fixed")
  expect(verdict, failure?.timeline.join("\n") ?? reason).toBe("passed")
})
