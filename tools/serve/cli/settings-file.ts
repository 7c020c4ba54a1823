// Reads the files of `--set-file`. Those that describe a cluster go to `src/deployment`. Any other file has single
// settings, as `--set` has.

import { statSync } from "node:fs"
import { dirname, join } from "node:path"
import { parseEnvFile } from "../../../src/deployment/files/compose/env-file.ts"
import { readInputs } from "../../../src/deployment/files/read-inputs.ts"
import { readServerFile } from "../../../src/deployment/files/server-files.ts"
import { type InputSource, readSources } from "../../../src/deployment/files/sources.ts"
import { decodeInput } from "../../../src/deployment/files/text.ts"
import { isToolOutput } from "../../../src/deployment/files/tools/outputs.ts"
import { withPrintableErrors } from "../../../src/deployment/read-clusters.ts"
import { QuorateError } from "../../../src/support/errors.ts"
import { readBytes } from "../../../src/support/file.ts"
import type { InterpolatedText, VariableScope } from "../../../src/support/interpolation.ts"
import { isDocument, parseSettings } from "../pasted-settings.ts"

export interface SettingsFiles {
  /** The files and folders of a cluster. */
  readonly paths: readonly string[]
  /** The content of a cluster's files that are pipes, by their names, because a pipe can be read only once. */
  readonly texts: Readonly<Record<string, string>>
  /** The single settings. Later files take precedence. */
  readonly set: Readonly<Record<string, string>>
}

export const sortSettingsFiles = (files: readonly string[]): SettingsFiles =>
  withPrintableErrors(() => {
    const folders = files.filter((file) => statSync(file, { throwIfNoEntry: false })?.isDirectory())
    const sources = readSources(files.filter((file) => !folders.includes(file)))
    const ofCluster = sources.filter((source) => describesCluster(source, files.length))
    const pipes = ofCluster.filter(({ file }) => !statSync(file, { throwIfNoEntry: false })?.isFile())
    return {
      paths: [...folders, ...ofCluster.filter((one) => !pipes.includes(one)).map(({ file }) => file)],
      texts: Object.fromEntries(pipes.map(({ file, text = "" }) => [file, text])),
      set: Object.assign({}, ...sources.filter((one) => !ofCluster.includes(one)).map(readLines)),
    }
  })

/**
 * Whether a file describes a cluster, as opposed to single settings. Lines pasted from a Compose `environment` never
 * do. A list of `KAFKA_` variables does only if it is the only file, and has no `$` that may need a value from a
 * `.env`.
 */
function describesCluster({ file, text = "" }: InputSource, files: number): boolean {
  if (isDocument(text) || isToolOutput(text)) return true
  if (/^[ \t]*environment:|^[ \t]*(- )?["']?[A-Z][A-Z\d_]*: /m.test(text)) return false
  if (/^(export )?KAFKA_/m.test(text) && (files > 1 || text.includes("$"))) return false
  return readServerFile(text, file) !== undefined
}

function readLines({ file, text = "" }: InputSource): Record<string, string> {
  const variables = file.endsWith(".properties") ? undefined : createEnvScope(join(dirname(file), ".env"))
  return parseSettings(text, file, { variables })
}

/** The settings of the first ZooKeeper server in some files. All that have an effect are numbers, so no other value is kept. */
export function readEnsembleSettings({ paths, texts }: SettingsFiles): Record<string, string> {
  const processes = withPrintableErrors(() => readInputs(paths, { texts })).flatMap((one) => one.processes ?? [])
  const server = processes.find(({ kind }) => kind === "zookeeper")
  if (server === undefined)
    throw new QuorateError("BAD_SPEC", "--set-file: expected the files of a ZooKeeper server, found none")
  // `suppliedBy` marks a default of an image or a chart, which no file states.
  const stated = server.settings.filter(({ suppliedBy }) => suppliedBy === undefined)
  return Object.fromEntries(stated.map(({ name, value }) => [name, /^-?\d+$/.test(value) ? value : ""]))
}

/**
 * Looks up variables in a `.env` file, which is read only when a setting needs one. A folder called `.env` is ignored,
 * because it is usually a virtual environment of Python.
 */
function createEnvScope(file: string): VariableScope {
  let variables: ReadonlyMap<string, InterpolatedText> | undefined
  return (name) => {
    if (!statSync(file, { throwIfNoEntry: false })?.isFile()) return undefined
    variables ??= parseEnvFile(decodeInput(readBytes(file, 2 ** 20), file), file, () => undefined)
    return variables.get(name)
  }
}
