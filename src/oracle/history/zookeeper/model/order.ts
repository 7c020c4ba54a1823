// The partial order of changes in the reference model of ZooKeeper.
//
// Most of the order follows from time: a change that was acknowledged before another was requested comes first, and so
// does one with a lower zxid. So each change has two bounds on a `HistoryClock`. It came after everything that had
// happened by `clock`, and it had itself happened by `by`. Only an order between concurrent changes needs an explicit
// edge, in `also`. The functions that add a constraint return undefined if it contradicts the others.

/** The number of a change, which is that of its request. 0 stands for everything before the history. */
export type ChangeId = number

/** How far a history has come: how many responses clients have received, and the newest zxid in any of them. */
export interface HistoryClock {
  readonly answers: number
  readonly zxid: number
}

/**
 * A place in the order of all changes. It lies after everything that had happened by `clock`, and after the changes in
 * `also`. Whether other changes come before it is unknown.
 */
export interface OrderPosition {
  readonly clock: HistoryClock
  readonly also: readonly ChangeId[]
}

/** A change of the tree, and what is certain about its place. */
export interface OrderedChange extends OrderPosition {
  readonly id: ChangeId
  /** It had happened by then. */
  readonly by: HistoryClock
}

/**
 * What clients can tell of the order of changes. A store like ZooKeeper makes one change after another, but two clients
 * that write at the same time do not learn whose change came first. So this is a partial order. It stays free of cycles,
 * and then a total order exists that explains everything.
 */
export interface ChangeOrder {
  readonly now: HistoryClock
  /** By number. */
  readonly changes: readonly OrderedChange[]
}

const never: HistoryClock = { answers: Number.MAX_SAFE_INTEGER, zxid: Number.MAX_SAFE_INTEGER }

/** The place before all changes that a history can show. */
export const start: OrderPosition = { clock: { answers: 0, zxid: 0 }, also: [] }

export const noOrder: ChangeOrder = { now: start.clock, changes: [] }

export const latest = (a: HistoryClock, b: HistoryClock): HistoryClock => ({
  answers: Math.max(a.answers, b.answers),
  zxid: Math.max(a.zxid, b.zxid),
})

const earliest = (a: HistoryClock, b: HistoryClock): HistoryClock => ({
  answers: Math.min(a.answers, b.answers),
  zxid: Math.min(a.zxid, b.zxid),
})

/**
 * If a change had happened by this time, all changes before it had happened by the result. Their zxids are lower,
 * because each change has its own.
 */
const justBefore = ({ answers, zxid }: HistoryClock): HistoryClock => ({
  answers,
  zxid: zxid === never.zxid ? zxid : zxid - 1,
})

function indexOf({ changes }: ChangeOrder, id: ChangeId): number {
  let from = 0
  let to = changes.length
  while (from < to) {
    const middle = (from + to) >> 1
    if ((changes[middle]?.id ?? 0) < id) from = middle + 1
    else to = middle
  }
  return from
}

function changeOf(order: ChangeOrder, id: ChangeId): OrderedChange | undefined {
  const change = id === 0 ? undefined : order.changes[indexOf(order, id)]
  return change?.id === id ? change : undefined
}

/** Whether a place certainly lies after a change. Every place lies after the change 0, which is not in the list. */
export function isAfter(order: ChangeOrder, place: OrderPosition, id: ChangeId): boolean {
  const change = changeOf(order, id)
  return change === undefined || includes(order, place, id, change.by)
}

function includes(order: ChangeOrder, { clock, also }: OrderPosition, id: ChangeId, by: HistoryClock): boolean {
  if (by.answers <= clock.answers || by.zxid <= clock.zxid) return true
  for (const other of also) {
    if (other === id) return true
    const change = changeOf(order, other)
    if (change !== undefined && includes(order, change, id, by)) return true
  }
  return false
}

/** The place after a change and everything before it. */
export function placeAfter(order: ChangeOrder, id: ChangeId): OrderPosition {
  const change = changeOf(order, id)
  return change === undefined ? start : { clock: clockAfter(change), also: [id] }
}

