import type { Draft } from "immer"
import type { Step } from "./step.ts"
import type { Story } from "./story.ts"

export type { Step }

/** The state as guards and choices see it: without `history`, which is data for properties only. */
export type Visible<S> = Omit<S, "history">

/**
 * Who causes a step. After faults and workload stop, only protocol and healing steps run (see `afterHealing`):
 * - `protocol`: the system does it automatically. If it stays enabled, it eventually happens;
 * - `workload`: a user requests it, such as a write or a new topic. Limit how often, so that runs end;
 * - `fault`: a failure, such as a crash. Limit how often;
 * - `healing`: the environment repairs something. Never limited; if it stays enabled, it eventually happens.
 */
export type ActionKind = "protocol" | "workload" | "fault" | "healing"

/** Something that can happen: with which parameters (`choices`), when (`guard`), and what it does (`effect`). */
export interface ActionDefinition<S, C> {
  readonly kind: ActionKind
  /**
   * When a step must happen: `strong` if it is enabled again and again, `weak` only if it stays enabled. Protocol and healing
   * actions are strong by default. Workload and faults need never happen by default; their fairness matters only for `leadsTo`.
   */
  readonly fairness?: "weak" | "strong"
  /**
   * By default, fairness applies to each choice separately. Steps with the same group, also of several actions, count as one:
   * any of them satisfies it. For example, name the process that takes the step.
   */
  readonly fairnessGroup?: string | ((choice: C) => string | number)
  /** Ids of the rules that the action follows. In the models of this package, these are rules in `spec/rules`. */
  readonly cites?: readonly string[]
  /**
   * The entry of `state.budgets` that limits how often the action happens. The action is possible only while that entry is
   * above 0, and each step takes 1 from it. If the entry is 0 or absent in the initial state, the engines leave the action
   * out, and no step may raise the entry.
   */
  readonly spends?: string
  /**
   * The possible parameters, finitely many: an array, or a function of the state that lists them in any order. Let the first field
   * of a choice name the process that acts, so that the strategy `races` can give processes turns.
   */
  readonly choices: readonly C[] | ((state: Visible<S>) => Iterable<C>)
  /** Whether the action can happen in this state with this choice. Returns true or false, and changes nothing. */
  guard(state: Visible<S>, choice: C): boolean
  /**
   * What the step does. Change the draft of the state, or return the next state as a whole: `({ ...state, count: 1 })`.
   * Changing the draft is faster. Any other value that it returns is ignored, so `(draft) => draft.log.push(1)` is fine. The
   * result may depend only on the state and the choice: no async, no random numbers, no effect on anything else.
   */
  effect(draft: Draft<S>, choice: C): void
}

/** What a guard and an effect receive where an action has no choices. */
export type NoChoice = Readonly<Record<string, never>>

/** A named action, as `action` returns it. The type of its choices is erased. */
export interface Action<S> extends ActionDefinition<S, unknown> {
  readonly name: string
}

const noChoice: NoChoice = {}

/**
 * Defines an action. `S` is the state type, and `C` the type of its parameter. An action without parameters needs no
 * `choices`.
 * @example action<State>("Tick", { kind: "protocol", guard: ({ count }) => count < 3, effect: (draft) => draft.count++ })
 */
export function action<S, C>(name: string, definition: ActionDefinition<S, C>): Action<S>
export function action<S>(name: string, definition: Omit<ActionDefinition<S, NoChoice>, "choices">): Action<S>
export function action<S, C>(name: string, definition: Partial<ActionDefinition<S, C>>): Action<S> {
  const plain = { ...(definition as ActionDefinition<S, unknown>), choices: definition.choices ?? [noChoice], name }
  return plain.spends === undefined ? plain : withBudget(plain, plain.spends)
}

type Budgeted = { readonly budgets?: Record<string, number> }

/** How much is left of a budget in a state. */
export const budgetLeft = (state: unknown, budget: string): number => (state as Budgeted).budgets?.[budget] ?? 0

/** Whether an action spends a budget of which nothing is left in a state. */
export const isOutOfBudget = ({ spends }: { readonly spends?: string }, state: unknown): boolean =>
  spends !== undefined && budgetLeft(state, spends) <= 0

