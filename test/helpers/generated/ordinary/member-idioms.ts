// Idioms over interchangeable members, and the ways to declare their symmetry. Only `symmetryFlaws` treat members differently.

import type { Image } from "../../../../src/index.ts"
import {
  anyTime,
  type Claim,
  type Condition,
  type Effect,
  type Flaw,
  forEach,
  type Guard,
  type Idioms,
  move,
} from "./sketch.ts"

type Name = "ann" | "bob" | "cy"
type Voter = { term: number; votedFor: Name | null }

/** In a model with two members, the records have no entry for the third. */
export interface Group {
  owner: Name | null
  phase: Record<Name, number>
  voters: Record<Name, Voter>
  trusts: Partial<Record<Name, Name>>
  seats: { first: Name | null; second: Name | null }
  lease: { holder: Name | null; epoch: number }
  queue: Name[]
  acks: Name[]
}

export const memberLists: readonly (readonly Name[])[] = [
  ["ann", "bob"],
  ["ann", "bob", "cy"],
]

export const start = (members: readonly Name[], owner: Name | null): Group => ({
  owner,
  phase: Object.fromEntries(members.map((name) => [name, 0])) as Group["phase"],
  voters: Object.fromEntries(members.map((name) => [name, { term: 0, votedFor: null }])) as Group["voters"],
  trusts: {},
  seats: { first: null, second: null },
  lease: { holder: null, epoch: 0 },
  queue: [],
  acks: [],
})

export const sets = ["acks"]

export const splits = { each: ["phase", "trusts", "seats"], eachField: ["voters"] } as const

const namesIn = (s: Group): Name[] => Object.keys(s.phase) as Name[]
const inPhase = (s: Group, phase: number): Name[] => namesIn(s).filter((name) => s.phase[name] === phase)

const choices: readonly ((s: Group) => readonly Name[])[] = [
  (s) => namesIn(s),
  (s) => namesIn(s).filter((name) => name !== s.owner),
  (s) => (s.queue.length > 0 ? s.queue.slice(0, 1) : namesIn(s)),
]

const guards: readonly Guard<Group, Name>[] = [
  (s, c) => s.owner === null || s.owner === c,
  (s, c) => s.phase[c] < 2,
  (s, c) => s.voters[c].votedFor === null,
  (s, c) => !(c in s.trusts),
  (s, c) => !s.acks.includes(c),
  (s, c) => Object.values(s.phase).every((phase) => phase >= s.phase[c]),
]

export const effects: readonly Effect<Group, Name>[] = [
  (s, c) => (s.owner = s.owner === c ? null : c),
  (s, c) => (s.phase[c] = (s.phase[c] + 1) % 3),
  (s, c) => {
    s.phase[c] = Math.min(s.phase[c] + 1, 2)
    s.owner = s.phase[c] === 1 ? c : null
  },
  (s, c) => (s.voters[c].votedFor = s.owner ?? c),
  (s, c) => (s.voters[c] = { votedFor: s.lease.holder, term: 1 - s.voters[c].term }),
  (s, c) => {
    for (const voter of Object.values(s.voters)) voter.votedFor ??= c
  },
  (s, c) => (s.trusts[c] = s.owner ?? c),
  (s, c) => {
    if (c in s.trusts) delete s.trusts[c]
    else s.trusts[c] = s.queue[0] ?? c
  },
  (s, c) => (s.seats = { first: c, second: s.seats.first }),
  (s, c) => (s.lease = { holder: c, epoch: s.lease.holder === c ? 1 : 0 }),
  (s, c) => s.queue.includes(c) || s.queue.push(c),
  (s) => (s.owner = s.queue.shift() ?? null),
  (s, c) => (s.acks = [...new Set([...s.acks, c])].sort()),
]

const conditions: readonly Condition<Group>[] = [
  (s) => inPhase(s, 2).length >= 2,
  (s) => inPhase(s, 0).length === 0,
  (s) => s.owner !== null && s.phase[s.owner] === 0,
  (s) => namesIn(s).some((name) => ![null, name].includes(s.voters[name].votedFor)),
  (s) => Object.keys(s.trusts).length >= 2,
  ({ seats }) => seats.second !== null && seats.first !== seats.second,
  (s) => s.lease.epoch === 1 && s.lease.holder !== s.owner,
  (s) => s.queue.length + s.acks.length >= 2,
]

