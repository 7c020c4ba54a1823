import { execFile } from "node:child_process"
import { join } from "node:path"
import { promisify } from "node:util"
import { packageRoot } from "../../src/support/package-root.ts"
import { ensureJars } from "../../tools/real-servers/jars.ts"

/** Runs a program of this folder with the classes of a release. It gives one answer for each line. */
export async function askJava(
  version: string,
  [program = "", ...args]: readonly string[],
  lines: readonly string[],
): Promise<readonly string[]> {
  const { classpath } = await ensureJars(`kafka-${version}`)
  const command = ["-cp", classpath, join(packageRoot, "conformance/defaults", program), ...args]
  const running = promisify(execFile)("java", command, { maxBuffer: 2 ** 28 })
  running.child.stdin?.end(lines.map((line) => `${line}\n`).join(""))
  const { stdout } = await running
  return [...stdout.matchAll(/^answer (.*)$/gm)].map(([, answer = ""]) => answer)
}
