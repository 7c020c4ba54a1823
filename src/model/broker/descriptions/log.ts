/** What became of a log: the records that were truncated at its end, and those that were added. */
export function diffLogs<Entry extends { readonly epoch: number }>(
  old: readonly Entry[],
  now: readonly Entry[],
  text: (entry: Entry) => string,
): { readonly cut: string; readonly added: string } {
  const isSame = (a: Entry | undefined, b: Entry | undefined): boolean =>
    a !== undefined && b !== undefined && text(a) === text(b) && a.epoch === b.epoch
  let same = 0
  while (isSame(old[same], now[same])) same += 1
  const textsFrom = (log: readonly Entry[]): string => log.slice(same).map(text).join(" ")
  return { cut: textsFrom(old), added: textsFrom(now) }
}
