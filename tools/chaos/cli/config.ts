import { dirname, isAbsolute, join } from "node:path"
import { optionsMigrations } from "../../../src/formats/migrations/chaos.ts"
import { findKind } from "../../../src/formats/stored/file-kind.ts"
import { openStored } from "../../../src/formats/stored/open.ts"
import { isRecord } from "../../../src/support/collections.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { readText } from "../../../src/support/file.ts"
import { formatSuggestion } from "../../../src/support/nearest.ts"
import { type DataPath, formatPath, inputError } from "../../../src/support/problem.ts"
import { describeFound } from "../../../src/support/shape.ts"
import { partAt } from "../../../src/support/validate.ts"
import { parseText, type SpecDocument } from "../../../src/support/yaml/document.ts"
import { fileBytesMax, type NoteCallback, parseRecords, type RecordFileEntry } from "../options/records/file.ts"
import type { RecordSet } from "../options/records/topics.ts"
import { type ChaosValues, chaosFlags, toFlagName } from "./flags.ts"
import { readRecordSet } from "./options.ts"

const keys = ["command", ...Object.keys(chaosFlags)]
const fileFlags = ["set-file", "replay", "save", "logs", "html", "markdown", "junit"]
/** The flags that may be written as a map, and what joins a name and its value on the command line. */
const separators: Readonly<Record<string, string>> = { env: "=", set: "=", topic: ":" }
const shellSyntax = /["'`$|&;<>*~\n]|^\w+=/
const jsonNumber = /^-?(0|[1-9]\d*)(\.\d+)?(e[-+]?\d+)?$/i

/** The YAML file of `--config`. Its values become the text of flags, so that both are checked by the same code. */
export class ChaosConfigFile {
  readonly values: ChaosValues
  readonly #document: SpecDocument

  constructor(document: SpecDocument) {
    this.#document = document
    if (findKind(document.data) === "chaos")
      throw this.errorAt([], "expected options, found a saved failure. Pass it with --replay")
    // A file in an older format is migrated to the newest one.
    this.#document = openStored(document, "chaos-options", optionsMigrations)
    const { data } = this.#document
    if (!isRecord(data)) throw this.#unexpected([], "options such as input: orders")
    const unknown = Object.keys(data).find((key) => key !== "format" && !keys.includes(key))
    if (unknown !== undefined)
      throw this.errorAt([unknown], `expected a known option${formatSuggestion(toFlagName(unknown), keys)}`)
    const flags = Object.entries(chaosFlags).filter(([flag]) => flag !== "records" && this.has(flag))
    this.values = Object.fromEntries(flags.map(([flag, kind]) => [flag, this.#flag(flag, kind)]))
  }

  has(key: string): boolean {
    return this.#at([key]) !== undefined
  }

  errorAt(path: DataPath, says: string): QuorateError {
    const { file, place } = this.#document
    return inputError("BAD_SPEC", file, [
      { ...place(path, "key"), says: path.length > 0 ? `${formatPath(path)}: ${says}` : says },
    ])
  }

  /** A command runs in a shell only if it needs one, because a shell hides how the application has ended. */
  command(): readonly string[] {
    if (!this.has("command"))
      throw this.errorAt([], "expected a line such as command: node app.js, or the command after --")
    if (Array.isArray(this.#at(["command"]))) return this.#items(["command"]).map((path) => this.#text(path))
    const line = this.#text(["command"]).trim()
    return shellSyntax.test(line) ? ["sh", "-c", line] : line.split(/\s+/)
  }

  /** Takes files, a list of records, or a map from topics to either. */
  records(note: NoteCallback, path: DataPath = ["records"]): readonly RecordSet[] {
    const given = this.#at(path)
    const items = this.#items(path)
    const { file, place } = this.#document
    if (given === undefined) return []
    if (isRecord(given) && "value" in given) throw this.#unexpected(path, "a file or a list of records")
    if (isRecord(given) && path.length === 1)
      return Object.keys(given).flatMap((topic) =>
        this.records(note, [...path, topic]).map((set) => ({ ...set, topic })),
      )
    if (items.length > 0 && !items.some((item) => isRecord(this.#at(item))))
      return items.map((item) => readRecordSet(this.#text(item), note, (name) => this.#beside(name)))
    const entries = items.map(
      (item): RecordFileEntry => ({ kind: "item", text: this.#json(item), line: place(item).line }),
    )
    return [{ file, records: parseRecords(entries, file, note) }]
  }

  #flag(flag: string, kind: { readonly type: string; readonly multiple?: boolean }): unknown {
    const given = this.#at([flag])
    const separator = separators[flag]
    if (kind.type === "boolean") {
      if (typeof given !== "boolean") throw this.#unexpected([flag], "true or false")
      return given
    }
    const texts = (kind.multiple ? this.#items([flag]) : [[flag]]).flatMap((path) => {
      const item = this.#at(path)
      if (separator && isRecord(item))
        return Object.keys(item).map((name) => `${name}${separator}${this.#text([...path, name])}`)
      return fileFlags.includes(flag) ? this.#beside(this.#text(path)) : this.#text(path)
    })
    return kind.multiple ? texts : texts[0]
  }

  /** A single value as it was typed: `3.10` is not `3.1`, and `{port}` is not a map. */
  #text(path: DataPath): string {
    const given = this.#at(path)
    if (typeof given !== "object") return this.#document.typed(path) ?? `${given}`
    const [, placeholder] = /^\{"([\w-]+)":null\}$/.exec(JSON.stringify(given)) ?? []
    if (placeholder) return `{${placeholder}}`
    throw this.#unexpected(path, "a single value")
  }

  /** Numbers keep their digits. One that JSON does not allow, such as 007, becomes a string. */
  #json(path: DataPath): string {
    const given = this.#at(path)
    if (Array.isArray(given)) return `[${this.#items(path).map((item) => this.#json(item))}]`
    if (isRecord(given))
      return `{${Object.keys(given).map((key) => `${JSON.stringify(key)}:${this.#json([...path, key])}`)}}`
    if (typeof given !== "number") return JSON.stringify(given)
    const typed = this.#text(path)
    return jsonNumber.test(typed) ? typed : JSON.stringify(typed)
  }

  /** A single value counts as a list of one. */
  #items(path: DataPath): readonly DataPath[] {
    const given = this.#at(path)
    return Array.isArray(given) ? given.map((_, index) => [...path, index]) : [path]
  }

  #at(path: DataPath): unknown {
    return partAt(this.#document.data, path)
  }

  #beside(file: string): string {
    return isAbsolute(file) ? file : join(dirname(this.#document.file), file)
  }

  #unexpected(path: DataPath, expected: string): QuorateError {
    return this.errorAt(path, `expected ${expected}, found ${describeFound(this.#at(path))}`)
  }
}

export const readConfigFile = (file: string): ChaosConfigFile =>
  new ChaosConfigFile(parseConfig(readText(file, fileBytesMax), file))

function parseConfig(text: string, file: string): SpecDocument {
  try {
    return parseText(text, file)
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    const line = text.split("\n")[(error.details?.at?.line ?? 0) - 1] ?? ""
    if (!/\{[\w-]+\}/.test(line)) throw error
    throw new QuorateError(error.code, `${error.message}\nPut quotes around a value with a placeholder: "{dir}/state"`)
  }
}
