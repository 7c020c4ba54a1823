// Idioms over records, arrays and dictionaries. Numbers stay below 3 and arrays stay short, so every model is finite.
// Only `orderFlaws` and `identityFlaws` depend on the order of keys or on the identity of an object.

import {
  anyTime,
  blank,
  type Claim,
  type Condition,
  type Effect,
  type Flaw,
  forEach,
  type Guard,
  type Idioms,
  type Move,
  move,
  remembered,
} from "./sketch.ts"

export type Digit = 0 | 1 | 2
type Pair = { a: number; b: number; extra?: number }
type Peer = { term: number; log: number[] }
type Job = { id: number; tries: number }

export interface Data {
  n: number
  clock: number
  q: Pair
  r: Pair
  deep: { inner: { x: number; pair: Pair }; isOn: boolean }
  peers: [Peer, Peer, Peer]
  row: number[]
  list: number[]
  jobs: Job[]
  dict: Record<string, number>
  table: Record<string, Pair>
  slot: Pair | null
  mark: { a: number } | null
}

const empty: Data = {
  n: 0,
  clock: 0,
  q: { a: 0, b: 0 },
  r: { a: 0, b: 1 },
  deep: { inner: { x: 0, pair: { a: 0, b: 0 } }, isOn: false },
  peers: [
    { term: 0, log: [] },
    { term: 0, log: [] },
    { term: 0, log: [] },
  ],
  row: [0, 1, 0],
  list: [],
  jobs: [],
  dict: {},
  table: {},
  slot: null,
  mark: null,
}

const filled: Data = {
  ...empty,
  list: [1, 0],
  jobs: [
    { id: 0, tries: 0 },
    { id: 1, tries: 0 },
  ],
  dict: { y: 1 },
  table: { x: { a: 0, b: 1 } },
  slot: { a: 1, b: 0 },
}

export const starts: readonly Data[] = [empty, filled]

/** The keys that `components` may split by entry, and those that it may also split by field. */
const splits = { each: ["q", "r", "deep", "dict"], eachField: ["table"] } as const

const keys = ["x", "constructor", "y"] as const
const fields = ["a", "b", "a"] as const
const next = (value = 0): number => (value + 1) % 3
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0)
const digit = (value: number): Digit => (value % 3) as Digit
const digits = (values: readonly number[]): Digit[] => [...new Set(values.map(digit))]

const choices: readonly (readonly Digit[] | ((s: Data) => readonly Digit[]))[] = [
  [1],
  [0, 1],
  [0, 1, 2],
  (s) => [digit(s.n)],
  (s) => digits([2, ...s.list]),
  (s) => digits([0, ...s.jobs.keys()]),
  (s) => digits([1, ...Object.values(s.dict)]),
  (s) => digits(s.peers.map(({ term }) => term + 1)),
]

const guards: readonly Guard<Data, Digit>[] = [
  (s, c) => s.n !== c,
  (s, c) => s.q[fields[c]] < 2,
  (s, c) => s.peers[c].term <= s.peers[0].term,
  (s, c) => !s.list.includes(c),
  (s, c) => s.row[c] !== 2,
  (s, c) => s.jobs[c]?.tries !== 1,
  (s, c) => !((c === 0 ? "x" : "y") in s.dict),
  (s, c) => !Object.hasOwn(s.table, keys[c]),
  (s, c) => s.slot === null || s.slot.a !== c,
  ({ deep: { inner } }, c) => inner.x <= c,
  (s) => Object.keys(s.dict).length < 2,
  (s) => JSON.stringify(s.list) !== "[1,1]",
]

