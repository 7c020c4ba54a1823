// Follows the commands that write a configuration file before a server starts, such as `sed -i` or `echo >>`, to find
// the lines that the server will read.

import { posix } from "node:path"
import { type InputLocation, locationOf } from "../setting.ts"
import type { ContainerReader } from "./container-reader.ts"
import { pathLengthMax } from "./container-reader.ts"
import { isUncertain } from "./control-flow.ts"
import type { EditCertainty } from "./environment.ts"
import type { ContainerFileLine } from "./lines.ts"
import { parseSedScript, type SedReplacement } from "./sed.ts"
import { expandVariables, type ShellCommand } from "./start.ts"

type Lines = readonly ContainerFileLine[]

/** So many lines and changed characters are followed. A file that is appended to itself would fill the memory. */
const workMost = 2_000_000

/**
 * Each edit of a file calls the one before it, so a script with this many commands could overflow the stack. It is not
 * followed.
 */
export const commandLimit = 2000

/** Longer lines are left unedited, to bound the time of a pattern match. */
const lineLengthMax = 4096

/**
 * The files that the commands before a start write. Only the simple forms of a few programs are matched, and nothing is
 * run.
 */
export class FileEdits {
  /** The commands whose effect is known. */
  readonly followed = new Set<ShellCommand>()
  readonly #reading: ContainerReader
  readonly #original: (path: string) => Lines
  /** Files are worked out on demand, so that only the sources of the server's file are opened. */
  readonly #files = new Map<string, () => Lines>()
  /** The files that a command may or may not replace. */
  readonly #optional = new Set<string>()
  #folder = "/opt/kafka"
  #work = 0

  /** `original` gives the lines of a file before any command has written it. */
  constructor(reader: ContainerReader, commands: readonly ShellCommand[], original: (path: string) => Lines) {
    this.#reading = reader
    this.#original = original
    let output: (() => Lines) | undefined
    if (commands.length >= commandLimit) return
    for (const words of commands) {
      const edit = isUncertain(words, reader.start) ? "unsure" : "sure"
      const after = (...signs: string[]) => words.find((_, index) => signs.includes(words[index - 1] ?? ""))
      const source = after("<")
      const target = after(">", ">>")
      const { hereDocument, isPiped } = words
      const piped = isPiped ? output : undefined
      const typed =
        hereDocument && (() => this.#written(words, hereDocument.text.trimEnd(), edit, hereDocument.isLiteral))
      output = this.#run(words, typed ?? (source === undefined ? piped : this.#file(source)), edit)
      if (target !== undefined) this.#write(target, output, words.includes(">>") ? "add" : "replace", edit)
    }
  }

  /** The lines of a file after all commands. */
  linesAt(path: string): Lines {
    return this.#file(path)()
  }

  #path(word: string): string {
    return posix.resolve(this.#folder, expandVariables("", word, this.#reading).value).slice(0, pathLengthMax)
  }

  #file(word: string): () => Lines {
    return this.#files.get(this.#path(word)) ?? (() => this.#original(expandVariables("", word, this.#reading).value))
  }

