// Adds a user's state and actions to a model with replaceable rules. That must happen before the cluster settles and before prompt
// messages are merged into steps, because a replaced rule may wait for an added action.
import type { Draft } from "immer"
import { extendModel } from "../engine/extend-model.ts"
import { type Action, action, type Model, type Visible } from "../engine/model.ts"
import { QuorateError } from "../support/errors.ts"
import { blameRules, extensionOf } from "./blame-rules.ts"
import type { Rules } from "./rules.ts"

/** Who can repeat a decision about a partition, and the action that does so. */
const retryActions = { controller: "RetryElection", leader: "RetryCommit" } as const

type Decider = keyof typeof retryActions

interface WithRetries {
  /** By partition: whether an added action has requested a decision that is not made yet. */
  retries: Record<Decider, Record<string, boolean>>
}

/** How a server repeats a decision. */
export interface Retry<S> {
  /** Until this is true, the request waits. */
  isReady(state: Visible<S>): boolean
  decide(draft: Draft<S>, partition: string): void
}

/** Only Kafka's models have these. */
interface Retries<S> extends Readonly<Record<Decider, Retry<S>>> {
  readonly partitions: readonly string[]
}

/**
 * In the effect of an added action: makes a server repeat its decision about a partition, in a later step. The `controller` calls
 * `electLeader` if the partition has no leader. The `leader` calls `highWatermark` and `acknowledge`.
 *
 * @example if (draft.own.responses.length === 3) decideAgain(draft, "controller", partition)
 */
export function decideAgain(draft: { readonly own: unknown }, who: "controller" | "leader", partition: string): void {
  const { retries } = draft as Partial<WithRetries>
  const fail = (problem: string): QuorateError => new QuorateError("USAGE", `decideAgain: ${problem}`)
  if (retries === undefined)
    throw fail("expected the whole draft of an action that is added to the model kraft or cluster")
  if (!Object.hasOwn(retryActions, who)) throw fail(`expected "controller" or "leader", found ${who}`)
  if (!Object.hasOwn(retries[who], partition))
    throw fail(`expected a partition, found ${partition}; valid: ${Object.keys(retries[who]).join(", ")}`)
  retries[who][partition] = true
}

/**
 * The model with the extension that its rules carry, and with errors that name those rules. An extension is the state
 * and the actions that a user adds. With `retries`, the model also gets the actions that carry out what `decideAgain`
 * requests.
 */
export function withUserChanges<S extends object>(given: Model<S>, rules: Rules, retries?: Retries<S>): Model<S> {
  const extension = extensionOf(rules)
  if (extension === undefined) return blameRules(given, rules)
  const model = retries === undefined ? given : withRetries(given, retries)
  // Besides its `own` state, an added action may write only to `retries`.
  return extendModel(blameRules(model, rules), extension, ["retries"])
}

function withRetries<S extends object>(model: Model<S>, retries: Retries<S>): Model<S> {
  const none = Object.fromEntries(retries.partitions.map((partition) => [partition, false]))
  const retry = (who: Decider): Action<S> =>
    action<S, { readonly partition: string }>(retryActions[who], {
      kind: "protocol",
      choices: retries.partitions.map((partition) => ({ partition })),
      guard: (state, { partition }) => requestsIn(state)[who][partition] === true && retries[who].isReady(state),
      effect(draft, { partition }) {
        requestsIn(draft)[who][partition] = false
        retries[who].decide(draft, partition)
      },
    })
  return {
    ...model,
    initial: { ...model.initial, retries: { controller: none, leader: none } },
    actions: [...model.actions, retry("controller"), retry("leader")],
  }
}

const requestsIn = (state: unknown): WithRetries["retries"] => (state as WithRetries).retries