export const effects: readonly Effect<Data, Digit>[] = [
  // Nested records
  (s) => (s.n = next(s.n)),
  (s, c) => (s.q[fields[c]] = next(s.q[fields[c]])),
  (s, c) => (s.deep.inner.x = c),
  (s, c) => (s.deep.inner.pair.b = c),
  ({ deep }) => (deep.isOn = !deep.isOn),
  (s, c) => (s.q = { b: c, a: s.q.b }),
  (s, c) => (s.r = { ...s.q, b: c }),
  (s, c) => (s.deep = { ...s.deep, inner: { ...s.deep.inner, x: c } }),
  (s, c) => Object.assign(s.r, { a: c, b: s.n }),
  // Swaps and aliases
  (s) => ([s.q, s.r] = [s.r, s.q]),
  ({ q }) => ([q.a, q.b] = [q.b, q.a]),
  ({ peers }, c) => ([peers[0], peers[c]] = [peers[c], peers[0]]),
  (s, c) => {
    s.r = s.q
    s.q[fields[c]] = next(s.r.a)
  },
  (s, c) => {
    const old = s.deep.inner.pair
    s.deep.inner.pair = s.q
    s.q = old
    old.a = c
  },
  (s, c) => {
    s.peers[c] = s.peers[0]
    s.peers[0].term = next(s.peers[c].term)
  },
  // Arrays of fixed length
  (s, c) => (s.peers[c].term = next(s.peers[c].term)),
  (s, c) => s.peers[c].log.length < 1 && s.peers[c].log.push(s.n),
  (s, c) => (s.peers[c] = { term: s.peers[0].term, log: [...s.list] }),
  (s) => s.peers.sort((one, other) => other.term - one.term),
  (s, c) => {
    for (const peer of s.peers) peer.term = Math.max(peer.term, c)
  },
  (s, c) => (s.row[c] = next(s.row[c])),
  (s, c) => s.row.fill(c, 1),
  (s) => s.row.reverse(),
  (s) => s.row.sort(),
  (s) => s.row.push(s.row.shift() ?? 0),
  (s) => (s.row = s.row.map((value) => next(value))),
  // Arrays of changing length
  (s, c) => s.list.length < 3 && s.list.push(c),
  (s, c) => s.list.length < 2 && s.list.unshift(c),
  (s) => (s.n = s.list.pop() ?? 0),
  (s) => s.list.shift(),
  (s, c) => s.list.splice(c, 1),
  (s, c) => s.list.splice(0, 2, c),
  (s) => (s.list.length = 0),
  (s, c) => (s.list = [...s.list, c].slice(-2)),
  (s) => ([, ...s.list] = s.row.slice(0, 3)),
  (s, c) => s.jobs.length < 2 && s.jobs.push({ id: c, tries: 0 }),
  (s, c) => s.jobs.splice(c, 1),
  (s) => s.jobs.reverse(),
  (s, c) => (s.jobs = s.jobs.filter(({ id }) => id !== c)),
  (s, c) => {
    const job = s.jobs.find(({ id }) => id === c)
    if (job) job.tries = next(job.tries)
  },
  (s) => {
    const job = s.jobs.shift()
    if (job === undefined) return
    s.jobs.push(job)
    job.tries = next(job.tries)
  },
  // Dictionaries
  (s, c) => (s.dict[keys[c]] = c),
  (s, c) => (s.dict[keys[c]] = Object.hasOwn(s.dict, keys[c]) ? next(s.dict[keys[c]]) : 0),
  (s, c) => delete s.dict[keys[c]],
  (s, c) => (s.dict = { [keys[c]]: s.n, ...s.dict }),
  (s, c) => {
    const { [keys[c]]: _dropped, ...rest } = s.dict
    s.dict = rest
  },
  (s) => (s.dict = Object.fromEntries(Object.entries(s.dict).map(([key, value]) => [key, next(value)]))),
  (s) => (s.n = digit(sum(Object.values(s.dict)))),
  (s) => {
    const [least] = Object.keys(s.dict).sort()
    if (least !== undefined) delete s.dict[least]
  },
  (s, c) => (s.table[keys[c]] = s.q),
  (s, c) => (s.table[keys[c]] = { a: c, b: 0 }),
  (s, c) => delete s.table[keys[c]],
  (s, c) => {
    for (const pair of Object.values(s.table)) pair.b = c
  },
  // Null in place of a record
  (s) => (s.slot = null),
  (s, c) => (s.slot = s.slot ? null : { a: c, b: 0 }),
  (s, c) => {
    s.slot ??= s.r
    s.slot.a = c
  },
  // Copies and snapshots
  (s) => (s.r = JSON.parse(JSON.stringify(s.q))),
  (s, c, { original }) => {
    s.q.a = c
    s.r.b = original(s).q.a
  },
  (s, c, { original }) => {
    s.peers[c].term = 2
    s.n = original(s.peers)[c].term
  },
  (s, c, { current }) => {
    s.q.b = c
    const { q } = current(s)
    s.q.b = next(c)
    s.r = { ...q }
  },
  (s, c, { current }) => {
    const row = current(s.row)
    s.row.fill(c)
    s.list = row.slice(0, 2)
  },
]

