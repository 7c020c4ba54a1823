import { beside, widest } from "../../support/columns.ts"
import { type Setting, settings } from "./settings.ts"

function usageOf({ option, shape }: Setting): string {
  if (shape.type === "boolean") return `--[no-]${option}`
  const value = shape.type === "array" ? "A,B" : shape.type === "integer" ? "N" : "VALUE"
  return `--${option} ${shape.enum?.join("|") ?? value}`
}

const column = widest(settings.map(usageOf)) + 4

const settingLines = settings.flatMap((one, at) => [
  ...(one.system === settings[at - 1]?.system ? [] : ["", `Settings for ${one.system}`]),
  ...beside(`  ${usageOf(one)}`, column, one.shape.description ?? "", 120),
])

export const judgeHelp = `quorate judge HISTORY…

Reads what the clients of a real system saw, and says whether a correct system could have given all these answers. If
not, it names the first impossible one, what would have been right, and the few operations that contradict each other.
HISTORY is a file with one JSON object a line, or - for standard input. docs/reference/judge.md describes the format.
Histories of Jepsen's tests of Kafka, lists and registers are read too. A setting replaces the one in the header of a
history.

  --format NAME  quorate or jepsen, where the file does not show it
  --witness      also print how the answers can come about
  --html FILE    write a page with the operations of each client in time, and those that contradict each other
  --budget 60s   stop after this time; what is not judged by then is undecided
${settingLines.join("\n")}

Examples
$ quorate judge examples/lost-record.ndjson
$ quorate judge examples/lost-record.ndjson --unclean-election`
