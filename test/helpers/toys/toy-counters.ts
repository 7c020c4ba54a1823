import { createAsk } from "../../../tools/strict/core/exchange.ts"
import { command, oneOf, type StrictModel } from "../../../tools/strict/core/feature.ts"
import type { ExchangeFields } from "../../../tools/strict/core/pattern.ts"
import { defineRules, guarantee } from "../../../tools/strict/core/rule.ts"
import { MissingResponseError, type TestedServer } from "../../../tools/test/server.ts"

const ask = createAsk<{
  add: { request: { counter: number; by: number }; answer: { value: number } }
  read: { request: { counter: number }; answer: { value: number } }
  peek: { request: { counter: number }; answer: { value: number } }
}>()

const rules = defineRules({
  adds: guarantee("An addition returns the sum", "arithmetic"),
  reads: guarantee("A read returns the sum", "arithmetic"),
  peeks: guarantee("A peek returns the sum, perhaps late", "arithmetic"),
})

const counter = oneOf(0, 1, 2)

/** A strict model of three counters, to test the runner without a socket. */
export const counters: StrictModel<number[], unknown> = {
  title: "Counters",
  *begin() {
    yield* []
    return [0, 0, 0]
  },
  features: [
    {
      name: "counters",
      rules,
      commands: {
        add: command(2, { counter, by: oneOf(1, 2, 3) }, function* (values: number[], { counter, by }) {
          const value = (values[counter] ?? 0) + by
          const says = `add ${by} to ${counter}`
          yield* ask("add", { counter, by }, { says, expect: [[rules.adds, { value }]], writes: true })
          values[counter] = value
        }),
        read: command(1, { counter }, function* (values: number[], { counter }) {
          const value = values[counter] ?? 0
          yield* ask("read", { counter }, { says: `read ${counter}`, expect: [[rules.reads, { value }]] })
        }),
        peek: command(1, { counter }, function* (values: number[], { counter }) {
          const value = values[counter] ?? 0
          yield* ask("peek", { counter }, { says: `peek ${counter}`, expect: [[rules.peeks, { value }]], mayLag: true })
        }),
      },
    },
  ],
}

/** A server of counters. `alter` gets each right answer, and returns the one to give. With undefined, the server dies. */
export function counterServer(
  alter: (f: string, value: number, request: ExchangeFields) => number | undefined = (_, value) => value,
): TestedServer & { readonly open: Set<unknown> } {
  let isAlive = true
  const open = new Set<unknown>()
  return {
    about: "counters",
    offer: undefined,
    open,
    newClient() {
      const values = [0, 0, 0]
      open.add(values)
      return {
        async send(f, request) {
          const at = Number(request.counter)
          values[at] = (values[at] ?? 0) + Number(request.by ?? 0)
          const value = alter(f, values[at], request)
          isAlive &&= value !== undefined
          if (!isAlive) throw new MissingResponseError("closed")
          return { answer: { value } }
        },
        close: async () => void open.delete(values),
      }
    },
    isAlive: async () => isAlive,
    createWorkload: () => {
      throw new Error("Counters have no second phase.")
    },
    versions: () => [],
    close: async () => [],
  }
}
