import { type Action, type ActionKind, action, type Model, type Symmetry } from "../../../src/engine/model.ts"
import { always, alwaysNext, noDeadlockIn, type Property, sometimes } from "../../../src/engine/property.ts"
import {
  applyEffect,
  conditionHolds,
  initialGroup,
  type Pair,
  type PairCondition,
  type PairEffect,
  type SymmetricGroup,
} from "./group.ts"

/** A model whose members all follow the same rules, as plain data. */
export interface SymmetricModel {
  readonly members: readonly string[]
  readonly actions: readonly SymmetricAction[]
  readonly properties: readonly SymmetricProperty[]
}

export interface SymmetricAction {
  readonly kind: ActionKind
  /** The pairs for which the action can happen: all, or those whose first member has a vote. */
  readonly choices: "pairs" | "voters"
  readonly guard: readonly PairCondition[]
  readonly effect: readonly PairEffect[]
}

/** A property. It is violated, or reached, where all questions are true for some pair, or for the pair of the step. */
export type SymmetricProperty =
  | { readonly kind: "always" | "noDeadlock"; readonly state: readonly PairCondition[] }
  | {
      readonly kind: "alwaysNext" | "sometimes"
      readonly before: readonly PairCondition[]
      readonly after: readonly PairCondition[]
    }

const pairsOf = (members: readonly string[], firsts: readonly string[] = members): readonly Pair[] =>
  firsts.flatMap((self) => members.filter((other) => other !== self).map((other) => ({ self, other })))

const areSo = (state: SymmetricGroup, questions: readonly PairCondition[], pair: Pair): boolean =>
  questions.every((question) => conditionHolds(state, question, pair))

/** Builds the described model. */
export function buildSymmetricModel({
  members,
  actions,
}: Pick<SymmetricModel, "members" | "actions">): Model<SymmetricGroup> {
  const pairs = pairsOf(members)
  const built = actions.map(
    ({ kind, choices, guard, effect }, index): Action<SymmetricGroup> =>
      action<SymmetricGroup, Pair>(`Action${index}`, {
        kind,
        choices: choices === "pairs" ? pairs : ({ voters }) => pairsOf(members, voters),
        guard: (state, pair) => areSo(state, guard, pair),
        effect: (draft, pair) => {
          for (const deed of effect) applyEffect(draft, deed, pair)
        },
      }),
  )
  return {
    name: "alike",
    initial: initialGroup(members),
    components: { leader: "one", voters: "one", phase: "one", nodes: "eachField", marks: "each", links: "each" },
    actions: built,
    symmetry: [symmetryOf(members)],
  }
}

const symmetryOf = (members: readonly string[]): Symmetry<SymmetricGroup> => ({
  of: "members",
  members,
  renaming: {
    leader: { whole: (leader, image) => image(leader) },
    voters: { whole: (voters, image) => voters.map(image).sort() },
    nodes: {
      entry: (name, image) => image(name),
      value: (node, image) => ("sees" in node ? { ...node, sees: image(node.sees) } : node),
    },
    marks: { entry: (name, image) => image(name) },
    links: { entry: (name, image) => name.split(">").map(image).join(">") },
  },
})

/** Builds the described properties. */
export function buildSymmetricProperties({
  members,
  properties,
}: Pick<SymmetricModel, "members" | "properties">): Property<SymmetricGroup>[] {
  const pairs = pairsOf(members)
  const anyone = (state: SymmetricGroup, questions: readonly PairCondition[]) =>
    pairs.some((pair) => areSo(state, questions, pair))
  const says = "what is described is never so"
  return properties.map((property, index) => {
    const name = `property-${index}`
    if (property.kind === "always")
      return always({ name, says, broken: (state) => (anyone(state, property.state) ? {} : null) })
    if ("state" in property)
      return { ...noDeadlockIn<SymmetricGroup>({ isEnd: (state) => anyone(state, property.state) }), name }
    const { before: first, after: then } = property
    const isMet = (before: SymmetricGroup, after: SymmetricGroup, pair: Pair) =>
      areSo(after, then, pair) && areSo(before, first, pair)
    return property.kind === "sometimes"
      ? sometimes({ name, says, reached: (before, after, { choice }) => isMet(before, after, choice as Pair) })
      : alwaysNext({
          name,
          says,
          broken: (before, after, { choice }) => (isMet(before, after, choice as Pair) ? {} : null),
        })
  })
}
