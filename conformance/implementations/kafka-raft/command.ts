// What the tests of examples/kafka-raft/check.js share.

import { execFileSync, type SpawnSyncReturns, spawnSync } from "node:child_process"
import { mkdtempSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { delimiter, join } from "node:path"
import { buildAdapter, exampleFolder } from "../../../examples/kafka-raft/build.ts"
import { jdkProgram } from "../../../examples/kafka-raft/tools.ts"

/** Its name has a space, as the folders of users may. */
export const newFolder = (): string => mkdtempSync(join(tmpdir(), "kafka raft "))

/** Returns a folder with a class in Kafka's package `raft.internals`. */
export function compileClass(name: string, code: string): string {
  const folder = newFolder()
  const source = join(folder, `${name}.java`)
  writeFileSync(source, `package org.apache.kafka.raft.internals;\n${code}`)
  execFileSync(jdkProgram("javac"), ["-proc:none", "-cp", buildAdapter().join(delimiter), "-d", folder, source])
  return folder
}

export const check = (args: readonly string[], env: NodeJS.ProcessEnv = {}): SpawnSyncReturns<string> =>
  spawnSync(process.execPath, [join(exampleFolder, "check.js"), ...args], {
    encoding: "utf8",
    env: { ...process.env, ...env },
  })

export const fewRuns = ["--static", "--nodes", "3", "--runs", "2", "--seed", "1", "--shrink-runs", "1"]
