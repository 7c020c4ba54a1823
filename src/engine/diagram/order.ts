// Chooses the levels of the diagram: which components share one, and in which order they come. The diagram stays small if
// the components that a step uses are close together. No verdict depends on the order.

import { groupBy } from "../../support/collections.ts"
import type { ComponentValues } from "../memo/catalogue.ts"
import { newSeededChoice, type SeededChoice } from "../seeded-choice.ts"
import { findHub, type Group, mergeNeighbours, sampleColumn } from "./columns.ts"
import { applyMove, type Move, type Queries, type Query, type Rule } from "./queries.ts"

/** Names the level of a component, such as `["brokers", "1", "status"]`. The levels are sorted by these names. */
export type LevelNamer = (path: readonly string[]) => string

const walkLength = 120
/** A switch, such as whether a process is up, is read by at least so many rules for each rule that writes it. */
const readersOfSwitch = 7
const sampleMax = 1_500

export function chooseLevels(
  queries: Queries<object>,
  walks: number,
  nameLevel: LevelNamer | undefined,
): { readonly count: number; choose(slot: number): number } {
  const below = newSeededChoice()
  const rows = walk(queries, walks, below)
  const { slots } = queries.catalogue
  const pathOf = (slot: number): readonly string[] => (slots[slot] as ComponentValues).place.path
  const varying = slots.flatMap(({ list }, slot) => (list.length > 1 ? slot : []))
  const group = (name: LevelNamer): readonly Group[] =>
    [...groupBy(varying, (slot) => name(pathOf(slot)))].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, own]) => own)
  const groups = nameLevel ? group(nameLevel) : deriveLevels(group(nameEntry), queries.rules, rows, below)
  const nameOf = (slot: number): string => `${nameLevel?.(pathOf(slot))} ${pathOf(slot).join(".")}`
  /** A component that no walk has changed joins the one whose name begins most like its own. */
  function choose(slot: number): number {
    const name = nameOf(slot)
    // The length of the prefix that the two names share. The line break differs from any letter, so `findIndex` always finds an end.
    const likeness = (other: number): number =>
      other === slot
        ? Number.POSITIVE_INFINITY
        : [...`${name}\n`].findIndex((letter, at) => letter !== nameOf(other)[at])
    const scores = groups.map((own) => Math.max(...own.map(likeness)))
    return Math.max(0, scores.indexOf(Math.max(...scores)))
  }
  const planned = new Map(groups.flatMap((own, level) => own.map((slot) => [slot, level] as const)))
  return { count: Math.max(1, groups.length), choose: (slot) => planned.get(slot) ?? choose(slot) }
}

/**
 * The first level has what most of the state depends on: the entry that says most about the others, and the switches.
 * Those change seldom, so saturation closes the levels below them once for each of their values.
 */
function deriveLevels(
  entries: readonly Group[],
  rules: readonly Rule<object>[],
  rows: readonly Int32Array[],
  below: SeededChoice,
): readonly Group[] {
  const effects = rules.map(({ effect }) => effect).filter(({ writes }) => writes.size > 0)
  const isSwitch = (slot: number): boolean =>
    effects.filter(({ reads }) => reads.has(slot)).length >=
    readersOfSwitch * effects.filter(({ writes }) => writes.has(slot)).length
  const hub = findHub(entries.map((slots) => sampleColumn(slots, rows)))
  const first = new Set([...hub, ...entries.flat().filter(isSwitch)])
  const groups = [[...first], ...entries.map((slots) => slots.filter((slot) => !first.has(slot)))]
  const used = groups.filter(({ length }) => length > 0)
  return mergeNeighbours(arrange(used, effects, below).map((slots) => sampleColumn(slots, rows)))
}

/** The fields of one entry, such as `brokers.1`, belong together, and so do both directions of a channel `1>2`. */
const nameEntry: LevelNamer = ([key, entry = ""]) => `${key} ${entry.split(">").sort()}`

/** Random walks, from which the rules learn most of what they read and write. Returns a sample of their rows. */
function walk(queries: Queries<object>, count: number, below: SeededChoice): readonly Int32Array[] {
  const rows: Int32Array[] = []
  for (let left = count; left > 0; left -= 1) {
    queries.row.fill(0)
    // Each walk draws very uneven weights for the rules, and prefers those of the protocol.
    const weights = new Map(
      queries.rules.map((rule) => [rule, below(10) ** 3 * (rule.action.kind === "protocol" ? 3 : 1) + 1]),
    )
    const weightOf = (rule: Rule<object>): number => weights.get(rule) as number
    for (let length = 0; length < walkLength; length += 1) {
      const enabled = queries.rules.filter(({ guard }) => queries.ask(guard) > 0)
      let rest = below(enabled.reduce((sum, rule) => sum + weightOf(rule), 0))
      const rule = enabled.find((one) => {
        rest -= weightOf(one)
        return rest < 0
      })
      const moves = rule && queries.moves[queries.ask(rule.effect)]
      if (moves === undefined || moves.length === 0) break
      applyMove(queries.row, moves[below(moves.length)] as Move)
      if (length % 5 === 0) rows.push(queries.row.slice(0, queries.catalogue.slots.length))
    }
  }
  queries.row.fill(0)
  return rows.filter((_, at) => at % Math.ceil(rows.length / sampleMax) === 0)
}

/** Simulated annealing, so that each rule spans few groups. A rule that uses many counts little. The first group stays first. */
function arrange(groups: readonly Group[], effects: readonly Query[], below: SeededChoice): readonly Group[] {
  const indexOf = new Map(groups.flatMap((own, index) => own.map((slot) => [slot, index] as const)))
  const toGroups = (slots: Iterable<number>): Group =>
    [...new Set([...slots].flatMap((slot) => indexOf.get(slot) ?? []))].sort()
  const describe = ({ reads, writes }: Query): readonly [Group, Group] => [
    toGroups([...reads, ...writes]),
    toGroups(writes),
  ]
  const uses = [...new Map(effects.map(describe).map((use) => [use.join(" "), use])).values()]
  const spans = uses
    .flat()
    .filter(({ length }) => length > 1)
    .map((list) => Int32Array.from(list))
  const { length } = groups
  const position = new Int32Array(length)
  function costOf(order: Group): number {
    for (let at = 0; at < order.length; at += 1) position[order[at] as number] = at + 1
    let sum = 0
    for (const span of spans) {
      let low = length
      let high = 0
      for (let at = 0; at < span.length; at += 1) {
        const own = position[span[at] as number] as number
        low = Math.min(low, own)
        high = Math.max(high, own)
      }
      sum += (high - low) / span.length
    }
    return sum
  }
  let order = [...groups.keys()].slice(1)
  let cost = costOf(order)
  const tries = Math.min(40_000, 6 * order.length ** 2)
  for (let done = 0, heat = cost / length / 4; done < tries; done += 1) {
    // Moves one to five neighbouring groups to another place, and sometimes reverses them.
    const other = [...order]
    const moved = other.splice(below(order.length), 1 + below(1 + below(5)))
    other.splice(below(other.length + 1), 0, ...(below(3) === 0 ? moved.reverse() : moved))
    const otherCost = costOf(other)
    // A better order is always accepted. A worse one is accepted with a probability that falls with its extra cost and with time.
    if (otherCost - cost >= -heat * (1 - done / tries) ** 2 * Math.log((1 + below(1_000)) / 1_000)) continue
    order = other
    cost = otherCost
  }
  return [...groups.slice(0, 1), ...order.map((index) => groups[index] as Group)]
}
