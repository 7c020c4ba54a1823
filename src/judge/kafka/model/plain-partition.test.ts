import fc from "fast-check"
import { expect, test } from "vitest"
import { action, type Model } from "../../../engine/index.ts"
import { follow, type Observer } from "../../follow/index.ts"
import { visiblePartition } from "./partition.ts"

/**
 * The same partition without any cleverness: every record is appended by a step of its own, and the high watermark moves.
 * Clients send a record again if it was lost before they had an answer.
 */
interface Plain {
  readonly log: readonly number[]
  readonly committed: number
  readonly sent: readonly PlainRecord[]
}

interface PlainRecord {
  readonly id: number
  readonly acks: string
  /** Where it was last appended. */
  readonly at: number | null
  readonly isOver: boolean
}

const mayBeAppended = ({ log }: Pick<Plain, "log">, { id, isOver }: PlainRecord): boolean =>
  !isOver && !log.includes(id)

/** Where producers retry, an old request can arrive at any time, except of a record that was refused. No read is longer. */
const mayBeRepeated = ({ log }: Pick<Plain, "log">, { at, isOver }: PlainRecord): boolean =>
  log.length < 3 && (!isOver || at !== null)

const plainWith = (mayCome: typeof mayBeAppended): Model<Plain> => ({
  name: "plain",
  components: { log: "one", committed: "one", sent: "one" },
  initial: { log: [], committed: 0, sent: [] },
  actions: [
    action<Plain, { id: number; acks: string }>("Produce", {
      kind: "workload",
      choices: [],
      guard: () => true,
      effect: (draft, { id, acks }) => void draft.sent.push({ id, acks, at: null, isOver: false }),
    }),
    action<Plain, { id: number; offset: number }>("Acknowledged", {
      kind: "protocol",
      choices: [],
      guard: ({ sent, log, committed }, { id, offset }) => {
        const record = sent.find((one) => one.id === id)
        return record?.acks === "all" ? committed > offset && log[offset] === id : record?.at === offset
      },
      effect: (draft, { id }) => end(draft.sent, id),
    }),
    action<Plain, { id: number }>("Refused", {
      kind: "protocol",
      choices: [],
      guard: ({ sent }, { id }) => sent.some((one) => one.id === id && one.at === null),
      effect: (draft, { id }) => end(draft.sent, id),
    }),
    action<Plain, { records: readonly (readonly [number, string])[]; isFinal: boolean }>("Fetched", {
      kind: "protocol",
      choices: [],
      guard: ({ log, committed }, { records, isFinal }) =>
        records.every(([offset, value]) => offset < committed && `${log[offset]}` === value) &&
        (!isFinal || records.length === committed),
      effect: () => {},
    }),
    action<Plain, number>("Append", {
      kind: "protocol",
      choices: (state) => state.sent.filter((one) => mayCome(state, one)).map(({ id }) => id),
      guard: () => true,
      effect: (draft, id) => {
        for (const one of draft.sent) if (one.id === id) one.at = draft.log.length
        draft.log.push(id)
      },
    }),
    action<Plain>("Commit", {
      kind: "protocol",
      guard: ({ log, committed }) => committed < log.length,
      effect: (draft) => {
        draft.committed += 1
      },
    }),
    action<Plain, number>("AnotherLeads", {
      kind: "fault",
      choices: ({ log, committed }) => Array.from({ length: log.length - committed }, (_, at) => committed + at),
      guard: () => true,
      effect: (draft, length) => void draft.log.splice(length),
    }),
  ],
})

function end(sent: { id: number; isOver: boolean }[], id: number): void {
  for (const one of sent) if (one.id === id) one.isOver = true
}

interface Event {
  readonly action: string
  readonly choice: never
}

/** Lines for both models; the plain one has no line for an answer that never comes. */
const observer = (hidden: readonly string[]): Observer<never, Event> => ({
  hidden,
  shows: (line) => (line.action === "Unanswered" && hidden.includes("Append") ? undefined : [line]),
})

const offset = fc.nat({ max: 2 })
const id = fc.integer({ min: 1, max: 3 })

/** Requests and answers in any order; some of them are impossible. */
const lines = (acks: readonly string[], ids = fc.uniqueArray(id, { maxLength: 3 })) =>
  fc
    .array(
      fc.oneof(
        fc.record({ action: fc.constant("Produce"), acks: fc.constantFrom(...acks) }),
        fc.record({ action: fc.constantFrom("Acknowledged", "Acknowledged", "Refused", "Unanswered"), id, offset }),
        fc.record({ action: fc.constant("Fetched"), ids, isFinal: fc.boolean() }),
      ),
      { minLength: 3, maxLength: 8 },
    )
    .map((some) => {
      let count = 0
      const waiting = new Set<number>()
      return some.flatMap((one): Event[] => {
        if (one.action === "Produce") {
          if (count === 3) return []
          count += 1
          waiting.add(count)
          return [{ action: "Produce", choice: { id: count, value: `${count}`, acks: one.acks } as never }]
        }
        if (one.action === "Fetched") {
          const records = one.ids.map((value, at) => [at, `${value}`])
          return [{ action: "Fetched", choice: { offset: 0, records, isFinal: one.isFinal } as never }]
        }
        if (!waiting.delete(one.id)) return []
        return [{ action: one.action, choice: { id: one.id, offset: one.offset } as never }]
      })
    })

function verdictsOf(history: readonly Event[], { writtenOnce = true } = {}) {
  const verdict = (model: object, hidden: readonly string[]) => {
    const report = follow(model as Model<never>, history, observer(hidden))
    return { verdict: report.verdict, explained: report.explained }
  }
  return {
    plain: verdict(plainWith(writtenOnce ? mayBeAppended : mayBeRepeated), ["Append", "Commit", "AnotherLeads"]),
    visible: verdict(visiblePartition({ promises: { writtenOnce } }), ["AnotherLeads"]),
  }
}

test("with acks=all, random histories get the verdict of a model that takes every step", () => {
  const count = { explained: 0, impossible: 0, undecided: 0 }
  const check = fc.property(lines(["all"]), (history) => {
    const verdicts = verdictsOf(history)
    expect(verdicts.visible).toEqual(verdicts.plain)
    count[verdicts.plain.verdict] += 1
  })
  fc.assert(check, { seed: 1, numRuns: 400 })
  expect(Math.min(count.explained, count.impossible)).toBeGreaterThan(50)
})

test("where producers send records again by themselves, random histories get the same verdict too", () => {
  const count = { explained: 0, impossible: 0, undecided: 0 }
  const check = fc.property(lines(["all"], fc.array(id, { maxLength: 3 })), (history) => {
    const verdicts = verdictsOf(history, { writtenOnce: false })
    expect(verdicts.visible).toEqual(verdicts.plain)
    count[verdicts.plain.verdict] += 1
  })
  fc.assert(check, { seed: 3, numRuns: 400 })
  expect(Math.min(count.explained, count.impossible)).toBeGreaterThan(50)
})

test("with acks=1, no history is refused that the other model allows", () => {
  const count = { same: 0, milder: 0 }
  const check = fc.property(lines(["all", "1", "1"]), (history) => {
    const { plain: expected, visible } = verdictsOf(history)
    expect(visible.explained).toBeGreaterThanOrEqual(expected.explained)
    count[visible.explained === expected.explained ? "same" : "milder"] += 1
  })
  fc.assert(check, { seed: 2, numRuns: 400 })
  expect(count.milder).toBeLessThan(count.same / 50)
})
