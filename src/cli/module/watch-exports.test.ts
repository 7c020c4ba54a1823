import { expect, test } from "vitest"
import { watchExports } from "./watch-exports.ts"

test("watched functions keep their arguments and `this`, and data stays the same", () => {
  class Add {
    readonly name = "Add"
    readonly choices = [{}]
    readonly #base = 1
    effect(a: number, b: number, c: number): number {
      return this.#base + a + b + c
    }
  }
  const action = new Add()
  const state = { rules: {} }
  const watched = watchExports({ state, actions: [action], model: { name: "own", initial: state, actions: [action] } })
  expect(watched.state).toBe(state)
  expect(watched.model.initial).toBe(state)
  for (const one of [...watched.actions, ...watched.model.actions]) {
    expect(one.effect).not.toBe(action.effect)
    expect(one.choices).toBe(action.choices)
    expect([one.effect(2, 3, 4), one.effect.length]).toEqual([10, 3])
  }
})
