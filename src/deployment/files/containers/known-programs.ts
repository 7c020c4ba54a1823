// Lists the programs whose effect on a server's settings is known. Any other program may change them, so unfamiliar
// code makes a verdict undecided without a rule of its own.
import { posix } from "node:path"
import { dropLaunchers } from "./control-flow.ts"
import { parseCommands } from "./shell.ts"
import { isImageScript, type ShellCommand } from "./start.ts"

/** Syntax, built-in commands, programs that only read, and those that `FileEdits` follows. */
const understood =
  /^([^a-zA-Z$]*|\$|-.*|for|case|function|break|continue|return|exit|export|unset|declare|typeset|local|readonly|read|let|set|shift|trap|ulimit|umask|cd|test|true|false|sleep|ls|e?grep|head|tail|cut|tr|rev|wc|diff|mkdir|touch|chmod|chown|chgrp|stat|df|du|echo|printf|cat|tee|cp|mv|sed|envsubst|kafka-storage(\.sh)?)$/
/** Programs that leave the settings alone, unless they get the configuration file. */
const harmless =
  /^(rm|rmdir|ln|g?awk|sort|seq|expr|date|id|pwd|whoami|hostname|basename|dirname|base64|jq|ip|ifconfig|kubectl|printenv|nc|ping|dig|nslookup|getent|curl|wget|keytool|openssl|cub|k(afka)?cat|wait.*|zookeeper-.*|zk[A-Z].*|kafka-(topics|acls|broker-api-versions)(\.sh)?)$/

/** The commands of a script that run an unknown program. `scripts` are those whose text is part of the script. */
export function listUnknownCommands(
  commands: readonly ShellCommand[],
  scripts: ReadonlySet<ShellCommand>,
  isConfig: (word: string) => boolean,
): readonly ShellCommand[] {
  const functions = new Set(commands.flatMap(([keyword, name]) => (keyword === "function" ? name : [])))
  const texts = commands.flatMap(({ hereDocument }) => (hereDocument?.isLiteral === false ? hereDocument.text : []))
  return [...commands, ...[...commands.flat(), ...texts].flatMap(listSubstitutions)].filter((words, at, all) => {
    const program = words.find((word) => !/^\w+\+?=/.test(word)) ?? ""
    const name = posix.basename(program)
    // Charts use `find` and `xargs` to set the owner of a volume. These two count as harmless with `chown` or `chmod`,
    // or if their output is piped into another command, which is checked on its own.
    const isSearch =
      /^(find|xargs)$/.test(name) && (words.some((word) => /^ch(own|mod)$/.test(word)) || all[at + 1]?.isPiped)
    if (isSearch || scripts.has(words) || functions.has(program) || isImageScript(program)) return false
    return harmless.test(name) ? words.some(isConfig) && !name.startsWith("zookeeper-") : !understood.test(name)
  })
}

/** The commands in `$(…)` or backticks. `$(NAME)` is a variable of Kubernetes. */
const listSubstitutions = (word: string): readonly ShellCommand[] =>
  [...word.matchAll(/\$\((?!\(|[A-Z\d_]+\))([^()]*?)(?=\$?\(|\))|`([^`]*)`/g)].flatMap(([, inner, quoted = ""]) =>
    parseCommands(inner ?? quoted).map(dropLaunchers),
  )
