/**
 * Implements the setting `prompt`, which makes a search smaller. A prompt action, typically the handling of a message,
 * is no step of its own: it runs at the end of whichever step has enabled it. One such run is called a delivery.
 *
 * Deliveries happen in a fixed order, by action and then by choice, so a step still has exactly one result. The `place`
 * of a delivery is its position in that order.
 */
import type { Draft } from "immer"
import { applyEffect } from "../../engine/draft/index.ts"
import type { Action, Model, Step, Visible } from "../../engine/model.ts"
import { type EffectStages, inStages } from "../../engine/stages.ts"
import type { FinerStep } from "../../engine/story.ts"
import { deliverInTurn, type PromptDelivery } from "./delivery-cycles.ts"
import type { Channels, LinkName } from "./state.ts"

/** More deliveries than a step causes, unless messages go round in circles. */
const deliveriesBeforeCycleCheck = 1_000

/** Channels of one kind: their component of the state, and their links. */
export interface PromptChannels<S> {
  readonly key: keyof S & string
  readonly links: readonly LinkName[]
}

/** An action that happens as soon as it is enabled. */
export interface PromptAction<S> {
  readonly action: Action<S>
  /**
   * The channels that carry the action's messages. While they are empty, its guards are not called. Null if the action
   * does not wait for messages.
   */
  readonly carriers: PromptChannels<S> | null
}

/**
 * Makes some actions happen within the step that enables them, one after another until none is enabled, and not at any
 * later time. This is coarser, and adds no behaviour: every step stands for a run of finer steps with nothing in
 * between.
 */
export function withPrompt<S extends object>(
  actions: readonly Action<S>[],
  prompt: readonly PromptAction<S>[],
): readonly Action<S>[] {
  if (prompt.length === 0) return actions
  const deliverAll = newDeliverer(prompt)
  return actions
    .filter((action) => !prompt.some((one) => one.action === action))
    .map((action) => ({
      ...action,
      // A search caches the result of each stage. The whole step is often new to it, but most single deliveries are
      // not.
      effect: inStages<S, unknown>((stages, choice) => {
        stages.change(action.effect, choice)
        deliverAll(stages)
      }),
    }))
}

/** Applies `withPrompt` to a whole model. Its story gets `within`, with which a timeline lists the deliveries within each step. */
export function withDeliveries<S extends object>(model: Model<S>, prompt: readonly PromptAction<S>[]): Model<S> {
  const { actions, story } = model
  return {
    ...model,
    actions: withPrompt(actions, prompt),
    ...(story && { story: { ...story, within: (before, step) => listFinerSteps(actions, prompt, before, step) } }),
  }
}

/** A trace shows at most so many finer steps for one step. */
const finerStepsMax = 200

/**
 * The finer steps that a step of `withPrompt` stands for: the action itself, and all that happens at once because of it.
 * Empty where nothing does.
 */
function listFinerSteps<S extends object>(
  actions: readonly Action<S>[],
  prompt: readonly PromptAction<S>[],
  before: S,
  { action: name, choice }: Step,
): readonly FinerStep<S>[] {
  const definition = actions.find((one) => one.name === name)
  if (definition === undefined || prompt.length === 0) return []
  let after = applyEffect(before, (draft: Draft<S>) => {
    definition.effect(draft, choice)
  })
  const steps: FinerStep<S>[] = [{ action: name, choice, after }]
  while (steps.length < finerStepsMax) {
    let next: Step | undefined
    after = applyEffect(after, (draft: Draft<S>) => {
      const delivery = findNextDelivery(draft as S, prompt, -1)
      next = delivery && { action: delivery.action.name, choice: delivery.choice }
      delivery?.action.effect(draft, delivery.choice)
    })
    if (next === undefined) break
    steps.push({ ...next, after })
  }
  return steps.length === 1 ? [] : steps
}

/** Positions reserved for the choices of one action. */
const positionsPerAction = 1_000_000

/**
 * Runs the enabled actions, the first one first, until none is enabled. This never ends if messages go round in
 * circles, such as those of a follower that asks again whenever it is rejected. `deliverInTurn` handles that case.
 */
function newDeliverer<S extends object>(prompt: readonly PromptAction<S>[]): (stages: EffectStages<S>) => void {
  // A search caches the result of each `stages.read` by the parts of the state that it has read. A delivery changes only a few
  // channels, so with one query for each group, the results of the other groups stay valid.
  const queries = groupByCarriers(prompt).map((group) => (state: S) => findNextDelivery(state, group, -1))
  function findFirst(stages: EffectStages<S>): NextDelivery<S> | undefined {
    for (const query of queries) {
      const next = stages.read(query)
      if (next !== undefined) return next
    }
    return undefined
  }
  const inTurn = (draft: Draft<S>): void =>
    deliverInTurn(draft as object, (behind) => {
      const next = findNextDelivery(draft as S, prompt, behind)
      return next && { place: next.place, take: () => next.action.effect(draft, next.choice) }
    })
  return (stages) => {
    for (let count = 0; count < deliveriesBeforeCycleCheck; count += 1) {
      const next = findFirst(stages)
      if (next === undefined) return
      stages.change(next.action.effect, next.choice)
    }
    stages.change(inTurn, null)
  }
}

/** Makes all possible deliveries on a draft, outside of any step. */
export const deliver = <S extends object>(draft: Draft<S>, prompt: readonly PromptAction<S>[]): void =>
  inStages<S, null>(newDeliverer(prompt))(draft, null)

/** Groups neighbours that wait for the same channels, and keeps their order. */
function groupByCarriers<S>(prompt: readonly PromptAction<S>[]): readonly (readonly PromptAction<S>[])[] {
  const groups: PromptAction<S>[][] = []
  for (const one of prompt) {
    const last = groups.at(-1)
    if (last?.[0]?.carriers === one.carriers) last.push(one)
    else groups.push([one])
  }
  return groups
}

/** A delivery that is possible now. */
interface NextDelivery<S> extends Pick<PromptDelivery, "place"> {
  readonly action: Action<S>
  readonly choice: unknown
}

/** The first possible delivery after the position `behind`, or else the very first one. With -1, it is always the very first. */
function findNextDelivery<S>(
  state: S,
  prompt: readonly PromptAction<S>[],
  behind: number,
): NextDelivery<S> | undefined {
  const known = new Map<PromptChannels<S>, boolean>()
  const areBusy = (carriers: PromptChannels<S>): boolean => {
    const isBusy = known.get(carriers) ?? hasMessages(state, carriers)
    known.set(carriers, isBusy)
    return isBusy
  }
  let first: NextDelivery<S> | undefined
  let places = 0
  for (const { action, carriers } of prompt) {
    let place = places
    places += positionsPerAction
    if (carriers !== null && !areBusy(carriers)) continue
    const { choices, guard } = action
    for (const choice of typeof choices === "function" ? choices(state) : choices) {
      if (guard(state, choice)) {
        const delivery = { place, action, choice }
        if (place > behind) return delivery
        first ??= delivery
      }
      place += 1
    }
  }
  return first
}

function hasMessages<S>(state: Visible<S>, { key, links }: PromptChannels<S>): boolean {
  const channels = (state as Record<string, unknown>)[key] as Channels<unknown>
  return links.some((link) => (channels[link]?.length ?? 0) > 0)
}