/** Effects that return the next state. */
export const returns: readonly Effect<Data, Digit>[] = [
  (s, c) => ({ ...s, n: c }),
  (s, c) => ({ ...s, q: s.r, r: { ...s.q, a: c } }),
  ({ list, ...rest }, c) => ({ list: [c, ...list].slice(0, 2), ...rest }),
  (s, c) => ({ ...s, peers: s.peers.map((peer, at) => (at === c ? { ...peer, term: next(peer.term) } : peer)) }),
  (s, c) => ({ ...s, dict: { ...s.dict, [keys[c]]: c }, slot: null }),
  (s, c, { current }) => ({ ...current(s), row: [c, s.n, 0] }),
]

/** Moves whose choices are parts of the state. */
export const partsAsChoices: readonly Move<Data>[] = [
  move(
    (s: Data) => Object.keys(s.dict),
    (s, key) => s.dict[key] !== 2,
    (s, key) => (s.dict[key] = next(s.dict[key])),
  ),
  move(
    (s: Data) => s.jobs.slice(0, 1),
    anyTime,
    (s, job) => (s.jobs = [...s.jobs.slice(1), { ...job, tries: next(job.tries) }]),
  ),
  move(
    (s: Data) => Object.entries(s.table),
    anyTime,
    (s, [key, pair]) => (s.table[key] = { ...pair, a: next(pair.a) }),
  ),
  move(
    (s: Data) => s.peers,
    (s, { term }) => term >= s.n,
    (s, { term }) => (s.peers[0].term = next(term)),
  ),
  move(
    (s: Data) => [s.q],
    (s, { a }) => a !== s.r.b,
    (s, pair) => (s.r = { ...pair, b: pair.a }),
  ),
]

/** Moves that see `constructor` in a dictionary that has no such entry, as JavaScript does. */
export const inheritedKeyMoves: readonly Move<Data>[] = [
  move<Data, Digit>(
    [0, 1],
    (s, c) => !(keys[c] in s.dict),
    (s, c) => (s.dict[keys[c]] = c),
  ),
  move<Data, Digit>(
    [1, 2],
    (s, c) => s.table[keys[c]] === undefined,
    (s, c) => (s.table[keys[c]] = { a: c, b: 0 }),
  ),
  move<Data, Digit>([1], anyTime, (s, c) => (s.n = keys[c] in s.dict ? next(s.n) : 0)),
]

/** Changes of a shape that no other effect changes. */
export const reshapes: readonly Effect<Data, Digit>[] = [
  (s, c) => (s.q.extra = c),
  (s) => (s.deep.inner.pair = { a: 2, b: 2, extra: 1 }),
  (s) => {
    if ("extra" in s.r) delete s.r.extra
    else s.r.extra = 0
  },
  (s) => s.peers.length < 4 && s.peers.push({ term: 2, log: [] }),
  (s, c) => s.row.length < 4 && s.row.push(c),
  (s) => s.row.length > 2 && s.row.pop(),
]

export const tick = (ticks: number): Move<Data> =>
  move(
    [ticks],
    (s: Data, last) => s.clock < last,
    (s) => s.clock++,
  )

/** Lets a change of shape happen only after all ticks. */
export const afterTicks = (ticks: number, reshape: Effect<Data, Digit>): Move<Data> =>
  move((s: Data): Digit[] => (s.clock === ticks ? [2] : []), anyTime, reshape)

const conditions: readonly Condition<Data>[] = [
  (s) => s.n === 2,
  (s) => s.q.a + s.q.b >= 2,
  (s) => s.r.a !== 0 || s.r.b !== 1,
  (s) => JSON.stringify(s.q, ["a", "b"]) === JSON.stringify(s.r, ["a", "b"]),
  ({ deep }) => deep.isOn || deep.inner.x + deep.inner.pair.b > 1,
  (s) => s.peers.some(({ term, log }) => term + log.length >= 2),
  (s) => sum(s.row) > 2 || s.row[1] === 0,
  (s) => s.list.length % 2 === 1,
  (s) => s.jobs.length === 1 || s.jobs.at(-1)?.tries === 1,
  (s) => Object.hasOwn(s.dict, "constructor"),
  (s) => "x" in s.dict || Object.values(s.dict).includes(2),
  (s) => Object.entries(s.table).some(([key, { b }]) => key !== "x" || b !== 1),
  (s) => s.slot?.a !== 1,
  (s) => s.peers.length + s.row.length !== 6 || [s.q, s.r, s.deep.inner.pair].some((pair) => "extra" in pair),
]

