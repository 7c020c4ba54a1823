/**
 * The history of a rule choice says which value it had in which releases. It is written under `history` in the rule's
 * entry in `spec/rules`. This file reads and validates the histories, and looks up the value of a given release.
 */
import { existsSync } from "node:fs"
import { join } from "node:path"
import { cached } from "../../support/collections.ts"
import { formatSuggestion, joinTruncated } from "../../support/nearest.ts"
import { type InputProblem, inputError } from "../../support/problem.ts"
import { profileChoices } from "./choices.ts"
import { type FormerBehaviour, type PlacedRule, readRulesWithPlaces } from "./rules.ts"
import type { System } from "./system.ts"
import { compareVersions, isPast } from "./versions.ts"

/** What older versions did, by the id of the choice, the oldest first. */
export type ChoiceHistories = ReadonlyMap<string, readonly FormerBehaviour[]>

/** The histories of a package, by its folder and the systems: they are asked for with every profile, and do not change. */
const known = new Map<string, ChoiceHistories>()

/**
 * The history of every choice of these systems, which is in the entry of its rule. Fails with BAD_SPEC where an entry
 * names a choice or a value that does not exist, or where a choice has two histories.
 */
export function readHistories(root: string, systems: readonly System[]): ChoiceHistories {
  const key = JSON.stringify([root, systems.map(({ name }) => name)])
  const found = known.get(key) ?? collectHistories(readPackageRules(root), systems)
  known.set(key, found)
  return found
}

/** The histories of all choices, without the validation of `readHistories`, which needs all systems to be loaded. */
export const readUncheckedHistories = (root: string): ChoiceHistories =>
  cached(
    known,
    root,
    () =>
      new Map(
        readPackageRules(root).flatMap(({ rule: { choice = "", history } }) => (history ? [[choice, history]] : [])),
      ),
  )

const rulesByRoot = new Map<string, readonly PlacedRule[]>()

/** The rules of a package, read once. */
export function readPackageRules(root: string): readonly PlacedRule[] {
  const folder = join(root, "spec/rules")
  return cached(rulesByRoot, root, () => (existsSync(folder) ? readRulesWithPlaces(folder) : []))
}

function collectHistories(placed: readonly PlacedRule[], systems: readonly System[]): ChoiceHistories {
  const choices = new Map(systems.flatMap(profileChoices).map(({ id, values }) => [id, values]))
  const histories = new Map<string, readonly FormerBehaviour[]>()
  for (const one of placed) {
    const { choice = "", history } = one.rule
    if (history === undefined) continue
    const values = choices.get(choice)
    const problems: InputProblem[] = []
    if (values === undefined) {
      const hint = formatSuggestion(choice, choices.keys())
      problems.push(problemAt(one, ["choice"], `expected a choice that profiles decide, found ${choice}${hint}`))
    } else if (histories.has(choice))
      problems.push(problemAt(one, ["history"], `expected one history of ${choice}, found another one`))
    else problems.push(...validateHistory(one, history, values))
    if (problems.length > 0) throw inputError("BAD_SPEC", one.document.file, problems)
    histories.set(choice, history)
  }
  return histories
}

/**
 * Finds the values that do not exist or are the current one, which is the first of a choice's values, and releases that
 * are out of order.
 */
function validateHistory(
  placed: PlacedRule,
  history: readonly FormerBehaviour[],
  [, ...former]: readonly string[],
): readonly InputProblem[] {
  return history.flatMap(({ is, from, until }, index) => {
    const before = history[index - 1]?.until
    const start = from ?? before
    const isLate = start !== undefined && until !== undefined && compareVersions(start, until) >= 0
    const isEarly = from !== undefined && before !== undefined && compareVersions(from, before) < 0
    return [
      ...(former.includes(is)
        ? []
        : [
            problemAt(
              placed,
              ["history", index, "is"],
              `expected one of ${joinTruncated(former)}, found ${is}${formatSuggestion(is, former)}`,
            ),
          ]),
      ...(isLate || isEarly || (index > 0 && before === undefined)
        ? [problemAt(placed, ["history", index], "expected the oldest version first, each until the next")]
        : []),
    ]
  })
}

function problemAt(
  { document, index, rule }: PlacedRule,
  path: readonly (string | number)[],
  says: string,
): InputProblem {
  return { ...document.place([index, ...path]), says: `${rule.id}: ${says}` }
}

/** What a version did; undefined where it had the current behaviour. */
export function findFormerBehaviour(history: readonly FormerBehaviour[], version: string): FormerBehaviour | undefined {
  const former = history.find((one) => !isPast(one, version))
  return former?.from !== undefined && compareVersions(version, former.from) < 0 ? undefined : former
}
