import { join } from "node:path"
import { expect, test } from "vitest"
import { parse } from "yaml"
import { listFiles } from "../../../test/helpers/project-files.ts"
import { readText } from "../../support/file.ts"
import { packageRoot } from "../../support/package-root.ts"
import { parseText } from "../../support/yaml/document.ts"
import type { TraceData } from "./trace.ts"
import { traceText } from "./write.ts"

/** To YAML 1.1, these are truth values, numbers, times, or nothing, unless they are in quotes. */
const words = [
  ..."on On ON off yes YES no y Y n N true False ~ null NULL 1_000 0o7 0777 0b11 0x1F 1:30 -190:20:30.5".split(" "),
  ..."2024-01-01 2024-1-1T00:00:00Z .5 5. +1 1e3 .inf -.INF .NaN = << - ? :".split(" "),
  "",
  " ",
  "a: b",
  "a #b",
]
/** Some readers reject these characters, or take them for the end of a line. */
const characters = ["\u0007", "\r", "\u007f", "\u0085", "\u2028", "\ufeff"].map((character) => `a${character}b`)

const traceOf = (texts: readonly string[]): TraceData => ({
  format: "quorate-trace/2",
  property: "words",
  model: "words",
  config: Object.fromEntries(texts.map((text) => [text, text])),
  steps: [
    { action: "on", choice: { texts } },
    { action: "List", choice: [...texts.slice(0, 5)] },
  ],
})

test("a trace means the same in YAML 1.1 and 1.2", () => {
  const text = traceText(traceOf(words))
  expect(parse(text, { version: "1.1" })).toEqual(traceOf(words))
  expect(parse(text, { version: "1.2" })).toEqual(traceOf(words))
  expect(text).toContain('"=": "="')
})

test("a trace has only characters that every reader accepts", () => {
  const trace = { ...traceOf([]), config: { characters }, says: characters.join(" ") }
  const text = traceText(trace)
  expect(text).toMatch(/^[\n\x20-\x7e]*$/)
  expect(parseText(text, "t.yaml").data).toEqual(trace)
})

test("so do the traces that come with the package", () => {
  const folder = join(packageRoot, "traces")
  const files = listFiles("traces", ".yaml")
  const texts = files.map((file) => [file, readText(join(folder, file))] as const)
  const differing = texts.filter(
    ([, text]) => JSON.stringify(parse(text, { version: "1.1" })) !== JSON.stringify(parse(text)),
  )
  expect(files.length).toBeGreaterThan(100)
  expect(differing.map(([file]) => file)).toEqual([])
})
