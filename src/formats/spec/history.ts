import { existsSync } from "node:fs"
import { join } from "node:path"
import { cached } from "../../support/collections.ts"
import { list, suggestion } from "../../support/nearest.ts"
import { type Problem, refusal } from "../../support/problem.ts"
import { profileChoices } from "./choices.ts"
import { type Former, type PlacedRule, readRulesWithPlaces } from "./rules.ts"
import type { System } from "./system.ts"
import { compareVersions, isPast } from "./versions.ts"

/** What older versions did, by the id of the choice, the oldest first. */
export type Histories = ReadonlyMap<string, readonly Former[]>

/** The histories of a package, by its folder and the systems: they are asked for with every profile, and do not change. */
const known = new Map<string, Histories>()

/**
 * The history of every choice of these systems, which is in the entry of its rule. Fails with BAD_SPEC where an entry
 * names a choice or a value that does not exist, or where a choice has two histories.
 */
export function readHistories(root: string, systems: readonly System[]): Histories {
  const key = JSON.stringify([root, systems.map(({ name }) => name)])
  const found = known.get(key) ?? historiesIn(rulesOfPackage(root), systems)
  known.set(key, found)
  return found
}

const rulesByRoot = new Map<string, readonly PlacedRule[]>()

/** The rules of a package, read once. */
export function rulesOfPackage(root: string): readonly PlacedRule[] {
  const folder = join(root, "spec/rules")
  return cached(rulesByRoot, root, () => (existsSync(folder) ? readRulesWithPlaces(folder) : []))
}

function historiesIn(placed: readonly PlacedRule[], systems: readonly System[]): Histories {
  const choices = new Map(systems.flatMap(profileChoices).map(({ id, values }) => [id, values]))
  const histories = new Map<string, readonly Former[]>()
  for (const one of placed) {
    const { choice = "", history } = one.rule
    if (history === undefined) continue
    const values = choices.get(choice)
    const problems: Problem[] = []
    if (values === undefined) {
      const hint = suggestion(choice, choices.keys())
      problems.push(at(one, ["choice"], `expected a choice that profiles decide, found ${choice}${hint}`))
    } else if (histories.has(choice))
      problems.push(at(one, ["history"], `expected one history of ${choice}, found another one`))
    else problems.push(...mistakesIn(one, history, values))
    if (problems.length > 0) throw refusal("BAD_SPEC", one.document.file, problems)
    histories.set(choice, history)
  }
  return histories
}

/** Values that do not exist or are the current one, and releases that are not in order. */
function mistakesIn(
  placed: PlacedRule,
  history: readonly Former[],
  [, ...former]: readonly string[],
): readonly Problem[] {
  return history.flatMap(({ is, from, until }, index) => {
    const before = history[index - 1]?.until
    const start = from ?? before
    const isLate = start !== undefined && until !== undefined && compareVersions(start, until) >= 0
    const isEarly = from !== undefined && before !== undefined && compareVersions(from, before) < 0
    return [
      ...(former.includes(is)
        ? []
        : [
            at(
              placed,
              ["history", index, "is"],
              `expected one of ${list(former)}, found ${is}${suggestion(is, former)}`,
            ),
          ]),
      ...(isLate || isEarly || (index > 0 && before === undefined)
        ? [at(placed, ["history", index], "expected the oldest version first, each until the next")]
        : []),
    ]
  })
}

function at({ document, index, rule }: PlacedRule, path: readonly (string | number)[], says: string): Problem {
  return { ...document.place([index, ...path]), says: `${rule.id}: ${says}` }
}

/** What a version did; undefined where it had the current behaviour. */
export function formerAt(history: readonly Former[], version: string): Former | undefined {
  const former = history.find((one) => !isPast(one, version))
  return former?.from !== undefined && compareVersions(version, former.from) < 0 ? undefined : former
}