  /**
   * Records the new content of a file. `output` is undefined if the command's output is unknown. Reading the file then
   * reports it as missing, or adds a note if the command only appended to it.
   */
  #write(word: string, output: (() => Lines) | undefined, mode: "add" | "replace" | "edit", edit: EditCertainty): void {
    const path = this.#path(word)
    const before = this.#file(word)
    // Branches that write different files leave open which one counts.
    const isOptional = mode === "replace" && edit === "unsure"
    const source = isOptional && this.#optional.has(path) ? undefined : output
    if (isOptional) this.#optional.add(path)
    let lines: Lines | undefined
    const after = (): Lines => {
      if (source === undefined && mode !== "add") this.#reading.missing.push(path)
      else if (source === undefined)
        this.#reading.noteGap(
          "settings",
          `the command adds lines to ${path} that cannot be parsed. They are ignored. Pass the server's final configuration file`,
        )
      const written = source?.() ?? []
      const all = mode === "add" ? [...before(), ...written] : written
      this.#work += all.length
      if (this.#work <= workMost) return all
      this.#reading.missing.push(path)
      return []
    }
    this.#files.set(path, () => {
      lines ??= after()
      return lines
    })
  }

  /** The output of a command, if it is known. */
  #run(words: ShellCommand, input: (() => Lines) | undefined, edit: EditCertainty): (() => Lines) | undefined {
    const isRedirect = (word = ""): boolean => /^\d?[<>]+$/.test(word)
    const [program = "", ...all] = words.filter((word, index) => !isRedirect(word) && !isRedirect(words[index - 1]))
    const options = all.filter((word) => /^-/.test(word))
    const operands = all.filter((word) => !/^-/.test(word))
    const joined = (paths: ShellCommand): (() => Lines) | undefined => {
      const files = paths.map((path) => this.#file(path))
      return files.length === 0 ? input : () => files.flatMap((file) => file())
    }
    const name = posix.basename(program)
    if (name === "cd") this.#folder = this.#path(operands[0] ?? "")
    if (name === "cat") return joined(operands)
    if (name === "echo" || (name === "printf" && operands.length === 1 && !operands[0]?.includes("%")))
      return () => this.#written(words, operands.join(" ").replaceAll("\\n", "\n"), edit)
    if (name === "tee")
      for (const path of operands) this.#write(path, input, options.includes("-a") ? "add" : "replace", edit)
    if (/^(cp|mv)$/.test(name) && operands.length === 2) {
      const [from = "", to = ""] = operands
      for (const path of [to, posix.join(to, posix.basename(from))])
        this.#write(path, this.#file(from), "replace", edit)
    }
    if (name === "envsubst" && input !== undefined)
      return () => input().map((line) => (line.text.includes("$") ? this.#line(line.text, edit, line) : line))
    if (name !== "sed") return undefined
    const marked = all.filter((_, index) => all[index - 1] === "-e")
    const scripts = marked.length > 0 ? marked : operands.slice(0, 1)
    const paths = operands.filter((word) => word !== "" && !scripts.includes(word))
    const isSimple = options.every((option) => /^(-i.*|--in-place|-e|-E|-r)$/.test(option))
    const replacements = isSimple ? parseSedScript(scripts.join("\n")) : undefined
    const edited = (source: (() => Lines) | undefined) =>
      source && (() => (replacements ? this.#replaced(words, source(), replacements, edit) : source()))
    if (!options.some((option) => /^(-[Er]?i|--in-place)/.test(option))) return edited(joined(paths))
    for (const path of paths) this.#write(path, edited(this.#file(path)), "edit", edit)
    return undefined
  }

  #line(text: string, edit: EditCertainty, place: InputLocation = this.#reading.container): ContainerFileLine {
    return { text: expandVariables("", text, this.#reading).value.replaceAll("\n", " "), edit, ...locationOf(place) }
  }

  #written(words: ShellCommand, text: string, edit: EditCertainty, isLiteral = false): Lines {
    this.followed.add(words)
    return text.split("\n").map((line) => ({ ...this.#line(line, edit), ...(isLiteral && { text: line }) }))
  }

  /** A command counts as followed only if each of its patterns finds a line. */
  #replaced(words: ShellCommand, lines: Lines, replacements: readonly SedReplacement[], edit: EditCertainty): Lines {
    let now = lines
    let found = 0
    for (const { pattern, text } of replacements) {
      const value = expandVariables("", text ?? "", this.#reading).value
      let isFound = false
      now = now.flatMap((line) => {
        this.#work += 1
        if (this.#work > workMost || line.text.length > lineLengthMax || line.text.search(pattern) < 0) return line
        if (text === undefined && edit === "unsure") return line
        isFound = true
        if (text === undefined) return []
        const changed = line.text.replace(pattern, () => value)
        this.#work += changed.length
        const place = locationOf(this.#reading.container)
        return changed
          .split("\n")
          .map((part): ContainerFileLine => ({ text: part, edit: line.edit === "unsure" ? "unsure" : edit, ...place }))
      })
      if (isFound) found += 1
    }
    if (found === replacements.length) this.followed.add(words)
    return now
  }
}