/** Whether an action has any choice. It has none where its model lacks the processes or the settings for it. */
export const hasChoices = <S>({ choices }: Action<S>): boolean => typeof choices === "function" || choices.length > 0

/** The actions in the order of their names. */
export const sortByName = <S>(actions: readonly Action<S>[]): readonly Action<S>[] =>
  actions.toSorted((a, b) => (a.name < b.name ? -1 : 1))

/** Whether some step of a model can spend a budget. */
export const canSpend = <S extends object>({ actions }: Model<S>, budget: string): boolean =>
  actions.some((one) => one.spends === budget && hasChoices(one))

const withBudget = <S>(plain: Action<S>, budget: string): Action<S> => ({
  ...plain,
  guard: (state, choice) => budgetLeft(state, budget) > 0 && plain.guard(state, choice),
  effect(draft, choice) {
    const { budgets = {} } = draft as Budgeted
    budgets[budget] = (budgets[budget] ?? 0) - 1
    return plain.effect(draft, choice)
  },
})

/**
 * How the state splits into components, which are compared and cached separately. For each key of the state: `one` keeps
 * it whole (`counter`), `each` splits it by entry (`brokers.1`), and `eachField` by the fields of each entry
 * (`replicas.1.log`). The engine caches results by the components that a guard or an effect read. So with finer components
 * your code has to run less often. It then gets each split record as a proxy, so an `alwaysNext` property cannot
 * compare such records with `===`.
 */
export type Components<S> = { readonly [K in keyof S]: "one" | "each" | "eachField" }

/** Maps a member of a symmetry to its replacement in a permutation. Returns any other value unchanged. */
export type Image = <T>(part: T) => T

/**
 * How one key of the state mentions members of a symmetry: rename it as a whole, or by the names and values of its entries.
 * Leave out what mentions none. Where the key splits into components, the function receives a record with one part only.
 */
type Renamed<V> =
  | { readonly whole: (value: V, image: Image) => V }
  | {
      readonly entry?: (name: string, image: Image) => string
      readonly value?: (value: V[keyof V], image: Image) => V[keyof V]
    }

/**
 * Members that all rules treat in the same way, such as the replicas of a partition. If two of them swap places, the state
 * behaves as before, so a search needs to keep only one of the two states.
 */
export interface Symmetry<S> {
  /** A plural name for the members, such as `replicas`. */
  readonly of: string
  readonly members: readonly (string | number)[]
  /** How to replace every member by its image. Leave out keys that mention none. */
  readonly renaming: { readonly [K in keyof S]?: Renamed<S[K]> }
}

/** A system: its initial state, and the actions that can happen. States are plain JSON data. */
export interface Model<S extends object> {
  readonly name: string
  readonly initial: S
  /** A performance hint. Omitted keys default to `one`. */
  readonly components?: Partial<Components<S>>
  readonly actions: readonly Action<S>[]
  /** Whether a state is terminal, and so not a deadlock. By default no state is terminal. */
  isEnd?(state: S): boolean
  /**
   * Bounds a model with infinitely many states, as TLC's CONSTRAINT does. A state for which it is false is checked, but no step is
   * taken from there. Unlike a bound in a guard, it causes no deadlock and no violation of liveness.
   */
  constraint?(state: S): boolean
  /** The model's symmetries, or the reason why it has none, which is shown to a user who enables symmetry reduction. */
  readonly symmetry?: readonly Symmetry<S>[] | { readonly none: string }
  /** How to display the model's traces. */
  readonly story?: Story<S>
}

/** How each key of a model's state splits: first the keys that its `components` names, then the others. */
export function componentsOf<S extends object>({
  initial,
  components,
}: Pick<Model<S>, "initial" | "components">): Components<S> {
  const keys = [...Object.keys(components ?? {}), ...Object.keys(initial)] as (keyof S)[]
  return Object.fromEntries(keys.map((key) => [key, components?.[key] ?? "one"])) as Components<S>
}

/** A step that is possible in some state, with its action. */
export interface EnabledStep<S> extends Step {
  readonly definition: Action<S>
}
