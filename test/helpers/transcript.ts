// Compares all that a command or a failed suite prints with a text file, which `vitest run -u` rewrites.
//
// A test names its file by a plain string, "transcripts/NAME.txt", relative to its own folder. `test/project/transcripts.test.ts`
// looks for these strings to find missing and obsolete files.
// A transcript must be the same on every machine. Lines are wrapped, so masking a long path afterwards is not enough: a command runs
// in the folder of its input files, and gets their short names.

import { realpathSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, relative } from "node:path"
import { expect } from "vitest"
import { systems as builtInSystems } from "../../properties/systems.ts"
import type { Io } from "../../src/cli/io.ts"
import type { System } from "../../src/formats/spec/system.ts"
import { packageRoot } from "../../src/support/package-root.ts"
import { version } from "../../src/support/version.ts"
import { type CommandResult, quorateLive } from "./toy-io.ts"

export type TranscriptFile = `transcripts/${string}.txt`

interface CommandSetup {
  /** The folder that has `spec/`. By default it is this package, with the built-in models. */
  readonly root?: string
  readonly systems?: readonly System[]
  /** By default the terminal has 120 columns. */
  readonly io?: Partial<Io>
}

/** Runs a command line, and compares it, its output and its exit code with `file`. Assert the verdict on the result too. */
export async function expectTranscript(
  file: TranscriptFile,
  argv: readonly string[],
  { root = packageRoot, systems = builtInSystems, io }: CommandSetup = {},
): Promise<CommandResult> {
  const input = argv.find(isTemporary)
  const folder = input === undefined ? root : dirname(input)
  const words = argv.map((word) => (isTemporary(word) ? relative(folder, word) : word))
  const result = await inFolder(folder, () => quorateLive(root, words, { width: 120, ...io }, systems))
  const lines = [
    `$ quorate ${words.map(quote).join(" ")}`,
    ...(result.out === "" ? [] : [result.out]),
    ...(result.err === "" ? [] : ["--- stderr", result.err]),
    `--- exit code ${result.code}`,
  ]
  await expectText(file, lines.join("\n"))
  return result
}

/** Compares the message that a suite throws with `file`, and returns it. */
export async function expectFailureTranscript(file: TranscriptFile, suite: () => unknown): Promise<string> {
  const message = catchMessage(suite)
  await expectText(file, message)
  return message
}

const expectText = (file: TranscriptFile, text: string): Promise<void> =>
  expect(`${mask(text)}\n`).toMatchFileSnapshot(file)

/** Replaces what differs between machines, runs and builds. */
const mask = (text: string): string =>
  text
    .replaceAll(realpathSync(tmpdir()), "<tmp>")
    .replaceAll(tmpdir(), "<tmp>")
    .replaceAll(/<tmp>[\\/]quorate-[\w-]+/g, "<tmp>")
    .replaceAll(packageRoot, "<package>")
    .replaceAll(/<(?:tmp|package)>\S+/g, (path) => path.replaceAll("\\", "/"))
    .replaceAll(/(?<=\bbuild\s+)[0-9a-f]{12}\b/g, "<id>")
    .replaceAll(version(), "<version>")
    .replaceAll(/\b\d+\.\d s\b/g, "<time>")

const isTemporary = (word: string): boolean => word.startsWith(tmpdir())

const quote = (word: string): string => (/^[\w./=,-]+$/.test(word) ? word : `'${word}'`)

async function inFolder<Result>(folder: string, work: () => Promise<Result>): Promise<Result> {
  const before = process.cwd()
  process.chdir(folder)
  try {
    return await work()
  } finally {
    process.chdir(before)
  }
}

function catchMessage(suite: () => unknown): string {
  try {
    suite()
  } catch (error) {
    return (error as Error).message
  }
  throw new Error("expected the suite to fail, but it has passed")
}