/** The clock just after a change. Its own zxid is known once its two bounds are adjacent, and then counts too. */
const clockAfter = ({ clock, by }: OrderedChange): HistoryClock =>
  by.zxid === clock.zxid + 1 ? { answers: clock.answers, zxid: by.zxid } : clock

/** The place after two others. */
export function join(order: ChangeOrder, a: OrderPosition, b: OrderPosition): OrderPosition {
  if (b.also.length === 0 && b.clock.answers <= a.clock.answers && b.clock.zxid <= a.clock.zxid) return a
  let clock = latest(a.clock, b.clock)
  const both = [...new Set([...a.also, ...b.also])]
  for (const id of both) clock = latest(clock, changeOf(order, id)?.clock ?? start.clock)
  const rest = both.filter((id) => !isAfter(order, { clock, also: both.filter((other) => other !== id) }, id))
  const also = rest.sort((one, other) => one - other)
  return isSame(a, clock, also) ? a : { clock, also }
}

const isSame = (place: OrderPosition, clock: HistoryClock, also: readonly ChangeId[]): boolean =>
  place.clock.answers === clock.answers &&
  place.clock.zxid === clock.zxid &&
  place.also.length === also.length &&
  place.also.every((id, index) => id === also[index])

/** The best known lower bound for the clock at a place. */
export function clockBefore(order: ChangeOrder, { clock, also }: OrderPosition): HistoryClock {
  let sum = clock
  for (const id of also) {
    const change = changeOf(order, id)
    if (change !== undefined) sum = latest(sum, latest(clockAfter(change), clockBefore(order, change)))
  }
  return sum
}

/** Adds a change at a place. */
export const withChange = (order: ChangeOrder, id: ChangeId, { clock, also }: OrderPosition): ChangeOrder => ({
  ...order,
  changes: order.changes.toSpliced(indexOf(order, id), 0, { id, clock, also, by: never }),
})

const replaceChange = (order: ChangeOrder, change: OrderedChange): ChangeOrder => ({
  ...order,
  changes: order.changes.with(indexOf(order, change.id), change),
})

/** Notes that a change came after a place. Undefined where that contradicts what is known. */
export function withLater(order: ChangeOrder, id: ChangeId, place: OrderPosition): ChangeOrder | undefined {
  const change = changeOf(order, id)
  if (change === undefined) return order
  if (isAfter(order, place, id)) return undefined
  const { clock, also } = join(order, change, place)
  if (clock === change.clock && also === change.also) return order
  return withHappened(replaceChange(order, { ...change, clock, also }), also, justBefore(change.by))
}

/** Notes that changes had happened by some time. Undefined where that contradicts what is known. */
export function withHappened(order: ChangeOrder, ids: readonly ChangeId[], by: HistoryClock): ChangeOrder | undefined {
  let next = order
  for (const id of ids) {
    const change = changeOf(next, id)
    if (change === undefined || (change.by.answers <= by.answers && change.by.zxid <= by.zxid)) continue
    const known = { ...change, by: earliest(change.by, by) }
    const after = clockBefore(next, change)
    if (known.by.zxid <= after.zxid || known.by.answers <= after.answers) return undefined
    const before = withHappened(replaceChange(next, known), change.also, justBefore(known.by))
    if (before === undefined) return undefined
    next = before
  }
  return next
}

/** Notes the zxid of a change. Undefined where that contradicts what is known. */
export function withZxid(order: ChangeOrder, id: ChangeId, zxid: number): ChangeOrder | undefined {
  const change = changeOf(order, id)
  if (change === undefined || (change.by.zxid === zxid && change.clock.zxid === zxid - 1)) return order
  if (zxid <= clockBefore(order, change).zxid || zxid > change.by.zxid) return undefined
  if (order.changes.some(({ clock, by }) => by.zxid === zxid && clock.zxid === zxid - 1)) return undefined
  const clock = { ...change.clock, zxid: zxid - 1 }
  const dated = replaceChange(order, { ...change, clock, by: { ...change.by, zxid } })
  return withHappened(dated, change.also, justBefore({ ...never, zxid }))
}

/** Whether a change had certainly happened by some time. */
export const hasHappened = (order: ChangeOrder, id: ChangeId, answers: number): boolean =>
  (changeOf(order, id)?.by ?? start.clock).answers <= answers
