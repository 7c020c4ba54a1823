import { type BlindSearchResult, blindStrategies } from "./examine.ts"

/** What each part of the search found alone. `results` has the parts' results for each bug. */
export function partsTable(results: readonly Readonly<Record<string, BlindSearchResult>>[]): readonly string[] {
  const finders = results.map((one) => blindStrategies.filter((part) => one[part]?.property != null))
  const rows = blindStrategies.map((part) => {
    const found = finders.filter((parts) => parts.includes(part))
    const seconds = results.reduce((sum, one) => sum + (one[part]?.seconds ?? 0), 0)
    const alone = found.filter((parts) => parts.length === 1).length
    return `| \`${part}\` | ${found.length} | ${alone} | ${((60 * found.length) / seconds).toFixed(1)} |`
  })
  return [
    `| Strategy | Found, of ${results.length} | By no other strategy | Bugs per CPU minute |`,
    "|---|--:|--:|--:|",
    ...rows,
  ]
}
