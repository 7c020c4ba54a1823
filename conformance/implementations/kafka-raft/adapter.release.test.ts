import { execFile, execFileSync } from "node:child_process"
import { readdirSync } from "node:fs"
import { join } from "node:path"
import { promisify } from "node:util"
import { expect, test } from "vitest"
import { buildAdapter, exampleFolder, javaCommand, packageFolder } from "../../../examples/kafka-raft/build.ts"
import { check, compileClass, fewRuns, newFolder } from "./command.ts"

test("the log in memory returns and refuses what Kafka's own log does", () => {
  const classpath = buildAdapter([join(packageFolder, "conformance/implementations/kafka-raft/java")])
  const [java, ...args] = javaCommand(classpath, { main: "LogComparison" })
  const outcomes = execFileSync(java, [...args, newFolder(), "600"], { encoding: "utf8" })
  for (const call of ["createNewSnapshot", "deleteBeforeSnapshot", "truncateToEndOffset"])
    expect(outcomes).toMatch(new RegExp(`${call} returns: \\d\\d+\n${call} throws: \\d\\d+`))
})

test("two commands build in an empty cache at once", async () => {
  const cache = newFolder()
  const args = [join(exampleFolder, "check.js"), "--static", "--runs", "1", "--seed", "1"]
  const start = () => promisify(execFile)(process.execPath, args, { env: { ...process.env, QUORATE_CACHE: cache } })
  const passed = { stdout: expect.stringMatching(/^✓ passed/), stderr: expect.stringContaining("Downloading Kafka") }
  expect(await Promise.all([start(), start()])).toMatchObject([passed, passed])
  const folders = readdirSync(join(cache, "kafka-raft")).sort()
  expect(folders).toEqual([expect.stringMatching(/^classes-/), expect.stringMatching(/^jars-/)])
})

test("--classes that never run leave a pass undecided", () => {
  const unused = compileClass("KafkaRaftLog", "class KafkaRaftLog {}")
  const { status, stdout } = check([...fewRuns, `--classes=${unused}`])
  expect([status, stdout]).toEqual([2, expect.stringContaining(`No class of ${unused} was used`)])
})

test("--classes of another release are an error, and no violation", () => {
  const misfit = compileClass("StringSerde", "public class StringSerde { StringSerde(int other) {} }")
  const { status, stderr } = check([...fewRuns, "--classes", misfit])
  expect([status, stderr]).toEqual([65, expect.stringMatching(/do\s+not\s+fit\s+Kafka\s+4\.4\.0/)])
})
