import { closeSync, mkdirSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { isNativeError } from "node:util/types"
import type { Scalar } from "yaml"
import { formatCommandLine } from "../../support/command-line.ts"
import { QuorateError } from "../../support/errors.ts"
import { describeFileError } from "../../support/file.ts"
import { formatCount } from "../../support/text.ts"
import { loadYaml } from "../../support/yaml/library.ts"
import { diffConfig, readBaselineValues } from "../baseline/baseline.ts"
import { baselineNames } from "../baseline/names.ts"
import { formatName } from "../stored/formats.ts"
import { replayArguments } from "./module.ts"
import { type TraceData, traceSchema } from "./trace.ts"

/** A choice up to here stands on one line. */
const flowLimit = 60

/** Lines above the steps are wrapped here. */
const width = 120

/** Characters that some readers of YAML reject, or take for the end of a line. */
const unprintable = /[^\P{Cc}\n\t]|[\p{Zl}\p{Zp}\ufeff]/gu

/**
 * Formats a trace as YAML: the violated property, the replay command, and then the numbered steps. Values such as `on` are
 * quoted, so that YAML 1.1 and 1.2 parsers agree.
 */
export function traceText(
  trace: TraceData,
  replayWith = formatCommandLine("quorate", ...replayArguments(trace, "FILE")),
): string {
  const { length } = trace.steps
  const description = trace.says ?? trace.property
  const healed = trace.healing === undefined ? "" : `, and ${trace.healing.length} after faults stop`
  const round = trace.loop === undefined ? "" : `, and then an endless loop of ${trace.loop.length}`
  const head = [
    `Violated: ${description}`,
    `The trace has ${formatCount(length, "step")}${healed}${round}.`,
    `See it happen: ${replayWith}`,
  ]
  const comment = head.flatMap((text) => text.split("\n")).map((line) => `# ${line}\n`)
  const stored: Readonly<Record<string, unknown>> = {
    ...trace,
    format: formatName("trace"),
    config: storedConfig(trace),
  }
  const keys = Object.keys(traceSchema.shape).filter((key) => stored[key] !== undefined)
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`
  return [...comment, "\n", ...keys.map((key) => formatPart(key, stored[key]))].join("").replace(unprintable, escaped)
}

/** A file holds only what differs from its baseline. */
function storedConfig({ baseline, model, config }: TraceData): TraceData["config"] {
  const known = baselineNames.find((name) => name === baseline)
  return config === undefined || known === undefined
    ? config
    : diffConfig(config, readBaselineValues(known, model, config))
}

/** One key of a trace with its value. The parts above the steps take few lines. */
function formatPart(key: string, value: unknown): string {
  const yaml = loadYaml()
  const document = new yaml.Document({ [key]: value }, { aliasDuplicateObjects: false, compat: "yaml-1.1" })
  const node = document.get(key)
  const isDense = yaml.isMap(node) && key !== "report"
  if (isDense) {
    const inFlow = key === "config" ? node.items.map((pair) => pair.value) : [node]
    for (const part of inFlow) if (yaml.isCollection(part)) part.flow = true
  }
  numberSteps(node)
  yaml.visit(document, { Scalar: (_key, scalar) => quote(scalar) })
  const text = document.toString({ lineWidth: 0 })
  return isDense ? text.replace(/^(?: {2})?[\w-]+: [{[] .*$/gm, wrapFlow) : text
}

/** Wraps a line with a flow collection between its entries. A line break means a space there, even within quotes. */
function wrapFlow(line: string): string {
  const depth = (text: string): number => text.split(/[{[]/).length - text.split(/[}\]]/).length
  const entries: string[] = []
  let before = ""
  for (const piece of line.split(/(?<=,|^ *[\w-]+: [{[]) (?=\S)/)) {
    if (depth(before) > 1) entries[entries.length - 1] += ` ${piece}`
    else entries.push(piece)
    before += piece
  }
  const lines = entries.splice(0, 1)
  for (const entry of entries) {
    const joined = `${lines.at(-1)} ${entry}`
    if (joined.length <= width) lines[lines.length - 1] = joined
    else lines.push(`    ${entry}`)
  }
  return lines.join("\n")
}

/**
 * Quotes two kinds of text that the library leaves plain: `=`, which has a special meaning in YAML 1.1, and text with
 * unprintable characters, whose escapes need double quotes.
 */
function quote(scalar: Scalar): void {
  if (typeof scalar.value !== "string") return
  if (scalar.value === "=" || scalar.value.search(unprintable) >= 0) scalar.type = "QUOTE_DOUBLE"
}

function numberSteps(steps: unknown): void {
  const yaml = loadYaml()
  if (!yaml.isSeq(steps)) return
  for (const [index, step] of steps.items.entries()) {
    if (!yaml.isMap(step)) continue
    const action = step.get("action", true)
    const choice = step.get("choice")
    if (yaml.isScalar(action)) action.comment = ` ${index + 1}`
    if (yaml.isCollection(choice) && JSON.stringify(choice.toJSON()).length <= flowLimit) choice.flow = true
  }
}

/**
 * Writes a trace atomically to `folder`, and returns its path. The file is named after the property, with a number added
 * if a different trace has that name.
 */
export function saveTrace(
  trace: TraceData,
  folder: string,
  replayWith = (path: string): string => formatCommandLine("quorate", ...replayArguments(trace, path)),
): string {
  return saveInFolder(folder, trace.property, (path) => traceText(trace, replayWith(path)))
}

/** Like `saveTrace`, for any text, which may mention its own path. */
export function saveInFolder(folder: string, name: string, textOf: (path: string) => string): string {
  try {
    mkdirSync(folder, { recursive: true })
    for (let number = 1; ; number += 1) {
      const path = join(folder, `${fileName(name)}${number === 1 ? "" : `-${number}`}.yaml`)
      const text = textOf(path)
      if (reserve(path)) return replaceBy(path, text)
      if (isSame(path, text)) return path
    }
  } catch (error) {
    throw new QuorateError("FILE", `${folder}: the trace cannot be written there: ${describeFileError(error)}`, {
      cause: error,
    })
  }
}

const fileName = (property: string): string => property.replaceAll(/[^\w-]+/g, "-").slice(0, 100) || "trace"

/** Creates an empty file, so that no other process takes the same name. False if the name is in use. */
function reserve(path: string): boolean {
  try {
    closeSync(openSync(path, "wx"))
    return true
  } catch (error) {
    if (isNativeError(error) && "code" in error && (error.code === "EEXIST" || error.code === "EISDIR")) return false
    throw error
  }
}

function replaceBy(path: string, text: string): string {
  const draft = `${path}.${process.pid}.tmp`
  try {
    writeFileSync(draft, text)
    renameSync(draft, path)
    return path
  } catch (error) {
    rmSync(draft, { force: true })
    rmSync(path, { force: true })
    throw error
  }
}

function isSame(path: string, text: string): boolean {
  try {
    return readFileSync(path, "utf8") === text
  } catch {
    return false
  }
}
