// Finds shell code that may change a server's settings in a way that is not followed. The settings that were read may
// then be wrong.

import { posix } from "node:path"
import { truncateLine } from "../../../support/text.ts"
import type { ContainerReader } from "./container-reader.ts"
import { commandLimit } from "./edits.ts"
import { listUnknownCommands } from "./known-programs.ts"
import { expandVariables, isImageScript, type ShellCommand } from "./start.ts"

const configFile = /(server|kafka|broker|controller|zookeeper)\.properties|zoo\.cfg/
/** A configuration folder, or a pattern for files in it. */
const configFolder = /(\bconf(ig)?|\/kraft|\/etc\/kafka)(\/\.?|\/[^/]*\*[^/]*)?$|\*\.(properties|cfg)$/
/**
 * Matches a command that spells out the name of a setting. Such an edit is not opaque, because `findEditedNames`
 * reports that setting.
 */
const literalName = /[a-z]\\?\.[a-z\d]|[a-z]=|listeners/
/** The computed name of a variable, or an option that hides a variable or makes it a reference. */
const indirectName = /^\w*[$`]|^-\w*n|^\+/
/** Settings without which a `zoo.cfg` is reported as broken. An edit of them counts as opaque although it names them. */
const neededByZooKeeper = /\b(initLimit|syncLimit|clientPort)\b|\bserver\.[$`%]/

/** Whether an argument may name a file: by its name, as a path or a URL does, or by its folder. */
export function mayNameFile(reader: ContainerReader, word: string, path: string): boolean {
  const value = expandVariables("", word, reader).value.replace(/^(--[\w-]+=|-\w+(?=\/))/, "")
  return posix.basename(value) === posix.basename(path) || value.replace(/\/$/, "") === posix.dirname(path)
}

/**
 * Names the first shell code before a start that may change any setting, and whose effect is not known. `path` is the
 * server's file. `before` has the commands before the start, and `followed` those whose edits are already applied.
 * `followed` is undefined if the image's script starts the server, because no edits are applied then.
 */
export function findOpaqueCode(
  reader: ContainerReader,
  before: readonly ShellCommand[],
  followed?: ReadonlySet<ShellCommand>,
  path?: string,
): string | undefined {
  if (before.length >= commandLimit) return "a script of this length"
  const isConfig = (word: string): boolean => configFile.test(expandVariables("", word, reader).value)
  const isOpaque = (words: ShellCommand): boolean => {
    const [program = "", ...rest] = words
    if (program === "eval" || reader.unreadScripts.has(words)) return true
    if (words.isSourced) return !reader.inlinedScripts.has(words) && !isImageScript(program)
    if (/^(export|unset|declare|typeset)$/.test(program)) return rest.some((word) => indirectName.test(word))
    const text = rest.filter((word) => !isConfig(word)).join(" ")
    const isRedirected = words.some((word, index) => /^>>?$/.test(words[index - 1] ?? "") && isConfig(word))
    if (
      isRedirected &&
      /^(echo|printf)$/.test(program) &&
      /^(-\w )?[\w.]*[$`]/.test(expandVariables("", text, reader).value)
    )
      return true
    if (followed?.has(words)) return false
    const isBulk = /^(sed|cp|mv)$/.test(program) && rest.some((word) => /^-\w*[raR]|\*/.test(word))
    if (isBulk && configFolder.test(rest.at(-1) ?? "")) return true
    const isEdit = posix.basename(program) === "sed" && rest.some(isConfig)
    // With a direct start, `FileEdits` has followed or noted what replaces a file.
    const isWrite =
      followed === undefined && (isRedirected || (/^(cp|mv|tee)$/.test(program) && isConfig(rest.at(-1) ?? "")))
    if (!isEdit && !isWrite) return false
    return !/^(sed|echo|printf)$/.test(program) || !literalName.test(text) || neededByZooKeeper.test(text)
  }
  const mayBeConfig = (word: string): boolean => isConfig(word) || (!!path && mayNameFile(reader, word, path))
  const found = before.find(isOpaque) ?? listUnknownCommands(before, reader.inlinedScripts, mayBeConfig)[0]
  return found && `the command "${truncateLine(found[0] ?? "", 80)}"`
}
