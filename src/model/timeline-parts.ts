import type { Happening, Step, Story } from "../engine/index.ts"

type Fields = Readonly<Record<string, unknown>>

/** Some of the functions of a `Story`. The README's section on timelines says what each returns. */
export type TimelinePart<S> = Partial<Omit<Story<S>, "within">>

/** Joins several parts into one timeline. Their events appear in the order of the parts. */
export const combineTimelines = <S>(...parts: readonly TimelinePart<S>[]): Story<S> => ({
  summary: (...given) => Object.assign({}, ...parts.map((part) => part.summary?.(...given))),
  happenings: (...given) => parts.flatMap((part) => part.happenings?.(...given) ?? []),
  messages: (...given) => parts.flatMap((part) => part.messages?.(...given) ?? []),
  place: (...given) => parts.map((part) => part.place?.(...given)).find((text) => text !== undefined),
  reasons: (...given) => parts.flatMap((part) => part.reasons?.(...given) ?? []),
  legend: parts.flatMap(({ legend }) => legend ?? []).join(" "),
  needlessLegend: (end) => parts.flatMap((part) => part.needlessLegend?.(end) ?? []),
})

/**
 * Replaces each `{name}` in a text with the field of that name. Null and an empty list read "none". Undefined if a field is
 * missing.
 */
export function fillTemplate(template: string, fields: Fields): string | undefined {
  const text = template.replaceAll(/\{(\w+)\}/g, (whole, name: string) =>
    fields[name] === undefined ? whole : String(fields[name] ?? "") || "none",
  )
  return /\{\w+\}/.test(text) ? undefined : text
}

/** A description template for each action: who does what. `{name}` stands for a field of the choice. */
export type ActionDescriptions = Readonly<
  Record<string, readonly [who: string, does: string, weight?: "minor" | "routine"]>
>

/** What a step did, as far as its action and its choice say. */
export function describeAction(descriptions: ActionDescriptions, { action, choice }: Step): readonly Happening[] {
  const description = descriptions[action]
  if (description === undefined) return []
  const [who, does, weight] = description
  const fill = (template: string): string => fillTemplate(template, choice as Fields) ?? template
  return [
    {
      who: fill(who),
      does: fill(does),
      ...(weight === "minor" && { isMinor: true }),
      ...(weight === "routine" && { isRoutine: true }),
    },
  ]
}

/** The items whose condition holds. */
export const selectWhere = <T>(...items: readonly (readonly [holds: unknown, item: T])[]): T[] =>
  items.flatMap(([holds, item]) => (holds ? [item] : []))

/** `broker 1`, `brokers 1,3` */
export const formatBrokerIds = (ids: readonly (number | string)[]): string =>
  ids.length === 0 ? "no broker" : `${ids.length === 1 ? "broker" : "brokers"} ${ids}`

/** `a, b and c`. `Intl.ListFormat` would slow the start of every command. */
export const joinWithAnd = (words: readonly (string | number)[]): string =>
  words.length < 2 ? words.join("") : `${words.slice(0, -1).join(", ")} and ${words.at(-1)}`
