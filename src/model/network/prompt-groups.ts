import type { Model } from "../../engine/index.ts"
import type { PromptAction } from "./prompt.ts"

/** Actions that handle the messages of one kind of channel, or that need no message. */
export interface PromptGroup<S> {
  /** The key of those channels in the state, such as `fetchChannels`. Null if the actions need no message. */
  readonly from: (keyof S & string) | null
  readonly actions: readonly string[]
}

/**
 * The actions of some groups, in the order of the model's actions. They happen as soon as they can. Each comes with its
 * `carriers`, the channels of its group, so that its guard can be skipped while they are empty.
 */
export function selectPromptActions<S extends object>(
  groups: readonly PromptGroup<S>[],
  { actions, initial }: Pick<Model<S>, "actions" | "initial">,
): PromptAction<S>[] {
  // One object for each key of the state, because `prompt.ts` compares carriers by identity. Only keys of channels are looked up.
  const carriers = new Map(
    Object.entries(initial).map(([key, entries]) => [
      key,
      { key: key as keyof S & string, links: Object.keys(entries) },
    ]),
  )
  return actions.flatMap((action): PromptAction<S>[] => {
    const group = groups.find((one) => one.actions.includes(action.name))
    return group === undefined ? [] : [{ action, carriers: carriers.get(group.from ?? "") ?? null }]
  })
}
