// Follows a configuration file that a Kubernetes init container writes for the server's container.

import { type Container, ContainerReader } from "./container-reader.ts"
import { FileEdits } from "./edits.ts"
import { listUnknownCommands } from "./known-programs.ts"
import { type ContainerFileLine, parseDrafts } from "./lines.ts"
import { findEditedNames } from "./notes.ts"
import { findOpaqueCode, mayNameFile } from "./opaque-code.ts"
import { readCommands } from "./start.ts"

/** A file that one container writes for another one. */
export interface PreparedFile {
  readonly lines: readonly ContainerFileLine[]
  /** The settings whose edits are all in `lines`. */
  readonly applied: readonly string[]
}

/**
 * Whether an init container runs a program that may change its files. With a path, so may a harmless program that gets
 * that file.
 */
export function runsUnknownProgram(init: Container, path?: string): boolean {
  const reader = new ContainerReader(init)
  const commands = readCommands(reader)
  // Bitnami's chart edits the file with these functions, and `noteUnappliedEdits` finds the settings that they get.
  if (commands.some(([program = ""]) => /^kafka_\w*conf_set$/.test(program))) return false
  const isFile = (word: string): boolean => path !== undefined && mayNameFile(reader, word, path)
  return listUnknownCommands(commands, reader.inlinedScripts, isFile).length > 0
}

/** The file that an init container leaves at a path, if its commands show all sources of that file. */
export function readPreparedFile(init: Container, path: string): PreparedFile | undefined {
  const reader = new ContainerReader(init)
  const before = readCommands(reader)
  const edits = new FileEdits(reader, before, (source) => {
    const lines = source === path ? undefined : reader.lines(source)
    if (lines === undefined) reader.missing.push(source)
    return lines ?? []
  })
  const lines = edits.linesAt(path)
  if (reader.missing.length + reader.notes.length > 0 || findOpaqueCode(reader, before, edits.followed))
    return undefined
  const open = findEditedNames(before, edits.followed)
  return { lines, applied: parseDrafts(lines).flatMap(({ name, edit }) => (edit && !open.has(name) ? name : [])) }
}
