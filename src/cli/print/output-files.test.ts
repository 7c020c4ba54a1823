import { mkdirSync, mkdtempSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, test } from "vitest"
import { fileIn } from "../../../test/helpers/toy-io.ts"
import type { Io } from "../io.ts"
import { checkOutputFiles, withOutputs, writeOutput } from "./output-files.ts"

const folder = mkdtempSync(join(tmpdir(), "quorate-outputs-"))
const plain = fileIn(folder, "plain", "")

test.each([
  [{ "trace-dir": join(plain, "found/more") }, "UNWRITABLE", `expected a folder, found the file ${plain}`],
  [{ junit: join(plain, "a.xml") }, "UNWRITABLE", "there is no folder"],
  [{ junit: join(plain, "found/a.xml") }, "UNWRITABLE", "there is no folder"],
  [{ save: folder }, "UNWRITABLE", "expected a file, found a folder"],
  [{ html: join(folder, "a.yaml") }, "USAGE", "expected a file that ends with .html"],
  [{ known: plain, save: plain }, "USAGE", "would overwrite the file of --known"],
])("%j is refused before the work", (values, code, message) => {
  expect(() => checkOutputFiles(values)).toThrow(
    expect.objectContaining({ code, message: expect.stringContaining(message) }),
  )
})

test("a folder for traces need not exist", () => {
  expect(() => checkOutputFiles({ "trace-dir": join(folder, "new/found") })).not.toThrow()
})

test.each([
  [0, 74],
  [1, 1],
  [2, 2],
])("after a failed output, the exit code %i becomes %i", async (code, expected) => {
  const errors: string[] = []
  const io: Partial<Io> = { err: (line) => errors.push(line) }
  const taken = join(folder, `taken-${code}`)
  mkdirSync(taken)
  const command = (file: string) => (io: Io) => {
    writeOutput(file, "text", io)
    return code
  }
  expect(withOutputs(io as Io, command(join(folder, "fine")))).toBe(code)
  expect(withOutputs(io as Io, command(taken))).toBe(expected)
  expect(await withOutputs(io as Io, async (io) => command(taken)(io))).toBe(expected)
  expect(errors).toEqual(Array(2).fill(expect.stringContaining(`${taken}: the results cannot be written there`)))
})
