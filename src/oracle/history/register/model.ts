// The reference model of a register: each write takes effect in one hidden step, and a read may return any value that
// the register had while the read was open. It is simple and slow, and tests compare the fast checker with it.

import { type Action, type ActionKind, action, type Model, type Visible } from "../../../engine/index.ts"

/** A write that may still take effect, or whose client waits for the response. */
export interface OpenWrite {
  readonly id: number
  readonly value: string
  /** The value that a compare-and-set expects. */
  readonly from: string | null
  readonly isDone: boolean
  /** Whether its client will get no response. */
  readonly isLost: boolean
}

/** A read that waits for its response, and the values that it can have: one for each moment since it began. */
interface OpenRead {
  readonly id: number
  readonly seen: readonly (string | null)[]
}

/** A single value, as the clients know it. Null is the value at the start, which nobody has read. */
export interface VisibleRegister {
  readonly value: string | null
  readonly writes: readonly OpenWrite[]
  readonly reads: readonly OpenRead[]
}

/** A register that clients read, write, and compare and set. The lines of a history supply the requests. */
export function visibleRegister(initial?: string): Model<VisibleRegister> {
  /** An action that is possible where `next` finds a state. */
  const step = <C>(
    name: string,
    kind: ActionKind,
    next: (state: Visible<VisibleRegister>, choice: C) => Partial<VisibleRegister> | undefined,
    choices: (state: Visible<VisibleRegister>) => Iterable<C> = () => [],
  ): Action<VisibleRegister> =>
    action<VisibleRegister, C>(name, {
      kind,
      choices,
      guard: (state, choice) => next(state, choice) !== undefined,
      effect: (draft, choice) => {
        Object.assign(draft, next(draft, choice))
      },
    })

  return {
    name: "register",
    initial: { value: initial ?? null, writes: [], reads: [] },
    components: { value: "one", writes: "one", reads: "one" },
    actions: [
      step<Pick<OpenWrite, "id" | "value" | "from">>("Write", "workload", ({ writes }, request) => ({
        writes: [...writes, { ...request, isDone: false, isLost: false }],
      })),
      step<number>("TakesEffect", "protocol", takesEffect, ({ writes }) =>
        writes.filter(({ isDone }) => !isDone).map(({ id }) => id),
      ),
      step<number>("Written", "protocol", ({ writes }, id) =>
        writes.some((one) => one.id === id && one.isDone) ? { writes: without(writes, id) } : undefined,
      ),
      step<number>("Refused", "protocol", ({ writes }, id) =>
        writes.some((one) => one.id === id && !one.isDone) ? { writes: without(writes, id) } : undefined,
      ),
      step<number>("Unanswered", "fault", ({ writes }, id) => ({
        writes: writes.flatMap((one) => (one.id !== id ? [one] : one.isDone ? [] : [{ ...one, isLost: true }])),
      })),
      step<number>("Read", "workload", ({ value, reads }, id) => ({ reads: [...reads, { id, seen: [value] }] })),
      step<{ readonly id: number; readonly value: string | undefined }>("HasRead", "protocol", hasRead),
    ],
  }
}

const without = <T extends { readonly id: number }>(some: readonly T[], id: number): readonly T[] =>
  some.filter((one) => one.id !== id)

function takesEffect(state: Visible<VisibleRegister>, id: number): Partial<VisibleRegister> | undefined {
  const write = state.writes.find((one) => one.id === id)
  if (write === undefined || write.isDone) return undefined
  const { from, value } = write
  if (from !== null && state.value !== null && state.value !== from) return undefined
  const known = from === null || state.value !== null ? state : startedWith(state, from)
  return {
    value,
    writes: write.isLost
      ? without(state.writes, id)
      : state.writes.map((one) => (one.id === id ? { ...one, isDone: true } : one)),
    reads: known.reads.map((read) => (read.seen.includes(value) ? read : { ...read, seen: [...read.seen, value] })),
  }
}

/** A read without a response, or with one whose value nobody recorded, says nothing. */
function hasRead(
  state: Visible<VisibleRegister>,
  { id, value }: { readonly id: number; readonly value: string | undefined },
): Partial<VisibleRegister> | undefined {
  const read = state.reads.find((one) => one.id === id)
  const reads = without(state.reads, id)
  if (read === undefined || value === undefined || read.seen.includes(value)) return { reads }
  return read.seen.includes(null) ? startedWith({ ...state, reads }, value) : undefined
}

/** The value and the reads once the value at the start is known: `start` takes the place of null. */
const startedWith = (state: Visible<VisibleRegister>, start: string): Pick<VisibleRegister, "value" | "reads"> => ({
  value: state.value ?? start,
  reads: state.reads.map((read) => ({ ...read, seen: [...new Set(read.seen.map((value) => value ?? start))] })),
})
