// Gets a producer its id and epoch with InitProducerId, and checks that no other producer of the run has that id.

import type { ExchangeSteps, RuleExpectation } from "../../core/exchange.ts"
import { atLeast, FieldMatcher, type ResponsePattern } from "../../core/pattern.ts"
import { ask } from "../operations/index.ts"
import type { StrictProducerIdentity } from "../operations/producers.ts"
import type { StrictKafkaState } from "../state.ts"
import { idempotenceRules as rules } from "./idempotence-rules.ts"

/** An id that no producer of this run has had, with any epoch. */
export function freshIdentity({ producers: { ids } }: StrictKafkaState): ResponsePattern<StrictProducerIdentity> {
  return { producerId: new FieldMatcher("a new one", `${ids.size}`, (id) => !ids.has(id)), epoch: atLeast(0) }
}

export function expectProducerId(example: StrictProducerIdentity): RuleExpectation<StrictProducerIdentity> {
  const producerId = new FieldMatcher("0 or more", example.producerId, (id) => !id.startsWith("-"))
  return [rules["producers-get-an-id"], { producerId, epoch: atLeast(0) }]
}

/** Starts a producer for the first time. Undefined if it gets no id of its own, and so cannot be used. */
export function* newIdentity(
  state: StrictKafkaState,
  name: string,
  isTransactional: boolean,
): ExchangeSteps<StrictProducerIdentity | undefined> {
  const { ids } = state.producers
  const response = yield* ask("initProducer", isTransactional ? { name } : {}, {
    says: `init the ${isTransactional ? "transactional" : "idempotent"} producer ${name}`,
    expect: [
      expectProducerId({ producerId: `${ids.size}`, epoch: 0 }),
      [rules["producer-ids-are-distinct"], freshIdentity(state)],
    ],
  })
  if (response.error !== undefined) return undefined
  const { producerId, epoch } = response
  if (ids.has(producerId) || producerId.startsWith("-") || epoch < 0) return undefined
  ids.add(producerId)
  return { producerId, epoch }
}
