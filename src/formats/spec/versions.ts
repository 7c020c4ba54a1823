import * as z from "zod"

/** A release by its number, as Kafka has them: `0.10.2.0`, `2.1.0`. */
export const versionSchema = z.string().regex(/^\d+(\.\d+){1,3}$/, "the number of a release, such as 2.1.0")

/** Below 0 if the first release came before the other. Missing parts of a number count as 0. */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [a, b].map((text) => text.split(".").map(Number))
  for (let index = 0; index < 4; index += 1) {
    const difference = (left?.[index] ?? 0) - (right?.[index] ?? 0)
    if (difference !== 0) return difference
  }
  return 0
}

/** The releases of a line differ in the last number. */
export const releaseLineOf = (version: string): string =>
  version
    .split(".")
    .slice(0, version.startsWith("0.") ? 3 : 2)
    .join(".")

/** Whether a release has a change, given the first release with it in each line. All releases after the last of these have it. */
export function hasChange(firsts: readonly string[], version: string): boolean {
  const reached = firsts.filter((first) => compareVersions(version, first) >= 0)
  return reached.some((first) => reached.length === firsts.length || releaseLineOf(first) === releaseLineOf(version))
}

/** Whether a release no longer does what ended with `until`. */
export const isPast = (
  {
    until,
    backports = [],
  }: { readonly until?: string | undefined; readonly backports?: readonly string[] | undefined },
  version: string,
): boolean => until !== undefined && hasChange([...backports, until], version)
