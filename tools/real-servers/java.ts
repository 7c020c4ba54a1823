// Finds Java, and checks that this machine can run real servers.

import { spawnSync } from "node:child_process"
import { join } from "node:path"
import { QuorateError } from "../../src/support/errors.ts"

const needed =
  "Real servers need Java 25 or later and Maven. On Debian or Ubuntu: apt-get install openjdk-25-jdk-headless maven. " +
  'On macOS: brew install openjdk@25 maven, and then export JAVA_HOME="$(brew --prefix openjdk@25)".'

/** As Kafka's own scripts choose it. */
export const javaProgram = (): string => (process.env.JAVA_HOME ? join(process.env.JAVA_HOME, "bin/java") : "java")

/** What a program prints for `--version`. */
export function readProgramVersion(program: string): string {
  const { error, stdout, stderr } = spawnSync(program, ["--version"], { encoding: "utf8" })
  if (error === undefined) return stdout + stderr
  const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT"
  const problem = isMissing ? "was not found" : `did not run (${error.message})`
  throw new QuorateError("USAGE", `${program} ${problem}. ${needed}`, { cause: error })
}

export function checkMachine(platform = process.platform): void {
  if (platform === "win32")
    throw new QuorateError(
      "USAGE",
      "Real servers do not run on Windows, which has no sh and no SIGSTOP. Use WSL, Linux or macOS.",
    )
  const major = /^\w+ (\d+)/.exec(readProgramVersion(javaProgram()))?.[1]
  const where = process.env.JAVA_HOME ? "in JAVA_HOME" : "on the path"
  if (!(Number(major) >= 25)) throw new QuorateError("USAGE", `The java ${where} is not Java 25 or later. ${needed}`)
}
