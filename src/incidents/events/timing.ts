// The events `wait` and `deliver`, which let the cluster go on after a race. They take no step of their own.

import { type DrivenState, type EventWord, NeedlessEvent } from "../language/vocabulary.ts"

export const timingWords = <S extends DrivenState>(): readonly EventWord<S>[] => [
  {
    usage: "wait",
    about: "let the cluster go on after a race with `until`",
    actions: [],
    spends: [],
    apply() {},
  },
  {
    usage: "deliver [STEP]",
    about: "end the races with `delaying` that name this step (default: all of them)",
    actions: [],
    spends: [],
    apply(draft, word?: string) {
      const names = draft.delayed.map(({ pattern }) => pattern.action ?? "all")
      const isEnded = (name = ""): boolean =>
        word === undefined || name.replaceAll("-", "") === word.replaceAll("-", "")
      if (!names.some(isEnded))
        throw new NeedlessEvent(word === undefined ? "nothing is delayed" : `${word} is not delayed`)
      draft.delayed = draft.delayed.filter((_, at) => !isEnded(names[at]))
    },
  },
]
