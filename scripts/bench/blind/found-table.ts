import { formatList } from "../../../src/support/text.ts"
import type { BlindSearchResult, BugSearch } from "./examine.ts"

/** How many searches found their bug in time, by model and by seed. Each bug has one search for each seed. */
export function foundTable(
  results: ReadonlyMap<BugSearch, BlindSearchResult>,
  models: readonly string[],
  secondsMax: number,
): readonly string[] {
  const searches = [...results.keys()]
  const limits = [...[6, 30].filter((limit) => limit < secondsMax), secondsMax]
  const listIds = (some: readonly BugSearch[]): readonly string[] => [...new Set(some.map(({ id }) => id))].toSorted()
  const isFound = (search: BugSearch, limit: number): boolean =>
    (results.get(search)?.seconds ?? Number.POSITIVE_INFINITY) <= limit
  function row(name: string, some: readonly BugSearch[]): readonly string[] {
    const shares = limits
      .map((limit) => some.filter((search) => isFound(search, limit)).length)
      .map((found) => `${found} (${Math.round((100 * found) / some.length)} %)`)
    return some.length === 0 ? [] : [`| ${[name, listIds(some).length, some.length, ...shares].join(" | ")} |`]
  }
  const seeds = [...new Set(searches.map(({ seed }) => seed))]
  const missed = searches.filter((search) => !isFound(search, secondsMax))
  const missingSeeds = (id: string): readonly string[] => missed.flatMap((one) => (one.id === id ? one.seed : []))
  const never = listIds(missed).filter((id) => missingSeeds(id).length === seeds.length)
  const sometimes = listIds(missed)
    .filter((id) => !never.includes(id))
    .map((id) => `${id} (${formatList(missingSeeds(id))})`)
  return [
    `| Model | Bugs | Searches | ${limits.map((limit) => `Found in ${limit} s`).join(" | ")} |`,
    `|---|--:|--:|${"--:|".repeat(limits.length)}`,
    ...models.flatMap((model) =>
      row(
        `\`${model}\``,
        searches.filter((one) => one.model === model),
      ),
    ),
    ...(seeds.length > 1 ? seeds : []).flatMap((seed) =>
      row(
        `Seed ${seed}`,
        searches.filter((one) => one.seed === seed),
      ),
    ),
    ...row("All", searches),
    "",
    `Not found: ${never.join(", ") || "none"}.`,
    ...(sometimes.length === 0 ? [] : [`Missed only with some seeds: ${sometimes.join(", ")}.`]),
    `The longest counterexample has ${Math.max(0, ...[...results.values()].map(({ steps = 0 }) => steps))} steps.`,
  ]
}
