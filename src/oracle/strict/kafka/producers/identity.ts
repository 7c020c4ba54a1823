import type { Expectation, Steps } from "../../core/exchange.ts"
import { atLeast, Matcher, type Pattern } from "../../core/pattern.ts"
import { ask } from "../operations/index.ts"
import type { Identity } from "../operations/producers.ts"
import type { State } from "../state.ts"
import { idempotenceRules as rules } from "./idempotence-rules.ts"

/** An id that no producer of this run has had, with any epoch. */
export function freshIdentity({ producers: { ids } }: State): Pattern<Identity> {
  return { producerId: new Matcher("a new one", `${ids.size}`, (id) => !ids.has(id)), epoch: atLeast(0) }
}

export function getsAnId(example: Identity): Expectation<Identity> {
  const producerId = new Matcher("0 or more", example.producerId, (id) => !id.startsWith("-"))
  return [rules["producers-get-an-id"], { producerId, epoch: atLeast(0) }]
}

/** Starts a producer for the first time. Undefined if it gets no id of its own, and so cannot be used. */
export function* newIdentity(state: State, name: string, isTransactional: boolean): Steps<Identity | undefined> {
  const { ids } = state.producers
  const answer = yield* ask("initProducer", isTransactional ? { name } : {}, {
    says: `init the ${isTransactional ? "transactional" : "idempotent"} producer ${name}`,
    expect: [
      getsAnId({ producerId: `${ids.size}`, epoch: 0 }),
      [rules["producer-ids-are-distinct"], freshIdentity(state)],
    ],
  })
  if (answer.error !== undefined) return undefined
  const { producerId, epoch } = answer
  if (ids.has(producerId) || producerId.startsWith("-") || epoch < 0) return undefined
  ids.add(producerId)
  return { producerId, epoch }
}
