import { spawnSync } from "node:child_process"
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, test } from "vitest"
import { baselineFile } from "../../src/formats/baseline/baseline.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { copyProject, projectFiles } from "../helpers/project-files.ts"

const copy = mkdtempSync(join(tmpdir(), "quorate-choice-"))
afterAll(() => rmSync(copy, { recursive: true, force: true }))

const rule = `
- id: kafka.delete-records
  says: An administrator can delete all records of a partition below an offset.
  details: Where it is \`unsupported\`, only retention deletes records.
  source: { document: KIP-107 }
  choice: kafka.deleteRecords
  history:
    - { is: unsupported, until: 0.11.0, see: KIP-107 }
  status: modelled
`

const behaviour = `  deleteRecords: choice(
    { supported: "current", unsupported: "older" },
    "Whether an administrator can delete the records of a partition below an offset.",
  ),
`

const ownTest = `import { expect, test } from "vitest"
import { cluster, clusterConfig } from "./index.ts"

test("records can be deleted on request where the version supports it", () => {
  const actions = (deleteRecords: "supported" | "unsupported") =>
    cluster(clusterConfig.parse({ kafka: { deleteRecords } })).actions.map(({ name }) => name)
  expect(actions("supported")).toContain("DeleteRecords")
  expect(actions("unsupported")).not.toContain("DeleteRecords")
})
`

/** Changes a text in a file of the copy, where it stands exactly once. */
function edit(path: string, from: string, to: string): void {
  const text = readFileSync(join(copy, path), "utf8")
  expect(text.split(from), `${path} has this text once: ${from}`).toHaveLength(2)
  writeFileSync(join(copy, path), text.replace(from, to))
}

/** Runs a program of the copy, and expects it to succeed. */
function run(program: string, ...args: readonly string[]): void {
  const path = join(copy, "node_modules/.bin", program)
  const { status, stdout, stderr } = spawnSync(path, args, {
    cwd: copy,
    encoding: "utf8",
  })
  expect(status, `${program} ${args.join(" ")}\n${stdout}${stderr}`.slice(-4_000)).toBe(0)
}

test("a new choice changes its definition, the model, the rule, a test, the baseline and one schema", () => {
  const files = projectFiles().map(({ path }) => path)
  copyProject(copy)

  edit("src/model/broker/behaviour/disk.ts", "  epochRecovery: choice(", `${behaviour}  epochRecovery: choice(`)
  const shared = "- models: [cluster, kraft]\n  later:\n"
  edit(baselineFile, shared, `${shared}    kafka.deleteRecords: { was: supported, now: supported }\n`)
  const retention = "src/model/broker/actions/brokers/retention.ts"
  edit(retention, `const cites = ["kafka.retention"]`, `const cites = ["kafka.retention", "kafka.delete-records"]`)
  edit(
    retention,
    "return [deleteOldRecord, deleteRecords]",
    `return behaviour.deleteRecords === "supported" ? [deleteOldRecord, deleteRecords] : [deleteOldRecord]`,
  )
  appendFileSync(join(copy, "spec/rules/kafka/replication.yaml"), rule)
  writeFileSync(join(copy, "src/model/zk-mode/delete-records.test.ts"), ownTest)
  run("tsx", "scripts/generate-schemas.ts")

  const tests = ["src/model/zk-mode/delete-records", "src/formats/spec/json-schemas", "src/formats/baseline"]
  run("vitest", "run", "--maxWorkers=1", "--project", "unit", ...tests)

  const changed = files.filter((path) => !readFileSync(join(packageRoot, path)).equals(readFileSync(join(copy, path))))
  expect(changed.toSorted()).toEqual([
    baselineFile,
    "spec/rules/kafka/replication.yaml",
    "spec/schema/scenario.schema.json",
    "src/model/broker/actions/brokers/retention.ts",
    "src/model/broker/behaviour/disk.ts",
  ])
})
