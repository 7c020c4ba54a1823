import { spawnSync } from "node:child_process"
import { cpSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { appProject } from "../../test/helpers/chaos/app-project.ts"
import { fencedBlocks } from "../../test/helpers/markdown.ts"

/** Returns only when every process has closed its output, so a cluster that is left behind fails the test. */
function shell(cwd: string, script: string) {
  const { status, stdout, stderr, error } = spawnSync("sh", ["-ec", script], {
    cwd,
    encoding: "utf8",
    timeout: 600_000,
  })
  expect(error).toBeUndefined()
  return [status, stdout + stderr]
}

test.each([
  ["pytest", "python3 -m venv venv; venv/bin/pip install -q -r requirements.txt; venv/bin/pytest -s", "1 passed"],
  ["junit", "mvn -B --strict-checksums test", "Tests run: 1, Failures: 0, Errors: 0, Skipped: 0"],
])("the %s example passes", (name, script, says) => {
  const folder = appProject()
  cpSync(join(packageRoot, "examples/served-cluster", name), folder, { recursive: true })
  expect(shell(folder, script)).toEqual([0, expect.stringContaining(says)])
})

const guide = readFileSync(join(packageRoot, "docs/guides/ci.md"), "utf8")
const [serve = "", chaos = "", survive = ""] = fencedBlocks(guide, "sh").map(({ text }) => text)

test("the CI recipe for serve gives the tests a cluster, and keeps their exit code", () => {
  const folder = appProject({ test: "node topics.mjs" })
  writeFileSync(
    join(folder, "topics.mjs"),
    `import { Kafka } from "kafkajs"
    const admin = new Kafka({ brokers: [process.env.KAFKA_BOOTSTRAP_SERVERS] }).admin()
    process.exit((await admin.listTopics()).includes("orders") ? 42 : 1)`,
  )
  expect(shell(folder, serve)).toEqual([42, expect.any(String)])
})

test("the CI recipe for chaos fails on a lost record, and writes its files", () => {
  const folder = appProject()
  cpSync(join(packageRoot, "examples/chaos/invoices.mjs"), join(folder, "app.mjs"))
  expect(shell(folder, chaos)).toEqual([1, expect.stringContaining("at-least-once")])
  expect(readFileSync(join(folder, "chaos.xml"), "utf8")).toContain("<failure")
  expect(readFileSync(join(folder, "failure.json"), "utf8")).toContain("quorate-chaos/2")
})

test("the CI recipe for survive fails on a single broker", () => {
  const folder = appProject()
  writeFileSync(join(folder, "docker-compose.yml"), "services:\n  kafka:\n    image: apache/kafka:4.1.0\n")
  expect(shell(folder, survive)).toEqual([1, expect.stringContaining("✗")])
})
