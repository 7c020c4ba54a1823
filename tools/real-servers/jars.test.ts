import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { packageRoot } from "../../src/support/package-root.ts"
import { posixTest } from "../../test/helpers/posix.ts"
import { cacheFolder, ensureJars } from "./jars.ts"
import { checkMachine } from "./java.ts"

let folder = ""
const java25 = "echo 'openjdk 25.0.9 2023-10-17'"

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-jars-"))
  vi.stubEnv("JAVA_HOME", "")
  vi.stubEnv("PATH", folder)
  vi.stubEnv("QUORATE_CACHE", join(folder, "cache"))
})
afterEach(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

/** Makes these shell scripts the only programs on the path. */
function install(programs: { readonly java?: string; readonly mvn?: string }): void {
  for (const [name, script] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 })
}

posixTest.each([
  [{}, /^java was not found.*apt-get install/],
  [{ java: "echo 'openjdk 11.0.2 2019-01-15'" }, /not Java 25 or later.*apt-get install/],
  [{ java: "exit 1" }, /not Java 25 or later/],
  [{ java: java25 }, /^mvn was not found.*apt-get install/],
])("with the programs %j, the error says what to install", async (programs, message) => {
  install(programs)

  await expect(ensureJars("kafka-4.4.0", () => expect.unreachable())).rejects.toThrow(message)
})

posixTest("a download is announced, checks checksums, replaces an empty folder, and happens once", async () => {
  install({ java: java25, mvn: 'case "$*" in *--strict-checksums*) : > ../jars/kafka_2.13.jar; esac' })
  mkdirSync(join(folder, "cache/kafka-4.4.0"), { recursive: true })
  const said: string[] = []

  const ask = () => ensureJars("kafka-4.4.0", (line) => said.push(line))
  const first = await ask()
  const second = await ask()

  expect([first?.folder, second]).toEqual([join(folder, "cache/kafka-4.4.0"), first])
  expect(said).toEqual([expect.stringContaining("Downloading kafka-4.4.0")])
})

posixTest.each([
  ["missing", (jar: string) => rmSync(jar)],
  ["truncated", (jar: string) => writeFileSync(jar, "wh")],
])("a %s jar is downloaded again", async (_, damage) => {
  install({ java: java25, mvn: ": > ../jars/kafka_2.13.jar; echo whole > ../jars/scala.jar" })
  const jar = join((await ensureJars("kafka-4.4.0", () => {})).folder, "scala.jar")
  damage(jar)

  await ensureJars("kafka-4.4.0", () => {})

  expect(readFileSync(jar, "utf8")).toBe("whole\n")
})

posixTest("a failed download gives Maven's reason, and leaves nothing in the cache", async () => {
  install({ java: java25, mvn: "echo '[ERROR] Could not find artifact'; exit 1" })

  await expect(ensureJars("kafka-4.4.9", () => {})).rejects.toThrow(
    /could not download kafka-4.4.9.*\nCould not find artifact/,
  )
  expect(readdirSync(join(folder, "cache"))).toEqual([])
})

posixTest("a cache that cannot be written names the way out", async () => {
  install({ java: java25, mvn: "" })
  writeFileSync(join(folder, "cache"), "")

  await expect(ensureJars("kafka-4.4.0", () => {})).rejects.toThrow("Set QUORATE_CACHE")
})

test("only the name of a release reaches Maven and the cache", async () => {
  await expect(ensureJars("kafka-../4.4.0")).rejects.toThrow("is not a release")
})

test("only a checkout keeps the jars in its own folder", () => {
  const installed = join(folder, "node_modules/quorate")
  mkdirSync(join(installed, "src/model"), { recursive: true })

  expect(cacheFolder({}, packageRoot)).toBe(join(packageRoot, "node_modules/.cache/quorate"))
  expect(cacheFolder({ XDG_CACHE_HOME: folder }, installed)).toBe(join(folder, "quorate"))
})

posixTest("JAVA_HOME wins over the path, and Windows is refused", () => {
  install({ java: java25 })
  expect(() => checkMachine("win32")).toThrow("Use WSL")
  vi.stubEnv("JAVA_HOME", join(folder, "home"))
  expect(() => checkMachine()).toThrow(`${join(folder, "home/bin/java")} was not found`)
})