const stepConditions: readonly ((before: Data, after: Data) => boolean)[] = [
  (before, after) => after.n < before.n,
  (before, after) => after.q.a < before.q.a || after.r.b < before.r.b,
  (before, after) => before.peers.some(({ term }, at) => after.peers[at]?.term !== term && term === 2),
  (before, after) => after.list.length + after.jobs.length < before.list.length + before.jobs.length,
  (before, after) => Object.keys(before.dict).some((key) => after.dict[key] !== before.dict[key]),
  (before, after) => JSON.stringify(before.row) !== JSON.stringify(after.row),
]

export const idioms: Idioms<Data, Digit> = { choices, guards, conditions, stepConditions, splits }

const totalOf = remembered((pair: Pair) => pair.a + pair.b)
const highestTerm = remembered((peers: Data["peers"]) => Math.max(...peers.map(({ term }) => term)))

/** The same idioms, and guards and conditions that remember results by the identity of a state or of its parts. */
export const cachingIdioms: Idioms<Data, Digit> = {
  ...idioms,
  guards: [(s, c) => totalOf(s.q) !== c + 1, (s, c) => highestTerm(s.peers) <= c],
  conditions: [
    ...conditions.map(remembered),
    (s) => totalOf(s.q) === 2,
    (s) => totalOf(s.r) + highestTerm(s.peers) > 1,
  ],
}

export const itemClaims: readonly Claim<Data>[] = [
  forEach(
    (s: Data) => s.peers,
    (_, { term, log }) => term + log.length >= 2,
  ),
  forEach(
    (s: Data) => [...s.list, ...s.row],
    (_, value) => value === 2,
  ),
  forEach(
    (s: Data) => s.jobs,
    (s, { id, tries }) => id + tries + s.n >= 2,
  ),
  forEach(
    (s: Data) => Object.keys(s.dict),
    (s, key) => s.dict[key] !== 1,
  ),
  forEach(
    (s: Data) => [s.q, s.r, ...Object.values(s.table)],
    (_, { a, b }) => a + b >= 2,
  ),
]

const reply = move<Data, Digit>(
  [0, 2],
  (s, c) => !(keys[c] in s.dict),
  (s, c) => (s.dict[keys[c]] = c),
)
const rebuild = move<Data, Digit>([0], anyTime, (s) => (s.q = { b: s.q.b, a: s.q.a }))
const hasReplies: Condition<Data> = (s) => Object.keys(s.dict).length >= 2
const setTwo: Effect<Data, number> = (s) => (s.n = 2)
const isTwo: Condition<Data> = (s) => s.n === 2

export const orderFlaws: readonly Flaw<Data>[] = [
  { moves: [reply, move([0], hasReplies, (s) => (s.n = Object.values(s.dict)[0] ?? 0))], bad: isTwo },
  { moves: [reply, move([0], (s) => hasReplies(s) && Object.keys(s.dict).at(-1) === "x", setTwo)], bad: isTwo },
  {
    moves: [
      reply,
      move(
        (s: Data) => Object.values(s.dict).slice(1),
        anyTime,
        (s, value) => (s.n = 2 - value),
      ),
    ],
    bad: isTwo,
  },
  { moves: [reply], bad: (s) => Object.keys(s.dict).join() === "y,x" },
  { moves: [rebuild], bad: (s) => JSON.stringify(s.q) === '{"b":0,"a":0}' },
  { moves: [rebuild, move([0], (s) => JSON.stringify(s.q) !== JSON.stringify(s.deep.inner.pair), setTwo)], bad: isTwo },
]

const setBlank = move<Data, number>([0], anyTime, (s) => (s.mark = blank))
const setEqual = move<Data, number>([0], anyTime, (s) => (s.mark = { a: 0 }))

export const identityFlaws: readonly Flaw<Data>[] = [
  { moves: [setBlank], bad: (s) => s.mark === blank },
  { moves: [setEqual, setBlank], bad: (s) => s.mark === blank },
  { moves: [setBlank, setEqual], bad: (s) => s.mark !== null && s.mark !== blank },
  { moves: [setEqual, setBlank, move([0], (s) => s.mark === blank, setTwo)], bad: isTwo },
  { moves: [setBlank, move([0], (s) => s.mark !== null && s.mark !== blank, setTwo)], bad: isTwo },
]