const stepConditions: readonly ((before: Group, after: Group) => boolean)[] = [
  (before, after) => before.owner !== null && after.owner !== before.owner,
  (before, after) => namesIn(before).some((name) => after.phase[name] < before.phase[name]),
  (before, after) => before.lease.holder !== null && after.lease.holder !== before.lease.holder,
]

export const idioms: Idioms<Group, Name> = { choices, guards, conditions, stepConditions, splits }

export const itemClaims: readonly Claim<Group>[] = [
  forEach(
    (s: Group) => [...s.queue, ...s.acks],
    (s, name) => s.owner !== name,
  ),
  forEach(
    (s: Group) => Object.values(s.voters),
    (_, { votedFor }) => votedFor !== null,
  ),
]

const stand = move<Group, Name>(
  namesIn,
  (s, c) => s.phase[c] === 0,
  (s, c) => (s.phase[c] = 1),
)
const win: Effect<Group, Name> = (s, c) => (s.phase[c] = 2)
const hasTwoLeaders: Condition<Group> = (s) => inPhase(s, 2).length >= 2

/** Each flaw comes with its mirror image, because a search that keeps one of two states may keep the right one by luck. */
export const symmetryFlaws: readonly Flaw<Group>[] = [
  {
    moves: [stand, move(namesIn, (s, c) => s.phase[c] === 1 && !inPhase(s, 2).some((other) => other < c), win)],
    bad: hasTwoLeaders,
  },
  {
    moves: [stand, move(namesIn, (s, c) => s.phase[c] === 1 && !inPhase(s, 2).some((other) => other > c), win)],
    bad: hasTwoLeaders,
  },
  {
    moves: [stand, move(["ann"], (s, c) => s.phase[c] === 1 && s.phase.bob === 0, win)],
    bad: (s) => inPhase(s, 2).length > 0,
  },
  {
    moves: [stand, move(["bob"], (s, c) => s.phase[c] === 1 && s.phase.ann === 0, win)],
    bad: (s) => inPhase(s, 2).length > 0,
  },
  { moves: [stand], bad: (s) => s.phase.ann > s.phase.bob },
  { moves: [stand], bad: (s) => s.phase.bob > s.phase.ann },
  { moves: [move(namesIn, anyTime, (s: Group, c) => (s.owner = c))], bad: (s) => s.owner === "ann" },
  { moves: [move(namesIn, anyTime, (s: Group, c) => (s.owner = c))], bad: (s) => s.owner === "bob" },
]

const entry = (name: string, image: Image): string => image(name)
const value = (name: Name | null, image: Image): Name | null => image(name)

/** Renames any part of a record, as a function must where `components` splits its key. */
const renameAll = (part: unknown, image: Image): unknown =>
  typeof part === "object" && part !== null
    ? Object.fromEntries(Object.entries(part).map(([key, inner]) => [image(key), renameAll(inner, image)]))
    : image(part)

/** A correct renaming. The keys in `byEntry` use `entry` and `value`, and the others `whole`. */
export function renamingOf(byEntry: readonly string[], components: Readonly<Record<string, string>> = {}): object {
  const voter = (one: Voter, image: Image): Voter => ({ term: one.term, votedFor: image(one.votedFor) })
  const seats = ({ first, second }: Group["seats"], image: Image) => ({ first: image(first), second: image(second) })
  const entryForms = {
    phase: { entry },
    voters: { entry, value: components.voters === "eachField" ? renameAll : voter },
    trusts: { entry, value },
    seats: { value },
  }
  return {
    owner: { whole: value },
    phase: { whole: renameAll },
    voters: { whole: renameAll },
    trusts: { whole: renameAll },
    seats: { whole: components.seats === "each" ? renameAll : seats },
    lease: { whole: (lease: Group["lease"], image: Image) => ({ ...lease, holder: image(lease.holder) }) },
    queue: { whole: (queue: Name[], image: Image) => queue.map((name) => image(name)) },
    acks: { whole: (acks: Name[], image: Image) => acks.map((name) => image(name)).sort() },
    ...Object.fromEntries(Object.entries(entryForms).filter(([key]) => byEntry.includes(key))),
  }
}
