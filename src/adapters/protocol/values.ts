export const startsWithValues = (log: readonly number[], prefix: readonly number[]): boolean =>
  prefix.every((value, at) => log[at] === value)

const shownValuesMax = 12

/** A long list shows its first 3 and last 8 values, and the number of values between them. */
export function formatValues(values: readonly number[]): string {
  if (values.length <= shownValuesMax) return `[${values}]`
  return `[${values.slice(0, 3)},…${values.length - shownValuesMax + 1} more…,${values.slice(4 - shownValuesMax)}]`
}
