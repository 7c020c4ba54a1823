import { describe, expect, test } from "vitest"
import { mailboxes } from "../../../../test/helpers/toys/mailboxes.ts"
import { assertModel, exhaustive, explore } from "../../../library/checks.ts"
import { action, always, type Model, type Property, type Symmetry } from "../../index.ts"

const names = ["a", "b"]

function modelOf<S extends object, C>(
  initial: S,
  choices: readonly C[] | ((state: S) => readonly C[]),
  guard: (state: S, choice: C) => boolean,
  effect: (draft: S, choice: C) => unknown,
): Model<S> {
  return {
    name: "toy",
    initial,
    actions: [action<S, C>("Step", { kind: "protocol", choices, guard, effect } as never)],
  }
}
const never = <S>(isBad: (state: S) => boolean): Property<S> =>
  always({ name: "never", says: "", broken: (state) => (isBad(state) ? {} : null) })

const replies = modelOf(
  { replies: {} as Record<string, number> },
  names,
  (s, name) => !(name in s.replies),
  (s, name) => (s.replies[name] = 1),
)
const isBFirst = never<typeof replies.initial>((s) => Object.keys(s.replies).join() === "b,a")
const isAFirst = never<typeof replies.initial>((s) => Object.keys(s.replies).join() === "a,b")

describe.each([exhaustive, explore, assertModel].map((check) => [check.name, check] as const))("%s", (_name, check) => {
  const outcomeOf = <S extends object>(model: Model<S>, property: Property<S>): string => {
    try {
      return (check as typeof explore)(model, [property])?.verdict ?? "passed"
    } catch (error) {
      return String(error)
    }
  }

  test("never passes a property that depends on the order of keys, and names the record", () => {
    const outcomes = [isAFirst, isBFirst].map((property) => outcomeOf({ ...replies }, property))
    for (const outcome of outcomes) expect(outcome).toMatch(/violated|the order of the keys of replies/)
    expect(outcomes.join()).toContain("the order of the keys of replies")
  })

  test("rejects a counterexample that comes from looking for a choice in a draft", () => {
    const start = { network: [{ id: 1 }, { id: 2 }], sum: 0 }
    const model = modelOf(
      start,
      (s) => s.network,
      () => true,
      (s, message) => {
        s.network.splice(s.network.indexOf(message), 1)
        s.sum += message.id
      },
    )
    const isWrong = never<typeof start>((s) => s.network.length === 0 && s.sum !== 3)
    expect(outcomeOf(model, isWrong)).toContain("compares a draft with its choice, which came from network.0")
  })

  test("accepts an effect that changes the item from which its choice came", () => {
    const start = { items: [{ left: 2 }], last: 0 }
    const model = modelOf(
      start,
      (s) => s.items,
      (_, item) => item.left > 0,
      (s, item) => {
        for (const one of s.items) one.left -= 1
        s.last = item.left
      },
    )
    expect(
      outcomeOf(
        model,
        never((s) => s.last > 2),
      ),
    ).toMatch(/^(holds|passed)$/)
  })
})

test("an invariant must agree with its parts", () => {
  const count = modelOf(
    { n: 0 },
    [1],
    ({ n }) => n < 2,
    (s) => s.n++,
  )
  const wrong = { ...never<{ n: number }>(({ n }) => n === 2), parts: () => [() => null] }
  expect(() => exhaustive(count, [wrong])).toThrow("property never gives different results")
})

test("a returned state with a misspelt key is rejected", () => {
  const model = modelOf(
    { count: 0 },
    [1],
    () => true,
    ({ count }) => ({ cuont: count + 1 }),
  )
  expect(() => exhaustive(model, [])).toThrow("returned a state with cuont in place of count")
})

test("the report says whether the sample had every state", () => {
  expect(exhaustive(mailboxes(2, 1), []).sample).toEqual({ states: 9, isWhole: true })
  expect(exhaustive(mailboxes(4, 2), []).sample).toMatchObject({ isWhole: false })
  expect(exhaustive(mailboxes(2, 1), [], { sample: false }).sample).toBeUndefined()
})

describe("a symmetry", () => {
  type Votes = { votes: { from: string; value: string }[]; last: string | null }
  const all = names.flatMap((from) => ["x", "y"].map((value) => ({ from, value })))
  const renaming: Symmetry<Votes>["renaming"] = {
    votes: {
      value: ((vote: Votes["votes"][0], image: (part: string) => string) => ({
        from: image(vote.from),
        value: image(vote.value),
      })) as never,
    },
  }
  const withLast: Symmetry<Votes>["renaming"] = { ...renaming, last: { whole: (name, image) => image(name) } }
  const voting = (guard: (state: Votes, vote: Votes["votes"][0]) => boolean = () => true): Model<Votes> => ({
    ...modelOf<Votes, Votes["votes"][0]>(
      { votes: [], last: null },
      all,
      (s, vote) => s.votes.length < 2 && guard(s, vote),
      (s, vote) => {
        s.votes.push(vote)
        s.last = vote.from
      },
    ),
    symmetry: [
      { of: "nodes", members: names, renaming: withLast },
      { of: "values", members: ["x", "y"], renaming },
    ],
  })

  test("can rename a key that another one renames too", () => {
    const { states, symmetry } = exhaustive(voting(), [], { symmetry: true })
    expect([states.distinct, symmetry?.represented]).toEqual([6, 21])
  })

  test("is rejected if an action or a property prefers a member", () => {
    const unfair = voting(({ last }, { from }) => last === null || last <= from)
    expect(() => exhaustive(unfair, [], { symmetry: true })).toThrow("action Step treats members differently")
    // A search keeps a state with only one of the two, and finds that violation.
    const checkBoth = () =>
      names.map((name) => exhaustive(voting(), [never((s) => s.last === name)], { symmetry: true }))
    expect(checkBoth).toThrow("property never treats members differently")
  })
})
