import { readFileSync } from "node:fs"
import { parse } from "yaml"
import type { Mutant } from "./mutate.ts"
import type { MutantEffect } from "./worker.ts"

/** A mutant, its effect on a check with default options, and whether any search violated a property with it. */
export interface MutantVerdict {
  readonly mutant: Mutant
  readonly effect: MutantEffect
  readonly isHarmful: boolean
}

/** By the id of a mutant: why it does no harm. */
const readHarmless = (): Readonly<Record<string, string>> =>
  parse(readFileSync(new URL("harmless.yaml", import.meta.url), "utf8"))

const row = (...cells: readonly (string | number)[]): string => `| ${cells.join(" | ")} |`
const folderOf = ({ mutant }: MutantVerdict): string => mutant.file.split("/")[0] ?? ""

function countsOf(name: string, some: readonly MutantVerdict[]): string {
  const count = (effect: MutantEffect): number => some.filter((one) => one.effect === effect).length
  const harmful = some.filter(({ isHarmful }) => isHarmful).length
  const share = harmful === 0 ? "" : ` (${Math.round((100 * count("found")) / harmful)} %)`
  return row(name, some.length, count("crashes"), harmful, `${count("found")}${share}`)
}

function survivorOf(
  { mutant: { id, file, says }, effect, isHarmful }: MutantVerdict,
  harmless: ReturnType<typeof readHarmless>,
): string {
  const code = says.length > 80 ? `${says.slice(0, 79)}…` : says
  const reason = isHarmful
    ? `harmful, but ${effect}`
    : harmless[id] === undefined
      ? effect
      : `does no harm: ${harmless[id]}`
  return `${file}\t${code}\t${reason}\n`
}

/** The counts by folder. */
export function scoreTable(all: readonly MutantVerdict[]): string {
  return [
    row("Rules", "Mutants", "Crash the model", "Harmful", "Found with default options"),
    "|---|--:|--:|--:|--:|",
    ...[...new Set(all.map(folderOf))].sort().map((folder) =>
      countsOf(
        `\`${folder}\``,
        all.filter((one) => folderOf(one) === folder),
      ),
    ),
    countsOf("All", all),
  ].join("\n")
}

/** Each surviving mutant as tab-separated values: its file, its change, and why it survived. */
export function survivorList(all: readonly MutantVerdict[]): string {
  const harmless = readHarmless()
  const survivors = all.filter(({ effect }) => effect !== "found" && effect !== "crashes")
  return survivors
    .map((one) => survivorOf(one, harmless))
    .sort()
    .join("")
}
